// The simulator backend. It drives a SimulatorRun from a real-time timer at the speed that SimulatorClock sets.
// GatewayBridge serves external clients, and SimulatorReporter emits the trace. A failed assertion (QS_CHECK) stops
// only this backend.
#pragma once

#include <QDeadlineTimer>
#include <QElapsedTimer>
#include <QRandomGenerator>
#include <QTimer>
#include <functional>
#include <memory>
#include <optional>

#include "app/backend/api/backend.h"
#include "app/backend/simulator/client_ports.h"
#include "app/backend/simulator/fault_pattern.h"
#include "app/backend/simulator/run_checkpoints.h"
#include "app/backend/simulator/simulator_clock.h"
#include "app/backend/simulator/simulator_reporter.h"
#include "app/common/challenge.h"

namespace qs::app {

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
    quint16 clientPort = 2181;                            ///< client port of replica 1; 0 disables external clients
    QString listenAddress = QStringLiteral("127.0.0.1");  ///< listen address for external clients
    BusyPortPolicy busyPortPolicy = BusyPortPolicy::NextBlock;
    /// The initial speed. For a saved run, the speed and manualDelivery settings take effect after the replay.
    SpeedSettings speed;
    Challenge challenge = {};       ///< the challenge that the user is playing; the simulator ignores it
    bool prefersFreePorts = false;  ///< The kernel chooses the ports. `clientPort` applies only if that fails.
    ProgramUnderTest program = {};
    /// Starts with createExampleTree(), unless there is a scenario. A run that starts paused begins at time 0 instead,
    /// so that the user can step through the first election.
    bool hasExampleTree = false;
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

    void setSpeed(const SpeedSettings& speed) override;
    void resumeAfter(quint64 record) override;
    void stepEvent() override;
    void stepMessage() override;
    void runUntil(const StopCondition& goal) override;

    void playSteps(const scenario::Scenario& steps) override;

    void continueLesson() override;
    void performTask() override;

    void requestRunScenario(const SavedRunExtras& extras) override;
    void showCaption(const QString& sentence) override;

    void setTraceStore(TraceStore& store) override { m_checkpoints.emplace(store); }
    void rewindTo(const Cursor& end) override { replaceRun(std::nullopt, end); }
    void switchTo(const scenario::Scenario& run) override { replaceRun(run, std::nullopt); }

private:
    /// With `start`, the new run takes over the command log of the current one.
    void createRun(const std::optional<Cursor>& end = {}, const SimulatorRun::Checkpoint* start = nullptr);
    /// Replays `next`, or the current run if `next` is nullopt, up to `end`.
    void replaceRun(const std::optional<scenario::Scenario>& next, const std::optional<Cursor>& end);
    /// Opens the client ports. If the ports are required but unavailable, stops the backend and returns false.
    bool openPorts();
    /// Runs `work` if the backend is running. A failed assertion in `work` stops the backend.
    template <class Work>
    void guarded(Work&& work);
    void fail(const Text& reason);
    /// Advances the simulation to the current time, runs `action`, and passes its effects to the gateway and the UI.
    void intervene(const std::function<void()>& action);
    /// If paused, executes the requests that arrived during the pause, runs `step`, and publishes the trace.
    void stepWhilePaused(const std::function<void()>& step);

    void tick();
    void onRequestsPending();
    /// Advances virtual time as far as the speed or the stop condition allows, then serves external clients. Does
    /// nothing while the simulation is paused or too many trace batches are unacknowledged.
    void pump();
    /// Advances virtual time by one short interval. Returns false if the clock's time budget is spent or the stop
    /// condition is met.
    bool advanceOnce(const QDeadlineTimer& deadline);
    /// Executes the events up to `until`. Stops early at the deadline, because a single instant can have many events.
    void workUntil(VirtualTime until, const QDeadlineTimer& deadline);
    /// Executes the pending requests of external clients and any events that become due as a result.
    void serveRequests(const QDeadlineTimer& deadline);
    /// Returns true while the simulation is paused so that the user can read the scenario's last caption.
    bool waitsForReader();
    /// In manual delivery mode, completes all pending work except message deliveries and timers. No virtual time
    /// passes.
    void settle();
    /// Propagates the simulation's effects to the gateway and the UI, and pauses if the stop condition is met. Must be
    /// called after every simulation step.
    void propagate();
    void checkGoal();
    void stopAtGoal(quint64 record);
    SimulatorReporter::CollectedTrace collect();
    void flush();

    bool replaying() const { return m_goal && m_goal->kind == StopCondition::Kind::ScenarioEnd; }
    simulator::Simulator& simulator() { return m_run->simulator(); }

    SimulatorBackendOptions m_options;  ///< describes the current branch
    SimulatorClock m_clock;
    std::optional<StopCondition> m_goal;
    std::optional<RunCheckpoints> m_checkpoints;  ///< set by setTraceStore()
    // start() creates the run, reporter, ports and timer on the backend's thread.
    std::optional<SimulatorRun> m_run;
    std::optional<SimulatorReporter> m_reporter;
    std::unique_ptr<ClientPorts> m_ports;
    /// See ExternalConnection. All branches share it, so that a client can resume its session in another branch.
    std::uint64_t m_passwordMask = QRandomGenerator::system()->generate64();
    QTimer m_timer{this};
    QElapsedTimer m_wall;
    qint64 m_lastPumpUs = 0;
    qint64 m_lastPublishUs = 0;
    qint64 m_captionReadUs = 0;  ///< real time by which the user should have read the scenario's last caption, or 0
    /// Sequence number of the record that the UI must process before the simulation continues, or 0.
    std::uint64_t m_unread = 0;
    /// Last logged count of the external connections that are waiting for the pause to end.
    int m_loggedWaiting = 0;
    bool m_pumping = false;
    bool m_stopped = false;
};

}  // namespace qs::app
