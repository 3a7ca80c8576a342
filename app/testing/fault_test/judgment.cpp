#include "app/testing/fault_test/judgment.h"

#include <fmt/ranges.h>

#include <QRegularExpression>
#include <algorithm>

#include "app/common/strings/to_qstring.h"
#include "app/testing/fault_test/foreign_output.h"
#include "app/testing/fault_test/shareable_run.h"
#include "app/testing/fault_test/skipped_numbers.h"
#include "app/testing/test_run/value_pattern.h"
#include "engine/base/containers.h"
#include "engine/base/enum_names.h"
#include "engine/base/format.h"

namespace qs::testing {

using namespace Qt::StringLiterals;
using tree::ErrorCode;

namespace {

using Condition = scenario::ExpectProgram::Condition;

constexpr std::size_t MaxDifferences = 10;

/// Returns a message without what varies between runs, which includes the names of temporary directories.
std::string damageOf(QString message) {
    static const QRegularExpression temporaryDirectory(uR"(\S*/quorumscope-\w{6}/\S*)"_s);
    return guessPattern(message.replace(temporaryDirectory, u"FILE"_s).toStdString());
}

/// Returns a message without the values that it reports, which also vary between the requests that a fault hits.
std::string causeOf(QString message) {
    static const QRegularExpression value(uR"(\w*\d\w*|/\S*|'[^']*'|"[^"]*"|\[[^\]]*\]|\{[^}]*\}|\([^)]*\))"_s);
    static const QRegularExpression word(uR"([\p{L}_]+)"_s);
    QStringList words;
    for (const QRegularExpressionMatch& match : word.globalMatch(message.remove(value)))
        words << match.captured();
    return words.join(u' ').toStdString();
}

/// Returns what the znodes of one loop have in common: their parent, or their name without its numbers.
std::string familyOf(const std::string& path) {
    static const QRegularExpression variable(uR"([\d#*]+)"_s);
    const std::string_view family = tree::pathDepth(path) > 1 ? tree::parentPath(path) : path;
    return QString::fromUtf8(family).remove(variable).toStdString();
}

template <class Predicate>
const ProgramEvent* findLast(const ProgramHistory& history, Predicate accepts) {
    const auto found = std::find_if(history.events.rbegin(), history.events.rend(), accepts);
    return found == history.events.rend() ? nullptr : &*found;
}

bool isWrite(const RequestPattern& request) {
    constexpr std::array<std::string_view, 4> Writes{"create", "delete", "setData", "multi"};
    return std::ranges::contains(Writes, request.operation);
}

/// Recognizes a retry that has tripped over the program's own write, whose response the fault had hidden.
std::optional<Symptom> symptomOfRetry(const ProgramHistory& history) {
    const ProgramEvent* request = history.committedFaultedRequest();
    if (!request || killsInstance(history.faultKind)) return std::nullopt;

    const std::span<const ProgramEvent> later = history.eventsAfterFault();
    const auto retry = std::ranges::find_if(later, [request](const ProgramEvent& each) {
        return each.response && each.client == request->client && each.request == request->request;
    });
    if (retry == later.end()) return std::nullopt;

    // A program that makes progress after that response has handled it. A heartbeat is no progress.
    std::set<std::string_view> writtenPaths;
    for (const ProgramEvent& each : std::span(history.events).first(*history.faultedRequest))
        if (each.write && each.request.path != request->request.path) writtenPaths.insert(each.request.path);
    const auto isProgress = [&](const ProgramEvent& each) {
        return each.write && each.client == request->client && !writtenPaths.contains(each.request.path);
    };
    if (std::any_of(retry + 1, later.end(), isProgress)) return std::nullopt;

    // If its last write has failed too, that is the more likely cause.
    const ProgramEvent* last = findLast(history, [request](const ProgramEvent& each) {
        return each.response && each.client == request->client && isWrite(each.request);
    });
    if (last && last->response != ErrorCode::Ok && last->request != request->request) return std::nullopt;

    const auto isSameWrite = [request](const ProgramEvent& each) {
        return each.write && each.request == request->request;
    };
    const bool wasCreatedAgain = std::any_of(later.begin(), retry, isSameWrite);
    const ErrorCode code = *retry->response;
    if (code == ErrorCode::NodeExists && !wasCreatedAgain) return Symptom::RetryGotNodeExists;
    if (code == ErrorCode::BadVersion) return Symptom::RetryGotBadVersion;
    if (code == ErrorCode::NoNode && request->request.operation == "delete") return Symptom::RetryGotNoNode;
    return std::nullopt;
}

