// The daemon's side of the daemon protocol. Any client can send commands. A client that subscribes also receives the
// trace from the latest checkpoint on, with flow control.
#pragma once

#include <QLocalServer>
#include <QLocalSocket>
#include <QPointer>
#include <map>

#include "app/backend/api/command_dispatcher.h"
#include "app/cluster/daemon/daemon_protocol.h"
#include "app/cluster/daemon/socket_address.h"

namespace qs::cluster {

class DaemonServer : public QObject {
    Q_OBJECT
public:
    /// `recording`, `backend` and `dispatcher` must outlive this object.
    DaemonServer(const Cluster& cluster, trace::Recording& recording, backend::BackendHandle& backend,
                 backend::CommandDispatcher& dispatcher);
    ~DaemonServer() override;

    /// Starts accepting connections, unless already listening.
    /// Requires: this process holds the cluster's daemon lock.
    Result<void> listen();
    /// Stops accepting connections. Existing connections stay open.
    void close() { m_server.close(); }
    /// Sends all clients the reason why the cluster has stopped.
    void announceStop(const Text& reason);
    /// Sends the subscribers what is new in the recording.
    void publishTrace();
    /// Sets why the history is not being stored, for the following reports. An empty string clears it.
    void setHistoryProblem(const QString& problem) { m_historyProblem = problem; }

private:
    using ResponseCallback = backend::CommandDispatcher::ResponseCallback;
    struct Client {
        daemon_protocol::Decoder decoder;
        std::optional<trace::BlockReader> trace;  ///< Set if the client has subscribed.
        qint64 run = 0;                           ///< The run to which the client's commands belong, or 0.
    };

    void forwardSignals(const backend::Backend* backend);
    void accept();
    void subscribe(QLocalSocket* socket, const daemon_protocol::Subscribe& request);
    void remove(QLocalSocket* socket);
    void readMessages(QLocalSocket* socket);
    void handleRequestMessage(QLocalSocket* socket, const daemon_protocol::Message& message);
    void execute(QLocalSocket* socket, const QString& command, const ResponseCallback& respond);
    /// Sends an error after the responses to all earlier requests.
    void refuse(const Text& reason, const ResponseCallback& respond);
    /// Sends blocks until the socket has `maxQueuedBytes` to write.
    void sendTrace(QLocalSocket* socket, qint64 maxQueuedBytes);
    void broadcast(const daemon_protocol::Message& message, bool toSubscribersOnly = true);

    const QString m_directory;
    const SocketAddress m_address;
    backend::BackendHandle& m_backend;
    backend::CommandDispatcher& m_dispatcher;
    trace::Recording& m_recording;
    const VirtualTime m_clockOrigin;
    QLocalServer m_server;
    std::map<std::string, std::uint64_t> m_requestCounts;  ///< by the name of the built-in client
    /// The commands that wait for a built-in client's response, by client name and request number.
    std::map<std::pair<std::string, std::uint64_t>, QPointer<QLocalSocket>> m_requesters;
    QQueue<QPointer<QLocalSocket>> m_reportRequesters;  ///< oldest first
    QLocalSocket* m_triggerOwner = nullptr;             ///< the client that has armed a trigger, if any
    std::map<QLocalSocket*, Client> m_clients;
    daemon_protocol::EndpointsUpdate m_endpoints;
    daemon_protocol::LeaderUpdate m_leader;
    daemon_protocol::ReadTracing m_readTracing;
    QString m_historyProblem;
};

}  // namespace qs::cluster
