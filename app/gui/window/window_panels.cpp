#include "app/gui/window/window_panels.h"

#include <algorithm>

#include "app/gui/views/charts/charts_panel.h"
#include "app/gui/views/events/event_list.h"
#include "app/gui/views/events/events_panel.h"
#include "app/gui/views/faults/active_fault_list.h"
#include "app/gui/views/faults/faults_panel.h"
#include "app/gui/views/messages/inbox_panel.h"
#include "app/gui/views/rules/rules_panel.h"
#include "app/gui/views/txn_log/ballot_grid.h"
#include "app/gui/views/znodes/browser/znode_panel.h"

namespace qs::window {

using namespace Qt::StringLiterals;

WindowPanels::WindowPanels(const model::ViewContext& context, ui::WindowFrame& frame, QObject* parent)
    : QObject(parent),
      m_context(context),
      m_index(context.run.index),
      m_state(context.run.viewState),
      m_live(context.live),
      m_frame(frame),
      m_column(frame.panelColumn()) {
    m_column.setPanels(describePanels());

    const auto refreshBadges = [this] { m_column.refreshBadges(); };
    connect(&m_index, &model::TraceIndex::updated, this, refreshBadges);
    connect(&m_index, &model::TraceIndex::cursorChanged, this, refreshBadges);
    connect(&m_live, &model::LiveStatus::armedTriggerChanged, this, refreshBadges);
    connect(&m_live, &model::LiveStatus::ensembleFailed, this, refreshBadges);

    // Return the timeline to the live view when the user leaves the panel in which a record was selected.
    connect(&m_column, &ui::PanelColumn::focusReleased, this, [this] {
        if (m_state.cursor()) return;
        m_state.selectRecord(0);
        m_state.setCursor({});
    });
}

views::ZnodePanel& WindowPanels::znodePanel() {
    return *static_cast<views::ZnodePanel*>(m_column.panel(u"znodes"_s));
}

views::EventsPanel& WindowPanels::eventsPanel() {
    return *static_cast<views::EventsPanel*>(m_column.panel(u"events"_s));
}

views::EventsPanel& WindowPanels::openEventLog() {
    m_column.open(u"events"_s);
    eventsPanel().showLog();
    return eventsPanel();
}

void WindowPanels::toggleRules() {
    m_column.toggle(u"rules"_s);
}

void WindowPanels::reveal(const QString& name) {
    if (!m_frame.currentTab().hasPanels) m_frame.open(u"explore"_s);
    m_column.open(name);
}

QWidget* WindowPanels::makeZnodes() {
    auto* panel = new views::ZnodePanel(m_index, m_state, m_context.run.clients, m_context.sink);
    connect(panel, &views::ZnodePanel::statusMessage, &m_live, &model::LiveStatus::noticePosted);
    connect(&m_live, &model::LiveStatus::refreshRequested, panel, &views::ZnodePanel::refreshNow);
    connect(&m_live, &model::LiveStatus::commandFinished, panel, &views::ZnodePanel::handleCommandResult);
    connect(&m_live, &model::LiveStatus::ensembleFailed, panel,
            [this, panel] { panel->setReadOnly(m_context.sink.disabledReason(command::ClientRequest{})); });

    const auto updatePaused = [this, panel] {
        panel->setTimeControl(m_live.capabilities().hasTimeControl, m_live.speedSetting().paused);
    };
    connect(&m_live, &model::LiveStatus::playbackChanged, panel, updatePaused);
    updatePaused();

    connect(panel, &views::ZnodePanel::showRequested, this, [this] { reveal(u"znodes"_s); });
    connect(panel, &views::ZnodePanel::showSessionRequested, this, [this](SessionId session) {
        m_state.selectClient(m_context.run.clients.requests.clientNameOf(session));
        emit sessionListRequested();
    });
    return panel;
}

QWidget* WindowPanels::makeRules() {
    auto* panel = new views::RulesPanel(m_context);
    connect(panel, &views::RulesPanel::ruleSwitchRequested, &m_live, &model::LiveStatus::ruleSwitchRequested);
    connect(panel, &views::RulesPanel::jumpToRecordRequested, this, [this](std::uint64_t record) {
        openEventLog();

        const bool isLoaded = record >= m_index.records().firstSeq() && record <= m_index.records().lastSeq();
        if (!isLoaded) {
            m_state.selectRecord(record);
            return m_state.setCursor(Cursor{m_index.extent().endTime, record});  // Loads the record.
        }
        eventsPanel().list().showRecord(record);
    });
    return panel;
}

QList<ui::Panel> WindowPanels::describePanels() {
    const auto countFaults = [this] {
        if (m_live.hasClusterStopped() && m_index.isLive()) return 0;
        return static_cast<int>(views::activeFaults(m_index).size()) + (m_live.armedTriggerText().isEmpty() ? 0 : 1);
    };

    const auto countViolatedRules = [this] {
        const auto& checks = m_index.checkerStatuses();
        return static_cast<int>(
            std::ranges::count_if(checks, [](const auto& each) { return each.violationCount > 0; }));
    };

    QList<ui::Panel> panels{
        {u"znodes"_s, tr("Znodes"), tr("Browse and edit the ensemble's data"), [this] { return makeZnodes(); }},
        {u"rules"_s, tr("Rules"), tr("The rules of the protocol, and what they guarantee"),
         [this] { return makeRules(); }, countViolatedRules},
        {u"faults"_s, tr("Faults"), tr("Inject faults and see which are active"),
         [this] { return new views::FaultsPanel(m_context); }, countFaults},
        {u"events"_s, tr("Events"), tr("The event log, the console and pending messages"),
         [this] {
             return new views::EventsPanel(m_context, new views::InboxPanel(m_index, m_state, m_context.sink, m_live));
         }},
        {u"charts"_s, tr("Charts"), tr("Throughput, latency and other metrics"),
         [this] { return new views::ChartsPanel(m_index, m_state, m_live); }}};

    const auto findPanel = [&panels](const QString& name) { return std::ranges::find(panels, name, &ui::Panel::name); };
    const bool hasRoles = m_index.traits().hasRoles;
    if (hasRoles || m_index.liveState().isLeaderless()) findPanel(u"znodes"_s)->isAvailable = false;
    if (hasRoles) {
        panels.insert(findPanel(u"rules"_s),
                      {u"ballots"_s, tr("Ballots"), tr("What each acceptor has promised and accepted"),
                       [this] { return new views::BallotGrid(m_index, m_state); }});
    }

    if (listedRules(m_index.settings().protocol).empty()) {
        findPanel(u"rules"_s)->title = tr("Invariants");
        findPanel(u"rules"_s)->toolTip = tr("Invariant checks and any violations");
    }
    return panels;
}

}  // namespace qs::window

#include "moc_window_panels.cpp"
