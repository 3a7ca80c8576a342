// Decides what a fault has done to a program. It names a cause only if the recording proves it. The functions do no
// I/O, and read no message. explanation.h describes their result.
#pragma once

#include <QString>

#include "app/testing/campaign/baseline.h"
#include "app/testing/run/run_outcome.h"
#include "engine/trace/command/command.h"

namespace qs::testing {

/// From worst to best. The first three are failures.
enum class FaultOutcome : std::uint8_t { Different, Hang, Error, Passed, NotReached, NotRun };
/// Returns the keyword, such as "not-reached".
std::string_view toString(FaultOutcome outcome);
inline bool isFailure(FaultOutcome outcome) {
    return outcome < FaultOutcome::Passed;
}

/// What a failure looks like. The runs of one finding share a request and a symptom.
enum class Symptom : std::uint8_t {
    None,
    ProgramFailed,
    Hang,
    DifferentData,
    NotRecovered,
    CheckFailed,
    // The recording proves the following causes.
    RetryGotNodeExists,
    RetryGotBadVersion,
    RetryGotNoNode,
    OrphanedEphemeral,
    MissingEphemeral,
    WriteAppliedTwice,
};

/// How one run of the program has ended.
struct RunResult {
    enum class Ending {
        Succeeded,
        Failed,       ///< The program has exited with an error, or a service has exited.
        TimedOut,     ///< The program was still running at the time limit.
        CheckFailed,  ///< A condition of --ready, --znode or --check did not hold.
        AuditFailed,  ///< Only the audit of `quorumscope run` has failed. The history shows what was tested.
        TooLarge,     ///< The program was stopped because of the amount of its requests.
    };
    Ending ending = Ending::Succeeded;
    ProgramHistory history;
    QString message = {};  ///< The verdict of `quorumscope run` in the UI language, or empty if that has passed.
    QString output = {};   ///< The end of the program's output.
    VirtualTime duration = {};

    bool hasProgramSucceeded() const { return ending == Ending::Succeeded || ending == Ending::AuditFailed; }
};

/// Returns the ending of a run that has played the steps of scenarioSteps(). Returns nullopt if the run says nothing
/// about the program, because the servers have violated an invariant or have elected no leader.
std::optional<RunResult::Ending> endingOf(const RunOutcome& outcome);

struct Judgment {
    FaultOutcome outcome = FaultOutcome::NotRun;
    Symptom symptom = Symptom::None;               ///< None unless the outcome is a failure.
    std::vector<DataDifference> differences = {};  ///< The first few.
    /// The program has failed after it reconnected so late that its session had expired too.
    bool hasReturnedTooLate = false;

    bool hasKnownCause() const { return symptom >= Symptom::RetryGotNodeExists; }
};

/// Compares a run with those without faults. The final data of a service is not compared, because it never finishes.
Judgment judge(const command::Inject& inject, const RunResult& run, const std::vector<ProgramHistory>& faultFreeRuns,
               const Baseline& baseline, bool isService);

}  // namespace qs::testing
