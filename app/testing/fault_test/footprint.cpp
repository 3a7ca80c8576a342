#include "app/testing/fault_test/footprint.h"

#include <algorithm>

#include "app/testing/fault_test/fault_plan.h"
#include "app/testing/test_run/value_pattern.h"
#include "engine/base/containers.h"

namespace qs::testing {

namespace {

using scenario::ExpectProgram;
using Condition = ExpectProgram::Condition;

/// The number of sessions, znodes or watchers at the end of one run.
struct Amount {
    std::size_t count = 0;
    bool mayGrow = false;
};

template <class AmountOf>
ExpectProgram rangeOf(ExpectProgram step, const Baseline& baseline, AmountOf amountOf) {
    step.count = UINT64_MAX;
    step.maxCount = 0;
    for (const ProgramHistory& run : baseline.runs()) {
        const Amount amount = amountOf(run);
        step.count = std::min<std::uint64_t>(step.count, amount.count);
        if (amount.mayGrow) step.maxCount.reset();
        if (step.maxCount) step.maxCount = std::max<std::uint64_t>(*step.maxCount, amount.count);
    }
    return step;
}

/// A number may still grow if it has never shrunk, and an instance has not connected or has added to it recently.
template <class Adds, class Removes>
bool mayGrow(const ProgramHistory& run, const FaultTestOptions& options, Adds adds, Removes removes) {
    if (run.connectedSessionCount < options.instanceCount) return true;

    const VirtualTime recently = run.endTime - VirtualTime{options.observationTime.us / 2};
    const auto hasAddedRecently = [&](const ProgramEvent& each) { return each.time > recently && adds(each); };
    return std::ranges::any_of(run.events, hasAddedRecently) && std::ranges::none_of(run.events, removes);
}

Amount sessionsIn(const ProgramHistory& run, const FaultTestOptions& options) {
    const auto opens = [](const ProgramEvent& each) { return each.kind == ProgramEvent::Kind::NewSession; };
    const auto closes = [](const ProgramEvent& each) { return each.request.operation == "closeSession"; };
    return {run.connectedSessionCount, mayGrow(run, options, opens, closes)};
}

std::size_t maxSessionsPerInstance(const ProgramHistory& run) {
    std::map<std::size_t, std::size_t> counts;
    std::size_t out = 0;
    for (const std::string& client : clientsWithOpenSession(run))
        if (const std::size_t instance = command::instanceOf(client)) out = std::max(out, ++counts[instance]);
    return out;
}

std::vector<std::string> ephemeralsCreatedBy(const ProgramEvent& event) {
    return event.write ? testing::ephemeralsCreatedBy(*event.write) : std::vector<std::string>();
}

/// The znodes are counted by their parents, because their own names depend on which instance has which role.
std::set<std::string> ephemeralPatterns(const Baseline& baseline) {
    std::set<std::string> parents;
    for (const ProgramHistory& run : baseline.runs())
        for (const ProgramEvent& event : run.events)
            for (const std::string& path : ephemeralsCreatedBy(event))
                if (!baseline.isIgnored(path)) parents.insert(path.substr(0, path.rfind('/')));

    std::set<std::string> out;
    for (const std::string& parent : parents)
        out.insert(ValuePattern(baseline.roleOf(parent), ValuePattern::Subject::Path).toGlob() + "/*");
    return out;
}

Amount ephemeralsIn(const ProgramHistory& run, const std::string& pattern, const FaultTestOptions& options) {
    const auto matches = [&pattern](const std::string& path) { return matchesPathGlob(path, pattern); };
    const auto creates = [&](const ProgramEvent& each) {
        return std::ranges::any_of(ephemeralsCreatedBy(each), matches);
    };
    const auto deletes = [&](const ProgramEvent& each) {
        return each.request.operation == "delete" && matches(each.request.path);
    };
    return {run.ephemeralsMatching(pattern).size(), mayGrow(run, options, creates, deletes)};
}

/// Returns the paths whose watches show that the service follows their changes. A watch on a znode of another session,
/// or on an item of a queue, ends with that znode. A program that only waits for a znode leaves a watch behind if that
/// has already appeared.
std::set<std::string> followedPaths(const ProgramHistory& run, const Baseline& baseline) {
    std::set<std::string> out;
    for (const ProgramEvent& event : run.events) {
        const std::string& path = event.request.path;
        if (event.watch == ProgramEvent::Watch::None || !run.watchers.contains(path)) continue;

        const bool isTransient = run.ephemerals.contains(path) || sequenceSuffixOf(path);
        const bool mayBeLeftOver = event.request.operation == "exists" && event.watch != ProgramEvent::Watch::Fired;
        if (!isTransient && !mayBeLeftOver && !isSystemPath(path) && !baseline.isIgnored(path)) out.insert(path);
    }
    return out;
}

}  // namespace

std::vector<ExpectProgram> footprintOf(const Baseline& baseline, const std::optional<ProgramHistory>& handover,
                                       const FaultTestOptions& options) {
    ExpectProgram sessions =
        rangeOf({Condition::Sessions}, baseline, [&](const ProgramHistory& run) { return sessionsIn(run, options); });
    // A former leader may keep the sessions of its work.
    if (options.hasLeader() && sessions.maxCount) {
        const std::uint64_t ofBusiest = maxSessionsPerInstance(baseline.runs().front());
        sessions.maxCount = std::max(*sessions.maxCount, options.instanceCount * ofBusiest);
    }

    std::vector<ExpectProgram> out{sessions};
    for (const std::string& pattern : ephemeralPatterns(baseline)) {
        out.push_back(rangeOf({.condition = Condition::Ephemerals, .path = pattern}, baseline,
                              [&](const ProgramHistory& run) { return ephemeralsIn(run, pattern, options); }));
    }

    // A former leader keeps its watches, so they have no upper limit. Its successor may watch other znodes.
    for (const std::string& path : followedPaths(baseline.runs().front(), baseline)) {
        if (handover && !handover->watchers.contains(path)) continue;

        const auto watchersIn = [&path](const ProgramHistory& run) {
            return Amount{.count = valueOr(run.watchers, path).size(), .mayGrow = true};
        };
        out.push_back(rangeOf({.condition = Condition::Watchers, .path = path}, baseline, watchersIn));
    }
    return out;
}

}  // namespace qs::testing
