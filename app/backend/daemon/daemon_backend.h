// An ensemble of server processes that survives this process, because a background process runs it: the keeper, which
// is `quorumscope --headless --keep-running`. start() connects to the keeper of the ensemble, or starts one if there is
// none. The whole trace since the ensemble's start is read from the keeper.
#pragma once

#include <QLocalSocket>
#include <QQueue>
#include <QTimer>
#include <optional>

#include "app/backend/daemon/daemon_protocol.h"
#include "app/backend/local/local_backend.h"
#include "engine/trace/stream/stream_reader.h"

namespace qs::app {

class DaemonBackend : public Backend, public DaemonControl {
    Q_OBJECT
public:
    explicit DaemonBackend(const LocalBackendOptions& options);
    ~DaemonBackend() override;

    void start() override;
    /// Disconnects; the ensemble goes on. After stopCluster(), waits up to 5 s for the end of the servers before it
    /// disconnects.
    void stop() override;
    void stopCluster() override;
    void execute(const qs::command::Command& command, qs::trace::CommandSource source) override;
    Text unsupportedReason(const qs::command::Command& command) const override {
        return localUnsupportedReason(command);
    }
    void reportStatus() override;

private:
    /// Searching: no keeper accepts a connection yet. Connected: the keeper's Hello has not come yet. Greeted: Hello
    /// has come. Ending: the keeper was told to end, and still runs. Ended: nothing more is read.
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
    bool handleTrace(const daemon_protocol::Trace& message);
    void flushTrace();
    struct PendingRequest {
        QString command;   ///< empty: a request for the status
        QString redacted;  ///< the same without a password
    };

    void sendRequest(const PendingRequest& request);
    void failWithReason(const Text& reason);
    QString daemonLogPath() const;

    const LocalBackendOptions m_options;
    std::unique_ptr<QLocalSocket> m_socket;
    std::unique_ptr<QTimer> m_retryTimer;  ///< timer for the next attempt to connect or to read
    qint64 m_daemonPid = 0;                ///< process id of the keeper that this object started; 0: none
    qint64 m_logStartOffset = 0;     ///< length of the file daemonLogPath() before the process m_daemonPid started
    qint64 m_attempts = 0;           ///< number of refused connections
    qint64 m_attemptsAfterExit = 0;  ///< number of refused connections since the process m_daemonPid has ended
    State m_state = State::Connecting;
    daemon_protocol::Decoder m_decoder;
    std::string m_sections;  ///< the trace sections that m_reader reads
    std::optional<trace::StreamReader> m_reader;
    trace::Batch m_batch;  ///< the trace that was read and not sent up yet
    VirtualTime m_emittedUpTo;
    trace::Tables m_tables;
    check::Suite m_suite;
    QQueue<PendingRequest> m_pending;  ///< those without an answer yet
};

}  // namespace qs::app