bool missesLearnedCount(const RunResult& run) {
    using enum Condition;
    if (run.ending != RunResult::Ending::ConditionFailed) return false;

    if (const auto* step = run.failedZnodeStep()) return step->minCount > 1;
    return run.failedCondition(Sessions) || run.failedCondition(Ephemerals) || run.failedCondition(Watchers);
}

class Judge {
public:
    Judge(const command::Inject& inject, const RunResult& run, const Baseline& baseline,
          const FaultTestOptions& options, const RestartBaselines& restarts, const ProtectedData& secrets)
        : m_inject(inject),
          m_run(run),
          m_history(run.history),
          m_baseline(baseline),
          m_options(options),
          m_restarts(restarts),
          m_secrets(secrets) {}

    Judgment judgeMissedFault() const;
    /// Requires: the run has reached its fault.
    Judgment judgeEffect() const;

private:
    Judgment judgeViolation() const;
    Judgment judgeService() const;
    Judgment judgeError() const;
    Judgment judgeHang() const;
    Judgment judgeProbe(FaultOutcome outcome, Symptom symptom, Probe probe) const;
    Judgment judgeRecovery() const;
    bool isVictimAlone() const;
    std::optional<Symptom> symptomOfFootprint() const;
    Judgment judgeResult() const;
    Judgment judgeRestart() const;
    Judgment judgeDifferences(Differences differences) const;
    Symptom symptomOf(const Differences& differences) const;
    bool wasAppliedTwice(const Differences& differences) const;

    const command::Inject& m_inject;
    const RunResult& m_run;
    const ProgramHistory& m_history;
    const Baseline& m_baseline;
    const FaultTestOptions& m_options;
    const RestartBaselines& m_restarts;
    const ProtectedData& m_secrets;
};

Judgment Judge::judgeMissedFault() const {
    using enum RunResult::Ending;
    const bool hasEndedNormally = m_run.ending == Succeeded || m_run.ending == NotInjected;
    const bool hasCheckFailed = m_run.hasCheckFailed() && !m_options.isService();  // A service was stopped before it.
    if (hasEndedNormally && !hasCheckFailed) return {FaultOutcome::NotReached};

    if (m_run.ending == TwoLeaders || m_run.ending == InvariantFailed) return judgeViolation();

    return {.outcome = m_run.ending == TimedOut ? FaultOutcome::Hang : FaultOutcome::Error,
            .symptom = Symptom::FailedBeforeFault,
            .damage = damageOf(shareableLine(m_run.errorLine(), m_secrets))};
}

Judgment Judge::judgeEffect() const {
    using enum RunResult::Ending;
    if (m_run.ending == TwoLeaders || m_run.ending == InvariantFailed) return judgeViolation();

    // A race has decided which instance the fault hits.
    const bool hasRestartedProgram = killsInstance(m_inject.fault) && !m_options.isService();
    if (hasRestartedProgram && !m_restarts.contains(m_history.faultedInstance())) return {FaultOutcome::NotReached};

    Judgment out;
    if (m_run.ending == TimedOut) {
        out = judgeHang();
    } else if (m_run.ending == Failed) {
        out = judgeError();
    } else if (m_options.isService()) {
        return judgeService();
    } else {
        out = judgeResult();
    }
    if (!m_run.hasCheckFailed()) return out;

    // Any other failure is the better finding, unless it says little or would be excused.
    Judgment check = judgeProbe(FaultOutcome::Different, Symptom::CheckFailed, Probe::Check);
    const bool saysLittle = out.symptom == Symptom::LostConnection && !m_options.isService();
    const bool isExcused = out.outcome == FaultOutcome::Error && m_options.allowsErrors;
    if (!isFailure(out.outcome) || saysLittle || isExcused) return check;

    out.damage += "; check failed: " + check.damage;
    return out;
}

