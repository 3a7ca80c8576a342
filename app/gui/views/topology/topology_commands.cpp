#include "app/gui/views/topology/topology_commands.h"

#include <QAction>
#include <QMenu>
#include <algorithm>

#include "app/common/strings/to_qstring.h"
#include "app/gui/ui/style/icons.h"
#include "app/gui/views/common/message_style.h"
#include "app/gui/views/topology/fault_actions.h"
#include "app/gui/views/topology/sites_dialog.h"
#include "app/model/run/manual_delivery.h"
#include "app/model/state/role_timers.h"
#include "app/model/text/paxos_text.h"
#include "app/model/text/site_text.h"

namespace qs::views {

using command::NodeSelector;

namespace {

command::NodeSelection peersOf(DirectedLink item) {
    return item.second ? command::selectNode(item.second) : command::NodeSelection{NodeSelector::all()};
}

}  // namespace

command::Command cutCommand(DirectedLink item) {
    return command::inject(FaultKind::Cut, command::selectNode(item.first), peersOf(item), true);
}

command::Command healCommand(DirectedLink item) {
    return command::clear(FaultKind::Cut, command::selectNode(item.first), peersOf(item), true);
}

command::NodeSelection selectionOf(const Site& site) {
    return {NodeSelector::ofSite(site.name)};
}

command::Command cutOffCommand(const Site& site) {
    return command::inject(FaultKind::Cut, selectionOf(site), {NodeSelector::all()}, true);
}

command::Command reconnectCommand(const Site& site) {
    return command::clear(FaultKind::Cut, selectionOf(site), {NodeSelector::all()}, true);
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
    menu.setToolTipsVisible(true);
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
    const bool hasNumbers = !traitsOf(m_index.settings().protocol).hasRoles;
    const bool showsCommand = reason.isEmpty() && hasNumbers;
    action->setToolTip(showsCommand ? model::commandText(command) : reason);
    action->setEnabled(enabled && reason.isEmpty());
    QObject::connect(action, &QAction::triggered, action, [this, command] { m_sink.submit(command); });
    return action;
}

void TopologyCommands::fillItemMenu(QMenu& menu, DirectedLink item) const {
    menu.setToolTipsVisible(true);
    if (item.second) {
        addMenuTitle(menu, tr("Link %1 → %2")
                               .arg(model::nodeDisplayName(item.first, m_index.tables()),
                                    model::nodeDisplayName(item.second, m_index.tables())));
        fillLinkMenu(menu, item);
        return;
    }
    addMenuTitle(menu, tr("Node %1").arg(model::nodeDisplayName(item.first, m_index.tables())));
    const model::NodeState& node = m_index.node(item.first);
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
    if (traitsOf(m_index.settings().protocol).hasLeader && m_state.isLogCollapsed()) {
        menu.addAction(ui::lineIcon(ui::Icon::TransactionLog), tr("Show transaction log"), &menu, [this, id = node.id] {
            m_state.selectNode(id);
            m_state.setLogCollapsed(false);
        });
    }
    addSiteItems(menu, node.id);
    fillMoreFaults(*menu.addMenu(tr("More faults")), node);
    if (!traitsOf(m_index.settings().protocol).hasReconfiguration) return;
    addCommand(menu, tr("Remove from ensemble"), command::RemoveServer{command::selectNode(node.id)}, true);
}

void TopologyCommands::fillBackgroundMenu(QMenu& menu) const {
    if (traitsOf(m_index.settings().protocol).hasRoles) return;

    menu.setToolTipsVisible(true);
    if (traitsOf(m_index.settings().protocol).hasReconfiguration) {
        addCommand(menu, tr("Add voter"), command::AddServer{false}, true);
        addCommand(menu, tr("Add observer"), command::AddServer{true}, true);
    }

    QAction* sites =
        menu.addAction(tr("Sites..."), &menu, [this] { editSites(m_index.shownState(), m_sink, &m_canvas); });
    const QString reason = m_sink.disabledReason(command::SetSites{});
    sites->setEnabled(reason.isEmpty());
    sites->setToolTip(reason);
    menu.addSeparator();
}

/// The submenu makes the site's actions available from the keyboard.
void TopologyCommands::addSiteItems(QMenu& menu, NodeId node) const {
    const Sites sites = m_index.shownState().sites();
    if (sites.empty()) return;

    const Site& site = sites.list[sites.siteOf(node)];
    fillMoveMenu(menu, node);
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
        addCommand(menu, tr("Reconnect site"), reconnectCommand(site), true);
    } else {
        addCommand(menu, tr("Cut off site"), cutOffCommand(site), hasOuterLinks);
    }
}

