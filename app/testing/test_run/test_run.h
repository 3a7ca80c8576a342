// One run of `quorumscope run`: it plays a scenario or the statements on standard input against one ensemble, and
// optionally against a program under test. This class sequences the run. verdict.h makes its decisions.
#pragma once

#include <QObject>
#include <QTimer>
#include <memory>

#include "app/common/process/quit_signals.h"
#include "app/testing/test_run/local_scenario_runner.h"
#include "app/testing/test_run/protected_data.h"
#include "app/testing/test_run/run_ensemble.h"
#include "app/testing/test_run/run_output.h"
#include "app/testing/test_run/safety_monitor.h"
#include "app/testing/test_run/statement_reader.h"
#include "app/testing/test_run/tested_program.h"

namespace qs::testing {

class TestRun : public QObject {
    Q_OBJECT
public:
    /// `options` must outlive this object, and `traceFile` may be null. If `play` is set, that scenario is played
    /// instead of reading statements. It must have no branches, and the simulator's options must also contain it.
    TestRun(const RunOptions& options, const cluster::AnyBackendOptions& kind,
            std::unique_ptr<backend::TraceFile> traceFile, const std::optional<scenario::Scenario>& play,
            TestedProgram::Setup setup);
    ~TestRun() override;

    /// Runs the event loop until the run has ended, stops the program and the backend, and returns the exit code.
    int exec();
    /// Returns the scenario's result, or nullopt if there was no scenario or it did not finish. Any other failure
    /// appears as a failed step.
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

    void connectEnsemble();
    void connectLocalRunner(const cluster::AnyBackendOptions& kind);
    void connectStatements();

    void onStartTimeout();
    void enter();
    void begin();
    /// Prints the connect string and starts the program.
    void announce();

    void followGaps(const trace::Record& record);
    void onTraceGrown();
    void warnOfOtherPrograms(const std::string& fault) const;
    void playSteps(const scenario::Scenario& steps);
    void trackUnawaitedFault(const scenario::StepAction& action);
    Result<bool> probeProgram(const scenario::ExpectProgram& step, VirtualTime time);
    bool hasSessions(const scenario::ExpectProgram& step) const;
    Result<bool> pollLeader(bool isTakeover, VirtualTime time);
    Result<std::string> resolveName(const std::string& name) const;
    /// Thaws the instances that the steps have left frozen.
    void thawInstances();
    Result<bool> checkFinalData(const scenario::ExpectProgram& step) const;
    Result<bool> checkOutput(const scenario::ExpectProgram& step) const;
    void onStepsEnded(const scenario::ScenarioReport& report);
    /// `result` has no protected values.
    void onStepsReported(const scenario::ScenarioResult& result);
    void onAllStepsEnded();
    void respondToQuery(StatementReader::Query query, const std::string& argument);
    void listSessions();
    /// Judges one of several tests that share the cluster, and removes its faults. `recordingPath` may be empty.
    void endTest(const QString& recordingPath);

    RunState state() const;
    /// Reads the recording. An interactive console hides nothing.
    ProtectedData readProtectedData() const;
    /// Ends the run if it has failed, or has nothing left to wait for.
    void advance();
    void conclude();
    /// Judges the run, and stops its program.
    RunOutcome judgeAndTerminate();
    InstanceOutcome describeInstances(const Verdict& verdict) const;
    /// Adds what the steps do not know to the scenario's result.
    void completeResult(const Verdict& verdict);
    /// Keeps the recording of a failed run, and prints the outcome.
    void report(RunOutcome outcome);
    void closeTraceFile();
    void onSignal();
    void failEnsemble(const std::string& message);
    /// Ends the run without a result.
    void abort(int exitCode);
    void leave();

    const RunOptions& m_options;
    const std::optional<scenario::Scenario> m_scenario;
    const ProgramUnderTest m_processes;
    RunOutput m_output;
    RunEnsemble m_ensemble;
    RunTrace m_trace;
    std::optional<analysis::FaultAudit> m_audit;  ///< Set from Stage::Playing on.
    InstanceTracker m_instances;
    TestedProgram m_program;
    SafetyMonitor m_monitor;
    std::unique_ptr<LocalScenarioRunner> m_localRunner;  ///< Null if the simulator plays the steps itself.
    std::unique_ptr<StatementReader> m_statements;       ///< Null if there is a scenario.
    process::QuitSignals m_quit;

    Stage m_stage = Stage::Starting;
    VirtualTime m_startTime;  ///< See RunState::startTime.
    StepsState m_steps;
    scenario::Scenario m_statementSteps;    ///< The steps that the statements have last requested.
    std::set<SessionId> m_sessionsAtFault;  ///< The program's sessions that were open at the last fault.
    command::NodeBindings m_nodeNames;      ///< The names that the steps bind. Their values are arbitrary.
    std::optional<scenario::ScenarioResult> m_result;
    bool m_hasEnsembleFailed = false;
    NodeSet m_nodesInGap;
    bool m_hasTraceGap = false;  ///< Since the start of the run, or since the last `begin` statement.
    int m_exitCode = 0;
};

}  // namespace qs::testing
