#include "app/client/remote_client.h"

#include <memory>
#include <utility>

#include "app/client/remote_session.h"
#include "app/client/saved_connection.h"
#include "app/common/handoff.h"
#include "app/common/strings/to_qstring.h"
#include "app/model/znodes/client_text.h"
#include "engine/base/overload.h"

namespace qs::client {

QString failureReason(const Response& response, const command::ClientRequest& request) {
    if (response.withdrawn) return RemoteClient::tr("the request was not sent because no server is reachable");
    if (response.connectionLoss) return RemoteClient::tr("the connection was lost");

    constexpr std::size_t MaxDataMiB = 16;
    if (response.data.size() > MaxDataMiB << 20U)
        return RemoteClient::tr("the data exceeds the limit of %1 MiB").arg(MaxDataMiB);
    return response.error == tree::ErrorCode::Ok ? QString() : model::rejectionReason(request, response.error);
}

QString failureReason(const Response& response) {
    command::ClientRequest reading;
    reading.verb = command::ClientVerb::Get;
    return failureReason(response, reading);
}

RemoteClient::RemoteClient(const ConnectString& ensemble, const std::optional<net::TlsOptions>& tls, QObject* parent)
    : QObject(parent), m_ensemble(ensemble), m_tls(tls), m_session(new RemoteSession(ensemble, tls)) {
    connect(m_session, &RemoteSession::stepCompleted, this,
            [this](int generation, const std::shared_ptr<RemoteSession::StepResult>& step) {
                handoff::acquireFence();
                if (generation != m_generation) return;

                m_sessionId = step->session;
                m_isConnected = step->isConnected;
                for (Effect& effect : step->effects)
                    handleEffect(effect);

                if (std::exchange(m_refusal, step->refusal) == step->refusal) return;
                m_server = {};
                m_identities.clear();
                emit stateChanged();
            });

    connect(m_session, &RemoteSession::connectionLost, this,
            [this](int generation, NodeId server, QAbstractSocket::SocketError error, const QString& why) {
                handoff::acquireFence();
                if (generation == m_generation) onConnectionLost(server, error, why);
            });
    open();
}

RemoteClient::~RemoteClient() {
    m_session->closeAndDelete();
}

void RemoteClient::open() {
    m_sessionId = {};
    m_isConnected = false;
    m_refusal = tree::ErrorCode::Ok;
    m_session->open(++m_generation, m_sasl);
}

void RemoteClient::onConnectionLost(NodeId server, QAbstractSocket::SocketError error, const QString& why) {
    const bool wasConnected = static_cast<bool>(std::exchange(m_server, {}));
    m_lastError = tr("%1: %2").arg(serverName(server), why);
    if (!wasConnected && error == QAbstractSocket::RemoteHostClosedError) {
        const QString hint = m_tls ? tr("The server may not use TLS on this port.")
                                   : tr("The server may still be starting, or may require TLS on this port.");
        m_lastError = tr("%1. %2").arg(m_lastError, hint);
    }
    emit stateChanged();
}

void RemoteClient::sendRequest(const Request& request, QObject* context, Callback done) {
    m_pending[++m_lastRequestId] = {context, std::move(done)};
    m_session->submit(request);
}

// --- Authentication ---

void RemoteClient::signIn(const QString& user, const QString& password, QObject* context,
                          std::function<void(const QString&)> done) {
    if (isRefused()) signOut();

    const Request request{.verb = Verb::Auth, .data = (user + u':' + password).toStdString()};
    sendRequest(request, context, [this, credentials = request.data, done = std::move(done)](const Response& response) {
        // A connection loss is not an error here, because the client resends its credentials on every reconnect.
        const QString problem = response.connectionLoss ? QString() : failureReason(response);
        if (problem.isEmpty()) model::addIdentity(m_identities, credentials);
        emit stateChanged();
        done(problem);
    });
}

void RemoteClient::signInWithSasl(const QString& user, const QString& password) {
    restart(SaslCredentials{user.toStdString(), password.toStdString()});
}

void RemoteClient::restart(const std::optional<SaslCredentials>& sasl) {
    m_sasl = sasl;
    m_lastError.clear();
    m_needsResync = true;
    m_server = {};
    m_lastRequestId = 0;  // The new session numbers its requests from 1, and the IDs must match.
    open();

    // The outcome of the old session's requests is unknown.
    Response unknown;
    unknown.error = ConnectionLoss;
    unknown.connectionLoss = true;
    for (const auto& [number, waiting] : std::exchange(m_pending, {}))
        if (waiting.context) waiting.callback(unknown);

    m_identities.clear();
    emit stateChanged();
}

void RemoteClient::handleEffect(Effect& effect) {
    std::visit(overload{
                   // When the client closes a connection itself, the only indication is the Dial effect that opens the
                   // next connection.
                   [this](const Dial&) {
                       if (std::exchange(m_server, {})) emit stateChanged();
                   },
                   [this](Response& response) {
                       m_needsResync = m_needsResync || response.withdrawn || response.connectionLoss;
                       const auto waiting = m_pending.extract(response.requestNumber);
                       if (waiting && waiting.mapped().context) waiting.mapped().callback(response);
                   },
                   [this](const WatchEvent& event) { emit watchFired(event.path, event.type); },
                   [this](const SessionEstablished& session) {
                       m_server = session.server;
                       m_isReadOnly = session.readOnly;
                       m_lastError.clear();
                       if (m_sasl && m_identities.isEmpty()) m_identities << toQString(m_sasl->user);
                       emit stateChanged();

                       const bool isNewSession = std::exchange(m_hadSession, true) && !session.isResumed;
                       if (std::exchange(m_needsResync, false) || isNewSession) emit resyncNeeded();
                   },
                   // ClientSocket handles the other effects.
                   [](const auto&) {},
               },
               effect);
}

QString RemoteClient::serverName(NodeId server) const {
    return nameOf(m_ensemble.servers[server.value - 1U]);
}

QString RemoteClient::statusText() const {
    if (m_refusal == tree::ErrorCode::SessionClosedRequireSaslAuth)
        return tr("The ensemble requires SASL authentication. Click Sign in.");
    if (m_refusal == tree::ErrorCode::Unimplemented)
        return tr("Not connected. The server does not offer SASL, or has rejected the credentials.");
    if (isRefused() && !isDigestMd5Available())
        return tr("Not connected. Install the DIGEST-MD5 plugin of Cyrus SASL (libsasl2-modules on Debian).");
    if (isRefused()) return tr("Not connected. The server has rejected the SASL user name or password.");

    if (m_server && m_isReadOnly) return tr("Connected to %1 in read-only mode (no quorum).").arg(serverName(m_server));
    if (m_server) return tr("Connected to %1.").arg(serverName(m_server));
    return m_lastError.isEmpty() ? tr("Connecting...") : tr("Not connected, retrying. %1").arg(m_lastError);
}

}  // namespace qs::client

#include "moc_remote_client.cpp"
