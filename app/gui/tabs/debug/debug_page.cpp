#include "app/gui/tabs/debug/debug_page.h"

#include <QElapsedTimer>
#include <QResizeEvent>
#include <QSplitter>
#include <algorithm>
#include <map>
#include <utility>

#include "app/gui/tabs/debug/client_faults.h"
#include "app/gui/tabs/debug/lock_status_bar.h"
#include "app/gui/tabs/debug/request_view.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/label.h"
#include "app/gui/views/sessions/session_view.h"
#include "app/gui/views/topology/topology_canvas.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

namespace {

constexpr int DebugRefreshMs = 100;
/// The idle time between refreshes, as a multiple of the duration of the last refresh.
constexpr int DebugIdleFactor = 8;
constexpr int CompactDebugHeight = 576;  ///< Below this height, the buttons and the topology view shrink.
constexpr int OverviewHeight = 250;
constexpr int CompactOverviewHeight = 180;
constexpr int MinOverviewHeight = 100;
constexpr int DataWidth = 340;
constexpr int MinDataWidth = 280;
/// A narrower page, such as one beside the guide, collapses the tree to make room for the requests.
constexpr int MinWidthForData = 920;
constexpr int FaultColumnWidth = 372;
constexpr int MinFaultColumnWidth = 288;
constexpr int SessionsHeight = 150;
constexpr int SplitterHandleWidth = 4;  ///< A thinner handle would overlap the adjacent widgets.

QWidget* makeColumn(std::initializer_list<ui::BoxItem> items) {
    auto* out = new QWidget;
    ui::vbox(out, ui::NoMargins, items)->setSpacing(0);
    return out;
}

}  // namespace

DebugPage::DebugPage(const model::ViewContext& context, DebugHooks hooks)
    : m_context(context),
      m_hooks(std::move(hooks)),
      m_client(context.sink, context.run.clients.requests),
      m_title(ui::withFont(new ui::Label(tr("Sessions")), ui::FontSize::Body, QFont::Bold)),
      m_programCount(ui::muted(ui::named(new ui::Label, u"programCount"_s))),
      m_sessions(new views::SessionView(context.run.index, context.run.clients, context.run.viewState, m_client)),
      m_lock(new LockStatusBar(context, m_hooks.showLock)),
      m_requests(new RequestView(context)),
      m_overview(new views::TopologyCanvas(context.run.index, context.run.viewState, context.sink)),
      m_faults(new ClientFaultPanel(context)),
      m_znodeContainer(new QWidget),
      m_columns(new QSplitter(this)),
      m_replica(context.run.index.nodes().begin()->first) {
    setObjectName(u"debugPage"_s);
    setFocusProxy(m_requests);
    ui::onSurface(this);

    m_overview->setObjectName(u"ensembleSketch"_s);
    m_overview->setMinimumWidth(1);  // The column determines the width.
    m_overview->setOverview();
    m_overview->setRequestTracker(context.run.clients.requests);

    (new QVBoxLayout(m_znodeContainer))->setContentsMargins(0, 8, 0, 0);
    auto* middle = new QSplitter(Qt::Vertical);
    middle->setHandleWidth(SplitterHandleWidth);
    ui::addPanes(*middle, {{createSessionPane(), 1}, {m_requests, 3}});
    middle->setSizes({ui::scaled(SessionsHeight), ui::scaled(5 * SessionsHeight / 2)});

    m_columns->setHandleWidth(SplitterHandleWidth);
    ui::addPanes(*m_columns, {m_znodeContainer, {middle, 1}, makeColumn({m_overview, {m_faults, 1}})});
    m_columns->setCollapsible(0, true);
    ui::vbox(this, ui::NoMargins, {m_columns});

    connect(m_requests, &RequestView::explanationRequested, this, &DebugPage::explanationRequested);
    connect(m_sessions, &views::SessionView::znodeSelected, this, m_hooks.goToZnode);
    connect(&context.run.index, &model::TraceIndex::updated, this, &DebugPage::refreshLater);
    connect(&context.run.index, &model::TraceIndex::cursorChanged, this, &DebugPage::refresh);
    for (const auto signal : {&model::LiveStatus::connectionsChanged, &model::LiveStatus::refreshRequested,
                              &model::LiveStatus::armedTriggerChanged, &model::LiveStatus::ensembleFailed})
        connect(&context.live, signal, this, &DebugPage::refresh);
    connect(&context.run.viewState, &model::ViewState::selectionChanged, m_faults, &ClientFaultPanel::refresh);

    ui::onFontChange(this, [this, middle] {
        middle->setSizes({window()->height() / 4, window()->height() / 2});
        layoutFaultColumn();
        layoutColumns();
    });
}

