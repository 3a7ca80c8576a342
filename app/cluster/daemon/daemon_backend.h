// A named local cluster, which a daemon manages. start() connects to the daemon, which then sends the trace from its
// latest checkpoint on. What precedes that checkpoint is in the files of the cluster's history.
#pragma once

#include <QLocalSocket>
#include <QProcess>
#include <QQueue>
#include <QTimer>
#include <optional>

#include "app/backend/local/local_backend.h"
#include "app/cluster/daemon/daemon_protocol.h"
#include "app/cluster/directory/cluster.h"

namespace qs::cluster {

/// Returns the path of the quorumscope program in this installation.
QString quorumscopeProgramPath();

struct DaemonBackendOptions {
    Cluster cluster;
    backend::ServerSet servers;
    /// The arguments of the `quorumscope cluster` command that starts the cluster. If this is empty, the cluster must
    /// be running.
    QStringList startCommand = {};
    /// The trace begins with these members, which differ from those in `servers` after a membership change.
    std::optional<Membership> initialMembers = cluster.initialMembers();
    bool readsHistory = true;  ///< Whether the recording also has what precedes the latest checkpoint.
};

trace::EnsembleSettings settingsOf(const DaemonBackendOptions& options);
inline Capabilities capabilitiesOf(const DaemonBackendOptions&) {
    return {.runsInBackground = true};
}

class DaemonBackend : public backend::Backend,
                      public backend::ReadTracingControl,
                      public backend::RunControl,
                      public backend::TriggerControl {
    Q_OBJECT
public:
    explicit DaemonBackend(DaemonBackendOptions options);
    ~DaemonBackend() override;

    void start() override;
    /// Disconnects and leaves the cluster running.
    void stop() override;
    void setTrigger(const control::SetTrigger& trigger) override { sendRequest({trigger}); }
    void beginRun(const backend::RunScope& scope) override { sendRequest({scope}); }
    void awaitServers() override { sendRequest({daemon_protocol::AwaitServers{}}); }
    void endRun(qint64) override { sendRequest({daemon_protocol::EndRun{}}); }
    void resumeServer(NodeId server) override;
    void setReadTracing(bool on) override;
    void execute(const command::Command& command, trace::CommandSource source) override;
    Text unsupportedReason(const command::Command& command) const override {
        return backend::localUnsupportedReason(command, m_options.servers.coverage());
    }
    void reportStatus() override;
    std::optional<VirtualTime> clockOrigin() const override { return m_clockOrigin; }

private:
    /// The states follow in this order, and any of them can lead to Stopped. Connected returns to Connecting if the
    /// daemon exits before its Hello.
    enum class State : quint8 {
        Connecting,  ///< No daemon has accepted the connection yet.
        Connected,   ///< Waiting for the daemon's Hello.
        Ready,       ///< Hello was received.
        Stopped,     ///< No more data is read.
    };
    struct PendingRequest {
        daemon_protocol::Message message;
        trace::CommandPtr command = nullptr;  ///< What commandFinished() will report, without a password.
        bool asksForStatus = false;
    };

    void launch();
    void onTimer();
    void onConnected();
    void onRefused();
    void onDisconnected();
    void read();
    bool readOnce();
    void completeNextRequest(bool ok, const Text& text);
    void failPendingRequests();
    void sendIfReady(const daemon_protocol::Message& message);
    void handleMessage(const daemon_protocol::Message& message);
    void handleHello(const daemon_protocol::Hello& hello);
    void openRecording(const daemon_protocol::TraceStart& start);
    void handleBlock(const QByteArray& block);
    void sendRequest(const PendingRequest& request);
    void failWithReason(const Text& reason);

    const DaemonBackendOptions m_options;
    std::unique_ptr<QLocalSocket> m_socket;
    std::unique_ptr<QTimer> m_timer;       ///< schedules the next connect or read attempt, or the check for a restart
    std::unique_ptr<QProcess> m_launcher;  ///< runs DaemonBackendOptions::startCommand
    int m_attempts = 0;                    ///< number of refused connections
    qint64 m_daemonPid = 0;                ///< the daemon that accepted the connection, or 0
    bool m_isRemoved = false;              ///< the cluster's directory was missing at the last check for a restart
    State m_state = State::Connecting;
    daemon_protocol::Decoder m_decoder;
    std::shared_ptr<trace::Recording> m_recording;  ///< Set until it has its first block and is handed over.
    std::optional<VirtualTime> m_clockOrigin;
    QQueue<PendingRequest> m_pending;  ///< requests that are waiting for a response
};

}  // namespace qs::cluster
