// Runs a comparison on a thread of its own, so that neither the window nor the ensemble of the window waits for it. The
// window gives orders, and looks from time to time for the newest moment.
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
    /// Begins the plan, and stands where its clients begin to ask.
    explicit ComparisonThread(compare::Plan plan);
    /// Ends the thread, which takes no longer than the making of one moment.
    ~ComparisonThread();
    Q_DISABLE_COPY_MOVE(ComparisonThread)

    /// Drops the run, and begins the plan again.
    void restart();
    /// Drops the run, and begins another plan. `like`: a moment of the run before, which the new one reaches at once,
    /// and with the same commands; null: it stands where its clients begin to ask.
    void begin(compare::Plan plan, const ComparisonStatePtr& previous);
    /// While time runs, the present is shown.
    void setRunning(bool on);
    /// `speed`: virtual seconds per wall second; at first 1.
    void setSpeed(double speed);
    /// Gives all systems these commands, also while time stands. Their times count from the present moment. Earlier
    /// commands that are not due yet are taken back.
    void execute(const std::vector<compare::TimedCommand>& commands);
    /// Makes a moment of the past, in the present language; nullopt: the present one.
    void requestState(std::optional<HistoryCursor> cursor);
    /// Null: the systems have not started yet.
    ComparisonStatePtr latestState() const;
    /// The run of one of the systems up to its present moment, or to an earlier one. Waits for no longer than the
    /// making of one moment.
    scenario::Scenario exportScenario(std::size_t system, VirtualTime until = VirtualTime::never()) const;
    /// The present moment, also while the past is shown. Takes as long as the making of two moments.
    ComparisonStatePtr liveState() const;
    /// The plan as it was begun. For the thread that calls begin().
    const compare::Plan& plan() const { return *m_plan; }

private:
    /// Wishes of the window. The thread takes all of them at once.
    struct Requests {
        bool shouldStop = false;
        bool shouldRestart = true;
        std::shared_ptr<const compare::Plan> plan;
        ComparisonStatePtr previous;  ///< with shouldRestart: see begin()
        std::vector<compare::TimedCommand> commands;
        bool isRunning = false;
        double speed = 1;
        bool needsState = false;  ///< a moment is wanted at once
        std::optional<HistoryCursor> cursor;
    };
    void runLoop();
    /// Waits until there is something to do, and takes the orders.
    Requests takeRequests();
    /// Changes the orders, and wakes the thread.
    template <class F>
    void post(F&& change);

    std::shared_ptr<const compare::Plan> m_plan;  ///< the same as in m_requests
    mutable std::mutex m_mutex;  ///< guards the three members that follow, and is held for no longer than a copy takes
    Requests m_requests;
    bool m_isFinished = false;  ///< the plan has come to its end
    ComparisonStatePtr m_latestState;
    std::condition_variable m_wakeUp;
    mutable std::mutex m_runMutex;  ///< guards the run
    std::unique_ptr<IndexedRun> m_run;
    std::thread m_thread;
};

}  // namespace qs::app
