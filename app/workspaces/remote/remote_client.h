// The session of a window with an ensemble that others run. Answers come by callback, on the thread that asked.
#pragma once

#include <QPointer>
#include <QStringList>
#include <functional>
#include <map>

#include "app/backend/net/client_socket.h"
#include "engine/client/session/connect_string.h"
#include "engine/trace/command/command.h"

namespace qs::app {

class RemoteSession;

/// The reason that a request was not carried out, or that it is unknown whether it was, as the end of a sentence;
/// empty: it was.
QString failureReason(const client::Response& response, const command::ClientRequest& request);
/// The same for a request that creates nothing.
QString failureReason(const client::Response& response);

class RemoteClient : public QObject {
    Q_OBJECT
public:
    /// The function may take parts out of the answer. Its children are sorted.
    using Callback = std::function<void(client::Response&)>;

    /// Connects at once. Requires: at most NodeId::MaxTraced servers.
    explicit RemoteClient(const client::ConnectString& ensemble, const std::optional<Tls>& tls = {},
                          QObject* parent = nullptr);
    /// Ends the session, and does not wait for that.
    ~RemoteClient() override;

    /// Calls `done` with the answer, unless `context` is deleted before. A request that cannot be sent for ten seconds
    /// is withdrawn. Paths are those below the chroot.
    void sendRequest(const client::Request& request, QObject* context, Callback done);

    /// Adds a user to the session. `done` gets the reason of a refusal; empty: there is none. The servers take any
    /// password here; a wrong one merely fits no ACL.
    void signIn(const QString& user, const QString& password, QObject* context,
                std::function<void(const QString&)> done);
    /// Takes all users from the session by beginning a new one, as the protocol has no other way. The ephemeral znodes
    /// of the old session go. The outcome of requests under way stays unknown.
    void signOut();
    /// The identities that the session has, as addIdentity() (acl_dialog.h) lists them.
    const QStringList& identities() const { return m_identities; }

    SessionId session() const { return m_session; }
    bool connected() const { return m_isConnected; }
    /// One sentence: the server that answers, or the reason that none does.
    QString statusText() const;

signals:
    /// The connection or the users have changed.
    void stateChanged();
    /// A server answers again. What was read may be old, or missing: the session and its watches are new, or requests
    /// have got no answer before.
    void resyncNeeded();
    /// A watch fired.
    void watchFired(const std::string& path, qs::tree::WatchEventType type);

private:
    struct PendingRequest {
        QPointer<QObject> context;
        Callback done;
    };

    void open();
    void onConnectionLost(NodeId server, QAbstractSocket::SocketError error, const QString& why);
    void handleEffect(client::Effect& effect);
    QString serverName(NodeId server) const;

    const client::ConnectString m_ensemble;
    const std::optional<Tls> m_tls;
    RemoteSession* const m_connection;
    int m_generation = 0;  ///< number of calls of open() so far
    SessionId m_session;
    bool m_isConnected = false;
    QStringList m_identities;
    std::map<std::uint64_t, PendingRequest> m_pending;  ///< requests without an answer, by number
    std::uint64_t m_lastRequestId = 0;                  ///< number of the last request
    NodeId m_server;                                    ///< the server that answers; none: nobody does
    bool m_isReadOnly = false;                          ///< that server has no quorum, and only reads
    QString m_lastError;                                ///< why the last attempt to connect failed; empty: none has
    bool m_hadSession = false;
    bool m_hasFailedRequest = false;  ///< a request has got no answer since the last resyncNeeded()
};

}  // namespace qs::app
