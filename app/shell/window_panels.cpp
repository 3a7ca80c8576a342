#include "app/shell/window_panels.h"

#include <QSettings>
#include <algorithm>

#include "app/views/faults/active_fault_list.h"
#include "app/views/faults/faults_panel.h"
#include "app/views/history/charts/charts_panel.h"
#include "app/views/history/events/command_console.h"
#include "app/views/history/events/event_list.h"
#include "app/views/history/events/events_panel.h"
#include "app/views/history/txn_log/ballot_grid.h"
#include "app/views/invariants/invariants_panel.h"
#include "app/views/messages/node_inbox_panel.h"
#include "app/views/messages/paxos_inbox_panel.h"
#include "app/views/znodes/browser/znode_panel.h"
#include "app/workspaces/explore/challenge_panel.h"
#include "engine/base/platform/platform.h"

namespace qs::app {

using namespace Qt::StringLiterals;

WindowPanels::WindowPanels(const WindowInfo& info, const ViewContext& context, WindowFrame& frame)
    : QObject(&frame),
      m_info(info),
      m_context(context),
      m_index(context.run.index),
      m_state(context.run.viewState),
      m_live(context.live),
      m_frame(frame),
      m_column(frame.panelColumn()) {
    m_frame.setPanels(describePanels());
    // Return the timeline to the live view when the user leaves the panel in which a record was selected.
    connect(&m_column, &PanelColumn::focusReleased, this, [this] {
        if (m_state.cursor()) return;
        m_state.selectRecord(0);
        m_state.setCursor({});
    });
}

ZnodePanel& WindowPanels::znodePanel() {
    return *static_cast<ZnodePanel*>(m_column.panel(u"znodes"_s));
}

EventsPanel& WindowPanels::eventsPanel() {
    return *static_cast<EventsPanel*>(m_column.panel(u"events"_s));
}

EventsPanel& WindowPanels::openEventLog() {
    m_column.open(u"events"_s);
    eventsPanel().showLog();
    return eventsPanel();
}

void WindowPanels::takeUnsavedTextFrom(WindowPanels& previous) {
    znodePanel().takeUnsavedEditsFrom(previous.znodePanel());
    if (previous.m_column.isCreated(u"events"_s))
        eventsPanel().console().copyInputFrom(previous.eventsPanel().console());
}

void WindowPanels::reveal(const QString& name) {
    if (!hasRail()) m_frame.open(u"explore"_s);
    m_column.open(name);
}

QWidget* WindowPanels::makeZnodes() {
    auto* panel = new ZnodePanel(m_index, m_state, m_context.run.clients, m_context.sink);
    connect(panel, &ZnodePanel::statusMessage, &m_live, &LiveStatus::noticePosted);
    connect(&m_live, &LiveStatus::refreshRequested, panel, &ZnodePanel::refreshNow);
    connect(&m_live, &LiveStatus::commandFinished, panel, &ZnodePanel::handleCommandResult);
    const auto updatePaused = [this, panel] {
        panel->setTimeControl(m_live.capabilities().hasTimeControl, m_live.speedSetting().paused);
    };
    connect(&m_live, &LiveStatus::playbackChanged, panel, updatePaused);
    updatePaused();
    connect(panel, &ZnodePanel::showRequested, this, [this] { reveal(u"znodes"_s); });
    connect(panel, &ZnodePanel::showSessionRequested, this, [this](SessionId session) {
        m_state.selectClient(m_context.run.clients.requests.clientNameOf(session));
        if (platform::HasLocalClusters) m_frame.open(u"debug"_s);
    });
    return panel;
}

QWidget* WindowPanels::makeMessages() {
    if (!hasRoles()) {
        return new NodeInboxPanel(m_index, m_state, m_context.sink, m_live);
    }
    auto* inbox = new PaxosInboxPanel(m_context);
    if (m_info.challenge.kind != Challenge::Kind::None) {
        const QString key = u"challenge/maxMessages"_s;
        auto* box = new ChallengePanel(m_context, m_info.challenge, QSettings().value(key).toInt());
        connect(box, &ChallengePanel::bestScoreChanged, this,
                [key](int messages) { QSettings().setValue(key, messages); });
        emit canUndoMoveChanged(box->canUndo());
        connect(box, &ChallengePanel::canUndoChanged, this, &WindowPanels::canUndoMoveChanged);
        inbox->addFooter(box);
        connect(box, &ChallengePanel::winStateChanged, inbox,
                [inbox](bool isWon) { inbox->setMessagesVisible(!isWon); });
    }
    if (m_info.challenge.showsSolution) inbox->hideManualDeliverySwitch();
    return inbox;
}

QWidget* WindowPanels::makeCharts() {
    auto* panel = new ChartsPanel(m_index, m_state);
    connect(panel, &ChartsPanel::statusMessage, &m_live, &LiveStatus::noticePosted);
    connect(&m_live, &LiveStatus::refreshRequested, panel, &ChartsPanel::refreshNow);
    return panel;
}

QWidget* WindowPanels::makeInvariants() {
    auto* panel = new InvariantsPanel;
    panel->setTraceIndex(m_index);
    connect(panel, &InvariantsPanel::jumpToRecordRequested, this, [this](std::uint64_t record) {
        openEventLog();
        const TraceIndex& index = m_context.run.index;
        if (record < index.records().firstSeq() || record > index.records().lastSeq()) {
            m_context.run.viewState.selectRecord(record);
            return m_context.run.viewState.setCursor(Cursor{index.extent().endTime, record});  // Loads the record.
        }
        eventsPanel().list().showRecord(record);
    });
    return panel;
}

QList<Panel> WindowPanels::describePanels() {
    const auto faults = [this] {
        if (m_live.hasClusterStopped() && m_index.isLive()) return 0;
        return static_cast<int>(activeFaults(m_index).size()) + (m_live.armedTriggerText().isEmpty() ? 0 : 1);
    };
    const auto violated = [this] {
        const auto& checks = m_index.checkerStatuses();
        return static_cast<int>(
            std::ranges::count_if(checks, [](const auto& each) { return each.violationCount > 0; }));
    };
    QList<Panel> panels{{u"znodes"_s, tr("Znodes"), Icon::Znodes, tr("Browse and edit the ensemble's data"),
                         [this] { return makeZnodes(); }},
                        {u"faults"_s, tr("Faults"), Icon::Fault, tr("Inject faults and see which are active"),
                         [this] { return new FaultsPanel(m_context); }, faults},
                        {u"events"_s, tr("Events"), Icon::Events, tr("The event log, the console and pending messages"),
                         [this] { return new EventsPanel(m_context, makeMessages()); }},
                        {u"charts"_s, tr("Charts"), Icon::Charts, tr("Throughput, latency and other metrics"),
                         [this] { return makeCharts(); }},
                        {u"promises"_s, tr("Invariants"), Icon::Invariants, tr("Invariant checks and any violations"),
                         [this] { return makeInvariants(); }, violated}};
    const auto findPanel = [&panels](const QString& name) { return std::ranges::find(panels, name, &Panel::name); };
    if (hasRoles()) {
        findPanel(u"znodes"_s)->isAvailable = false;
        const auto events = findPanel(u"events"_s);
        panels.insert(events, {u"ballots"_s, tr("Ballots"), Icon::TransactionLog,
                               tr("What each acceptor has promised and accepted"),
                               [this] { return new BallotGrid(m_index, m_state); }});
    }
    if (m_index.liveState().isLeaderless()) {
        findPanel(u"znodes"_s)->isAvailable = false;
    }
    return panels;
}

}  // namespace qs::app

#include "moc_window_panels.cpp"