Judgment Judge::judgeViolation() const {
    if (m_run.ending == RunResult::Ending::TwoLeaders) return {FaultOutcome::Unsafe, Symptom::TwoLeaders};
    return judgeProbe(FaultOutcome::Unsafe, Symptom::InvariantFailed, Probe::Invariant);
}

Judgment Judge::judgeService() const {
    if (m_run.ending == RunResult::Ending::ConditionFailed) return judgeRecovery();
    if (m_run.failedProbes.contains(Probe::Workload))
        return judgeProbe(FaultOutcome::Error, Symptom::WorkloadFailed, Probe::Workload);

    // A command after the fault was refused, so the service has not proven anything.
    return {m_run.ending == RunResult::Ending::Succeeded ? FaultOutcome::Passed : FaultOutcome::NotTested};
}

Judgment Judge::judgeError() const {
    const QString errorLine = m_run.errorLine();
    const QString line = errorLine.isEmpty() ? lastMessageOf(m_run.standardError) : errorLine;
    Judgment out{
        .outcome = FaultOutcome::Error, .cause = causeOf(line), .damage = damageOf(shareableLine(line, m_secrets))};
    out.symptom = symptomOfRetry(m_history).value_or(Symptom::ProgramFailed);

    const bool sawConnectionBreak = !m_history.hasKeptConnections() && !killsInstance(m_inject.fault);
    if (out.symptom != Symptom::ProgramFailed || !sawConnectionBreak) return out;

    const auto isAnswered = [](const ProgramEvent& each) {
        return each.response == ErrorCode::Ok && each.request.operation != "closeSession";
    };
    const bool hasException = !lastExceptionOf(m_run.errorOutput()).isEmpty();
    const bool hasGivenUp = !hasException && std::ranges::none_of(m_history.eventsAfterFault(), isAnswered);
    if (hasGivenUp || reportsLostConnection(m_run.errorOutput())) return {FaultOutcome::Error, Symptom::LostConnection};
    return out;
}

Judgment Judge::judgeHang() const {
    const Wait wait = waitOf(m_history);
    Judgment out{FaultOutcome::Hang, Symptom::Hang};
    out.cause = out.damage = enumName(wait.kind, {"sending", "not-reconnected", "watch", "no-watch"});
    out.hasDroppedRequest = m_history.hasDroppedFaultedRequest();
    if (wait.kind != Wait::Kind::ForWatch) return out;

    const RequestPattern& request = wait.request->request;
    const bool precedesFault = wait.request < &m_history.events[*m_history.fault];
    out.cause += precedesFault ? " lost" : ' ' + familyOf(m_baseline.roleOf(request.path));
    out.damage += fmt::format(" {} {}", request.operation, m_baseline.roleOf(request.path));
    return out;
}

Judgment Judge::judgeProbe(FaultOutcome outcome, Symptom symptom, Probe probe) const {
    const QString message = m_run.messageOf(probe);
    return {.outcome = outcome,
            .symptom = symptom,
            .cause = causeOf(message),
            .damage = damageOf(shareableLine(message, m_secrets))};
}

/// Returns true if the handover at the end has taken another instance away, and the one that the fault has hit is left.
bool Judge::isVictimAlone() const {
    const Lanes& lanes = m_run.instances.lanes;
    const auto isAway = [&lanes](std::size_t instance) {
        return lanes.spanAtEnd(instance, LaneSpan::Row::Fault) != nullptr;
    };
    return !isAway(m_history.faultedInstance()) && std::ranges::any_of(lanes.lanes, isAway, &Lane::instance);
}

std::optional<Symptom> Judge::symptomOfFootprint() const {
    using enum scenario::ExpectProgram::Condition;
    if (m_run.failedCondition(Watchers)) return Symptom::LostWatch;
    if (const auto* step = m_run.failedCondition(Ephemerals)) {
        const bool hasTooFew = m_history.ephemeralsMatching(step->path).size() < step->count;
        return hasTooFew ? Symptom::MissingEphemeral : Symptom::OrphanedEphemeral;
    }

    const auto* step = m_run.failedCondition(Sessions);
    if (step && step->maxCount && m_history.connectedSessionCount > *step->maxCount) return Symptom::LeakedSession;
    return std::nullopt;
}

