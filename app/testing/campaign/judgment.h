// Decides what a fault has done to a program, and explains it. It names a cause only if the recording proves it.
#pragma once

#include <QStringList>

#include "app/testing/campaign/baseline.h"
#include "engine/trace/command/command.h"

namespace qs::app {

/// From worst to best. The first three are failures.
enum class FaultOutcome : std::uint8_t { Different, Hang, Error, Passed, NotReached, NotRun };
/// Returns the keyword, such as "not-reached".
std::string_view toString(FaultOutcome outcome);
inline bool isFailure(FaultOutcome outcome) {
    return outcome < FaultOutcome::Passed;
}

// These return texts in the UI language.
QString outcomeTitle(FaultOutcome outcome);
QString faultTitle(RequestFault fault);
/// Describes the request that triggers the fault, such as "setData /counter (occurrence 2)".
QString requestTitle(const command::Inject& inject);

/// How one run of the program has ended.
struct RunResult {
    enum class Ending {
        Succeeded,
        Failed,       ///< The program has exited with an error, or a service has exited.
        TimedOut,     ///< The program was still running at the time limit.
        CheckFailed,  ///< A condition of --ready, --znode or --check did not hold.
        TooLarge,     ///< The program was stopped because of the amount of its requests.
    };
    Ending ending = Ending::Succeeded;
    ProgramHistory history;
    QString message = {};  ///< The verdict of `quorumscope run`, or empty if that has passed.
    QString output = {};   ///< The end of the program's output.
    VirtualTime duration = {};
};

struct Judgment {
    FaultOutcome outcome = FaultOutcome::NotRun;
    QString title = {};          ///< Empty unless the outcome is a failure.
    QString description = {};    ///< Full sentences.
    bool hasKnownCause = false;  ///< The title names a pattern that the recording proves.
    std::vector<DataDifference> differences = {};
    QList<QStringList> data = {};    ///< The differences as rows: the znode, without faults, and with this fault.
    QList<QStringList> events = {};  ///< The events around the fault as rows: the time, the client, what, the result.
    qsizetype faultRow = -1;         ///< The row of `events` that is the fault.
    QString lesson = {};             ///< The name of the built-in lesson that explains the cause, if there is one.
};

/// Compares a run with those without faults. The final data of a service is not compared, because it never finishes.
Judgment judge(const command::Inject& inject, const RunResult& run, const std::vector<ProgramHistory>& faultFreeRuns,
               const Baseline& baseline, bool isService);

}  // namespace qs::app
