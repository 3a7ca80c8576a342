#include "app/gui/tabs/debug/programs/programs_page.h"

#include <QElapsedTimer>
#include <QHeaderView>
#include <QScrollArea>
#include <QScrollBar>
#include <QTabWidget>
#include <QTableView>
#include <ranges>

#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/gui/tabs/debug/programs/fault_menu.h"
#include "app/gui/tabs/debug/programs/program_lanes.h"
#include "app/gui/tabs/debug/programs/read_tracing_bar.h"
#include "app/gui/tabs/debug/programs/request_view.h"
#include "app/gui/ui/style/event_watcher.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/notice.h"
#include "app/gui/ui/widgets/page_button.h"
#include "app/gui/views/znodes/browser/watch_model.h"
#include "app/model/clients/common_parent.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

namespace {

constexpr int BusyRefreshMs = 100;
/// Without activity of the clients, only the time axis moves.
constexpr int IdleRefreshMs = 1000;
/// The idle time between refreshes, as a multiple of the duration of the last refresh.
constexpr int RefreshPauseFactor = 8;
constexpr VirtualTime ShownTime = VirtualTime::ofMs(90'000);
constexpr int MaxTitleWidth = 340;
constexpr int LaneMargin = 12;
constexpr qsizetype MaxIncidentLength = 300;

bool matches(const Program& program, const QString& text) {
    return std::ranges::any_of(program.sessions, [&text](const analysis::TracedSession* each) {
        const bool hasId = text == toQString(each->id) || text == QString::number(each->client.processId);
        const bool isInName =
            text.size() > 2 &&
            toQString(each->client.name + ' ' + each->client.program).contains(text, Qt::CaseInsensitive);
        return hasId || isInName || each->client.isCalled(text.toStdString());
    });
}

}  // namespace

ProgramsPage::ProgramsPage(const model::ViewContext& context, ProgramsHooks hooks, FaultMenu& faults)
    : m_context(context),
      m_hooks(std::move(hooks)),
      m_faults(faults),
      m_ensembleLane(ui::named(new ui::Lanes, u"ensembleLane"_s)),
      m_lanes(ui::named(new ui::Lanes, u"programLanes"_s)),
      m_laneArea(new QScrollArea),
      m_laneNote(ui::muted(ui::named(ui::wrappingLabel(this), u"laneNote"_s))),
      m_incident(new ui::Notice(u"latestIncident"_s)),
      m_tables(ui::named(new QTabWidget, u"programTables"_s)),
      m_parentNote(ui::muted(ui::named(new ui::Label, u"commonParent"_s))),
      m_requests(new RequestView(context)),
      m_watches(new views::WatchModel(context.run.index, context.run.clients)) {
    setObjectName(u"programsPage"_s);
    setFocusProxy(m_requests);
    ui::onSurface(this);
    m_watches->setParent(this);

    m_incident->setContentsMargins(8, 0, 8, 0);
    connect(m_incident->addButton(u"openIncident"_s, tr("Open the incident")), &QPushButton::clicked, this,
            [this] { emit incidentRequested(m_incidentId); });
    ui::vbox(this, ui::NoMargins, {createLanes(), m_incident, {createTables(), 1}})->setSpacing(4);

    const model::TraceIndex& index = context.run.index;
    connect(m_requests, &RequestView::explanationRequested, this, &ProgramsPage::explanationRequested);
    connect(&index, &model::TraceIndex::updated, this, &ProgramsPage::refreshLater);
    connect(&index, &model::TraceIndex::restarted, this, [this] { m_seenCallCount.reset(); });
    connect(&index, &model::TraceIndex::cursorChanged, this, &ProgramsPage::refresh);
    connect(&context.run.viewState, &model::ViewState::selectionChanged, this, &ProgramsPage::refresh);
    for (const auto signal : {&model::LiveStatus::connectionsChanged, &model::LiveStatus::refreshRequested,
                              &model::LiveStatus::armedTriggerChanged, &model::LiveStatus::ensembleFailed})
        connect(&context.live, signal, this, &ProgramsPage::refresh);
    ui::onFontChange(this, [this] { refresh(); });
}

QWidget* ProgramsPage::createLanes() {
    m_lanes->setAccessibleName(tr("Programs"));
    m_lanes->setFocusPolicy(Qt::StrongFocus);
    m_lanes->addAction(m_faults.renameAction());
    m_laneArea->setWidget(ui::onSurface(m_lanes));
    m_laneArea->setWidgetResizable(true);
    m_laneArea->setFrameShape(QFrame::NoFrame);
    m_laneArea->setFocusPolicy(Qt::NoFocus);
    m_laneArea->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    ui::onSurface(m_laneArea->viewport());
    // The lane of the ensemble does not scroll, but must have the same axis.
    ui::onEvent(m_laneArea->viewport(), QEvent::Resize, [this] {
        m_ensembleLane->setContentsMargins(0, 0, m_laneArea->width() - m_laneArea->viewport()->width(), 0);
    });

    connect(m_lanes, &ui::Lanes::selectionRequested, this, [this](const QString& key) {
        m_context.run.viewState.selectClient(key.toStdString());
        const QRect area = m_lanes->areaOf(key);
        m_laneArea->ensureVisible(0, area.center().y(), 0, area.height() / 2);
    });
    connect(m_ensembleLane, &ui::Lanes::positionClicked, this, [this](qreal position) {
        const VirtualTime time =
            m_period.start + VirtualTime{qRound64(position * static_cast<qreal>(m_period.length().us))};
        const bool isPast = time < m_context.run.index.extent().endTime;
        m_context.run.viewState.setCursor(isPast ? std::optional(Cursor{time}) : std::nullopt);
    });

    auto* out = new QWidget;
    ui::vbox(out, {LaneMargin, 0, 0, 0}, {m_ensembleLane, m_laneArea, m_laneNote})->setSpacing(0);
    return out;
}

QWidget* ProgramsPage::createTables() {
    auto* znodes = new QWidget;
    ui::vbox(znodes, ui::NoMargins, {});
    m_tables->setDocumentMode(true);
    m_tables->addTab(m_requests, tr("Requests"));
    m_tables->addTab(znodes, tr("Znodes"));
    m_tables->addTab(createWatchTable(), {});
    connect(m_tables, &QTabWidget::currentChanged, this, &ProgramsPage::refresh);

    auto* tools = new QWidget;
    ui::hbox(tools, {0, 0, 8, 0},
             {m_parentNote, new ReadTracingBar(m_context.live, tools), m_requests->explainButton()});
    m_tables->setCornerWidget(tools);
    return m_tables;
}

QTableView* ProgramsPage::createWatchTable() {
    constexpr int ClientWidth = 300;
    constexpr int StatusWidth = 200;
    auto* table = ui::named(new QTableView, u"watchTable"_s);
    table->setAccessibleName(tr("Watches"));
    table->setModel(m_watches);
    ui::setUpPlainTable(*table, QAbstractItemView::SingleSelection);
    table->setSelectionBehavior(QAbstractItemView::SelectRows);
    table->setFrameShape(QFrame::NoFrame);
    table->setTextElideMode(Qt::ElideMiddle);
    table->horizontalHeader()->setSectionResizeMode(views::WatchModel::Path, QHeaderView::Stretch);
    ui::followFont(table, [table] {
        table->setColumnWidth(views::WatchModel::Client, ui::scaled(ClientWidth));
        table->setColumnWidth(views::WatchModel::Status, ui::scaled(StatusWidth));
    });

    connect(table, &QTableView::activated, this, [this](const QModelIndex& row) {
        const std::string path = m_watches->pathOf(*m_watches->rowAt(row));
        m_tables->setCurrentIndex(Znodes);
        m_hooks.goToZnode(path);
    });
    return table;
}

void ProgramsPage::setFilter(const QString& text) {
    if (std::exchange(m_filter, text) == text) return;

    m_requests->setFilter(text);
    m_watches->setFilter(text);
    refresh();
}

void ProgramsPage::setHistory(HistorySummaryPtr history) {
    m_history = std::move(history);
    refreshIncident();
}

void ProgramsPage::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    QWidget* znodes = m_hooks.takeZnodePanel();
    m_tables->widget(Znodes)->layout()->addWidget(znodes);
    znodes->show();
    refresh();
}

