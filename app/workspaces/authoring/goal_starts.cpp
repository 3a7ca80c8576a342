#include "app/workspaces/authoring/goal_starts.h"

#include <QCoreApplication>
#include <algorithm>

#include "app/common/plain_text.h"
#include "app/model/store/text.h"
#include "app/workspaces/learn/move_text.h"
#include "engine/base/utf8.h"
#include "engine/simulation/scenario/ensemble_line.h"
#include "engine/zookeeper/tree/tree.h"

namespace qs::workspaces {

namespace {

using scenario::GoalCondition;

struct GoalText {
    Q_DECLARE_TR_FUNCTIONS(GoalText)
};

// These limits keep the lists of the dialog short enough to read.
constexpr std::size_t MaxStarts = 100;
constexpr std::size_t MaxZnodesPerNode = 3;
constexpr std::size_t MaxValueBytes = 40;

std::string selectorOf(NodeId node) {
    return std::to_string(node.value);
}

/// Adds conditions on the znodes that the node has changed last.
void addZnodeConditions(std::vector<GoalCondition>& out, NodeId node, const tree::Tree& tree) {
    using Item = std::pair<std::string, const tree::Znode*>;
    std::vector<Item> newest;
    tree.forEach([&](std::string_view path, const tree::Znode& znode) {
        const auto isOlder = [&](const Item& item) { return item.second->mzxid < znode.mzxid; };
        newest.emplace(std::ranges::find_if(newest, isOlder), path, &znode);
        if (newest.size() > MaxZnodesPerNode) newest.pop_back();
    });

    for (const auto& [path, znode] : newest) {
        scenario::ExpectZnode exists{.path = path, .data = {}, .nodeSelector = selectorOf(node), .timeout = {}};
        out.emplace_back(exists);

        const std::string value = znode->data ? std::string(*znode->data) : std::string();
        if (value.empty() || value.size() > MaxValueBytes || findInvalidUtf8(value)) continue;
        exists.data = value;
        out.emplace_back(exists);
    }
}

/// Returns the conditions that hold in the replay, the most remarkable one first.
std::vector<GoalCondition> conditionsOf(backend::RunReplay& replay) {
    const simulator::Simulator& simulator = replay.simulator();
    const Protocol protocol = simulator.config().protocol;
    const std::vector<NodeId> nodes = simulator.membership().allMembers().nodes();
    std::vector<GoalCondition> out;

    for (const trace::CheckerStatus& check : invariants::initialStatuses(protocol))
        out.emplace_back(scenario::ExpectViolation{std::string(check.id), {}});
    out.emplace_back(scenario::ExpectStaleRead{});
    if (replay.lockHolderCount() > 1) out.emplace_back(scenario::ExpectHolderCount{replay.lockHolderCount(), {}});
    for (const std::string& value : replay.chosenValues())
        out.emplace_back(scenario::ExpectChosen{value, {}});

    scenario::ExpectLeader noLeader;
    noLeader.expectsNoLeader = true;
    out.emplace_back(noLeader);
    if (const NodeId leader = simulator.leader())
        out.emplace_back(scenario::ExpectRole{selectorOf(leader), trace::Role::Leading, {}});
    out.emplace_back(scenario::ExpectLeader{});

    const auto isDown = [&](NodeId node) { return !simulator.isAlive(node); };
    const auto downCount = static_cast<std::uint64_t>(std::ranges::count_if(nodes, isDown));
    if (downCount > 0) out.emplace_back(scenario::ExpectRole{"all", trace::Role::Down, {}, downCount});

    // The nodes of Paxos have names instead of numbers.
    if (!traitsOf(protocol).hasRoles) {
        for (const NodeId node : nodes)
            out.emplace_back(scenario::ExpectRole{selectorOf(node), trace::Role::Down, {}});
    }

    out.emplace_back(scenario::ExpectConverged{});
    for (const NodeId node : nodes)
        if (const tree::Tree* tree = simulator.treeOf(node)) addZnodeConditions(out, node, *tree);

    std::erase_if(
        out, [&](const GoalCondition& each) { return !isValidFor(simulator.config(), each) || !replay.holds(each); });
    return out;
}

std::vector<OfferedCondition> compareWithStart(const std::vector<GoalCondition>& conditions,
                                               backend::RunReplay& start) {
    std::vector<OfferedCondition> out;
    for (const GoalCondition& condition : conditions) {
        const bool holdsAtStart = start.holds(condition);
        const bool isUnchangedZnode = holdsAtStart && isOneOf<scenario::ExpectZnode>(condition);
        if (!isUnchangedZnode) out.push_back({condition, holdsAtStart});
    }

    std::ranges::stable_sort(out, {}, &OfferedCondition::holdsAtStart);
    return out;
}

bool isCommand(const scenario::ExecutedCommand& action) {
    return !action.isSettle && action.narration.text.empty() && action.source != trace::CommandSource::ExternalClient;
}

bool startsClient(const scenario::ExecutedCommand& action) {
    return isCommand(action) && isOneOf<command::StartClient>(action.command);
}

/// Returns the indexes of the author's last moves among the actions from `first` up to `end`.
std::vector<std::size_t> movesOf(const backend::RunActions& run, std::size_t first, std::size_t end) {
    std::vector<std::size_t> out;
    for (std::size_t i = end; i > first && out.size() < MaxStarts; --i) {
        const scenario::ExecutedCommand& action = run.list[i - 1];
        const bool isMove = isCommand(action) && !startsClient(action) && action.source == trace::CommandSource::User;
        if (isMove) out.push_back(i - 1);
    }

    std::ranges::reverse(out);
    return out;
}

/// The window starts a client along with its first request, and does the same for the student. Returns the index of
/// the action with which the move at `index` begins.
std::size_t beginningOf(const backend::RunActions& run, std::size_t index, std::size_t first) {
    for (std::size_t i = index; i > first; --i) {
        const scenario::ExecutedCommand& earlier = run.list[i - 1];
        if (earlier.isSettle) continue;

        const bool belongsToMove = startsClient(earlier) && isOneOf<command::ClientRequest>(run.list[index].command);
        return belongsToMove ? i - 1 : index;
    }
    return index;
}

QString moveTextOf(const command::Command& command, const simulator::Simulator& simulator) {
    const std::string resolved = command::formatRedacted(scenario::resolveSelectors(command, simulator));
    return describeMove({.time = simulator.now(), .command = resolved}, simulator.tables());
}

QString roleConditionText(const scenario::ExpectRole& role) {
    if (role.minCount == 1) return GoalText::tr("at least one node is down");
    if (role.minCount > 1) return GoalText::tr("at least %1 nodes are down").arg(role.minCount);

    const QString node = model::toQString(role.nodeSelector);
    if (role.role == trace::Role::Down) return GoalText::tr("node %1 is down").arg(node);
    return GoalText::tr("node %1 is the leader").arg(node);
}

QString znodeConditionText(const scenario::ExpectZnode& znode) {
    const QString path = abbreviated(model::toQString(znode.path));
    const QString node = model::toQString(znode.nodeSelector);
    if (!znode.data) return GoalText::tr("%1 exists on node %2").arg(path, node);
    return GoalText::tr("%1 has the value \"%2\" on node %3").arg(path, model::toQString(*znode.data), node);
}

QString violationConditionText(const scenario::ExpectViolation& violation, Protocol protocol) {
    const std::vector<trace::CheckerStatus> checks = invariants::initialStatuses(protocol);
    const auto check = std::ranges::find(checks, std::string_view(violation.checkId), &trace::CheckerStatus::id);
    QS_CHECK(check != checks.end());

    const QString name = QCoreApplication::translate("Checks", check->name.data());
    return GoalText::tr("the invariant \"%1\" is violated").arg(name);
}

}  // namespace

std::vector<GoalStart> findGoalStarts(const backend::RunActions& run, const Cursor& earliest, const Cursor& moment) {
    backend::RunReplay atStart(run);
    atStart.advanceTo(earliest);
    backend::RunReplay atGoal = atStart;
    atGoal.advanceTo(moment);

    const std::size_t first = atStart.point().actionCount;
    const std::size_t end = atGoal.point().actionCount;
    const std::vector<GoalCondition> conditions = conditionsOf(atGoal);

    std::vector<GoalStart> out;
    std::optional<VirtualTime> previousMoveTime;
    for (const std::size_t index : movesOf(run, first, end)) {
        atStart.advanceToAction(beginningOf(run, index, first));
        GoalStart start{atStart.moment(), moveTextOf(run.list[index].command, atStart.simulator())};
        const bool accompaniesMove = std::exchange(previousMoveTime, start.moment.time) == start.moment.time;
        start.followsActivity = atStart.lastActivityTime() > earliest.time && !accompaniesMove;
        start.conditions = compareWithStart(conditions, atStart);
        if (start.conditions.empty() || start.conditions.front().holdsAtStart) continue;

        for (const scenario::ExecutedCommand& action : std::span(run.list).subspan(index, end - index)) {
            if (!isCommand(action)) continue;
            start.moves.insert(scenario::moveKindOf(action.command));
            start.isManual = start.isManual || isOneOf<command::Deliver>(action.command);
        }
        out.push_back(std::move(start));
    }
    return out;
}

std::size_t suggestedStart(const std::vector<GoalStart>& starts, bool followsQuestion) {
    const auto later = std::ranges::find_if(starts, &GoalStart::followsActivity);
    if (!followsQuestion || later == starts.end()) return 0;
    return static_cast<std::size_t>(later - starts.begin());
}

bool isValidFor(const simulator::SimulatorConfig& config, const GoalCondition& condition) {
    const std::string text = scenario::formatEnsembleLine(config) + "\nexpect " + scenario::formatCondition(condition);
    return scenario::parse(text, {}, {}, scenario::EnsembleCheck::Keywords).ok();
}

QString conditionText(const GoalCondition& condition, Protocol protocol) {
    if (const auto* role = std::get_if<scenario::ExpectRole>(&condition)) return roleConditionText(*role);
    if (const auto* znode = std::get_if<scenario::ExpectZnode>(&condition)) return znodeConditionText(*znode);
    if (const auto* violation = std::get_if<scenario::ExpectViolation>(&condition))
        return violationConditionText(*violation, protocol);

    if (const auto* leader = std::get_if<scenario::ExpectLeader>(&condition))
        return leader->expectsNoLeader ? GoalText::tr("there is no leader") : GoalText::tr("there is a leader");
    if (const auto* chosen = std::get_if<scenario::ExpectChosen>(&condition))
        return GoalText::tr("the value \"%1\" is chosen").arg(abbreviated(model::toQString(chosen->value)));
    if (const auto* holders = std::get_if<scenario::ExpectHolderCount>(&condition))
        return GoalText::tr("%1 clients believe that they hold the lock").arg(holders->count);
    if (isOneOf<scenario::ExpectStaleRead>(condition)) return GoalText::tr("a client has read a stale value");

    QS_CHECK(isOneOf<scenario::ExpectConverged>(condition));
    return GoalText::tr("all running nodes serve the same data");
}

}  // namespace qs::workspaces