Judgment Judge::judgeRecovery() const {
    const std::optional<Probe> probe = m_run.failedProbeStep();
    if (probe == Probe::IsLeader && m_run.instances.leaders.size() > 1)
        return {FaultOutcome::Unsafe, Symptom::TwoLeaders};
    if (probe == Probe::IsLeader)
        return {FaultOutcome::Different, isVictimAlone() ? Symptom::NoRejoin : Symptom::NoLeader};

    if (const std::optional<Symptom> symptom = symptomOfFootprint()) {
        const std::string& path = std::get<scenario::ExpectProgram>(*m_run.failedStep).path;
        return {.outcome = FaultOutcome::Different, .symptom = *symptom, .cause = path, .damage = path};
    }

    Judgment out{FaultOutcome::Different, Symptom::NotRecovered};
    if (probe == Probe::Check) {
        out = judgeProbe(FaultOutcome::Different, Symptom::CheckFailed, *probe);
    } else if (probe) {
        // What a probe prints depends on how far the service has come, so the message is no part of the cause.
        out.cause = out.damage = toString(*probe);
    } else if (const auto* znode = m_run.failedZnodeStep()) {
        out.cause = out.damage = znode->path;
    } else {
        out.cause = out.damage = "not-reconnected";
    }

    out.missingZnodes = m_baseline.findMissingZnodes(m_history.data);
    for (const std::string& path : out.missingZnodes)
        out.damage += "; no " + path;

    if (const auto retry = symptomOfRetry(m_history)) {
        out.symptom = *retry;
        out.cause = m_inject.request.path;
    }
    return out;
}

// --- Data and output

std::string damageOf(const Differences& differences) {
    const auto actualValue = [](const std::string& expected, const std::string& actual) {
        return ValuePattern(expected, ValuePattern::Subject::Data).hasWildcards() ? guessPattern(actual) : actual;
    };

    std::vector<std::string> parts;
    for (const DataDifference& each : differences.data) {
        const ZnodeCount& expected = each.expected;
        if (expected.data && expected.count > 0 && each.hasUnexpectedData) {
            parts.push_back(fmt::format("{} = {}", expected.path, actualValue(*expected.data, each.example.data)));
        } else if (expected.acl) {
            parts.push_back(fmt::format("{} has the ACL {}", expected.path, each.example.acl));
        } else if (expected.minVersion > 0) {
            parts.push_back(expected.path + " not updated");
        } else if (expected.data) {
            parts.push_back(fmt::format("{} x {} = {}", each.count, expected.path, *expected.data));
        } else {
            parts.push_back(fmt::format("{} x {}", each.count, expected.path));
        }
    }

    for (const OutputDifference& each : differences.output) {
        parts.push_back(fmt::format("{} x line {}", each.count, each.expected.pattern));
        if (!each.replacement.empty()) parts.push_back("line " + actualValue(each.expected.pattern, each.replacement));
    }
    return fmt::format("{}", fmt::join(parts, "; "));
}

Judgment Judge::judgeResult() const {
    if (killsInstance(m_inject.fault)) return judgeRestart();

    Differences differences = m_baseline.compare(m_history);
    if (differences.isEmpty()) return {FaultOutcome::Passed};

    if (const auto excused = compareWithSkippedNumbers(m_history, m_baseline)) differences = *excused;
    if (differences.isEmpty()) return {.outcome = FaultOutcome::Passed, .hasSkippedSequenceNumber = true};
    return judgeDifferences(differences);
}

Judgment Judge::judgeRestart() const {
    const RestartBaseline::Comparison comparison = m_restarts.at(m_history.faultedInstance()).compare(m_history);
    if (comparison.matches()) return {FaultOutcome::Passed};

    Judgment out = judgeDifferences({.data = comparison.fromOneRun});
    const DataDifference& other = comparison.fromTwoRuns.front();
    if (other.expected.path != comparison.fromOneRun.front().expected.path)
        out.differenceFromTwoRuns = shareableDifference(other, m_secrets);
    return out;
}