void ProgramsPage::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    refresh();
}

// --- Refreshing ------------------------------------------------------------------------------------------------------

void ProgramsPage::refreshLater() {
    if (!isVisible()) return;

    const bool isBusy = m_seenCallCount != m_context.run.clients.calls.entries().size();
    const int delayMs = isBusy ? static_cast<int>(m_earliestRefresh.remainingTime()) : IdleRefreshMs;
    if (!m_refreshTimer.isActive() || delayMs < m_refreshTimer.remainingTime()) m_refreshTimer.start(delayMs);
}

void ProgramsPage::refresh() {
    if (!isVisible()) return;

    QElapsedTimer work;
    work.start();
    m_refreshTimer.stop();
    updatePeriod();
    updateCommonParent();

    const model::Run& run = m_context.run;
    const std::vector<Program> programs = programsAt(run.index.now(), run.clients.sessions);
    followPrograms(programs);
    const Program* selected = findProgram(programs, run.viewState.selectedClient());
    refreshLanes(programs, selected);
    m_faults.refresh(selected);
    refreshIncident();
    refreshTable();
    m_earliestRefresh.setRemainingTime(std::max<qint64>(BusyRefreshMs, work.elapsed() * RefreshPauseFactor));
}

/// The lanes stand still while the cursor moves within them.
void ProgramsPage::updatePeriod() {
    const model::TraceIndex& index = m_context.run.index;
    const VirtualTime now = index.now();
    const VirtualTime first = index.records().checkpoint().time;
    if (!index.isLive() && m_period.length() == ShownTime && m_period.start >= first &&
        m_period.overlaps(analysis::Period{now, now}))
        return;

    const VirtualTime end = std::min(now + VirtualTime{ShownTime.us / 2}, index.liveState().now());
    m_period.start = std::max(first, end - ShownTime);
    m_period.end = m_period.start + ShownTime;
}