void TopologyCommands::fillMoveMenu(QMenu& menu, NodeId node) const {
    const Sites sites = m_index.shownState().sites();
    menu.setToolTipsVisible(true);
    for (std::size_t site = 0; site < sites.list.size(); ++site) {
        if (site == sites.siteOf(node)) continue;

        addCommand(menu, tr("Move to %1").arg(model::siteName(sites.list[site])),
                   command::SetSites{sites.withNodeIn(node, site)}, true);
    }
}

bool TopologyCommands::canMoveNodes() const {
    return m_index.shownState().sites().list.size() > 1 && m_sink.disabledReason(command::SetSites{}).isEmpty();
}

void TopologyCommands::moveNode(NodeId node, std::size_t site) const {
    m_sink.submit(command::SetSites{m_index.shownState().sites().withNodeIn(node, site)});
}

void TopologyCommands::fillMessageMenu(QMenu& menu, const model::InFlightMessage& message) const {
    menu.setToolTipsVisible(true);
    addMenuTitle(menu, QStringLiteral("%1, %2 → %3")
                           .arg(messageLabel(message.message), model::nodeDisplayName(message.from, m_index.tables()),
                                model::nodeDisplayName(message.message.to, m_index.tables())));
    const command::Deliver arrival = model::deliverCommand(message.from, message.message, message.sentSeq);
    addCommand(menu, tr("Deliver"), arrival, true);
    addCommand(menu, tr("Drop"), command::Drop{arrival.messages}, true);
    addCommand(menu, tr("Duplicate"), command::Duplicate{arrival.messages}, true);
}

void TopologyCommands::fillMoreFaults(QMenu& menu, const model::NodeState& node) const {
    menu.setToolTipsVisible(true);
    const command::NodeSelection it = command::selectNode(node.id);
    addCommand(menu, tr("Shut down"), command::Stop{it}, node.isAlive);
    addCommand(menu, tr("Power off"), command::PowerOff{it}, node.isAlive);
    fillDiskMenu(*menu.addMenu(tr("Disk")), node);
    menu.addSeparator();
    const auto& cuts = m_index.cutLinks();
    const bool cut = std::any_of(cuts.begin(), cuts.end(),
                                 [&](const auto& link) { return link.first == node.id || link.second == node.id; });
    addCommand(menu, tr("Heal this node's links"), healCommand({node.id, {}}), cut);
}

void TopologyCommands::addCutsAndDelays(QMenu& menu, DirectedLink link) const {
    const DirectedLink directions[] = {link, {link.second, link.first}};
    const auto add = [&](const QString& text, DirectedLink ends, const command::Command& command) {
        addCommand(menu,
                   text.arg(model::nodeDisplayName(ends.first, m_index.tables()),
                            model::nodeDisplayName(ends.second, m_index.tables())),
                   command, true);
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
    const NodeId a = link.first;
    const NodeId b = link.second;
    const QString from = model::nodeDisplayName(a, m_index.tables());
    const QString to = model::nodeDisplayName(b, m_index.tables());
    addCutsAndDelays(menu, link);
    menu.addSeparator();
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
    if (waits && traitsOf(m_index.settings().protocol).hasRoles) deliver.messages.kind = first->second.message.kind;
    addCommand(menu, tr("Hold messages from %1 to %2").arg(from, to), command::hold(messages), !held);
    addCommand(menu, tr("Release messages"), command::release(messages), held);
    addCommand(menu, tr("Deliver next held message"), deliver, waits && !m_index.isLinkCut(a, b));
    menu.addSeparator();
    addCommand(menu, tr("Stall for 2 s"),
               command::inject(FaultKind::Clog, messages.from, messages.to).withAmount(VirtualTime::ofMs(2000).us),
               true);
    addCommand(menu, tr("Break connection"), command::Reset{command::selectNode(a), command::selectNode(b), true},
               true);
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
