// The actions and context menus of the topology canvas: commands for nodes and links, and the view actions.
#include <QAction>
#include <QContextMenuEvent>
#include <QMenu>
#include <algorithm>

#include "app/model/run/arrival.h"
#include "app/model/text/paxos_words.h"
#include "app/ui/style/icons.h"
#include "app/views/topology/fault_acts.h"
#include "app/views/topology/topology_canvas.h"

namespace qs::app {

using command::NodeSelector;

namespace {

command::Cut cutOf(DirectedLink link, bool bothWays) {
    return {command::only(link.first), command::only(link.second), bothWays};
}

}  // namespace

QAction* TopologyCanvas::addCommandAction(const QString& text, const QKeySequence& keys,
                                          void (TopologyCanvas::*act)()) {
    auto* action = new QAction(text, this);
    action->setShortcut(keys);
    action->setShortcutContext(Qt::WidgetShortcut);
    connect(action, &QAction::triggered, this, act);
    addAction(action);
    return action;
}

void TopologyCanvas::addActions() {
    addCommandAction(tr("Crash"), QKeySequence(Qt::CTRL | Qt::Key_K), &TopologyCanvas::killFocused)
        ->setToolTip(QStringLiteral("kill N"));
    addCommandAction(tr("Restart"), QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_K), &TopologyCanvas::restartFocused)
        ->setToolTip(QStringLiteral("restart N"));
    addCommandAction(tr("Cut"), QKeySequence(Qt::CTRL | Qt::Key_X), &TopologyCanvas::cutFocused)
        ->setToolTip(QStringLiteral("cut A->B"));
    addCommandAction(tr("Heal"), QKeySequence(Qt::CTRL | Qt::Key_H), &TopologyCanvas::healFocused)
        ->setToolTip(QStringLiteral("heal A->B"));
}

void TopologyCanvas::killFocused() {
    submit(command::Kill{command::only(m_focus.first)});
}
void TopologyCanvas::restartFocused() {
    submit(command::Restart{command::only(m_focus.first)});
}

/// Cuts the focused link in its own direction only, or all links of the focused node in both directions.
void TopologyCanvas::cutFocused() {
    if (m_focus.second) {
        submit(cutOf(m_focus, false));
    } else {
        submit(command::Cut{command::only(m_focus.first), {NodeSelector::all()}, true});
    }
}

void TopologyCanvas::healFocused() {
    if (m_focus.second) {
        submit(command::Heal{command::only(m_focus.first), command::only(m_focus.second), false});
    } else {
        submit(command::Heal{command::only(m_focus.first), {NodeSelector::all()}, true});
    }
}

QAction* TopologyCanvas::offer(QMenu& menu, const QString& text, const command::Command& command, bool possible) {
    QAction* action = menu.addAction(text);
    const QString whyNot = m_sink.whyNot(command);
    // A command names the nodes of Paxos by numbers, which nobody sees in its picture.
    const bool hasNumbers = m_index.setting().protocol != Protocol::Paxos;
    action->setToolTip(!whyNot.isEmpty() ? whyNot : hasNumbers ? commandText(command) : QString());
    action->setEnabled(possible && whyNot.isEmpty());
    connect(action, &QAction::triggered, this, [this, command] { submit(command); });
    return action;
}

void TopologyCanvas::fillMenu(QMenu& menu, DirectedLink item) {
    menu.setToolTipsVisible(true);
    if (item.second) {
        addMenuTitle(
            menu, tr("Link %1 → %2").arg(nameOf(item.first, m_index.tables()), nameOf(item.second, m_index.tables())));
        fillLinkMenu(menu, item);
        return;
    }
    addMenuTitle(menu, tr("Node %1").arg(nameOf(item.first, m_index.tables())));
    const NodeView& node = m_index.node(item.first);
    if (m_clientMenu) {
        const auto before = menu.actions().size();
        m_clientMenu(menu, node.id);
        if (menu.actions().size() > before) menu.addSeparator();
    }
    for (const FaultAct& act : faultActsOf(node, m_index.shown()))
        offer(menu, act.text, act.command, act.isPossible)->setIcon(lineIcon(act.icon));
    menu.addSeparator();
    if (m_index.setting().protocol != Protocol::Paxos) {
        menu.addAction(lineIcon(Icon::Logs), tr("Show its log"), this, [this, id = node.id] {
            m_state.selectNode(id);
            emit m_state.panelAsked(QStringLiteral("logs"));
        });
    }
    fillMoreFaults(*menu.addMenu(tr("More faults")), node);
}