QWidget* DebugPage::createSessionPane() {
    if (m_context.run.index.settings().coverage.state == trace::Evidence::Inferred)
        m_title->setText(tr("Sessions (ephemeral znodes and watches inferred)"));

    m_title->setContentsMargins(16, 10, 16, 8);
    m_programCount->setContentsMargins(0, 0, 12, 0);
    return makeColumn({ui::hbox({{m_title, 1}, m_programCount}), {m_sessions, 1}, m_lock});
}

QString DebugPage::noSessionText() const {
    if (m_context.live.capabilities().isReadOnly) return tr("No session is open at this point in the recording.");
    if (m_context.live.hasClusterStopped()) return m_context.sink.disabledReason(command::ClientRequest{});

    return tr(
        "No session is open. Connect your program to the address above. Each session appears "
        "here with its ephemeral znodes and watches.");
}

void DebugPage::setFilter(const QString& text) {
    m_requests->setFilter(text);
}

void DebugPage::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);

    QWidget* znodes = m_hooks.takeZnodePanel();
    m_znodeContainer->layout()->addWidget(znodes);
    znodes->show();

    refresh();
}

void DebugPage::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    layoutFaultColumn();
    if (event->oldSize().width() != width()) layoutColumns();
}

/// Gives the ensemble overview the space left over by the fault buttons, and hides the overview if that space is too
/// small.
void DebugPage::layoutFaultColumn() {
    const bool isCompact = height() < ui::scaled(CompactDebugHeight);
    m_faults->updateButtonStyle(isCompact);

    // A recording accepts no faults, so the overview gets the whole column.
    if (m_context.live.capabilities().isReadOnly) return m_faults->hide();

    const int available = height() - m_faults->minimumSizeHint().height();
    m_overview->setVisible(available >= ui::scaled(MinOverviewHeight));
    m_overview->setFixedHeight(
        std::clamp(available, 0, ui::scaled(isCompact ? CompactOverviewHeight : OverviewHeight)));
}

void DebugPage::layoutColumns() {
    const bool showsData = width() >= MinWidthForData;
    const int left = showsData ? std::clamp(width() / 4, ui::scaled(MinDataWidth), ui::scaled(DataWidth)) : 0;
    const int right = m_context.live.capabilities().isReadOnly
                          ? width() / 6
                          : std::clamp(width() / 4, ui::scaled(MinFaultColumnWidth), ui::scaled(FaultColumnWidth));
    m_columns->setSizes({left, width() - left - right, right});
}

void DebugPage::refreshLater() {
    if (isVisible()) m_refreshTimer.startIfIdle(DebugRefreshMs);
}

void DebugPage::refresh() {
    if (!isVisible()) return;

    QElapsedTimer work;
    work.start();

    const model::TraceIndex& index = m_context.run.index;
    m_replica = model::replicaToShow(index, m_replica);
    m_sessions->setReadOnly(m_context.sink.disabledReason(command::ClientRequest{}));
    m_sessions->setPlaceholderText(noSessionText());
    m_sessions->refresh(m_replica);
    m_lock->refreshAndSelectLostLock();
    m_requests->refresh();

    const int programs = m_sessions->connectedProgramCount();
    m_programCount->setText(programs == 0 ? tr("No programs connected")
                                          : tr("%n program(s) connected", nullptr, programs));

    followPrograms();
    m_faults->refresh();

    // Back off if refreshes are slow.
    const auto idleMs = static_cast<int>(work.elapsed()) * DebugIdleFactor;
    if (idleMs > DebugRefreshMs) m_refreshTimer.start(idleMs);
}

/// Selects the first connected program if no client is selected, and the newest if the selected one has ended. A client
/// counts as ended if it stays away for a while, although no fault blocks it and another program is connected.
void DebugPage::followPrograms() {
    constexpr VirtualTime ReconnectTime = VirtualTime::ofMs(3000);
    model::Run& run = m_context.run;
    const std::string selected = run.viewState.selectedClient();
    const model::ClusterState& state = run.index.liveState();
    const std::vector<model::PlacedClient> clients = model::clientsAt(state, run.clients.requests);

    std::map<ConnectionId, std::string> programs;
    for (const model::PlacedClient& client : clients)
        if (client.isExternal && !client.name.empty()) programs[client.connection] = client.name;

    const bool isPresent = std::ranges::contains(clients, selected, &model::PlacedClient::name);
    const bool cannotReconnect = state.faults().ofClient(selected).isActive() || !state.leader();
    const bool mayReturn =
        isPresent || cannotReconnect || run.clients.requests.hasClientStarted(selected) || !run.index.isLive();
    if (std::exchange(m_followedClient, selected) != selected || mayReturn) m_absentSince = run.index.now();

    if (programs.empty()) return;
    if (selected.empty()) return run.viewState.selectClient(programs.begin()->second);
    if (run.index.now() > m_absentSince + ReconnectTime) run.viewState.selectClient(programs.rbegin()->second);
}

}  // namespace qs::tabs

#include "moc_debug_page.cpp"
