// Lets windows connect to an ensemble that this process runs without a window of its own. Each window gets the whole
// trace since the ensemble's start, as fast as it reads, and may send commands.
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
    /// Longest trace that is stored, in bytes. A window that reads the whole trace needs more memory than that.
    static constexpr qint64 MaxTraceBytes = qint64{512} << 20;

    /// `folder`: folderOf() the ensemble; the trace is stored there, too. `most`: longest trace to store, in bytes.
    /// Requires: `ensemble` and `desk` outlive this object.
    DaemonServer(const QString& directory, const trace::EnsembleSettings& setting, BackendHandle& backend,
                 CommandDispatcher& dispatcher, qint64 maxBytes = MaxTraceBytes);
    ~DaemonServer() override;

    /// Accepts windows from here on; does nothing if windows are accepted already. Returns an empty string, or why
    /// windows cannot connect. Requires: the ensemble runs, so that no other process runs its servers.
    Text listen();
    /// Accepts no more windows; those that are connected stay.
    void close();
    /// Stores the next batch and sends it to the windows. If the batch cannot be stored, the windows get no more of the
    /// trace, and are told why.
    void feed(const trace::Batch& batch);

signals:
    /// A window has asked to end the ensemble with all its servers.
    void shutdownRequested();

private:
    struct Subscriber {
        daemon_protocol::Decoder decoder;
        qint64 sentBytes = 0;  ///< number of bytes of m_spool that were sent
    };
    void restoreSocketFile();
    void accept();
    void sendHandshake(QLocalSocket* socket);
    void readMessages(QLocalSocket* socket);
    void handleRequestMessage(QLocalSocket* socket, const daemon_protocol::Message& message);
    void sendTrace(QLocalSocket* socket);
    void broadcast(const daemon_protocol::Message& message);

    const QString m_directory;
    CommandDispatcher& m_dispatcher;
    TraceSpool m_spool;
    QLocalServer m_server;
    QTimer m_socketCheckTimer;          ///< timer for the next check that the socket file exists
    std::unique_ptr<QLockFile> m_lock;  ///< lock that admits one process for each folder
    std::map<QLocalSocket*, Subscriber> m_subscribers;
    daemon_protocol::Endpoints m_endpoints;
    daemon_protocol::Leader m_leader;
};

}  // namespace qs::app