Judgment Judge::judgeDifferences(Differences differences) const {
    differences = shareableDifferences(std::move(differences), m_secrets);
    Judgment out{
        .outcome = FaultOutcome::Different, .symptom = symptomOf(differences), .damage = damageOf(differences)};
    out.hasDroppedRequest = m_history.hasDroppedFaultedRequest();
    if (differences.data.empty()) {
        out.cause = causeOf(toQString(differences.output.front().expected.pattern));
    } else {
        out.cause = familyOf(differences.data.front().expected.path);
    }

    differences.data.resize(std::min(differences.data.size(), MaxDifferences));
    differences.output.resize(std::min(differences.output.size(), MaxDifferences));
    out.differences = differences;
    return out;
}

Symptom Judge::symptomOf(const Differences& differences) const {
    if (killsInstance(m_inject.fault)) return Symptom::PartialUpdate;
    if (differences.data.empty())
        return wasAppliedTwice(differences) ? Symptom::WriteAppliedTwice : Symptom::DifferentOutput;

    const auto isEphemeral = [](const DataDifference& each) {
        return !each.expected.data && !each.expected.acl && !each.example.owner.empty();
    };
    const auto isExtra = [](const DataDifference& each) { return each.count > each.expected.count; };
    if (std::ranges::all_of(differences.data, isEphemeral))
        return std::ranges::any_of(differences.data, isExtra) ? Symptom::OrphanedEphemeral : Symptom::MissingEphemeral;

    return wasAppliedTwice(differences) ? Symptom::WriteAppliedTwice : Symptom::DifferentData;
}

/// The proof is that the run has exactly one more such write than every run without faults, and that a znode of that
/// write differs. The second copy of a queue's item may also have been consumed.
bool Judge::wasAppliedTwice(const Differences& differences) const {
    const ProgramEvent* request = m_history.committedFaultedRequest();
    if (!request || request->request.operation == "delete") return false;

    const auto countWrites = [this](const ProgramHistory& run) {
        return std::ranges::count_if(run.events, [this](const ProgramEvent& each) {
            return each.write && m_inject.request.matches(each.request);
        });
    };
    const auto hasOneWriteLess = [&](const ProgramHistory& run) {
        return countWrites(run) + 1 == countWrites(m_history);
    };
    if (!std::ranges::all_of(m_baseline.runs(), hasOneWriteLess)) return false;

    const auto isFromRequest = [request](const DataDifference& each) {
        const ValuePattern pattern(each.expected.path, ValuePattern::Subject::Path);
        return std::ranges::any_of(tree::pathsOf(request->write->body),
                                   [&pattern](std::string_view path) { return pattern.matches(path); });
    };
    return isEnqueue(*request) || std::ranges::any_of(differences.data, isFromRequest);
}

}  // namespace

std::string_view toString(FaultOutcome outcome) {
    return enumName(outcome,
                    {"unsafe", "different", "hang", "error", "passed", "not-reached", "not-tested", "not-run"});
}

std::string_view toString(Symptom symptom) {
    return enumName(
        symptom, {"none",          "failed-before-fault", "lost-connection",  "program-failed",     "workload-failed",
                  "hang",          "different-data",      "different-output", "partial-update",     "not-recovered",
                  "check-failed",  "two-leaders",         "no-leader",        "no-rejoin",          "invariant-failed",
                  "node-exists",   "bad-version",         "no-node",          "orphaned-ephemeral", "missing-ephemeral",
                  "applied-twice", "leaked-session",      "lost-watch"});
}

const QString& RunResult::errorOutput() const {
    const bool usesStandardOutput = errorLineOf(standardError).isEmpty() && !errorLineOf(standardOutput).isEmpty();
    return usesStandardOutput ? standardOutput : standardError;
}

QString RunResult::errorLine() const {
    return errorLineOf(errorOutput());
}

std::optional<Probe> RunResult::failedProbeStep() const {
    return failedStep ? probeOf(*failedStep) : std::nullopt;
}

const scenario::ExpectZnode* RunResult::failedZnodeStep() const {
    return failedStep ? std::get_if<scenario::ExpectZnode>(&*failedStep) : nullptr;
}

const scenario::ExpectProgram* RunResult::failedCondition(scenario::ExpectProgram::Condition condition) const {
    const auto* step = failedStep ? std::get_if<scenario::ExpectProgram>(&*failedStep) : nullptr;
    return step && step->condition == condition ? step : nullptr;
}

