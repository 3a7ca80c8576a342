#include "app/gui/views/topology/topology_commands.h"

#include <QAction>
#include <QMenu>
#include <algorithm>

#include "app/common/strings/to_qstring.h"
#include "app/gui/ui/style/icons.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/views/common/message_style.h"
#include "app/gui/views/topology/fault_actions.h"
#include "app/gui/views/topology/sites_dialog.h"
#include "app/model/run/manual_delivery.h"
#include "app/model/state/role_timers.h"
#include "app/model/text/partition_sides.h"
#include "app/model/text/site_text.h"

namespace qs::views {

using namespace Qt::StringLiterals;
using command::NodeSelector;

namespace {

command::NodeSelection peersOf(DirectedLink item) {
    return item.second ? command::selectNode(item.second) : command::NodeSelection{NodeSelector::all()};
}

command::NodeSelection selectionOf(const Site& site) {
    return {NodeSelector::ofSite(site.name)};
}

command::NodeSelection selectionOf(NodeSet nodes) {
    command::NodeSelection out;
    std::ranges::transform(nodes.nodes(), std::back_inserter(out.set), NodeSelector::of);
    return out;
}

}  // namespace

command::Command cutCommand(DirectedLink item) {
    return command::inject(FaultKind::Cut, command::selectNode(item.first), peersOf(item), true);
}

command::Command healCommand(DirectedLink item) {
    return command::clear(FaultKind::Cut, command::selectNode(item.first), peersOf(item), true);
}

void TopologyCommands::addShortcuts(QWidget& widget, const std::function<DirectedLink()>& focused) const {
    const auto add = [&](const QString& text, const QKeySequence& keys, const char* syntax, auto commandFor) {
        QAction* action = widget.addAction(text, keys, &widget,
                                           [this, focused, commandFor] { m_sink.submit(commandFor(focused())); });
        action->setShortcutContext(Qt::WidgetShortcut);
        action->setToolTip(QString::fromLatin1(syntax));
    };
    add(tr("Crash"), Qt::CTRL | Qt::Key_K, "kill N",
        [](DirectedLink item) { return command::Kill{command::selectNode(item.first)}; });
    add(tr("Restart"), Qt::CTRL | Qt::SHIFT | Qt::Key_K, "restart N",
        [](DirectedLink item) { return command::Restart{command::selectNode(item.first)}; });
    add(tr("Cut"), Qt::CTRL | Qt::Key_X, "cut A<->B", cutCommand);
    add(tr("Heal"), Qt::CTRL | Qt::Key_H, "heal A<->B", healCommand);
}

void TopologyCommands::cutLinks(const std::vector<DirectedLink>& links) const {
    std::vector<command::Command> cuts;
    std::ranges::transform(links, std::back_inserter(cuts), cutCommand);
    if (!cuts.empty()) m_sink.submitAll(cuts);
}

void TopologyCommands::deliverMessage(const model::InFlightMessage& message) const {
    const command::Command arrival = model::deliverCommand(message.from, message.message, message.sentSeq);
    if (m_sink.disabledReason(arrival).isEmpty()) m_sink.submit(arrival);
}

void TopologyCommands::fillClientMenu(QMenu& menu, const model::SelectedClient& client) const {
    const QString name = toQString(client.name);
    addMenuTitle(menu, client.externalConnection ? name : tr("Client %1").arg(name));
    clientMenuCallback(menu, client);
}

QAction* TopologyCommands::addCommand(QMenu& menu, const QString& text, const command::Command& command,
                                      bool enabled) const {
    QAction* action = menu.addAction(text);
    const QString reason = m_sink.disabledReason(command);
    // The tooltip shows the command, which identifies nodes by number. Omit the command for Paxos, where the view shows
    // node names instead.
    const bool hasNumbers = !m_index.traits().hasRoles;
    const bool showsCommand = reason.isEmpty() && hasNumbers;
    action->setToolTip(showsCommand ? model::commandText(command) : reason);
    action->setEnabled(enabled && reason.isEmpty());
    QObject::connect(action, &QAction::triggered, action, [this, command] { m_sink.submit(command); });
    return action;
}

std::optional<Site> TopologyCommands::siteOf(const StageItem& item) const {
    const auto* site = std::get_if<SiteIndex>(&item);
    const Sites sites = m_index.shownState().sites();
    if (!site || site->value >= sites.list.size()) return std::nullopt;
    return sites.list[site->value];
}

QString TopologyCommands::titleOf(const StageItem& item) const {
    if (const auto* node = std::get_if<NodeId>(&item)) return tr("Node %1").arg(m_index.nameOf(*node));
    if (const auto* link = std::get_if<DirectedLink>(&item))
        return tr("Link %1 ↔ %2").arg(m_index.nameOf(link->first), m_index.nameOf(link->second));
    if (const std::optional<Site> site = siteOf(item)) return tr("Site %1").arg(model::siteName(*site));
    return std::holds_alternative<PartitionGap>(item) ? tr("Partition") : QString();
}

std::optional<MainAction> TopologyCommands::mainActionOf(const StageItem& item) const {
    const auto isAlive = [this](NodeId node) { return m_index.node(node).isAlive; };

    if (const auto* node = std::get_if<NodeId>(&item); node && m_index.nodes().contains(*node)) {
        if (isAlive(*node)) return MainAction{u"crashNode"_s, tr("Crash"), command::Kill{command::selectNode(*node)}};
        return MainAction{u"restartNode"_s, tr("Restart"), command::Restart{command::selectNode(*node)}};
    }

    if (const auto* link = std::get_if<DirectedLink>(&item)) {
        if (m_index.isLinkCut(link->first, link->second) || m_index.isLinkCut(link->second, link->first))
            return MainAction{u"healLink"_s, tr("Heal link"), healCommand(*link)};
        return MainAction{u"cutLink"_s, tr("Cut link"), cutCommand(*link)};
    }

    if (const std::optional<Site> site = siteOf(item); site && !site->nodes.empty()) {
        if (std::ranges::any_of(site->nodes.nodes(), isAlive))
            return MainAction{u"failSite"_s, tr("Fail site"), command::Kill{selectionOf(*site)}};
        return MainAction{u"restartSite"_s, tr("Restart site"), command::Restart{selectionOf(*site)}};
    }

    const auto* gap = std::get_if<PartitionGap>(&item);
    if (!gap) return std::nullopt;
    const std::vector<model::PartitionSide> sides = model::partitionSides(m_index.shownState());
    if (gap->leftSide + 1 >= sides.size()) return std::nullopt;

    const command::NodeSelection left = selectionOf(sides[gap->leftSide].nodes);
    const command::NodeSelection right = selectionOf(sides[gap->leftSide + 1].nodes);
    return MainAction{u"healPartition"_s, tr("Heal"), command::clear(FaultKind::Cut, left, right, true)};
}

void TopologyCommands::fillItemMenu(QMenu& menu, const StageItem& item) const {
    if (const QString title = titleOf(item); !title.isEmpty()) addMenuTitle(menu, title);
    if (const auto* node = std::get_if<NodeId>(&item)) return fillNodeMenu(menu, m_index.node(*node));
    if (const auto* link = std::get_if<DirectedLink>(&item)) return fillLinkMenu(menu, *link);

    if (const std::optional<Site> site = siteOf(item)) {
        fillSiteMenu(menu, *site);
    } else if (const std::optional<MainAction> heal = mainActionOf(item)) {
        addCommand(menu, heal->text, heal->command);
    }
    menu.addSeparator();
    addEnsembleItems(menu);
}

void TopologyCommands::fillNodeMenu(QMenu& menu, const model::NodeState& node) const {
    if (nodeMenuCallback) {
        const auto before = menu.actions().size();
        nodeMenuCallback(menu, node.id);
        if (menu.actions().size() > before) menu.addSeparator();
    }
    if (node.isVoter && model::isTimerActiveInRole(TimerKind::Election, node))
        addCommand(menu, tr("Time out now"), command::FireTimer{TimerKind::Election, command::selectNode(node.id)},
                   !node.isFrozen);
    if (traitsOf(node.phase).hasPassiveFollowers) {
        // The `followers` selector would omit the followers that know no leader.
        command::NodeSelection followers;
        for (const auto& [id, each] : m_index.nodes()) {
            const bool isFollower =
                each.role == trace::Role::Following || typeOf(each.phase).purpose == PhasePurpose::Waiting;
            if (isFollower && each.isVoter && each.isAlive && !each.isFrozen) continue;
            followers.excluded.push_back(NodeSelector::of(id));
        }
        followers.set.push_back(NodeSelector::all());
        addCommand(menu, tr("Time out all followers"), command::FireTimer{TimerKind::Election, followers},
                   followers.excluded.size() < m_index.nodes().size());
    }
    for (const FaultMenuItem& fault : faultMenuItems(node, m_index.shownState()))
        addCommand(menu, fault.text, fault.command, fault.isEnabled)->setIcon(ui::lineIcon(fault.icon));
    menu.addSeparator();
    if (m_index.traits().hasLeader && m_state.isLogCollapsed()) {
        menu.addAction(ui::lineIcon(ui::Icon::TransactionLog), tr("Show transaction log"), &menu, [this, id = node.id] {
            m_state.selectNode(id);
            m_state.setLogCollapsed(false);
        });
    }
    addSiteItems(menu, node.id);
    fillMoreFaults(*menu.addMenu(tr("More faults")), node);
    if (!m_index.traits().hasReconfiguration) return;
    addCommand(menu, tr("Remove from ensemble"), command::RemoveServer{command::selectNode(node.id)});
}

void TopologyCommands::addEnsembleItems(QMenu& menu) const {
    if (m_index.traits().hasRoles) return;

    if (m_index.traits().hasReconfiguration) {
        addCommand(menu, tr("Add voter"), command::AddServer{false});
        addCommand(menu, tr("Add observer"), command::AddServer{true});
    }

    QAction* sites =
        menu.addAction(tr("Sites..."), &menu, [this] { editSites(m_index.shownState(), m_sink, &m_canvas); });
    const QString reason = m_sink.disabledReason(command::SetSites{});
    ui::setAvailability(*sites, reason);
    menu.addSeparator();
}

/// The submenu makes the site's actions available from the keyboard.
void TopologyCommands::addSiteItems(QMenu& menu, NodeId node) const {
    const Sites sites = m_index.shownState().sites();
    if (sites.empty()) return;

    const Site& site = sites.list[sites.siteOf(node)];
    for (std::size_t other = 0; other < sites.list.size(); ++other) {
        if (other == sites.siteOf(node)) continue;

        addCommand(menu, tr("Move to %1").arg(model::siteName(sites.list[other])),
                   command::SetSites{sites.withNodeIn(node, other)});
    }
    fillSiteMenu(*menu.addMenu(tr("Site %1").arg(model::siteName(site))), site);
}

void TopologyCommands::fillSiteMenu(QMenu& menu, const Site& site) const {
    const std::vector<NodeId> nodes = site.nodes.nodes();
    const auto isAlive = [this](NodeId node) { return m_index.node(node).isAlive; };
    menu.setToolTipsVisible(true);
    addCommand(menu, tr("Fail site"), command::Kill{selectionOf(site)}, std::ranges::any_of(nodes, isAlive));
    addCommand(menu, tr("Restart site"), command::Restart{selectionOf(site)}, !std::ranges::all_of(nodes, isAlive));

    const bool hasOuterLinks = !nodes.empty() && nodes.size() < m_index.nodes().size();
    if (model::isCutOff(site, m_index.shownState())) {
        addCommand(menu, tr("Reconnect site"),
                   command::clear(FaultKind::Cut, selectionOf(site), {NodeSelector::all()}, true));
    } else {
        addCommand(menu, tr("Cut off site"),
                   command::inject(FaultKind::Cut, selectionOf(site), {NodeSelector::all()}, true), hasOuterLinks);
    }
}

bool TopologyCommands::canMoveNodes() const {
    return m_index.shownState().sites().list.size() > 1 && m_sink.disabledReason(command::SetSites{}).isEmpty();
}

void TopologyCommands::moveNode(NodeId node, std::size_t site) const {
    m_sink.submit(command::SetSites{m_index.shownState().sites().withNodeIn(node, site)});
}

void TopologyCommands::fillMessageMenu(QMenu& menu, const model::InFlightMessage& message) const {
    addMenuTitle(menu, u"%1, %2 → %3"_s.arg(messageLabel(message.message), m_index.nameOf(message.from),
                                            m_index.nameOf(message.message.to)));
    const command::Deliver arrival = model::deliverCommand(message.from, message.message, message.sentSeq);
    addCommand(menu, tr("Deliver"), arrival);
    addCommand(menu, tr("Drop"), command::Drop{arrival.messages});
    addCommand(menu, tr("Duplicate"), command::Duplicate{arrival.messages});
}

void TopologyCommands::fillMoreFaults(QMenu& menu, const model::NodeState& node) const {
    menu.setToolTipsVisible(true);
    const command::NodeSelection it = command::selectNode(node.id);
    addCommand(menu, tr("Shut down"), command::Stop{it}, node.isAlive);
    addCommand(menu, tr("Power off"), command::PowerOff{it}, node.isAlive);
    fillDiskMenu(*menu.addMenu(tr("Disk")), node);
    menu.addSeparator();

    const bool cut = std::ranges::any_of(
        m_index.cutLinks(), [&](const auto& link) { return link.first == node.id || link.second == node.id; });
    addCommand(menu, tr("Heal this node's links"), healCommand({node.id, {}}), cut);
}

void TopologyCommands::addCutsAndDelays(QMenu& menu, DirectedLink link) const {
    const DirectedLink directions[] = {link, {link.second, link.first}};
    const auto add = [&](const QString& text, DirectedLink ends, const command::Command& command) {
        addCommand(menu, text.arg(m_index.nameOf(ends.first), m_index.nameOf(ends.second)), command);
    };
    const auto isCut = [this](DirectedLink each) { return m_index.isLinkCut(each.first, each.second); };

    if (std::ranges::all_of(directions, isCut)) {
        add(tr("Heal %1 ↔ %2"), link, healCommand(link));
    } else {
        add(tr("Cut %1 ↔ %2"), link, cutCommand(link));
    }
    for (const DirectedLink& each : directions) {
        const command::NodeSelection sender = command::selectNode(each.first);
        if (isCut(each)) {
            add(tr("Heal %1 → %2"), each, command::clear(FaultKind::Cut, sender, peersOf(each), false));
        } else {
            add(tr("Cut %1 → %2"), each, command::inject(FaultKind::Cut, sender, peersOf(each), false));
        }
    }

    menu.addSeparator();
    for (const DirectedLink& each : directions) {
        const bool isDelayed = m_index.shownState().faults().has(FaultKind::Delay, each.first, each.second);
        const VirtualTime delay = VirtualTime::ofMs(isDelayed ? 0 : 200);
        add(isDelayed ? tr("Remove delay of %1 → %2") : tr("Delay %1 → %2 by 200 ms"), each,
            command::inject(FaultKind::Delay, command::selectNode(each.first), peersOf(each)).withAmount(delay.us));
    }
}

void TopologyCommands::fillLinkMenu(QMenu& menu, DirectedLink link) const {
    addCutsAndDelays(menu, link);

    menu.addSeparator();
    for (const auto& [from, to] : {link, DirectedLink{link.second, link.first}})
        fillMessagesMenu(*menu.addMenu(tr("Messages from %1 to %2").arg(m_index.nameOf(from), m_index.nameOf(to))),
                         {from, to});
    addCommand(menu, tr("Break connection"),
               command::Reset{command::selectNode(link.first), command::selectNode(link.second), true});
}

void TopologyCommands::fillMessagesMenu(QMenu& menu, DirectedLink link) const {
    const NodeId a = link.first;
    const NodeId b = link.second;
    menu.setToolTipsVisible(true);
    command::MessageSelector messages;
    messages.from = command::selectNode(a);
    messages.to = command::selectNode(b);
    const trace::ActiveFaults& faults = m_index.shownState().faults();
    const auto isOfLink = [&](const Fault& hold) { return hold.from == a && hold.to == b && !hold.messageKind(); };
    const bool held = std::ranges::any_of(faults.of(FaultKind::Hold), isOfLink);
    const auto first = std::ranges::find_if(m_index.inFlightMessages(), [&](const auto& f) {
        return f.second.isBlocked && f.second.from == a && f.second.message.to == b;
    });
    const bool waits = first != m_index.inFlightMessages().end();
    command::Deliver deliver{messages};
    // A lesson recognizes a delivery by its message type.
    if (waits && m_index.traits().hasRoles) deliver.messages.kind = first->second.message.kind;
    addCommand(menu, tr("Hold messages"), command::hold(messages), !held);
    addCommand(menu, tr("Release messages"), command::release(messages), held);
    addCommand(menu, tr("Deliver next held message"), deliver, waits && !m_index.isLinkCut(a, b));
    menu.addSeparator();
    addCommand(menu, tr("Stall for 2 s"),
               command::inject(FaultKind::Clog, messages.from, messages.to).withAmount(VirtualTime::ofMs(2000).us));
}

void TopologyCommands::fillDiskMenu(QMenu& menu, const model::NodeState& node) const {
    using What = command::DiskFault::Kind;
    menu.setToolTipsVisible(true);
    const command::NodeSelection it = command::selectNode(node.id);
    const trace::ActiveFaults& faults = m_index.shownState().faults();
    const auto action = [&](const QString& text, What what, bool enabled) {
        addCommand(menu, text, command::DiskFault{it, what, 0, {}}, enabled);
    };
    const auto fault = [&](const QString& text, FaultKind kind, std::int64_t amount = 0) {
        addCommand(menu, text, command::SetFault{{.kind = kind, .amount = amount}, it}, !faults.has(kind, node.id));
    };
    action(tr("Power loss on next write"), What::PowerOff, node.isAlive);
    fault(tr("Full"), FaultKind::DiskFull);
    fault(tr("Next sync fails"), FaultKind::DiskFailing);
    fault(tr("Slow syncs (100 ms longer)"), FaultKind::DiskSlow, VirtualTime::ofMs(100).us);
    addCommand(menu, tr("Repair"), command::clear(FaultKind::Disk, it), faults.has(FaultKind::Disk, node.id));
    menu.addSection(tr("Outside the fault model"));
    fault(tr("Silently skip syncs"), FaultKind::DiskLying);
    action(tr("Wipe disk"), What::Wipe, !node.isAlive);
    action(tr("Flip a bit in the log"), What::BitRot, !node.isAlive);
}

}  // namespace qs::views