void ProgramsPage::updateCommonParent() {
    constexpr std::size_t MaxSampledCalls = 1000;
    const model::Run& run = m_context.run;
    const std::vector<model::ClientCallEntry>& calls = run.clients.calls.entries();
    if (std::exchange(m_seenCallCount, calls.size()) == calls.size()) return;

    std::set<std::string_view> paths;
    for (const model::ClientCallEntry& each : calls | std::views::reverse | std::views::take(MaxSampledCalls))
        if (const auto* call = trace::as<trace::ClientCall>(run.index.records().at(each.beginSeq)))
            paths.insert(run.index.tables().text(call->path));
    for (const analysis::TracedSession& session : run.clients.sessions.openSessions() | std::views::values)
        for (const analysis::ConnectionSpan& connection : session.connections)
            for (const auto& [path, watch] : connection.activeWatches)
                if (paths.size() < MaxSampledCalls) paths.insert(path);

    m_commonParent = model::commonParentOf(std::move(paths));
    m_parentNote->setText(
        m_commonParent.empty() ? QString() : tr("Paths are below %1").arg(abbreviated(toQString(m_commonParent))));
    m_requests->setCommonParent(m_commonParent);
    m_watches->showAsInLogs(m_commonParent);
}

/// Selects an external program if no client is selected, or if the selected one has closed its session, was replaced,
/// or has no lane anymore.
void ProgramsPage::followPrograms(const std::vector<Program>& programs) {
    model::Run& run = m_context.run;
    const Program* selected = findProgram(programs, run.viewState.selectedClient());
    const bool hasExited =
        selected && !selected->newest().isBuiltIn && selected->openAt(run.index.now()).empty() &&
        (selected->newest().end == analysis::SessionEnd::Closed ||
         !ProgramLanes(run, m_period, {}).isPresent(*selected) || selected->newest().isReplacedByRestart);
    if (!run.index.isLive() || !(run.viewState.selectedClient().empty() || hasExited)) return;

    const auto isCandidate = [](const Program& each) {
        return !each.newest().isBuiltIn && each.newest().endedAt.isNever();
    };
    if (const auto found = std::ranges::find_last_if(programs, isCandidate); !found.empty())
        run.viewState.selectClient(found.front().key);
}