bool RunResult::hasCheckFailed() const {
    return failedProbes.contains(Probe::Check) || failedProbeStep() == Probe::Check;
}

QString RunResult::messageOf(Probe probe) const {
    const QString output = valueOr(failedProbes, probe);
    const QString line = errorLineOf(output);
    return line.isEmpty() ? lastMessageOf(output) : line;
}

std::optional<RunResult::Ending> endingOf(const RunOutcome& outcome) {
    using enum RunResult::Ending;
    const std::optional<scenario::StepAction>& step = outcome.failedStep;
    const bool lacksLeader = step && isOneOf<scenario::ExpectLeader>(*step);
    const VerdictKind kind = outcome.verdict.kind;
    const bool isUndecided = kind == VerdictKind::ProbeUnusable || kind == VerdictKind::TraceIncomplete;
    if (kind == VerdictKind::InvariantViolated || isUndecided || lacksLeader) return std::nullopt;

    if (kind == VerdictKind::TwoLeaders) return TwoLeaders;
    if (kind == VerdictKind::InvariantFailed) return InvariantFailed;

    // The other instances must take over from one that has failed, so --allow-errors must not excuse this step.
    const bool awaitedLeader = kind == VerdictKind::StepFailed && step && probeOf(*step) == Probe::IsLeader;
    if (awaitedLeader && outcome.programExitCode) return ConditionFailed;
    if (outcome.hasProgramFailed) return Failed;
    if (kind == VerdictKind::ServiceVanished) return ConditionFailed;

    if (!step) return Succeeded;  // Even if the audit of the run has failed, the history shows what was tested.
    if (isOneOf<scenario::ExpectZnode>(*step)) return ConditionFailed;

    const auto* expected = std::get_if<scenario::ExpectProgram>(&*step);
    if (!expected || expected->condition == Condition::Injected) return NotInjected;
    return expected->condition == Condition::Exit ? TimedOut : ConditionFailed;
}

Wait waitOf(const ProgramHistory& history) {
    using Kind = ProgramEvent::Kind;
    constexpr VirtualTime Recent = VirtualTime::ofMs(2000);
    const ProgramEvent* last = findLast(history, [](const ProgramEvent& each) { return each.kind == Kind::Request; });
    if (last && last->time + Recent > history.endTime) return {Wait::Kind::StillSending, last};

    const auto isConnection = [](const ProgramEvent& each) {
        return each.kind == Kind::NewSession || each.kind == Kind::Reconnected;
    };
    if (!history.hasKeptConnections() && std::ranges::none_of(history.eventsAfterFault(), isConnection))
        return {Wait::Kind::NotReconnected, last};

    // The other sessions may only be waiting for the one that the fault has hit.
    const auto isWaiting = [](const ProgramEvent& each) {
        return each.watch == ProgramEvent::Watch::Waiting && !isSystemPath(each.request.path);
    };
    const auto isOfVictim = [&](const ProgramEvent& each) {
        return isWaiting(each) && each.client == history.events[*history.fault].client;
    };
    const ProgramEvent* watch = findLast(history, isOfVictim);
    if (!watch) watch = findLast(history, isWaiting);
    if (watch) return {Wait::Kind::ForWatch, watch};
    return {Wait::Kind::Unknown, last};
}

Judgment judge(const command::Inject& inject, const RunResult& run, const Baseline& baseline,
               const FaultTestOptions& options, const RestartBaselines& restarts, const ProtectedData& secrets) {
    if (run.ending == RunResult::Ending::TooLarge) return {FaultOutcome::NotTested};

    const Judge judge(inject, run, baseline, options, restarts, secrets);
    if (!run.history.fault) return judge.judgeMissedFault();

    Judgment out = judge.judgeEffect();
    if (run.wasSkipped && out.outcome == FaultOutcome::Passed) return {FaultOutcome::NotTested};

    out.hasReturnedTooLate = isFailure(out.outcome) && run.history.hasReturnedTooLate;
    out.missesLearnedCount = missesLearnedCount(run);
    out.lacksRace =
        out.outcome == FaultOutcome::Passed && inject.fault == RequestFault::SlowResponse && !run.history.hasRace();
    out.hasLateWrite = out.lacksRace && run.history.racingWrite;
    return out;
}

}  // namespace qs::testing
