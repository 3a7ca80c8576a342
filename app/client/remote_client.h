// A client session with an external ensemble. Responses are delivered by callback on the calling thread.
#pragma once

#include <QPointer>
#include <QStringList>
#include <functional>
#include <map>

#include "app/client/sasl.h"
#include "app/common/net/client_socket.h"
#include "engine/client/session/connect_string.h"
#include "engine/trace/command/command.h"

namespace qs::client {

class RemoteSession;

/// Returns a clause that explains why a request failed or why its outcome is unknown, or an empty string on success.
QString failureReason(const Response& response, const command::ClientRequest& request);
/// Returns a clause that explains why a request failed. Use this overload for requests that do not create a znode.
QString failureReason(const Response& response);

class RemoteClient : public QObject {
    Q_OBJECT
public:
    /// The callback may move data out of the response. Child names are sorted.
    using Callback = std::function<void(Response&)>;

    /// Starts connecting immediately. The ensemble must have at most NodeId::MaxTraceableId servers.
    explicit RemoteClient(const ConnectString& ensemble, const std::optional<net::TlsOptions>& tls = {},
                          QObject* parent = nullptr);
    /// Closes the session asynchronously.
    ~RemoteClient() override;

    /// Sends the request and calls `done` with the response, unless `context` is destroyed first. The request is
    /// canceled if it cannot be sent within ten seconds. Paths are relative to the chroot.
    void sendRequest(const Request& request, QObject* context, Callback done);

    /// Adds digest credentials to the session. `done` receives an error message, or an empty string on success. Servers
    /// do not verify the password, so an incorrect password succeeds but matches no ACL.
    void signIn(const QString& user, const QString& password, QObject* context,
                std::function<void(const QString&)> done);
    /// Starts a new session that authenticates with SASL on every connection. See signOut() for the old session.
    /// statusText() reports the result.
    void signInWithSasl(const QString& user, const QString& password);
    /// Returns true if the ensemble has refused the session's credentials. The client then stops connecting.
    bool isRefused() const { return m_refusal != tree::ErrorCode::Ok; }
    /// Removes all credentials by starting a new session, because the protocol has no other way to do so. The old
    /// session's ephemeral znodes are deleted. The outcome of in-flight requests is unknown.
    void signOut() { restart(std::nullopt); }
    /// Returns the session's identities in the format used by addIdentity().
    const QStringList& identities() const { return m_identities; }

    bool hasChroot() const { return !m_ensemble.chroot.empty(); }
    SessionId sessionId() const { return m_sessionId; }
    bool isConnected() const { return m_isConnected; }
    /// Returns a sentence that names the connected server or explains why the client is not connected.
    QString statusText() const;

signals:
    /// Emitted when the connection state or the credentials change.
    void stateChanged();
    /// Emitted after reconnecting if cached data may be stale or missing. This happens if the old session and its
    /// watches were lost, or if requests failed.
    void resyncNeeded();
    /// Emitted when a watch fires.
    void watchFired(const std::string& path, qs::tree::WatchEventType type);

private:
    struct PendingRequest {
        QPointer<QObject> context;
        Callback callback;
    };

    void open();
    void restart(const std::optional<SaslCredentials>& sasl);
    void onConnectionLost(NodeId server, QAbstractSocket::SocketError error, const QString& why);
    void handleEffect(Effect& effect);
    QString serverName(NodeId server) const;

    const ConnectString m_ensemble;
    const std::optional<net::TlsOptions> m_tls;
    RemoteSession* const m_session;
    int m_generation = 0;  ///< Counts the calls of open(). Signals of an earlier generation are ignored.
    SessionId m_sessionId;
    bool m_isConnected = false;
    QStringList m_identities;
    std::optional<SaslCredentials> m_sasl;
    tree::ErrorCode m_refusal = tree::ErrorCode::Ok;
    std::map<std::uint64_t, PendingRequest> m_pending;  ///< Keyed by request ID.
    std::uint64_t m_lastRequestId = 0;
    NodeId m_server;            ///< The connected server, or a null ID if disconnected.
    bool m_isReadOnly = false;  ///< The connected server has no quorum and is in read-only mode.
    QString m_lastError;        ///< Why the last connection attempt failed, or empty if none has.
    bool m_hadSession = false;
    /// The next connection emits resyncNeeded(), because a request has failed without a response or restart() was
    /// called.
    bool m_needsResync = false;
};

}  // namespace qs::client