/// The acts on one message of Paxos, which counts on no message to arrive, or to arrive once.
void TopologyCanvas::fillMessageMenu(QMenu& menu, const FlightView& message) {
    menu.setToolTipsVisible(true);
    addMenuTitle(menu, QStringLiteral("%1, %2 → %3")
                           .arg(labelOf(message), nameOf(message.from, m_index.tables()),
                                nameOf(message.message.to, m_index.tables())));
    const command::Deliver arrival = arrivalOf(message.from, message.message, message.sent);
    offer(menu, tr("Deliver it"), arrival, true);
    offer(menu, tr("Lose it"), command::Drop{arrival.messages}, true);
    offer(menu, tr("Let it come twice"), command::Duplicate{arrival.messages}, true);
}

void TopologyCanvas::fillMoreFaults(QMenu& menu, const NodeView& node) {
    menu.setToolTipsVisible(true);
    const command::Selection it = command::only(node.id);
    offer(menu, tr("Cut its power"), command::PowerOff{it}, node.alive);
    fillDiskMenu(*menu.addMenu(tr("Disk")), node);
    menu.addSeparator();
    const auto& cuts = m_index.cuts();
    const bool cut = std::any_of(cuts.begin(), cuts.end(),
                                 [&](const auto& link) { return link.first == node.id || link.second == node.id; });
    offer(menu, tr("Heal all its links"), command::Heal{it, {NodeSelector::all()}, true}, cut);
}

void TopologyCanvas::fillLinkMenu(QMenu& menu, DirectedLink link) {
    const auto [a, b] = link;
    const QString from = nameOf(a, m_index.tables());
    const QString to = nameOf(b, m_index.tables());
    const bool there = m_index.linkCut(a, b);
    const bool back = m_index.linkCut(b, a);
    offer(menu, tr("Cut %1 → %2").arg(from, to), cutOf(link, false), !there);
    offer(menu, tr("Cut %1 ↔ %2").arg(from, to), cutOf(link, true), !there || !back);
    menu.addSeparator();
    offer(menu, tr("Heal %1 → %2").arg(from, to), command::Heal{command::only(a), command::only(b), false}, there);
    offer(menu, tr("Heal %1 ↔ %2").arg(from, to), command::Heal{command::only(a), command::only(b), true},
          there || back);
    menu.addSeparator();
    fillMessagesMenu(menu, link);
}

void TopologyCanvas::fillMessagesMenu(QMenu& menu, DirectedLink link) {
    const NodeId a = link.first;
    const NodeId b = link.second;
    const QString from = nameOf(a, m_index.tables());
    const QString to = nameOf(b, m_index.tables());
    command::MessageSelector messages;
    messages.from = command::only(a);
    messages.to = command::only(b);
    const auto ofLink = [&](const trace::HoldChanged& h) { return h.from == a && h.to == b && h.anyKind; };
    const bool held = std::any_of(m_index.holds().begin(), m_index.holds().end(), ofLink);
    const bool waits = std::any_of(m_index.flights().begin(), m_index.flights().end(), [&](const auto& f) {
        return f.second.held && f.second.from == a && f.second.message.to == b;
    });
    offer(menu, tr("Hold what %1 sends to %2").arg(from, to), command::Hold{messages}, !held);
    offer(menu, tr("Release it"), command::Release{messages}, held);
    offer(menu, tr("Deliver the first that waits"), command::Deliver{messages}, waits && !m_index.linkCut(a, b));
    menu.addSeparator();
    const bool delayed = m_index.delays().contains(link);
    offer(menu, delayed ? tr("No longer delayed") : tr("Delay by 200 ms"),
          command::Delay{command::only(a), command::only(b), false, VirtualTime::ofMs(delayed ? 0 : 200),
                         command::Spread::None},
          true);
    offer(menu, tr("Clog for 2 s"), command::Clog{command::only(a), command::only(b), false, VirtualTime::ofMs(2000)},
          true);
    offer(menu, tr("Break the connection"), command::Reset{command::only(a), command::only(b), true}, true);
}

