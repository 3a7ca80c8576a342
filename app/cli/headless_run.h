// Runs an ensemble without a GUI. Each line of standard input is a command and gets one response line on standard
// output, in order. The backend runs on its own thread.
#pragma once

#include <QByteArray>
#include <QObject>
#include <QQueue>
#include <memory>

#include "app/backend/any_backend_options.h"
#include "app/backend/api/backend_handle.h"
#include "app/backend/daemon/daemon_server.h"
#include "app/cli/async_line_reader.h"
#include "app/cli/local_scenario_runner.h"
#include "app/cli/quit_signals.h"
#include "app/cli/trace_file.h"
#include "engine/simulation/scenario/report.h"

namespace qs::app {

class HeadlessRun : public QObject {
    Q_OBJECT
public:
    /// `trace` may be null. See runHeadless() for `asDaemon`. If `play` is set, that scenario is played instead of
    /// reading commands. It must have no branches, and the simulator's options must also contain it.
    HeadlessRun(const AnyBackendOptions& kind, std::unique_ptr<TraceFile> trace, bool asDaemon,
                const std::optional<scenario::Scenario>& play = std::nullopt);
    ~HeadlessRun() override;

    void start();
    /// Stops the backend and processes its queued signals, such as the final trace batches.
    void stop();
    /// Returns the scenario's result, or nullopt if there was no scenario or it did not finish.
    const std::optional<scenario::ScenarioReport>& report() const { return m_report; }
    /// Returns true if the trace could not be written. The result is final only after stop().
    bool hasTraceWriteError() const { return m_traceFailed; }
    /// Returns true if standard input could not be read or standard output could not be written.
    bool hasStandardStreamError() const { return m_streamFailed; }

private:
    static constexpr int MaxWaitingLines = 1000;

    void connectEnsemble();
    void connectInput();
    void playWith(const AnyBackendOptions& kind);
    void endPlay(const scenario::ScenarioReport& report);
    void enqueueLine(const QByteArray& text);
    /// Processes queued lines until one has to wait for the backend. Nothing is processed until the ensemble is
    /// serving.
    void proceed();
    void handle(const QByteArray& text);
    CommandDispatcher::ResponseCallback makeResponseCallback();
    void onEndpoints(const QList<ReplicaEndpoint>& endpoints);
    void serve();
    void onBatch(const trace::BatchPtr& batch);
    void respond(bool ok, const QString& text);
    void print(const QString& line);
    void failStream(const char* what, int error);
    void finish(int status);

    std::unique_ptr<TraceFile> m_trace;
    BackendHandle m_backend;
    CommandDispatcher m_dispatcher;
    std::unique_ptr<DaemonServer> m_daemonServer;  ///< null unless running as a daemon
    const std::optional<scenario::Scenario> m_scenario;
    std::optional<scenario::ScenarioReport> m_report;
    std::unique_ptr<LocalScenarioRunner> m_localRunner;  ///< null if the simulator plays the scenario itself
    AsyncLineReader m_input;
    const QString m_host;       ///< address for clients, without the port
    const QString m_warning;    ///< security warning to print, or empty if other computers cannot connect
    const bool m_attached;      ///< a daemon manages the cluster, and this process only sends commands
    const bool m_isLeaderless;  ///< the protocol has no leader, so the ensemble serves immediately
    QuitSignals m_quit;
    /// Queued lines. A null entry marks the end of input.
    QQueue<QByteArray> m_lines;
    QStringList m_addresses;       ///< client addresses such as "127.0.0.1:2181"
    bool m_hadError = false;       ///< a command got an `error` response
    bool m_serving = false;        ///< the `serving` line has been printed
    bool m_startTimedOut = false;  ///< the wait for a leader has timed out, so commands are executed without one
    bool m_busy = false;           ///< a command is waiting for its response
    bool m_finished = false;
    bool m_traceFailed = false;
    bool m_streamFailed = false;
};

}  // namespace qs::app
