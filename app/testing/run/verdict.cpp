#include "app/testing/run/verdict.h"

#include "app/process/diagnostic.h"
#include "engine/base/enum_names.h"
#include "engine/base/format.h"

namespace qs::app {

namespace {

/// The ephemeral znodes of a dead service still satisfy the expectations for a while.
bool hasServiceDied(const FaultAudit& audit) {
    return !audit.exitTime().isNever() && !audit.sessions().openSessions().empty();
}

VerdictKind decide(const RunFacts& facts, const FaultAudit& audit) {
    using enum VerdictKind;
    if (facts.wasStopped) return Stopped;
    if (facts.hasUnexpectedViolation) return InvariantViolated;
    if (programFailure(facts, audit)) return ProgramFailed;
    if (facts.steps.failure) return StepFailed;

    // Nothing has failed, but a pass means that something was tested.
    if (audit.awaitsFirstSession()) return NeverConnected;
    if (!facts.steps.unawaitedFault.empty() && facts.program.hasProcesses) return FaultNotAwaited;
    if (audit.missedFault(facts.now)) return FaultMissed;

    if (!facts.terminatesProgram) return Passed;
    if (hasServiceDied(audit)) return audit.faults().empty() ? Passed : ServiceExited;
    if (facts.isOver && audit.hasVanished()) return ServiceVanished;
    return Passed;
}

// --- Messages

std::string explain(const MissedFault& missed, VirtualTime pingInterval) {
    using enum MissedFault::Reason;
    switch (missed.reason) {
        case OtherProgram:
            return "that client is another program; this run's program is called \"program\"";
        case NeverTriggered:
            return "it never fired, because that request or its watch event did not occur";
        case NoWriteFollowed:
            return "it never fired, because no later write succeeded on that connection";
        case UnusedServers:
            return "the client was not using those servers";
        case SessionSurvived:
            return "the program or the leader was gone before the session could expire";
        case BeforeConnect:
            return "it was over before the program connected";
        case AfterDisconnect:
            return "the program had already disconnected";
        case AfterExit:
            return "the program had already exited";
        case TooShort:
            break;
    }
    return fmt::format("it lasted only {} ms, and no request arrived; an idle client can be silent for {} ms",
                       missed.duration.ms(), pingInterval.ms());
}

trace::Verdict explainMissedFault(const RunFacts& facts, const FaultAudit& audit) {
    const MissedFault missed = *audit.missedFault(facts.now);
    const std::string reason = explain(missed, audit.pingInterval());
    return {missed.fault.time, fmt::format("\"{}\" reached nobody: {}", missed.fault.command, reason)};
}

trace::Verdict explainFailedStep(const RunFacts& facts, const FaultAudit& audit) {
    trace::Verdict out = *facts.steps.failure;
    if (audit.exitTime() <= out.time && !facts.steps.isExitExpected)
        out.message += fmt::format(" (the program had already exited at {})", audit.exitTime() - facts.startTime);
    return out;
}

std::string explainMissingConnection(const RunFacts& facts) {
    const std::string problem = "nothing was tested: the program never connected";
    if (!facts.startsProgram) return problem;
    if (facts.program.hasProcesses) return problem + " before the last step; begin with \"wait client program\"";
    return problem + "; it must connect to the servers in ZOOKEEPER_HOSTS";
}

trace::Verdict explain(VerdictKind kind, const RunFacts& facts, const FaultAudit& audit) {
    using enum VerdictKind;
    switch (kind) {
        case Stopped:
            return {facts.now, "the run was stopped by SIGTERM"};
        case InvariantViolated:
            return facts.firstViolation.value_or(trace::Verdict{facts.now, "an invariant was violated"});
        case ProgramFailed:
            return {facts.now, programFailure(facts, audit)->describe()};
        case StepFailed:
            return explainFailedStep(facts, audit);
        case NeverConnected:
            return {facts.now, explainMissingConnection(facts)};
        case FaultNotAwaited:
            return {facts.now, fmt::format("nothing was tested: --terminate would stop the program right after \"{}\"; "
                                           "add a wait or expect step",
                                           facts.steps.unawaitedFault)};
        case FaultMissed:
            return explainMissedFault(facts, audit);
        case ServiceExited:
            return {facts.now, "the program exited after a fault, although --terminate expects it to keep running"};
        case ServiceVanished:
            return {facts.now, "the program did not come back after the last fault, so it may have crashed"};
        case Passed:
            break;
    }
    return {};
}

}  // namespace

std::string_view toString(VerdictKind kind) {
    return enumName(kind,
                    {"passed", "stopped", "invariant-violated", "program-failed", "step-failed", "never-connected",
                     "fault-not-awaited", "fault-missed", "service-exited", "service-vanished"});
}

int exitCodeOf(VerdictKind kind) {
    if (kind == VerdictKind::Passed) return 0;
    return kind == VerdictKind::InvariantViolated ? ExitViolation : ExitRefused;
}

std::optional<ProcessFailure> programFailure(const RunFacts& facts, const FaultAudit& audit) {
    const ProgramState& program = facts.program;
    if (program.daemonFailure) return program.daemonFailure;
    if (program.failure) return program.failure;

    // What outlives the first process is only a helper, unless the program has kept using the cluster.
    if (audit.wasConnectedAfter(program.firstProcessEnd, facts.now)) return program.lateFailure;
    return std::nullopt;
}

bool isProgramActive(const RunFacts& facts, const FaultAudit& audit) {
    if (facts.program.isRunning) return true;
    return facts.program.hasProcesses && audit.isUsingCluster(facts.now);
}

bool canEndRun(const RunFacts& facts, const FaultAudit& audit) {
    const bool willNeverConnect = facts.now >= audit.exitTime() && !audit.hasConnected();
    if (willNeverConnect || programFailure(facts, audit)) return true;

    if (!facts.steps.haveEnded) return false;
    if (facts.steps.failure || facts.hasUnexpectedViolation) return true;

    const bool awaitsExit = !facts.terminatesProgram && isProgramActive(facts, audit);
    const bool awaitsReaction =
        facts.program.hasProcesses && facts.steps.unawaitedFault.empty() && facts.now < audit.settleTime();
    return !awaitsExit && !awaitsReaction;
}

Verdict judgeRun(const RunFacts& facts, const FaultAudit& audit) {
    const VerdictKind kind = decide(facts, audit);
    const trace::Verdict explanation = explain(kind, facts, audit);
    return {.kind = kind, .time = explanation.time, .message = explanation.message};
}

}  // namespace qs::app
