// Finds the goals that an author can set at a moment of a run: the earlier actions from which a student can start, and
// the conditions that hold at that moment.
#pragma once

#include <QString>
#include <set>

#include "app/backend/simulator/run_replay.h"

namespace qs::workspaces {

struct OfferedCondition {
    scenario::GoalCondition condition;
    bool holdsAtStart = false;  ///< A goal needs at least one condition for which this is false.
};

/// The moment just before one of the author's actions. That action and the later ones are the solution.
struct GoalStart {
    Cursor moment;
    QString moveText;  ///< Describes the action, as in "crash node 3".
    /// Something has happened since the previous page, and the action does not just accompany an earlier one.
    bool followsActivity = false;
    std::set<MoveKind> moves = {};  ///< The kinds of moves that the solution makes.
    bool isManual = false;          ///< The solution delivers messages one by one.
    /// The most remarkable one comes first, and those that hold at the start come last.
    std::vector<OfferedCondition> conditions = {};
};

/// Returns the starts between `earliest` and `moment` since which a condition has become true, oldest first. This
/// replays the run, so it must not be called on the GUI thread.
std::vector<GoalStart> findGoalStarts(const backend::RunActions& run, const Cursor& earliest, const Cursor& moment);
/// Returns the index of the start to suggest, which is the first one. However, a question needs an outcome to explain.
/// If nothing has happened since a question, the author's first actions show its answer, and a later start is
/// preferred.
std::size_t suggestedStart(const std::vector<GoalStart>& starts, bool followsQuestion);
/// Returns true if a scenario for this ensemble may contain the condition.
bool isValidFor(const simulator::SimulatorConfig& config, const scenario::GoalCondition& condition);
/// Describes one of the conditions that findGoalStarts() offers in a lowercase clause, such as "node 2 is the leader".
QString conditionText(const scenario::GoalCondition& condition, Protocol protocol);

}  // namespace qs::workspaces
