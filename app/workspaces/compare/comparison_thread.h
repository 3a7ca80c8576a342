// Runs a comparison on a worker thread so that it blocks neither the UI nor the main ensemble. The GUI thread posts
// requests and polls for the latest state.
#pragma once

#include <condition_variable>
#include <mutex>
#include <optional>
#include <thread>
#include <vector>

#include "app/workspaces/compare/comparison_state.h"
#include "engine/simulation/scenario/scenario.h"

namespace qs::app {

class IndexedRun;

class ComparisonThread {
public:
    /// Starts the plan and pauses at the point where the workload begins.
    explicit ComparisonThread(compare::Plan plan);
    /// Stops the thread. Blocks for at most the time needed to build one state.
    ~ComparisonThread();
    Q_DISABLE_COPY_MOVE(ComparisonThread)

    /// Discards the run and starts the plan again.
    void restart();
    /// Discards the run and starts a different plan. If `previous` is a state of the old run, the new run fast-forwards
    /// to the same time with the same commands. If it is null, the new run pauses where the workload begins.
    void startPlan(compare::Plan plan, const ComparisonStatePtr& previous);
    /// Runs or pauses the simulation. Running always shows the live state.
    void setRunning(bool on);
    /// `speed` is in virtual seconds per wall-clock second. The default is 1.
    void setSpeed(double speed);
    /// Sends the commands to all systems, even while paused. Their times are relative to the live time. Previously
    /// scheduled commands that have not run yet are canceled.
    void execute(const std::vector<compare::TimedCommand>& commands);
    /// Requests the state at a point in history, or the live state if `cursor` is nullopt. The state's text uses the
    /// current UI language.
    void requestState(std::optional<HistoryCursor> cursor);
    /// Returns the most recently built state, or null if the systems have not started yet.
    ComparisonStatePtr latestState() const;
    /// Returns one system's run as a scenario, up to `until` or the live time. Blocks for at most the time needed to
    /// build one state.
    scenario::Scenario exportScenario(std::size_t system, VirtualTime until = VirtualTime::never()) const;
    /// Returns the live state, even when viewing history. Blocks for up to the time needed to build two states.
    ComparisonStatePtr liveState() const;
    /// Returns the initial plan. Call this only from the thread that calls startPlan().
    const compare::Plan& plan() const { return *m_plan; }

private:
    /// Pending requests from the GUI thread. The worker takes all of them at once.
    struct Requests {
        bool shouldStop = false;
        bool shouldRestart = true;
        std::shared_ptr<const compare::Plan> plan;
        ComparisonStatePtr previousState;  ///< Used with `shouldRestart`. See startPlan().
        std::vector<compare::TimedCommand> commands;
        bool isRunning = false;
        double speed = 1;
        bool needsState = false;  ///< Build a new state immediately.
        std::optional<HistoryCursor> cursor;
    };
    void runLoop();
    /// Blocks until there is work to do, then returns the pending requests.
    Requests takeRequests();
    /// Updates the pending requests and wakes the worker.
    template <class F>
    void post(F&& change);

    std::shared_ptr<const compare::Plan> m_plan;  ///< The same plan as in m_requests.
    mutable std::mutex m_mutex;  ///< Guards the next three members. Held only long enough to copy them.
    Requests m_requests;
    bool m_isFinished = false;  ///< The plan has reached its end.
    ComparisonStatePtr m_latestState;
    std::condition_variable m_wakeUp;
    mutable std::mutex m_runMutex;  ///< Guards m_run.
    std::unique_ptr<IndexedRun> m_run;
    std::thread m_thread;
};

}  // namespace qs::app
