// Lets GUIs attach to the cluster that this headless process manages. Each GUI receives the full trace since the
// cluster started, with flow control, and can send commands.
#pragma once

#include <QLocalServer>
#include <QLocalSocket>
#include <QLockFile>
#include <QTimer>
#include <map>
#include <memory>

#include "app/backend/api/command_dispatcher.h"
#include "app/backend/daemon/daemon_protocol.h"
#include "app/backend/daemon/trace_spool.h"

namespace qs::app {

class DaemonServer : public QObject {
    Q_OBJECT
public:
    /// Maximum size of the stored trace. Beyond it, only the GUIs that are already attached receive the trace.
    static constexpr qint64 MaxTraceBytes = qint64{2} << 30;

    /// `directory` is the cluster's directory (see directoryOf()), where the trace is also stored. `maxBytes` limits
    /// the size of the stored trace. `backend` and `dispatcher` must outlive this object.
    DaemonServer(const QString& directory, const trace::EnsembleSettings& settings, BackendHandle& backend,
                 CommandDispatcher& dispatcher, qint64 maxBytes = MaxTraceBytes);
    ~DaemonServer() override;

    /// Starts accepting connections, unless already listening. Returns an error message, or an empty text on success.
    /// Call this only while the cluster is running, because no other process can be managing the servers at that point.
    Text listen();
    /// Stops accepting connections. Existing connections stay open.
    void close();
    /// Stores the next batch and sends it to all GUIs. If the batch cannot be stored, the GUIs receive an error message
    /// and no further trace data.
    void feed(const trace::Batch& batch);

signals:
    /// A GUI has requested that the cluster be stopped.
    void shutdownRequested();

private:
    struct Subscriber {
        daemon_protocol::Decoder decoder;
        qint64 sentBytes = 0;  ///< number of bytes of the stored trace that have been sent to this GUI
        bool hasLostTrace = false;
    };
    void restoreSocketFile();
    void accept();
    void sendHandshake(QLocalSocket* socket);
    void readMessages(QLocalSocket* socket);
    void handleRequestMessage(QLocalSocket* socket, const daemon_protocol::Message& message);
    void sendTrace(QLocalSocket* socket);
    void broadcast(const daemon_protocol::Message& message);

    const QString m_directory;
    BackendHandle& m_backend;
    CommandDispatcher& m_dispatcher;
    TraceSpool m_spool;
    const std::optional<VirtualTime> m_clockOrigin;
    QLocalServer m_server;
    QTimer m_socketCheckTimer;          ///< periodically checks that the socket file still exists
    std::unique_ptr<QLockFile> m_lock;  ///< ensures that there is only one daemon per directory
    std::map<QLocalSocket*, Subscriber> m_subscribers;
    daemon_protocol::EndpointsUpdate m_endpoints;
    daemon_protocol::LeaderUpdate m_leader;
    daemon_protocol::ReadTracing m_readTracing;
};

}  // namespace qs::app
