// The simulator backend. It owns a SimulatorRun, executes commands on it, and replaces it to switch branches.
// SimulatorPacer advances the run, GatewayBridge serves external clients, and SimulatorReporter emits the trace. A
// failed assertion (QS_CHECK) stops only this backend.
#pragma once

#include <functional>
#include <optional>

#include "app/backend/api/backend.h"
#include "app/backend/simulator/fault_pattern.h"
#include "app/backend/simulator/run_checkpoints.h"
#include "app/backend/simulator/simulator_pacer.h"
#include "app/common/attempt_start.h"
#include "app/common/random_secret.h"

namespace qs::backend {

struct SimulatorBackendOptions {
    simulator::SimulatorConfig config;  ///< ignored if there is a scenario, which has its own configuration
    std::optional<scenario::Scenario> scenario = {};  ///< optional scenario to play; must have no branches
    BranchTree branches = {};                      ///< the branches of the scenario's file; the simulator ignores them
    std::optional<scenario::SavedView> view = {};  ///< the view to restore after a replay; the simulator ignores it
    /// The scenario is a saved run. The simulator replays it at full speed, rejects other commands in the meantime, and
    /// pauses at the end.
    bool isReplay = false;
    /// The scenario's steps arrive later, through ScenarioControl. Requires: `scenario` is unset.
    bool acceptsSteps = false;
    /// Lesson page to start at, or 0 to play the scenario without pausing for a student.
    std::size_t lessonPage = 0;
    AttemptStart attempt = {};  ///< how the task on that page begins
    /// The lesson with all of its branches and its own rules, for the next attempt. The simulator ignores it.
    std::optional<scenario::Scenario> wholeLesson = {};
    quint16 clientPort = 2181;                            ///< client port of replica 1; 0 disables external clients
    QString listenAddress = QStringLiteral("127.0.0.1");  ///< listen address for external clients
    BusyPortPolicy busyPortPolicy = BusyPortPolicy::NextBlock;
    /// The initial speed. For a saved run, the speed and manualDelivery settings take effect after the replay.
    SpeedSettings speed;
    bool prefersFreePorts = false;  ///< The kernel chooses the ports. `clientPort` applies only if that fails.
    ProgramUnderTest program = {};
    /// Starts with createExampleTree(), unless there is a scenario. A run that starts paused begins at time 0 instead,
    /// so that the user can step through the first election.
    bool hasExampleTree = false;
    bool logsFailedStep = true;  ///< False if the caller prints the scenario's report, which has the same message.
};

const simulator::SimulatorConfig& configOf(const SimulatorBackendOptions& options);
/// Returns the membership and timeouts that checkers and views need to interpret the trace.
trace::EnsembleSettings settingsOf(const SimulatorBackendOptions& options);
inline Capabilities capabilitiesOf(const SimulatorBackendOptions&) {
    return SimulatorCapabilities;
}

class SimulatorBackend : public Backend,
                         public TimeControl,
                         public LessonControl,
                         public RunRecorder,
                         public BranchControl,
                         public ScenarioControl {
    Q_OBJECT
public:
    explicit SimulatorBackend(const SimulatorBackendOptions& options);

    void start() override;
    void stop() override;
    void execute(const command::Command& command, trace::CommandSource source) override;
    void reportStatus() override;
    /// Executes the equivalent of a command that another run has executed in the state `pattern`.
    void repeat(const command::Command& command, trace::CommandSource source, const FaultPattern& pattern);
    /// Returns the current run, or null before start(). Another thread may use it only while the backend's is idle.
    SimulatorRun* run() { return m_parts.run ? &*m_parts.run : nullptr; }

    void setSpeed(const SpeedSettings& speed) override;
    void setTempo(double tempo) override;
    void resumeAfter(quint64 record) override;
    void stepEvent() override;
    void stepMessage() override;
    void runUntil(const StopCondition& goal) override;

    void playSteps(const scenario::Scenario& steps) override;

    void continueLesson() override;
    void performTask() override;
    void leaveLesson() override;

    void requestRunScenario(const SavedRunExtras& extras) override;
    void showCaption(const QString& sentence) override;

    void setTraceStore(TraceStore& store) override { m_checkpoints.emplace(store); }
    void rewindTo(const Cursor& end) override { replaceRun(std::nullopt, end); }
    void switchTo(const scenario::Scenario& run) override { replaceRun(run, std::nullopt); }
    void insertCaption(const Cursor& moment, const QString& caption) override;
    void undoLastMove() override;
    void restartLesson(const scenario::Scenario& lesson, std::size_t page, const AttemptStart& attempt) override;

private:
    /// With `start`, the new run takes over the command log of the current one.
    void createRun(const std::optional<Cursor>& end = {}, const SimulatorRun::Checkpoint* start = nullptr);
    /// Replays `next`, or the current run if `next` is nullopt, up to `end`. With a `lessonPage`, `next` is a lesson.
    void replaceRun(const std::optional<scenario::Scenario>& next, const std::optional<Cursor>& end,
                    std::size_t lessonPage = 0);
    /// Opens the client ports. If the ports are required but unavailable, stops the backend and returns false.
    bool openPorts();
    /// Runs `work` if the backend is running. A failed assertion in `work` stops the backend.
    template <class Work>
    void guarded(Work&& work);
    void fail(const Text& reason);
    /// Advances the simulation to the current time, runs `action`, and passes its effects to the gateway and the UI.
    void intervene(const std::function<void()>& action);
    void tick();

    SimulatorBackendOptions m_options;            ///< describes the current branch
    std::optional<RunCheckpoints> m_checkpoints;  ///< set by setTraceStore()
    SimulatorParts m_parts;                       ///< start() creates them on the backend's thread
    SimulatorPacer m_pacer;
    /// See ExternalConnection. All branches share it, so that a client can resume its session in another branch.
    std::string m_sessionSecret = randomSecret();
    bool m_stopped = false;
};

}  // namespace qs::backend
