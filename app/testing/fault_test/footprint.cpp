#include "app/testing/fault_test/footprint.h"

#include <algorithm>
#include <ranges>

#include "app/testing/fault_test/fault_plan.h"
#include "app/testing/test_run/value_pattern.h"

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

/// Returns the watches that every run has at its end. A watch on a znode of another session, or on an item of a queue,
/// is left out, because it ends with that znode.
std::vector<WatchTarget> lastingWatches(const Baseline& baseline) {
    const ProgramHistory& first = baseline.runs().front();
    std::vector<WatchTarget> out;
    for (const WatchTarget& watch : std::views::keys(first.watchers)) {
        const bool isTransient = first.ephemerals.contains(watch.path) || sequenceSuffixOf(watch.path);
        if (isTransient || isSystemPath(watch.path) || baseline.isIgnored(watch.path)) continue;

        const auto hasWatch = [&watch](const ProgramHistory& run) { return run.watchers.contains(watch); };
        if (std::ranges::all_of(baseline.runs(), hasWatch)) out.push_back(watch);
    }
    return out;
}

}  // namespace

std::set<WatchTarget> findDoubtfulWatches(const Baseline& baseline) {
    std::set<WatchTarget> out;
    for (const WatchTarget& watch : lastingWatches(baseline))
        if (watch.type == tree::WatcherType::DataWatches) out.insert(watch);

    for (const ProgramEvent& event : baseline.runs().front().events) {
        const auto& [operation, path] = event.request;
        const bool followsData = operation == "getData" && event.watch != ProgramEvent::Watch::None;
        const bool followsExistence = operation == "exists" && event.watch == ProgramEvent::Watch::Fired;
        if (followsData || followsExistence) out.erase({path});
    }
    return out;
}

bool reactsToEvent(const ProgramHistory& run, const std::string& path, const Baseline& baseline) {
    constexpr VirtualTime MaxReactionTime = VirtualTime::ofMs(1000);
    const auto event = std::ranges::find_if(run.events, [&path](const ProgramEvent& each) {
        return each.kind == ProgramEvent::Kind::WatchEvent && each.request.path == path;
    });
    if (event == run.events.end()) return false;
    if (run.connectedSessionCount == 0 || run.watchers.contains({path})) return true;

    const auto patternOf = [&baseline](const ProgramEvent& each) {
        return RequestPattern{each.request.operation, baseline.roleOf(each.request.path)};
    };
    std::set<RequestPattern> usual;
    for (const ProgramHistory& each : baseline.runs())
        usual.insert_range(each.events | std::views::transform(patternOf));

    return std::any_of(event, run.events.end(), [&](const ProgramEvent& each) {
        const bool isPrompt = each.time <= event->time + MaxReactionTime;
        return each.kind == ProgramEvent::Kind::Request && isPrompt && !usual.contains(patternOf(each));
    });
}

std::vector<ExpectProgram> footprintOf(const Baseline& baseline, const std::optional<ProgramHistory>& handover,
                                       const std::set<WatchTarget>& doubtfulWatches, const FaultTestOptions& options) {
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
    for (const WatchTarget& watch : lastingWatches(baseline)) {
        if (doubtfulWatches.contains(watch) || (handover && !handover->watchers.contains(watch))) continue;

        const auto watchersIn = [&watch](const ProgramHistory& run) {
            return Amount{.count = run.watchers.at(watch).size(), .mayGrow = true};
        };
        out.push_back(rangeOf({.condition = Condition::Watchers, .path = watch.path, .watchType = watch.type}, baseline,
                              watchersIn));
    }
    return out;
}

}  // namespace qs::testing
