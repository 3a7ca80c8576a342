// Runs one ensemble without a GUI, with a scenario or with the statements on standard input, and optionally a client
// program. The first line of standard output has the connect string. The backend runs on its own thread.
#pragma once

#include <QObject>
#include <QProcess>
#include <memory>

#include "app/backend/any_backend_options.h"
#include "app/cli/local_scenario_runner.h"
#include "app/cli/quit_signals.h"
#include "app/cli/statement_reader.h"
#include "app/cli/trace_file.h"
#include "engine/trace/recording/recorder.h"

namespace qs::app {

class HeadlessRun : public QObject {
    Q_OBJECT
public:
    struct Program {
        QStringList arguments;      ///< the program and its arguments, or empty for none
        bool isTerminated = false;  ///< the run stops the program at its end instead of waiting for it
    };

    /// `trace` may be null. If `play` is set, that scenario is played instead of reading statements. It must have no
    /// branches, and the simulator's options must also contain it.
    HeadlessRun(const AnyBackendOptions& kind, std::unique_ptr<TraceFile> trace,
                const std::optional<scenario::Scenario>& play, Program program);
    ~HeadlessRun() override;

    /// The run ends by calling QCoreApplication::exit() with its exit code.
    void start();
    /// Stops the program and the backend, and processes the backend's queued signals, such as the final trace batches.
    void stop();
    /// Returns the scenario's result, or nullopt if there was no scenario or it did not finish. A program that failed
    /// appears as a failed step.
    const std::optional<scenario::ScenarioResult>& result() const { return m_result; }
    bool hasEnsembleFailed() const { return m_hasEnsembleFailed; }
    /// Returns true if the trace could not be written or a standard stream failed. The result is final after stop().
    bool hasOutputError() const { return m_hasOutputError; }

private:
    void connectBackend();
    void connectStatements();
    void playSteps(const scenario::Scenario& steps);
    void onStepsEnded(const scenario::ScenarioReport& report);
    void onEndpoints(const QList<ReplicaEndpoint>& endpoints);
    /// Starts the scenario or the statements. Called once there is a leader, or the wait for one has timed out.
    void begin();
    /// Prints the connect string and starts the program.
    void announce();
    void onProgramEnded(const QString& failure);
    /// Ends the run with `status` as soon as the program has exited.
    void endAfterProgram(int status);
    bool isWaitingForTrace();
    void stopWaitingForTrace();
    void checkLateViolations(const trace::Batch& batch);
    void startRecording(const std::shared_ptr<trace::Recording>& recording);
    void onBatch(const trace::BatchPtr& batch);
    void onBlock(const QByteArray& block);
    /// Called after the trace has grown. Uses only the end time, violations and checker statuses of `batch`.
    void onProgress(const trace::Batch& batch);
    void failTrace();
    void print(const QString& line);
    void failStream(const char* what, int error);
    void finish(int status);

    /// The recent trace, for m_localRunner and m_trace. Null if neither needs it, or until a daemon has sent it.
    std::shared_ptr<trace::Recording> m_recording;
    std::optional<trace::Recorder> m_recorder;  ///< Unset if a daemon records the trace.
    std::unique_ptr<TraceFile> m_trace;
    BackendHandle m_backend;
    CommandDispatcher m_dispatcher;
    const std::optional<scenario::Scenario> m_scenario;
    std::optional<scenario::ScenarioResult> m_result;
    /// Null if the simulator plays the steps itself.
    std::unique_ptr<LocalScenarioRunner> m_localRunner;
    std::unique_ptr<StatementReader> m_statements;  ///< null if there is a scenario
    const Program m_program;
    QProcess m_process;
    const QHostAddress m_listenAddress;
    const Capabilities m_capabilities;
    const bool m_isLeaderless;  ///< the protocol has no leader, so the ensemble serves immediately
    QuitSignals m_quit;
    QList<ReplicaEndpoint> m_endpoints;
    std::vector<trace::CheckerStatus> m_checks;
    pid_t m_processGroup = 0;              ///< the process group of a program that the run stops, or 0
    QString m_programFailure;              ///< why the program failed, or empty
    std::optional<int> m_endingStatus;     ///< the exit code, once only the program is still running
    std::optional<VirtualTime> m_endTime;  ///< when the steps and the program had ended, on the monotonic clock
    bool m_hasWholeTrace = false;
    bool m_hasBegun = false;
    bool m_finished = false;
    bool m_hasEnsembleFailed = false;
    bool m_hasOutputError = false;
};

}  // namespace qs::app