void ProgramsPage::refreshLanes(const std::vector<Program>& programs, const Program* selected) {
    const ProgramLanes layout(m_context.run, m_period, m_commonParent);
    const auto isMatch = [this](const Program& each) { return matches(each, m_filter); };
    const bool filtersLanes = !m_filter.isEmpty() && std::ranges::any_of(programs, isMatch);

    std::vector<const Program*> shown;
    for (const Program& each : programs)
        if (filtersLanes ? isMatch(each) : layout.isPresent(each)) shown.push_back(&each);

    ui::LaneContent ensemble = layout.ensemble();
    ui::LaneContent content = layout.of(shown, selected);
    ensemble.titleWidth = content.titleWidth = std::min(ui::scaled(MaxTitleWidth), width() / 4);
    m_ensembleLane->setContent(ensemble);
    m_lanes->setContent(content);
    // The znodes need more room than the rows of a table.
    const int maxHeight = height() * (m_tables->currentIndex() == Znodes ? 2 : 4) / 10;
    m_laneArea->setFixedHeight(std::min(m_lanes->sizeHint().height(), maxHeight));

    QString note = shown.empty() ? noProgramText() : QString();
    if (const int omitted = static_cast<int>(std::ssize(shown) - content.lanes.size()); omitted > 0)
        note =
            tr("%n more process(es) are not shown. Search for a label, a name or a PID to see one.", nullptr, omitted);
    m_laneNote->setText(note);
    m_laneNote->setVisible(!note.isEmpty());
}

QString ProgramsPage::noProgramText() const {
    if (m_context.live.capabilities().isReadOnly) return tr("No session is open at this point in the recording.");
    if (m_context.live.hasClusterStopped()) return m_context.sink.disabledReason(command::ClientRequest{});
    return tr(
        "No session is open. Connect your program to the address above. Each process gets a lane here, with its "
        "connections and its locks.");
}

void ProgramsPage::refreshIncident() {
    const ListedIncident* latest = nullptr;
    for (const ListedIncident& each : m_history ? std::span(m_history->incidents) : std::span<const ListedIncident>())
        if (each.incident.start <= m_context.run.index.now()) latest = &each;
    if (!latest) return m_incident->setMessage({});

    m_incidentId = latest->incident.id;
    const QString text = tr("%1 · %2. %3", "time, title and summary").arg(latest->time, latest->title, latest->summary);
    m_incident->setMessage(
        text.size() <= MaxIncidentLength ? text : tr("%1 · %2.", "time and title").arg(latest->time, latest->title),
        ui::Tone::Info);
}

void ProgramsPage::refreshTable() {
    const int table = m_tables->currentIndex();
    if (table == Requests) m_requests->refresh();
    if (table == Watches) m_watches->refresh();

    m_requests->explainButton()->setVisible(table == Requests);
    m_parentNote->setVisible(table != Znodes);
    const bool isCounted = m_context.run.index.isLive();
    m_tables->setTabText(
        Watches, isCounted ? tr("Watches (%1)").arg(m_context.run.clients.sessions.watchCount()) : tr("Watches"));
}

}  // namespace qs::tabs

#include "moc_programs_page.cpp"
