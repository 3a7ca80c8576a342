// Runs one ensemble without a GUI, with a scenario or with the statements on standard input, and optionally a program
// under test. The backend runs on its own thread.
#pragma once

#include <QElapsedTimer>
#include <QObject>
#include <memory>

#include "app/backend_factory/any_backend_options.h"
#include "app/process/program_process.h"
#include "app/process/quit_signals.h"
#include "app/recording/trace_file.h"
#include "app/testing/run/check_command.h"
#include "app/testing/run/fault_audit.h"
#include "app/testing/run/local_scenario_runner.h"
#include "app/testing/run/run_output.h"
#include "app/testing/run/statement_reader.h"
#include "engine/trace/recording/recorder.h"

namespace qs::app {

/// Returns the processes whose sessions a run with these options calls `program`.
ProgramUnderTest programUnderTest(const RunOptions& options);

class HeadlessRun : public QObject {
    Q_OBJECT
public:
    /// `options` must outlive this object, and `trace` may be null. If `play` is set, that scenario is played instead
    /// of reading statements. It must have no branches, and the simulator's options must also contain it.
    HeadlessRun(const RunOptions& options, const AnyBackendOptions& kind, std::unique_ptr<TraceFile> trace,
                const std::optional<scenario::Scenario>& play);
    ~HeadlessRun() override;

    /// Runs the event loop until the run has ended, stops the program and the backend, and returns the exit code.
    int exec();
    /// Returns the scenario's result, or nullopt if there was no scenario or it did not finish. A failure of the
    /// program or of the FaultAudit appears as a failed step.
    const std::optional<scenario::ScenarioResult>& result() const { return m_result; }
    bool hasEnsembleFailed() const { return m_hasEnsembleFailed; }

signals:
    /// The cluster is ready for this run, and no earlier run has left anything in it.
    void begun();

private:
    enum class Stage {
        Starting,  ///< The ensemble has no leader yet.
        Entering,  ///< See RunControl::beginRun().
        Playing,
        Judging,  ///< The run is waiting for the last records of its trace.
        Leaving,  ///< The outcome is final. The teardown is not recorded.
    };

    void connectBackend();
    void connectStatements();
    /// Calls a function of RunControl until it is done, and then calls `next`.
    template <class Parameter>
    void repeatCall(void (RunControl::*method)(Parameter), const std::decay_t<Parameter>& argument,
                    const std::function<void()>& next);
    void enter();
    void begin();
    /// Prints the connect string and starts the program.
    void announce();
    void onStartTimeout();

    void playSteps(const scenario::Scenario& steps);
    void trackUncheckedFault(const scenario::StepAction& action);
    Result<bool> probeProgram(const scenario::ExpectProgram& step, VirtualTime time);
    void onStepsEnded(const scenario::ScenarioReport& report);
    void onAllStepsEnded();
    void respondToQuery(StatementReader::Query query, const std::string& argument);
    void onProgramExited();
    bool isProgramActive() const;
    const std::string& programFailure() const;
    void onSignal();

    /// Ends the run if it has failed, or has nothing left to wait for.
    void advance();
    void conclude();
    /// Returns why the run has failed so far, apart from failed steps, or nullopt if it has not.
    std::optional<trace::Verdict> findProblem() const;
    bool hasUnexpectedViolation() const;
    /// Keeps the recording of a failed run, and prints the outcome.
    void report(RunOutcome outcome);
    void failEnsemble(const std::string& message);
    /// Ends the run without a result.
    void abort(int exitCode);

    /// Returns the present in the trace's clock. For the simulator, that is the end of the trace so far.
    VirtualTime now() const;
    /// Calls `next` once the trace has everything that has happened so far.
    void awaitTrace(const std::function<void()>& next);
    void startRecording(const std::shared_ptr<trace::Recording>& recording);
    void onBatch(const trace::BatchPtr& batch);
    void onBlock(const QByteArray& block);
    /// Called after the trace has grown. Uses only the end time, violations and checker statuses of `batch`.
    void onProgress(const trace::Batch& batch);
    void closeTrace();

    const RunOptions& m_options;
    const std::optional<scenario::Scenario> m_scenario;
    const QHostAddress m_listenAddress;
    const Capabilities m_capabilities;
    const bool m_isLeaderless;  ///< The protocol has no leader, so the ensemble serves immediately.
    const RunScope m_scope;
    RunOutput m_output;

    std::shared_ptr<trace::Recording> m_recording;  ///< The recent trace. Null until a daemon has sent it.
    std::optional<trace::Recorder> m_recorder;      ///< Unset if a daemon records the trace.
    std::unique_ptr<TraceFile> m_trace;
    std::optional<FaultAudit> m_audit;  ///< Set from Stage::Playing on.
    VirtualTime m_startTime;            ///< When the run began in a cluster that was already running, or 0.
    VirtualTime m_traceEnd;
    VirtualTime m_firstProcessEnd = VirtualTime::never();
    std::multimap<VirtualTime, std::function<void()>> m_traceWaiters;
    std::vector<trace::CheckerStatus> m_checks;

    BackendHandle m_backend;
    CommandDispatcher m_dispatcher;
    QList<ReplicaEndpoint> m_endpoints;
    NodeId m_leader;
    std::unique_ptr<LocalScenarioRunner> m_localRunner;  ///< Null if the simulator plays the steps itself.
    std::unique_ptr<StatementReader> m_statements;       ///< Null if there is a scenario.
    ProgramProcess m_program;
    CheckCommand m_ready{"--ready", m_options.readyCommand};
    CheckCommand m_check{"--check", m_options.checkCommand};
    QString m_hosts;
    QuitSignals m_quit;
    QTimer m_ownerTimer;
    QElapsedTimer m_waitTime;  ///< Valid until a long wait of repeatCall() has been explained.

    Stage m_stage = Stage::Starting;
    std::optional<scenario::ScenarioResult> m_result;
    std::optional<trace::Verdict> m_failure;    ///< The first failed step or statement, or the first `fail`.
    std::optional<trace::Verdict> m_violation;  ///< The first violation of an invariant.
    std::string m_daemonFailure;
    std::string m_uncheckedFault;       ///< With --terminate, the last fault if no waiting step follows it.
    command::NodeBindings m_nodeNames;  ///< The names that the steps bind. Their values are arbitrary.
    bool m_isExitExpected = false;      ///< An `expect exit` step has completed.
    bool m_haveStepsEnded = false;
    bool m_hasEnsembleFailed = false;
    int m_exitCode = 0;
};

}  // namespace qs::app
