// Replays a run from its CommandLog, and stops at moments of its trace. It translates a Cursor into a position among
// the run's commands, so that a caption or a lesson page can be inserted there.
#pragma once

#include <optional>
#include <set>
#include <vector>

#include "app/common/history_extent.h"
#include "engine/simulation/scenario/scenario_runner.h"

namespace qs::backend {

/// A position in a run, between two events or actions.
struct RunPoint {
    std::size_t actionCount = 0;  ///< The number of actions before this point.
    VirtualTime time = {};
    std::uint64_t eventCount = 0;
    bool hasSimultaneousEvents = false;  ///< Other events are due at `time`, after this point.
};

/// The commands, captions and calls to Simulator::settle() of a run.
struct RunActions {
    simulator::SimulatorConfig config;
    std::vector<scenario::ExecutedCommand> list;
    scenario::ExecutedCommand end;  ///< Only its position is used.
};

/// Plays a scenario that a CommandLog has written. Fails if its trace has more than `maxRecords` records, or if the
/// current thread is interrupted.
Result<RunActions> actionsOf(const scenario::Scenario& run, std::uint64_t maxRecords = UINT64_MAX);
/// Returns the run with a caption at `moment`. Its trace is the same.
Result<scenario::Scenario> withCaption(const scenario::Scenario& run, const Cursor& moment, const std::string& caption);

class RunReplay {
public:
    /// `actions` must outlive this object.
    explicit RunReplay(const RunActions& actions);

    /// These functions only move forward. An event or a command is never split, so the replay may stop a few records
    /// after `moment`. It stops after the captions at that moment.
    void advanceTo(const Cursor& moment);
    /// Stops just before the action at `index`. The index after the last action is the end of the run.
    void advanceToAction(std::size_t index);

    RunPoint point() const;
    /// Returns a moment for which advanceTo() stops at point(), or before events that leave no record.
    Cursor moment() const { return {m_simulator.now(), m_lastSeq}; }
    /// Returns the earliest point since which there have been only heartbeats and timers, or point() if the last
    /// activity was less than a second ago.
    RunPoint quietPoint() const { return m_quietPoint.value_or(point()); }
    /// Returns the time of the last action or record, other than a heartbeat or a timer.
    VirtualTime lastActivityTime() const { return m_lastActivityTime; }
    /// Keeps quietPoint() from returning a point before the current one.
    void markActivity();

    const simulator::Simulator& simulator() const { return m_simulator; }
    bool holds(const scenario::GoalCondition& condition);
    std::size_t lockHolderCount() const { return m_evaluator.observer().holderCount(); }
    /// Returns the distinct values that Paxos has chosen so far.
    const std::set<std::string>& chosenValues() const { return m_chosenValues; }

private:
    const scenario::ExecutedCommand& nextAction() const;
    bool isEventNext() const { return m_simulator.handledEventCount() < nextAction().handledEventCount; }
    bool precedes(const Cursor& moment) const;
    void handleEvent();
    void performAction();
    void waitUntil(VirtualTime time);
    void noteQuietPeriod(VirtualTime until);
    void collectTrace();

    const RunActions& m_actions;
    simulator::Simulator m_simulator;
    invariants::CheckerSuite m_checkers;
    scenario::StepEvaluator m_evaluator;
    std::set<std::string> m_chosenValues;
    std::size_t m_next = 0;  ///< The index of the next action.
    std::uint64_t m_lastSeq = 0;
    VirtualTime m_lastRecordTime;
    VirtualTime m_lastActivityTime;
    std::optional<RunPoint> m_quietPoint;
};

}  // namespace qs::backend