void TopologyCanvas::fillDiskMenu(QMenu& menu, const NodeView& node) {
    using What = command::DiskFault::What;
    menu.setToolTipsVisible(true);
    const auto fault = [&](const QString& text, What what, bool possible, std::uint32_t number = 0) {
        offer(menu, text, command::DiskFault{command::only(node.id), what, number, {}}, possible);
    };
    fault(tr("Power fails at the next write"), What::PowerOff, node.alive);
    fault(tr("Full"), What::Full, !node.disk.has(trace::DiskState::Full));
    fault(tr("Next sync fails"), What::Failing, !node.disk.has(trace::DiskState::Failing));
    fault(tr("Slow (syncs take 20 times as long)"), What::Slow, !node.disk.has(trace::DiskState::Slow), 20);
    fault(tr("Mend"), What::Ok, node.disk.any());
    menu.addSection(tr("Outside the model"));
    fault(tr("Syncs lie"), What::Lying, !node.disk.has(trace::DiskState::Lying));
    fault(tr("New, empty disk"), What::Wipe, !node.alive);
    fault(tr("A bit of the log flips"), What::Rot, !node.alive);
}

// --- The view ------------------------------------------------------------------------------------------------------

void TopologyCanvas::addViewActions() {
    const auto addZoom = [&](const QString& text, const QList<QKeySequence>& keys, auto act) {
        auto* action = new QAction(text, this);
        action->setShortcuts(keys);
        action->setShortcutContext(Qt::WidgetShortcut);
        connect(action, &QAction::triggered, this, act);
        addAction(action);
        m_viewActions << action;
    };
    const auto middle = [this] { return QPointF(rect().center()); };
    addZoom(tr("Zoom &in"), {QKeySequence(Qt::Key_Plus), QKeySequence(Qt::Key_Equal)},
            [this, middle] { zoomBy(1, middle()); });
    addZoom(tr("Zoom &out"), {QKeySequence(Qt::Key_Minus)}, [this, middle] { zoomBy(-1, middle()); });
    addZoom(tr("&Whole picture"), {QKeySequence(Qt::Key_0)}, [this] { setCamera(home()); });
}

void TopologyCanvas::contextMenuEvent(QContextMenuEvent* event) {
    const bool byKey = event->reason() == QContextMenuEvent::Keyboard;
    const Hit hit = byKey ? Hit{} : hitAt(event->pos());
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    const auto client = byKey || !m_clientActs ? std::nullopt : chosenAt(event->pos());
    if (client) {
        menu->setToolTipsVisible(true);
        const QString name = QString::fromStdString(client->name);
        addMenuTitle(*menu, client->outside ? name : tr("Client %1").arg(name));
        m_clientActs(*menu, *client);
    } else if (hit.flight && m_wanted.paxos) {
        fillMessageMenu(*menu, *hit.flight);
    } else if (byKey || hit.node || hit.link) {
        if (hit.node) focusOn({*hit.node, {}});
        if (hit.link) focusOn(*hit.link);
        fillMenu(*menu, m_focus);
    } else {
        menu->addActions(viewActions());
    }
    menu->popup(byKey ? mapToGlobal(pointOf(m_focus.first).toPoint()) : event->globalPos());
}

}  // namespace qs::app
