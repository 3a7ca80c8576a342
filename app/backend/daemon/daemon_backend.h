// A local cluster that outlives this process because a daemon (`quorumscope --headless --detach`) manages it. start()
// connects to the cluster's daemon, or launches one if none is running. The daemon then sends the full trace since the
// cluster started.
#pragma once

#include <QLocalSocket>
#include <QQueue>
#include <QTimer>
#include <optional>

#include "app/backend/daemon/daemon_protocol.h"
#include "app/backend/local/local_backend.h"
#include "engine/invariants/stream_checker.h"
#include "engine/trace/stream/stream_reader.h"

namespace qs::app {

class DaemonBackend : public Backend, public DaemonControl, public ReadTracingControl {
    Q_OBJECT
public:
    explicit DaemonBackend(const LocalBackendOptions& options);
    ~DaemonBackend() override;

    void start() override;
    /// Disconnects and leaves the cluster running. After stopCluster(), first waits up to 5 s for the servers to exit.
    void stop() override;
    void stopCluster() override;
    void setReadTracing(bool on) override;
    void execute(const qs::command::Command& command, qs::trace::CommandSource source) override;
    Text unsupportedReason(const qs::command::Command& command) const override {
        return localUnsupportedReason(command);
    }
    void reportStatus() override;
    std::optional<VirtualTime> clockOrigin() const override { return m_clockOrigin; }

private:
    /// Connecting: no daemon has accepted the connection yet. Connected: waiting for the daemon's Hello. Ready: Hello
    /// was received. Stopping: the daemon was asked to stop but is still running. Stopped: no more data is read.
    enum class State : quint8 { Connecting, Connected, Ready, Stopping, Stopped };

    bool isConnected() const { return m_state != State::Connecting && m_state != State::Stopped; }
    void tryConnect();
    void launchDaemon();
    void onConnected();
    void onRefused();
    void onDisconnected();
    void read();
    bool readOnce();
    void completeNextRequest(bool ok, const Text& text);
    void failPendingRequests();
    bool handleMessage(const daemon_protocol::Message& message);
    bool handleTrace(const daemon_protocol::TraceChunk& message);
    void flushTrace();
    struct PendingRequest {
        QString command;          ///< empty for a status request
        QString redactedCommand;  ///< the command with any password hashed
    };

    void sendRequest(const PendingRequest& request);
    void failWithReason(const Text& reason);
    QString daemonLogPath() const;

    const LocalBackendOptions m_options;
    std::unique_ptr<QLocalSocket> m_socket;
    std::unique_ptr<QTimer> m_retryTimer;  ///< schedules the next connect or read attempt
    qint64 m_daemonPid = 0;                ///< PID of the daemon that this object launched, or 0 if none
    qint64 m_logStartOffset = 0;           ///< size of the daemon's log file before the launch
    qint64 m_attempts = 0;                 ///< number of refused connections
    qint64 m_attemptsAfterExit = 0;        ///< number of refused connections since the launched daemon exited
    State m_state = State::Connecting;
    daemon_protocol::Decoder m_decoder;
    std::string m_sections;  ///< encoded trace data that m_reader decodes
    std::optional<trace::StreamReader> m_reader;
    trace::Batch m_batch;  ///< trace data that has been read but not yet emitted
    VirtualTime m_emittedUpTo;
    check::StreamChecker m_checker;
    std::optional<VirtualTime> m_clockOrigin;
    QQueue<PendingRequest> m_pending;  ///< requests that are waiting for a response
};

}  // namespace qs::app
