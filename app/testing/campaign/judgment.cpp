#include "app/testing/campaign/judgment.h"

#include <algorithm>

#include "engine/base/enum_names.h"

namespace qs::testing {

namespace {

constexpr std::size_t MaxDifferences = 10;

/// Recognizes a retry that has tripped over the program's own write, whose response the fault had hidden.
Symptom symptomOfError(const ProgramHistory& history) {
    const ProgramEvent* request = history.committedFaultedRequest();
    if (!request) return Symptom::ProgramFailed;

    const std::span<const ProgramEvent> later = history.eventsAfterFault();
    const auto retry = std::ranges::find_if(later, [request](const ProgramEvent& each) {
        return each.response && each.client == request->client && each.request == request->request;
    });
    if (retry == later.end()) return Symptom::ProgramFailed;

    // A program that carries on after that response has handled it.
    const auto isOwnWrite = [request](const ProgramEvent& each) {
        return each.write && each.client == request->client;
    };
    if (std::any_of(retry + 1, later.end(), isOwnWrite)) return Symptom::ProgramFailed;

    const auto isSameWrite = [request](const ProgramEvent& each) {
        return each.write && each.request == request->request;
    };
    const bool wasCreatedAgain = std::any_of(later.begin(), retry, isSameWrite);
    const tree::ErrorCode code = *retry->response;
    if (code == tree::ErrorCode::NodeExists && !wasCreatedAgain) return Symptom::RetryGotNodeExists;
    if (code == tree::ErrorCode::BadVersion) return Symptom::RetryGotBadVersion;
    if (code == tree::ErrorCode::NoNode && request->request.operation == "delete") return Symptom::RetryGotNoNode;
    return Symptom::ProgramFailed;
}

/// The proof is that the run has exactly one more such write than every run without faults, and that a znode of that
/// write differs.
bool wasAppliedTwice(const command::Inject& inject, const ProgramHistory& history,
                     const std::vector<ProgramHistory>& faultFreeRuns, const std::vector<DataDifference>& differences) {
    const ProgramEvent* request = history.committedFaultedRequest();
    if (!request || request->request.operation == "delete") return false;

    const auto countWrites = [&inject](const ProgramHistory& run) {
        return std::ranges::count_if(run.events, [&inject](const ProgramEvent& each) {
            return each.write && inject.request.matches(each.request);
        });
    };
    const auto hasOneWriteLess = [&](const ProgramHistory& run) {
        return countWrites(run) + 1 == countWrites(history);
    };
    const auto isFromRequest = [request](const DataDifference& each) {
        return std::ranges::any_of(tree::pathsOf(request->write->body),
                                   [&](std::string_view path) { return matchesPathGlob(path, each.expected.path); });
    };
    return std::ranges::all_of(faultFreeRuns, hasOneWriteLess) && std::ranges::any_of(differences, isFromRequest);
}

Symptom symptomOfData(const command::Inject& inject, const ProgramHistory& history,
                      const std::vector<ProgramHistory>& faultFreeRuns,
                      const std::vector<DataDifference>& differences) {
    const auto isEphemeral = [](const DataDifference& each) {
        return !each.expected.data && !each.example.owner.empty();
    };
    const auto isExtra = [](const DataDifference& each) { return each.count > each.expected.count; };
    if (std::ranges::all_of(differences, isEphemeral))
        return std::ranges::any_of(differences, isExtra) ? Symptom::OrphanedEphemeral : Symptom::MissingEphemeral;

    if (wasAppliedTwice(inject, history, faultFreeRuns, differences)) return Symptom::WriteAppliedTwice;
    return Symptom::DifferentData;
}

/// Requires: the run has reached its fault.
Judgment judgeEffect(const command::Inject& inject, const RunResult& run,
                     const std::vector<ProgramHistory>& faultFreeRuns, const Baseline& baseline, bool isService) {
    using enum RunResult::Ending;
    if (run.ending == Failed) return {FaultOutcome::Error, symptomOfError(run.history)};
    if (run.ending == TimedOut || run.ending == TooLarge) return {FaultOutcome::Hang, Symptom::Hang};

    std::vector<DataDifference> differences;
    if (!isService) differences = baseline.compare(run.history.data);
    if (!differences.empty()) {
        const Symptom symptom = symptomOfData(inject, run.history, faultFreeRuns, differences);
        differences.resize(std::min(differences.size(), MaxDifferences));
        return {FaultOutcome::Different, symptom, differences};
    }

    // A check such as "the PID file exists" still holds after a crash. The audit notices that the session is gone.
    const bool wasIdle = inject.request.operation.empty();
    const bool hasVanished = wasIdle && run.ending == AuditFailed;
    if (run.ending == CheckFailed || hasVanished)
        return {FaultOutcome::Different, isService ? Symptom::NotRecovered : Symptom::CheckFailed};
    return {FaultOutcome::Passed};
}

}  // namespace

std::string_view toString(FaultOutcome outcome) {
    return enumName(outcome, {"different", "hang", "error", "passed", "not-reached", "not-run"});
}

std::optional<RunResult::Ending> endingOf(const RunOutcome& outcome) {
    using enum RunResult::Ending;
    const std::optional<scenario::StepAction>& step = outcome.failedStep;
    const bool lacksLeader = step && isOneOf<scenario::ExpectLeader>(*step);
    if (outcome.verdict.kind == VerdictKind::InvariantViolated || lacksLeader) return std::nullopt;

    if (outcome.verdict.hasPassed()) return Succeeded;
    if (outcome.hasProgramFailed) return Failed;
    if (!step) return AuditFailed;

    const auto* expected = std::get_if<scenario::ExpectProgram>(&*step);
    const bool awaitedExit = expected && expected->condition == scenario::ExpectProgram::Condition::Exit;
    return awaitedExit ? TimedOut : CheckFailed;
}

Judgment judge(const command::Inject& inject, const RunResult& run, const std::vector<ProgramHistory>& faultFreeRuns,
               const Baseline& baseline, bool isService) {
    if (!run.history.fault) return {FaultOutcome::NotReached};

    Judgment out = judgeEffect(inject, run, faultFreeRuns, baseline, isService);
    out.hasReturnedTooLate = isFailure(out.outcome) && run.history.hasReturnedTooLate;

    // After an outage, a late return depends on the random backoff of the client, so it would be a finding at random.
    if (out.hasReturnedTooLate && inject.fault == RequestFault::Outage)
        return {.outcome = FaultOutcome::NotReached, .hasReturnedTooLate = true};
    return out;
}

}  // namespace qs::testing
