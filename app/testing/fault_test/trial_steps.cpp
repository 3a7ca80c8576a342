#include "app/testing/fault_test/trial_steps.h"

#include "engine/base/format.h"
#include "engine/simulation/scenario/step_evaluator.h"
#include "engine/trace/command/keywords.h"
#include "engine/trace/command/tokens.h"

namespace qs::testing {

namespace {

using scenario::ExpectProgram;
using Condition = ExpectProgram::Condition;

/// A service looks healthy until it has noticed the fault.
constexpr VirtualTime SettleTime = VirtualTime::ofMs(1000);

/// What a fault that disables an instance adds to its session timeout.
constexpr VirtualTime RecoveryTime = VirtualTime::ofMs(3000);

std::string stepLine(const scenario::StepAction& step) {
    return scenario::format(step) + '\n';
}

std::string waitLine(VirtualTime time) {
    return "wait " + formatDuration(time) + '\n';
}

std::string injectLine(const command::Inject& inject) {
    return command::format(inject) + '\n';
}

std::string expectSessionCount(std::size_t count, VirtualTime limit) {
    return stepLine(ExpectProgram{.condition = Condition::Sessions, .timeout = limit, .count = count});
}

std::string awaitFault(RequestFault fault, VirtualTime limit) {
    const bool crashesLeader = fault == RequestFault::Outage || fault == RequestFault::LeaderCrash;
    return stepLine(ExpectProgram{Condition::Injected, limit}) + (crashesLeader ? "expect leader within 3600s\n" : "");
}

/// The fault lasts until another instance leads. Otherwise, the old leader could return and hide that none would.
std::string disableLeader(command::Inject inject, VirtualTime limit) {
    inject.duration = limit + SettleTime;
    std::string out = injectLine(inject) + stepLine(ExpectProgram{Condition::Takeover, limit}) + waitLine(SettleTime);
    if (inject.fault == RequestFault::Pause)
        out += fmt::format("thaw client {}\n", inject.client) + waitLine(UnawareTime);
    return out + "heal all\n";
}

bool hitsIdleService(const command::Inject& inject) {
    return !momentOf(inject).empty() && momentOf(inject) != "start";
}

bool isIdleBeforeWorkload(const PlannedRun& plan) {
    return hitsIdleService(plan.inject) && !plan.followsWorkload;
}

}  // namespace

void ProgramProfile::add(const ProgramHistory& run, VirtualTime runDuration, const FaultTestOptions& options) {
    const bool isFirst = duration == VirtualTime();
    const auto keepLowest = [isFirst](std::size_t& lowest, std::size_t count) {
        if (isFirst || count < lowest) lowest = count;
    };
    const auto opensSessionBeforeReady = [&run](const ProgramEvent& each) {
        return each.kind == ProgramEvent::Kind::NewSession && each.time <= run.readyTime;
    };
    keepLowest(sessionCount, run.connectedSessionCount);
    keepLowest(readySessionCount, static_cast<std::size_t>(std::ranges::count_if(run.events, opensSessionBeforeReady)));
    readySessionCount = std::min(readySessionCount, sessionCount);
    for (const std::string& pattern : options.requiredZnodes)
        keepLowest(znodeCounts[pattern], scenario::znodesMatching(run.lastTree, pattern).size());

    duration = std::max(duration, runDuration);
    sessionTimeout = std::max(sessionTimeout, run.sessionTimeout);
}

// --- Times

/// The limit is generous, because a run that exceeds it is a finding.
VirtualTime TrialSteps::limitFor(std::optional<RequestFault> fault) const {
    constexpr VirtualTime LimitWithoutFaults = VirtualTime::ofMs(60'000);
    constexpr std::int64_t Slowdown = 4;
    constexpr std::int64_t RetryMs = 15'000;
    constexpr std::int64_t BackoffMs = 20'000;

    VirtualTime downtime;
    if (fault == RequestFault::Outage) downtime = outageDuration(m_profile.sessionTimeout);
    if (fault && disablesInstance(*fault)) downtime = m_profile.sessionTimeout + RecoveryTime;

    if (m_options.timeout) return *m_options.timeout + downtime;
    if (!fault) return LimitWithoutFaults;

    // A program may have to wait for its old session to expire, and a service also for its next loop.
    const std::int64_t loopMs = m_options.isService() ? m_options.observationTime.ms() : 0;
    const std::int64_t workMs = m_profile.duration.ms() - loopMs;
    std::int64_t ms = Slowdown * workMs + RetryMs + m_profile.sessionTimeout.ms() + loopMs;
    // A backoff that doubles can end as long after the fault as that has lasted.
    if (disablesInstance(*fault)) ms += 2 * downtime.ms();
    if (fault == RequestFault::Outage) ms += 2 * downtime.ms() + BackoffMs;

    return VirtualTime::ofMs((ms / 1000 + 1) * 1000);  // Whole seconds read better in a scenario.
}

VirtualTime TrialSteps::estimateFor(std::optional<RequestFault> fault) const {
    using enum RequestFault;
    VirtualTime out = m_profile.duration;
    if (m_options.isService()) out = out + SettleTime;
    if (m_profile.canHandOver)
        out = out + (m_profile.hasForeignSession ? m_profile.sessionTimeout : SettleTime) + SettleTime;
    const bool addsDelay = fault == SlowResponse || fault == StaleRead;
    if (fault == LeaderCrash || addsDelay) out = out + SettleTime;
    if (fault && disablesInstance(*fault)) out = out + m_profile.sessionTimeout + RecoveryTime;
    if (fault == Outage) out = out + outageDuration(m_profile.sessionTimeout) + m_profile.sessionTimeout;
    return out;
}

// --- Parts

std::string TrialSteps::expectProbe(Probe probe, VirtualTime limit) const {
    if (!m_options.probes.contains(probe)) return {};
    return fmt::format("expect {} within {}\n", toString(probe), formatDuration(limit));
}

std::string TrialSteps::expectWorking(VirtualTime limit, const std::map<std::string, std::size_t>& znodeCounts) const {
    if (!m_options.isService()) return stepLine(ExpectProgram{Condition::Exit, limit});

    std::string out = expectProbe(Probe::Ready, limit);
    for (const std::string& path : m_options.requiredZnodes) {
        scenario::ExpectZnode step{
            .mustExist = true, .path = path, .data = {}, .nodeSelector = "leader", .timeout = limit};
        if (znodeCounts.contains(path)) step.minCount = std::max<std::uint64_t>(znodeCounts.at(path), 1);
        out += stepLine(step);
    }
    return out + expectLeadership(limit);
}

std::string TrialSteps::expectLeadership(VirtualTime limit) const {
    if (!m_options.hasLeader()) return {};
    return stepLine(
        ExpectProgram{Condition::Leadership, limit + m_options.stepDownTime.value_or(m_profile.sessionTimeout)});
}

/// A probe such as "the PID file exists" still succeeds after a crash, but the session is gone.
std::string TrialSteps::expectSessions(VirtualTime limit) const {
    return expectSessionCount(m_profile.sessionCount, limit);
}

std::string TrialSteps::driveService(VirtualTime limit) const {
    return expectWorking(limit) + expectProbe(Probe::Workload, limit) + expectProbe(Probe::Check, limit);
}

/// A service may connect only when it is used, so this waits only for the sessions that it has without being used.
std::string TrialSteps::useAgain(VirtualTime limit) const {
    return expectSessionCount(m_profile.readySessionCount, limit) + expectProbe(Probe::Workload, limit);
}

/// "There is one leader" says nothing about a standby that the fault has hit, so each instance must lead in turn.
std::string TrialSteps::handOver(VirtualTime limit) const {
    const std::string removeLeader =
        m_profile.hasForeignSession ? fmt::format("cut client {}\n", command::LeadingInstance)
                                    : fmt::format("kill client {0}\nexpire client {0}\n", command::LeadingInstance);
    std::string out = "# Each instance must be able to take over.\n";
    for (std::size_t remaining = m_options.instanceCount; remaining > 1; --remaining)
        out += expectLeadership(limit) + removeLeader + stepLine(ExpectProgram{Condition::Takeover, limit});
    return out;
}

/// Every run of a service ends like this. The service keeps working, holds what it holds without faults, and can lead.
std::string TrialSteps::demandProof(VirtualTime limit) const {
    const VirtualTime observationTime = std::max(m_options.observationTime, m_profile.settlingTime);
    std::string out = expectSessions(limit) + waitLine(observationTime) + expectWorking(limit, m_profile.znodeCounts) +
                      expectSessions(limit) + expectProbe(Probe::Check, limit);
    for (ExpectProgram step : m_profile.footprint) {
        step.timeout = limit;
        const bool canFail = step.maxCount || (step.count > 0 && step.condition != Condition::Sessions);
        if (canFail) out += stepLine(step);
    }
    return m_profile.canHandOver ? out + handOver(limit) : out;
}

// --- Runs

std::size_t TrialSteps::readyStepCount() const {
    return static_cast<std::size_t>(std::ranges::count(expectWorking({}), '\n'));
}

std::string TrialSteps::forLearning() const {
    if (m_options.isService()) return forIdleTime(m_options.observationTime);

    const VirtualTime limit = limitFor(std::nullopt);
    return expectWorking(limit) + expectProbe(Probe::Check, limit);
}

std::string TrialSteps::forIdleTime(VirtualTime time) const {
    return driveService(limitFor(std::nullopt)) + waitLine(time);
}

std::string TrialSteps::forControl() const {
    if (!m_options.isService()) return forLearning();

    const VirtualTime limit = limitFor(std::nullopt);
    const std::string secondUse = m_profile.canRepeatWorkload ? useAgain(limit) : std::string();
    return driveService(limit) + waitLine(SettleTime) + expectWorking(limit) + secondUse + demandProof(limit);
}

std::string TrialSteps::forSecondWorkload() const {
    const VirtualTime limit = limitFor(std::nullopt);
    return driveService(limit) + useAgain(limit) + waitLine(m_options.observationTime) +
           expectProbe(Probe::Check, m_options.observationTime + RecoveryTime);
}

std::string TrialSteps::forHandover() const {
    const VirtualTime limit = limitFor(RequestFault::SessionExpired);
    return driveService(limitFor(std::nullopt)) + expectSessions(limit) + waitLine(SettleTime) + handOver(limit) +
           waitLine(SettleTime);
}

std::string TrialSteps::forWatchEvent(const std::string& path, const std::optional<std::string>& data) const {
    const ExpectProgram isWatched{.condition = Condition::Watchers,
                                  .timeout = m_options.observationTime + RecoveryTime,
                                  .path = path,
                                  .count = 1,
                                  .watchType = tree::WatcherType::DataWatches};
    std::string out = driveService(limitFor(std::nullopt)) + stepLine(isWatched) + waitLine(SettleTime);

    out += "client writer at all\n";
    if (data) {
        out += fmt::format("client writer: set {} {}\n", command::quote(path), command::quote(*data));
    } else {
        for (std::size_t depth = 1; depth <= tree::pathDepth(path); ++depth)
            out += fmt::format("client writer: create {}\n", command::quote(tree::ancestorAtDepth(path, depth)));
    }
    return out + waitLine(RecoveryTime);
}

std::string TrialSteps::forSecondRun(std::size_t instance, bool awaitsExpiry) const {
    const VirtualTime limit = limitFor(RequestFault::RequestLost);
    const std::string expiry = awaitsExpiry ? waitLine(m_profile.sessionTimeout + SettleTime) : std::string();
    return expectWorking(limit) + expiry + fmt::format("restart client {}\n", command::programName(1, instance)) +
           expectWorking(limit) + expectProbe(Probe::Check, limit);
}

std::string TrialSteps::forFault(const PlannedRun& plan, const Differences& differences) const {
    if (!m_options.isService()) return forProgram(plan.inject, differences);

    const bool getsWorkloadAgain = m_profile.canRepeatWorkload || isIdleBeforeWorkload(plan);
    if (!m_options.probes.contains(Probe::Workload) || getsWorkloadAgain) return forService(plan);

    // A restarted service lacks what only its workload has caused. Another one may restore that when it is next used.
    const bool isRestarted = killsInstance(plan.inject.fault);
    const bool isUsedByCheck = m_options.probes.contains(Probe::Check) && !m_options.allowsErrors;
    ProgramProfile profile = m_profile;
    if (isRestarted || !isUsedByCheck) {
        for (ExpectProgram& step : profile.footprint)
            step.count = 0;
    }
    if (isRestarted) {
        profile.sessionCount = profile.readySessionCount;
        profile.znodeCounts.clear();
    }
    return TrialSteps(m_options, profile).forService(plan);
}

std::string TrialSteps::forService(const PlannedRun& plan) const {
    const command::Inject& inject = plan.inject;
    const VirtualTime limit = limitFor(inject.fault);
    // Twice the duration of a run without faults, rounded up to whole seconds.
    const VirtualTime twiceTheLearning = VirtualTime::ofMs((m_profile.duration.ms() / 500 + 1) * 1000);

    std::string recovery = waitLine(SettleTime) + expectWorking(limit);
    if (disablesInstance(inject.fault))
        recovery.insert(0, "# The next step waits for the end of the fault.\n" + expectSessionCount(0, limit));

    // The service is not used again afterward, because that would repair what it has missed.
    if (plan.racesWorkload) {
        const std::string workload = expectProbe(Probe::Workload, limit);
        return injectLine(inject) + expectWorking(limit) + workload + awaitFault(inject.fault, twiceTheLearning) +
               workload + recovery + demandProof(limit);
    }

    const bool hasUnusedWorkload = m_options.probes.contains(Probe::Workload) && isIdleBeforeWorkload(plan);
    if (m_profile.canRepeatWorkload || hasUnusedWorkload) recovery += useAgain(limit);
    recovery += demandProof(limit);

    if (!hitsIdleService(inject))
        return injectLine(inject) + driveService(limit) + awaitFault(inject.fault, twiceTheLearning) + recovery;

    const std::string_view moment = momentOf(inject);
    std::string fault = stepLine(scenario::WaitForClient{inject.client, twiceTheLearning});
    if (moment != "ready") fault = expectSessionCount(m_options.instanceCount, twiceTheLearning);
    fault += waitLine(SettleTime) + expectLeadership(limit);

    if (moment == "leader" && disablesInstance(inject.fault) && inject.fault != RequestFault::Restart) {
        fault += disableLeader(inject, limit);
    } else {
        fault += injectLine(inject) + awaitFault(inject.fault, twiceTheLearning);
    }

    return (plan.followsWorkload ? driveService(limit) : expectWorking(limit)) + fault + recovery;
}

std::string TrialSteps::forProgram(const command::Inject& inject, const Differences& differences) const {
    const VirtualTime limit = limitFor(inject.fault);
    std::string out =
        injectLine(inject) + expectWorking(limit) + awaitFault(inject.fault, limit) + expectProbe(Probe::Check, limit);

    for (const DataDifference& each : differences.data) {
        const ZnodeCount& expected = each.expected;
        out += stepLine(ExpectProgram{.condition = Condition::Final,
                                      .path = expected.path,
                                      .data = expected.data,
                                      .count = expected.count,
                                      .minVersion = expected.minVersion,
                                      .acl = expected.acl});
    }
    for (const OutputDifference& each : differences.output) {
        out += stepLine(
            ExpectProgram{.condition = Condition::Output, .data = each.expected.pattern, .count = each.expected.count});
    }
    return out;
}

}  // namespace qs::testing
