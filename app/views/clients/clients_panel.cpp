#include "app/views/clients/clients_panel.h"

#include <QSettings>
#include <algorithm>

#include "app/ui/widgets/builders.h"
#include "app/ui/widgets/stable_scroll_area.h"
#include "app/views/clients/external_client_panel.h"
#include "app/views/clients/session_view.h"
#include "engine/base/platform/platform.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

constexpr int RefreshMs = 120;
/// Settings key for the last selected tab, which is restored in the next run.
const QString CurrentTabKey = u"clients/page"_s;

}  // namespace

ClientsPanel::ClientsPanel(const ViewContext& context, const QString& host, QWidget* parent)
    : QTabWidget(parent),
      m_context(context),
      m_client(context.sink, context.run.clients.requests),
      m_sessions(new SessionView(context.run.index, context.run.clients, context.run.viewState, m_client)),
      m_connectionPanel(new ExternalClientPanel(host)),
      m_replica(context.run.index.nodes().begin()->first) {
    setObjectName(u"clientTabs"_s);
    setDocumentMode(true);
    setUsesScrollButtons(false);
    auto* scroll = new StableScrollArea(this);
    scroll->setWidget(m_connectionPanel);
    addTab(m_sessions, tr("&Sessions"));
    QWidget* page = scroll;
    if (!platform::HasLocalClusters) {
        scroll->hide();
        page = new QWidget;
        vbox(page,
             {wrappingLabel(tr("In the desktop application, any ZooKeeper client can connect to this ensemble."), page),
              Spacer{1}});
    }
    addTab(page, tr("Connect a &client"));
    const auto refreshLater = [this] {
        if (isVisible()) m_timer.startIfIdle(RefreshMs);
    };
    connect(&context.run.index, &TraceIndex::updated, this, refreshLater);
    connect(&context.run.index, &TraceIndex::cursorChanged, this, &ClientsPanel::refreshNow);
    connect(&context.live, &LiveStatus::connectionsChanged, this, &ClientsPanel::refreshNow);
    connect(&context.live, &LiveStatus::refreshRequested, this, &ClientsPanel::refreshNow);
    connect(m_sessions, &SessionView::znodeSelected, this, &ClientsPanel::znodeSelected);
    refreshNow();
    const bool hasSessions = !context.run.index.node(m_replica).tree.sessions().empty();
    setCurrentIndex(QSettings().value(CurrentTabKey, hasSessions || !platform::HasLocalClusters ? 0 : 1).toInt());
    const auto saveCurrentTab = [](int tab) { QSettings().setValue(CurrentTabKey, tab); };
    if (hasSessions) saveCurrentTab(currentIndex());
    connect(this, &QTabWidget::currentChanged, this, saveCurrentTab);
}

void ClientsPanel::refreshNow() {
    const TraceIndex& index = m_context.run.index;
    m_replica = replicaToShow(index, m_replica);
    m_sessions->setReadOnly(m_context.sink.disabledReason(command::ClientRequest{}));
    m_sessions->refresh(m_replica);
    m_connectionPanel->setEndpoints(m_context.live.endpoints());
    QList<ExternalClient> clients = m_context.live.externalClients();
    std::map<ConnectionId, SessionId> sessions;
    std::map<ConnectionId, QString> names;
    for (const auto& [connection, client] : index.liveState().clients()) {
        // In a local cluster, the server processes accept client connections themselves, so the GUI learns of those
        // connections only from the trace.
        const bool isListed = std::ranges::find(clients, connection, &ExternalClient::connection) != clients.end();
        if (client.isExternal && !isListed) clients.append(ExternalClient{connection, client.node, {}});
        sessions.emplace(connection, client.session);
        const std::string& name = m_context.run.clients.requests.externalName(client.session);
        if (!name.empty()) names.emplace(connection, QString::fromStdString(name));
    }
    m_connectionPanel->setClients(clients, sessions, names);
}

void ClientsPanel::showSession(SessionId session) {
    refreshNow();
    setCurrentWidget(m_sessions);
    m_sessions->select(session);
}

void ClientsPanel::showEvent(QShowEvent* event) {
    QTabWidget::showEvent(event);
    refreshNow();
}

}  // namespace qs::app

#include "moc_clients_panel.cpp"
