#include "engine/simulation/cli/report.h"

#include <nlohmann/json.hpp>

#include "engine/base/containers.h"
#include "engine/base/format.h"
#include "engine/base/printable.h"
#include "engine/simulation/scenario/report.h"

namespace qs::cli {

namespace {

std::string replayCommand(const fuzz::SeedResult& f, const std::string& replay) {
    return fmt::format("{0} --seeds {1}..{1}", replay, f.seed);
}

std::string failuresText(const std::vector<fuzz::SeedResult>& failures, const std::string& replay) {
    std::string out;
    for (const fuzz::SeedResult& f : failures)
        out += fmt::format("VIOLATION seed {} {}: {}\n  replay: {}\n", f.seed, f.violatedCheckId, f.violationText,
                           replayCommand(f, replay));
    return out;
}

double statesPerSecond(const model_check::ModelCheckResult& e) {
    return e.cpuSeconds > 0 ? static_cast<double>(e.searchStats.stateCount) / e.cpuSeconds : 0;
}

std::uint64_t syncCount(const fuzz::FuzzTotals& t, trace::SyncMode mode) {
    return valueOr(t.syncCountsByMode, mode);
}

std::string formatHundredths(std::int64_t hundredths) {
    return fmt::format("{}.{:02}", hundredths / 100, hundredths % 100);
}

/// Returns why the goal is unreachable with this protocol and number of voters, or an empty string if it is reachable.
std::string unreachableReason(const fuzz::CoverageGoal& goal, int voters, Protocol protocol) {
    if (goal.protocol != protocol) return "requires a different protocol";
    if (goal.requiredVoters != 0 && goal.requiredVoters != voters)
        return fmt::format("requires {} voters", goal.requiredVoters);
    return std::string(goal.unreachableReason);
}

/// Formats the coverage goals: one line for all goals that were reached, then one line for each goal that was not. A
/// Paxos campaign lists only the Paxos goals.
std::string goalsText(const fuzz::GoalCounts& counts, int voters, Protocol protocol) {
    std::string reached;
    std::string missed;
    for (const fuzz::CoverageGoal& goal : fuzz::allCoverageGoals()) {
        if (protocol != Protocol::Zab && goal.protocol != protocol) continue;
        const std::uint64_t count = counts[static_cast<std::size_t>(goal.number - 1)];
        const std::string why = unreachableReason(goal, voters, protocol);
        if (count > 0) {
            reached += fmt::format(" {}={}", idOf(goal), count);
        } else if (why.empty()) {
            missed += fmt::format("  {} not reached: {}\n", idOf(goal), goal.description);
        } else {
            missed += fmt::format("  {} unreachable: {} ({})\n", idOf(goal), goal.description, why);
        }
    }
    return reached.empty() ? missed : "  goals reached:" + reached + "\n" + missed;
}

std::string totalsText(const fuzz::FuzzTotals& t, Protocol protocol) {
    const std::string size = fmt::format("trace records: {}; virtual hours: {}", t.traceRecordCount,
                                         formatHundredths(t.simulatedTime.us / 36'000'000));
    if (protocol == Protocol::Paxos)
        return fmt::format(
            "  values submitted: {}; ballots: {}; values chosen: {}; runs in which all learners learned the result: "
            "{}\n"
            "  faults: {}; {}\n",
            t.submittedOperations, t.epochChanges, t.committedOperations, t.acknowledgedOperations, t.faultCommandCount,
            size);
    if (protocol == Protocol::Eventual)
        return fmt::format(
            "  client requests: {} of {} succeeded, {} with unknown outcome\n"
            "  writes persisted locally: {}; faults: {}; {}\n",
            t.acknowledgedOperations, t.submittedOperations, t.connectionLosses, t.committedOperations,
            t.faultCommandCount, size);
    // Omit the total if it is 0, as in recipe runs, which do not count submitted requests.
    const std::string ofTotal = t.submittedOperations == 0 ? "" : fmt::format(" of {}", t.submittedOperations);
    if (protocol == Protocol::Raft)
        return fmt::format(
            "  client writes: {}{} acknowledged, {} with unknown outcome\n"
            "  entries committed: {}; {}\n"
            "  faults: {}; term changes: {}; leader changes: {}; logs truncated: {}; snapshots received: {}\n",
            t.acknowledgedOperations, ofTotal, t.connectionLosses, t.committedOperations, size, t.faultCommandCount,
            t.epochChanges, t.leaderChanges, syncCount(t, trace::SyncMode::Trunc), syncCount(t, trace::SyncMode::Snap));
    if (protocol == Protocol::MultiPaxos)
        return fmt::format(
            "  client writes: {}{} acknowledged, {} with unknown outcome\n"
            "  slots committed: {}; {}\n"
            "  faults: {}; ballot changes: {}; leader changes: {}; catch-ups: {} ENTRIES, {} SNAPSHOT\n",
            t.acknowledgedOperations, ofTotal, t.connectionLosses, t.committedOperations, size, t.faultCommandCount,
            t.epochChanges, t.leaderChanges, syncCount(t, trace::SyncMode::Diff), syncCount(t, trace::SyncMode::Snap));
    return fmt::format(
        "  client writes: {}{} acknowledged, {} with unknown outcome\n"
        "  transactions committed: {}; {}\n"
        "  faults: {} ({} outside the fault model); epoch changes: {}; leader changes: {}; syncs: {} DIFF, {} TRUNC, "
        "{} SNAP\n",
        t.acknowledgedOperations, ofTotal, t.connectionLosses, t.committedOperations, size, t.faultCommandCount,
        t.outOfModelFaults, t.epochChanges, t.leaderChanges, syncCount(t, trace::SyncMode::Diff),
        syncCount(t, trace::SyncMode::Trunc), syncCount(t, trace::SyncMode::Snap));
}

/// Returns the per-run checks followed by the campaign-level checks.
std::vector<trace::CheckerStatus> allChecks(const fuzz::FuzzResult& r) {
    std::vector<trace::CheckerStatus> out = r.totals.checkerStatuses;
    out.append_range(r.metaChecks.statuses());
    return out;
}

}  // namespace

std::string scenarioFileName(const fuzz::SeedResult& failure) {
    return fmt::format("seed-{}.scenario", failure.seed);
}

std::string describe(const fuzz::FuzzResult& r, const std::string& replay) {
    const fuzz::FuzzTotals& t = r.totals;
    std::string out = fmt::format("{} seeds, {} invalid, {} with a violation\n", r.seedCount, r.lowActivitySeeds.size(),
                                  r.failures.size());
    out += totalsText(t, r.protocol);
    for (const trace::CheckerStatus& c : allChecks(r))
        out += fmt::format("  {} {}: {} (evaluated {}, premise true {}, violations {})\n", c.id, c.name,
                           scenario::statusText(c), c.evaluationCount, c.exercisedCount, c.violationCount);
    if (traitsOf(r.protocol).hasLeader)
        out += fmt::format("  register histories: {} checked, {} inconclusive\n", t.checkedRegisters,
                           t.undecidedRegisters);
    if (r.protocol != Protocol::Eventual) out += goalsText(t.goalCounts, r.replicaCount, r.protocol);
    for (const auto& [seed, hash] : r.traceHashes)
        out += fmt::format("  seed {} trace 0x{:016x}\n", seed, hash);
    for (const std::uint64_t seed : r.lowActivitySeeds)
        out += fmt::format("INVALID seed {}: too little activity\n", seed);
    return out + failuresText(r.failures, replay);
}

std::string toJson(const fuzz::FuzzResult& r, const std::string& replay, double cpuSeconds, const std::string& folder) {
    const fuzz::FuzzTotals& t = r.totals;
    nlohmann::json checks = nlohmann::json::object();
    for (const auto& c : allChecks(r)) {
        checks[std::string(c.id)] = {
            {"evaluated", c.evaluationCount}, {"premiseTrue", c.exercisedCount}, {"violations", c.violationCount}};
    }
    nlohmann::json reached = nlohmann::json::object();
    for (const fuzz::CoverageGoal& goal : fuzz::allCoverageGoals())
        reached[idOf(goal)] = t.goalCounts[static_cast<std::size_t>(goal.number - 1)];
    nlohmann::json hashes = nlohmann::json::object();
    for (const auto& [seed, hash] : r.traceHashes)
        hashes[std::to_string(seed)] = fmt::format("0x{:016x}", hash);
    nlohmann::json failures = nlohmann::json::array();
    for (const auto& f : r.failures) {
        failures.push_back({{"seed", f.seed},
                            {"check", f.violatedCheckId},
                            {"text", f.violationText},
                            {"replay", replayCommand(f, replay)},
                            {"scenario", folder.empty() || f.reproducingScenario.empty()
                                             ? nlohmann::json()
                                             : nlohmann::json(folder + "/" + scenarioFileName(f))}});
    }
    const nlohmann::json out = {{"seeds", r.seedCount},
                                {"invalid", r.lowActivitySeeds.size()},
                                {"invalidSeeds", r.lowActivitySeeds},
                                {"violations", r.failures.size()},
                                {"committed", t.committedOperations},
                                {"acknowledged", t.acknowledgedOperations},
                                {"lost", t.connectionLosses},
                                {"operations", t.submittedOperations},
                                {"registers", t.checkedRegisters},
                                {"undecidedRegisters", t.undecidedRegisters},
                                {"epochs", t.epochChanges},
                                {"leaderChanges", t.leaderChanges},
                                {"faults", t.faultCommandCount},
                                {"outsideFaults", t.outOfModelFaults},
                                {"syncs",
                                 {{"DIFF", syncCount(t, trace::SyncMode::Diff)},
                                  {"TRUNC", syncCount(t, trace::SyncMode::Trunc)},
                                  {"SNAP", syncCount(t, trace::SyncMode::Snap)}}},
                                {"records", t.traceRecordCount},
                                {"simulatedHours", static_cast<double>(t.simulatedTime.ms()) / 3600000.0},
                                {"cpuSeconds", cpuSeconds},
                                {"goals", reached},
                                {"checks", checks},
                                {"traceHashes", hashes},
                                {"failures", failures}};
    return toPrintableJson(out);
}

std::string describe(const model_check::ModelCheckResult& e, const std::string& file) {
    const model_check::SearchStats& s = e.searchStats;
    std::string out = fmt::format("depth {}, {}, {} transitions\n{} s CPU time, {} states per second\n",
                                  s.maxDepthReached, s.isComplete ? "complete" : "incomplete", s.transitionCount,
                                  formatHundredths(static_cast<std::int64_t>(e.cpuSeconds * 100)),
                                  static_cast<std::uint64_t>(statesPerSecond(e)));
    const std::string states = fmt::format("{} distinct states\n", s.stateCount);
    if (!s.violation) return out + "no violation\n" + states;
    out +=
        fmt::format("VIOLATION {} after {} events: {}\n", s.violation->checkId, e.eventCount, s.violation->description);
    for (const std::string& command : e.counterexampleCommands)
        out += "    " + command + "\n";
    if (e.counterexample)
        out += e.simulatorViolations.empty() ? "these events do not reproduce the violation in the simulator\n"
                                             : "reproduced in the simulator: " + e.simulatorViolations + "\n";
    if (!file.empty()) out += "saved to " + file + "\n";
    return out + states;
}

std::string toJson(const model_check::ModelCheckResult& e, const std::string& file) {
    const model_check::SearchStats& s = e.searchStats;
    nlohmann::json violation;
    if (s.violation) {
        violation = {{"check", s.violation->checkId},
                     {"text", s.violation->description},
                     {"events", e.eventCount},
                     {"simulator", e.simulatorViolations},
                     {"scenario", file.empty() ? nlohmann::json() : nlohmann::json(file)}};
    }
    const nlohmann::json out = {{"states", s.stateCount},     {"transitions", s.transitionCount},
                                {"depth", s.maxDepthReached}, {"complete", s.isComplete},
                                {"cpuSeconds", e.cpuSeconds}, {"statesPerSecond", statesPerSecond(e)},
                                {"violation", violation}};
    return toPrintableJson(out);
}

}  // namespace qs::cli
