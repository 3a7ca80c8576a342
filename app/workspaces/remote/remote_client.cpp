#include "app/workspaces/remote/remote_client.h"

#include <memory>
#include <utility>

#include "app/backend/remote/connection.h"
#include "app/backend/remote/remote_line.h"
#include "app/common/handoff.h"
#include "app/views/znodes/actions/acl_dialog.h"
#include "app/views/znodes/actions/write_run.h"
#include "engine/base/overload.h"

namespace qs::app {

QString problemOf(const client::Response& response, const command::ClientRequest& request) {
    if (response.withdrawn) return RemoteClient::tr("the request was not sent because no server is reachable");
    if (response.connectionLoss) return RemoteClient::tr("the connection was lost");
    constexpr std::size_t MaxDataMiB = 16;
    if (response.data.size() > MaxDataMiB << 20U)
        return RemoteClient::tr("the data exceeds the limit of %1 MiB").arg(MaxDataMiB);
    return response.error == tree::ErrorCode::Ok ? QString() : rejectionReason(request, response.error);
}

QString problemOf(const client::Response& response) {
    command::ClientRequest reading;
    reading.verb = command::ClientVerb::Get;
    return problemOf(response, reading);
}

RemoteClient::RemoteClient(const client::ConnectString& ensemble, const std::optional<Tls>& tls, QObject* parent)
    : QObject(parent), m_ensemble(ensemble), m_tls(tls), m_line(new RemoteLine(ensemble, tls)) {
    connect(m_line, &RemoteLine::stepped, this, [this](int opening, const std::shared_ptr<RemoteLine::Step>& step) {
        handoff::takeOver();
        if (opening != m_openings) return;
        m_session = step->session;
        m_isConnected = step->isConnected;
        for (client::Effect& effect : step->effects)
            hear(effect);
    });
    connect(m_line, &RemoteLine::lost, this,
            [this](int opening, NodeId server, QAbstractSocket::SocketError error, const QString& why) {
                handoff::takeOver();
                if (opening == m_openings) onLost(server, error, why);
            });
    open();
}

RemoteClient::~RemoteClient() {
    m_line->leave();
}

void RemoteClient::open() {
    m_session = {};
    m_isConnected = false;
    m_line->open(++m_openings);
}

void RemoteClient::onLost(NodeId server, QAbstractSocket::SocketError error, const QString& why) {
    const bool wasUp = static_cast<bool>(std::exchange(m_server, {}));
    m_problem = tr("%1: %2").arg(nameAt(server), why);
    if (!wasUp && error == QAbstractSocket::RemoteHostClosedError) {
        const QString hint = m_tls ? tr("The server may not use TLS on this port.")
                                   : tr("The server may still be starting, or may require TLS on this port.");
        m_problem = tr("%1. %2").arg(m_problem, hint);
    }
    emit stateChanged();
}

void RemoteClient::sendRequest(const client::Request& request, QObject* context, Done done) {
    m_waiting[++m_lastRequestId] = {context, std::move(done)};
    m_line->submit(request);
}

// --- Users ---------------------------------------------------------------------------------------------------------

void RemoteClient::signIn(const QString& user, const QString& password, QObject* context,
                          std::function<void(const QString&)> done) {
    client::Request request;
    request.verb = client::Verb::Auth;
    request.data = (user + u':' + password).toStdString();
    sendRequest(request, context, [this, who = request.data, done = std::move(done)](const client::Response& response) {
        // The client proves what it has once sent at each new connection.
        const QString problem = response.connectionLoss ? QString() : problemOf(response);
        if (problem.isEmpty()) addIdentity(m_identities, who);
        emit stateChanged();
        done(problem);
    });
}

void RemoteClient::signOut() {
    m_server = {};
    m_lastRequestId = 0;
    open();
    client::Response unknown;
    unknown.error = client::ConnectionLoss;
    unknown.connectionLoss = true;
    for (const auto& [number, waiting] : std::exchange(m_waiting, {}))
        if (waiting.context) waiting.done(unknown);
    m_identities.clear();
    emit stateChanged();
}

void RemoteClient::hear(client::Effect& effect) {
    std::visit(overload{
                   // A client that gives a connection up by itself says so by dialling again.
                   [this](const client::Dial&) {
                       if (std::exchange(m_server, {})) emit stateChanged();
                   },
                   [this](client::Response& response) {
                       m_hasMissed = m_hasMissed || response.withdrawn || response.connectionLoss;
                       const auto waiting = m_waiting.extract(response.request);
                       if (waiting && waiting.mapped().context) waiting.mapped().done(response);
                   },
                   [this](const client::WatchEvent& event) { emit changed(event.path, event.type); },
                   [this](const client::SessionEstablished& session) {
                       m_server = session.server;
                       m_isReadOnly = session.readOnly;
                       m_problem.clear();
                       emit stateChanged();
                       const bool isNew = std::exchange(m_hadSession, true) && !session.resumed;
                       if (std::exchange(m_hasMissed, false) || isNew) emit renewed();
                   },
                   [](const client::SessionExpired&) {}, [](const auto&) {},  // ClientSocket carries out the others
               },
               effect);
}

QString RemoteClient::nameAt(NodeId server) const {
    return nameOf(m_ensemble.servers[server.value - 1U]);
}

QString RemoteClient::state() const {
    if (m_server && m_isReadOnly) return tr("Connected to %1 in read-only mode (no quorum).").arg(nameAt(m_server));
    if (m_server) return tr("Connected to %1.").arg(nameAt(m_server));
    return m_problem.isEmpty() ? tr("Connecting...") : tr("Not connected, retrying. %1").arg(m_problem);
}

}  // namespace qs::app

#include "moc_remote_client.cpp"
