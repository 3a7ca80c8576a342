// Decides what a fault has done to a program. It names a cause only if the recording proves it. The functions do no
// I/O, and read no message of Quorumscope. explanation.h describes their result.
#pragma once

#include <QString>

#include "app/testing/fault_test/baseline.h"
#include "app/testing/fault_test/fault_test_options.h"
#include "app/testing/fault_test/restart_baseline.h"
#include "app/testing/test_run/protected_data.h"
#include "app/testing/test_run/run_outcome.h"
#include "engine/trace/command/command.h"

namespace qs::testing {

/// From worst to best. The first four are failures. NotTested means that the run was not finished.
enum class FaultOutcome : std::uint8_t { Unsafe, Different, Hang, Error, Passed, NotReached, NotTested, NotRun };
/// Returns the keyword, such as "not-reached".
std::string_view toString(FaultOutcome outcome);
inline bool isFailure(FaultOutcome outcome) {
    return outcome < FaultOutcome::Passed;
}

/// What a failure looks like.
enum class Symptom : std::uint8_t {
    None,
    FailedBeforeFault,
    LostConnection,  ///< The program has only reported that it lost its connection or its session.
    ProgramFailed,
    WorkloadFailed,
    Hang,
    DifferentData,
    DifferentOutput,
    PartialUpdate,  ///< After a crash, the data is that of neither one nor two complete runs.
    NotRecovered,
    CheckFailed,
    TwoLeaders,
    NoLeader,
    NoRejoin,  ///< The instance that the fault has hit does not lead although the others are gone.
    InvariantFailed,
    // The recording proves the following causes.
    RetryGotNodeExists,
    RetryGotBadVersion,
    RetryGotNoNode,
    OrphanedEphemeral,
    MissingEphemeral,
    WriteAppliedTwice,
    LeakedSession,
    LostWatch,
};
/// Returns the keyword, such as "applied-twice".
std::string_view toString(Symptom symptom);

/// How one run of the program has ended.
struct RunResult {
    enum class Ending {
        Succeeded,
        TwoLeaders,
        InvariantFailed,  ///< The command of --invariant has failed.
        Failed,           ///< The program has exited with an error, or a service has exited.
        TimedOut,         ///< The program was still running at the time limit.
        TooLarge,         ///< The program was stopped because of the amount of its requests or its files.
        ConditionFailed,  ///< `failedStep` did not hold. Without that step, a service has not come back.
        NotInjected,      ///< The moment for the fault did not come.
    };
    Ending ending = Ending::Succeeded;
    ProgramHistory history;
    std::optional<scenario::StepAction> failedStep = {};
    std::vector<VirtualTime> stepEndTimes = {};
    std::map<Probe, QString> failedProbes = {};  ///< See RunOutcome::failedProbes.
    InstanceOutcome instances = {};
    QString message = {};         ///< The verdict of `quorumscope run` in the UI language, or empty if that has passed.
    QString standardOutput = {};  ///< Without its middle, if it is long.
    QString standardError = {};   ///< Without its middle, if it is long.
    VirtualTime duration = {};
    ProtectedData protectedData = {};
    bool wasSkipped = false;  ///< pytest has reported neither a pass nor a failure.

    bool hasPassed() const { return ending == Ending::Succeeded && failedProbes.empty(); }
    /// Returns the standard output, followed by the standard error.
    QString output() const { return standardOutput + standardError; }
    /// Returns the standard error, unless only the standard output has an error message.
    const QString& errorOutput() const;
    /// Returns the line of the output that most likely names an error, or an empty string if there is none.
    QString errorLine() const;
    /// Returns the probe of `failedStep`, or nullopt if there is none.
    std::optional<Probe> failedProbeStep() const;
    /// Returns `failedStep` if it has expected a znode, or else null.
    const scenario::ExpectZnode* failedZnodeStep() const;
    /// Returns `failedStep` if it is this condition on the program, or else null.
    const scenario::ExpectProgram* failedCondition(scenario::ExpectProgram::Condition condition) const;
    /// Returns true also if the check has not finished.
    bool hasCheckFailed() const;
    /// Returns the last message of a probe that has failed, or an empty string if there is none.
    QString messageOf(Probe probe) const;
};

/// Returns the ending of a run that has played TrialSteps. Returns nullopt if the run says nothing about the program,
/// because a probe is unusable, or the servers have violated an invariant or have elected no leader.
std::optional<RunResult::Ending> endingOf(const RunOutcome& outcome);

/// What a program that hangs is doing at the end of its run.
struct Wait {
    enum class Kind : std::uint8_t { StillSending, NotReconnected, ForWatch, Unknown };
    Kind kind = Kind::Unknown;
    const ProgramEvent* request = nullptr;  ///< The request that has set the watch, or else the last one, or null.
};
/// Requires: the run has reached its fault.
Wait waitOf(const ProgramHistory& history);

struct Judgment {
    FaultOutcome outcome = FaultOutcome::NotRun;
    Symptom symptom = Symptom::None;  ///< None unless the outcome is a failure.
    /// Failures with the same symptom and the same cause are one finding. This text is not shown.
    std::string cause = {};
    /// Describes all damage, without what varies between runs. An accepted finding covers only the same damage.
    std::string damage = {};
    Differences differences = {};  ///< The first few.
    /// For a partial update, `differences` are those from one run. This is set if two runs differ in another znode.
    std::optional<DataDifference> differenceFromTwoRuns = {};
    std::vector<std::string> missingZnodes = {};  ///< What a service that has not recovered has without faults.
    /// The program has carried on without the request that the fault has hit. Its result differs, or it hangs.
    bool hasDroppedRequest = false;
    /// The program has failed after it reconnected so late that its session had expired too.
    bool hasReturnedTooLate = false;
    /// The run has passed only because a correct program may skip a sequence number.
    bool hasSkippedSequenceNumber = false;
    /// A service has failed only by a number of sessions, znodes or watches that the runs without faults have shown.
    bool missesLearnedCount = false;
    /// The run has passed a slow response, but nothing has changed that the reader could have missed.
    bool lacksRace = false;
    bool hasLateWrite = false;  ///< Such a change came after the reader's next request.
};

/// Compares a run with those without faults. The data and the output of a service are not compared, because it never
/// finishes. After a crash, the data is compared with `restarts` instead. `secrets` changes only the texts of the
/// result, from whose damage and differences it removes the protected values.
Judgment judge(const command::Inject& inject, const RunResult& run, const Baseline& baseline,
               const FaultTestOptions& options, const RestartBaselines& restarts = {},
               const ProtectedData& secrets = {});

}  // namespace qs::testing
