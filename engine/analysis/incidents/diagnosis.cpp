#include "engine/analysis/incidents/diagnosis.h"

#include <algorithm>
#include <ranges>

namespace qs::analysis {

namespace {

/// A disk that takes this long leaves its server's log behind, even if no request has to wait for it.
constexpr VirtualTime MinLaggingFsync = VirtualTime::ofMs(500);
/// Servers that commit at these rates per second are busy, not blocked.
constexpr std::uint64_t BusyCommitRate = 1000;
constexpr std::uint64_t BusyByteRate = std::uint64_t{4} << 20U;
constexpr std::uint64_t MinLargeWriteBytes = std::uint64_t{32} << 10U;
/// ZooKeeper's default for maxSessionTimeout.
constexpr std::int64_t MaxSessionTimeoutTicks = 20;
constexpr std::uint64_t MinRepeatedRefusals = 3;

bool isStallOf(const Cause& fault, NodeId node) {
    return fault.kind == CauseKind::Stalled && fault.node == node;
}

bool isSlowDisk(const Cause& fault) {
    return fault.kind == CauseKind::SlowDisk;
}

bool isReconfiguration(const Cause& fault) {
    return fault.kind == CauseKind::MembersChanged && !isRemoval(fault);
}

/// A server that resumes after a stall seems to be up to date for a moment, until it finds out that it must rejoin.
std::vector<Symptom> joinLags(std::span<const Symptom> symptoms) {
    constexpr VirtualTime MaxPause = VirtualTime::ofMs(1000);
    std::vector<Symptom> out;
    std::map<NodeId, std::size_t> lastLag;
    for (const Symptom& symptom : symptoms) {
        if (!symptom.as<Lag>()) continue;

        const auto last = lastLag.find(symptom.node);
        Symptom* previous = last == lastLag.end() ? nullptr : &out[last->second];
        if (previous && previous->as<Lag>()->catchUp == CatchUp::Backlog && symptom.start - MaxPause <= previous->end) {
            const NodeId leader = previous->as<Lag>()->leader;
            previous->end = std::max(previous->start, symptom.end);
            previous->detail = Lag{leader, symptom.as<Lag>()->catchUp, symptom.as<Lag>()->missedTxns};
        } else {
            lastLag[symptom.node] = out.size();
            out.push_back(symptom);
        }
    }
    return out;
}

/// Returns a cause that is not at any server.
Cause causeDuring(CauseKind kind, Period period) {
    return {.kind = kind, .start = period.start, .end = period.end};
}

/// Removes the stalls that `isIncidental` accepts, if the other causes alone leave no quorum. See leavesQuorum().
void removeIncidentalStalls(std::vector<Cause>& causes, const FaultHistory::Filter& isIncidental,
                            const FaultHistory& faults, NodeSet voters, NodeId leader = {}) {
    std::vector<Cause> others = causes;
    std::erase_if(others, [&](const Cause& each) { return each.kind == CauseKind::Stalled && isIncidental(each); });
    if (!faults.leavesQuorum(others, voters, leader)) causes = std::move(others);
}

}  // namespace

VirtualTime reactionTimeOf(const trace::EnsembleSettings& settings) {
    return settings.timeLimits.syncTimeout() + settings.timeLimits.tick;
}

Diagnosis::Diagnosis(std::span<const Symptom> symptoms, const trace::EnsembleSettings& settings, VirtualTime now)
    : m_symptoms(symptoms),
      m_settings(settings),
      m_now(now),
      m_reactionTime(reactionTimeOf(settings)),
      m_faults(symptoms, settings, now) {
    for (const Symptom& symptom : symptoms) {
        if (symptom.as<Gap>()) m_gaps.push_back({symptom.start, symptom.end});
        if (symptom.as<Outage>()) m_outages.push_back(explainOutage(symptom));
    }

    for (const Symptom& symptom : joinLags(symptoms))
        if (std::optional<Effect> lag = explainLag(symptom)) m_lags.push_back(std::move(*lag));
}

std::vector<Effect> Diagnosis::effects() const {
    std::vector<Effect> out = m_outages;
    out.insert(out.end(), m_lags.begin(), m_lags.end());

    for (const Symptom& symptom : m_symptoms) {
        const auto* refusals = symptom.as<Refusals>();
        const bool isRepeatedRefusal = refusals && refusals->count >= MinRepeatedRefusals;
        if (isRepeatedRefusal || isOneOf<Herd, Growth, Gap>(symptom.detail)) {
            out.push_back({symptom});
        } else if (symptom.as<Expiry>()) {
            out.push_back({symptom, causesOfExpiry(symptom)});
        } else if (symptom.as<SlowRequests>()) {
            out.push_back({symptom, causesOfSlowRequests(symptom)});
        }
    }

    for (const Cause& fault : m_faults.all()) {
        if (!isSlowDisk(fault) || fault.longest < MinLaggingFsync) continue;

        // The server may also have left the ensemble, which says more.
        const Symptom lag{.node = fault.node, .start = fault.start, .end = fault.end, .detail = Lag{}};
        if (!lagDuring(fault.node, periodOf(lag))) out.push_back({lag, {fault}});
    }

    for (Effect& effect : out)
        effect.isInGap = effect.causes.empty() && isNearGap(effect.symptom);
    return out;
}

bool Diagnosis::isNearGap(const Symptom& symptom) const {
    const Period period{symptom.start - m_reactionTime, symptom.start};
    return std::ranges::any_of(m_gaps, [&period](const Period& gap) { return period.overlaps(gap); });
}

const Effect* Diagnosis::outageDuring(Period period) const {
    const auto overlapOf = [&period](const Effect& each) { return period.overlapWith(each.symptom); };
    const auto longest = std::ranges::max_element(m_outages, {}, overlapOf);
    return longest != m_outages.end() && overlapOf(*longest) > VirtualTime{} ? &*longest : nullptr;
}

const Effect* Diagnosis::lagDuring(NodeId server, Period period) const {
    const auto lag = std::ranges::find_if(
        m_lags, [&](const Effect& each) { return each.symptom.node == server && period.isMostlyWithin(each.symptom); });
    return lag == m_lags.end() ? nullptr : &*lag;
}

// --- Outages ---------------------------------------------------------------------------------------------------------

Effect Diagnosis::explainOutage(const Symptom& symptom) const {
    Effect out{symptom, latestFirst(causesOfLostLeadership(symptom))};
    Outage& outage = std::get<Outage>(out.symptom.detail);

    // Writes have stopped with the fault that took the leader's quorum, not only when the servers noticed it.
    std::vector<Cause> earliest;
    for (const Cause& cause : std::views::reverse(out.causes)) {
        earliest.push_back(cause);
        if (!m_faults.leavesQuorum(earliest, outage.voters, symptom.node)) break;
    }
    if (!earliest.empty())
        out.symptom.start = std::max(symptom.start - m_reactionTime, std::min(earliest.back().start, symptom.start));

    // An election takes moments. If it has taken longer, look for what kept it from succeeding.
    const VirtualTime middle = symptom.start + VirtualTime{periodOf(symptom).length().us / 2};
    std::vector<Cause> blockers = m_faults.during({middle, middle}, [&](const Cause& fault) {
        if (fault.kind == CauseKind::FailedLink)
            return outage.voters.contains(fault.node) && outage.voters.contains(fault.peer);
        return (isExit(fault) || fault.kind == CauseKind::Stalled) && outage.voters.contains(fault.node);
    });
    const auto isBrief = [&](const Cause& stall) { return !periodOf(symptom).isMostlyWithin(stall); };
    removeIncidentalStalls(blockers, isBrief, m_faults, outage.voters);

    outage.lacksQuorum = !m_faults.leavesQuorum(blockers, outage.voters);
    if (outage.lacksQuorum) addNew(out.causes, blockers);
    return out;
}

std::vector<Cause> Diagnosis::causesOfLostLeadership(const Symptom& symptom) const {
    const Outage& outage = *symptom.as<Outage>();
    const NodeId leader = symptom.node;
    const VirtualTime lostAt = symptom.start;
    if (!leader) return {};
    if (outage.isEpochExhausted)
        return {{.kind = CauseKind::EpochExhausted, .node = leader, .start = lostAt, .end = lostAt}};

    std::vector<Cause> causes = failuresOfLeader(leader, lostAt);
    if (!causes.empty()) return causes;

    causes = obstaclesOfFollowers(leader, outage.voters, lostAt);
    const auto wasOver = [lostAt](const Cause& stall) { return stall.end < lostAt; };
    removeIncidentalStalls(causes, wasOver, m_faults, outage.voters, leader);
    if (!m_faults.leavesQuorum(causes, outage.voters, leader)) return causes;

    // The followers can replace a leader before the supervisor has reported its exit.
    const Period around{lostAt - m_reactionTime, lostAt + ExitReportDelay};
    std::vector<Cause> others = m_faults.during(around, [&](const Cause& fault) {
        const bool isLateExit = isExit(fault) && fault.node == leader && fault.start >= lostAt;
        return isLateExit || isReconfiguration(fault);
    });
    if (!others.empty()) return others;

    // A follower that is merely down does not depose a leader, but one that cannot hear the leader may.
    std::erase_if(causes, std::not_fn(isOnLink));
    return causes;
}

std::vector<Cause> Diagnosis::failuresOfLeader(NodeId leader, VirtualTime lostAt) const {
    // A leader that resumes after a stall finds out with its next tick that its followers have left.
    const Period lastTick{lostAt - m_settings.timeLimits.tick, lostAt};
    return m_faults.during({lastTick.start, lostAt + ExitReportDelay}, [&](const Cause& fault) {
        if (fault.node != leader) return false;
        if (isExit(fault)) return fault.start <= lostAt && fault.end > lostAt;
        if (fault.kind == CauseKind::Stalled) return lastTick.overlaps(fault) && m_faults.isSevere(fault);
        return isRemoval(fault);
    });
}

std::vector<Cause> Diagnosis::obstaclesOfFollowers(NodeId leader, NodeSet voters, VirtualTime lostAt) const {
    const Period before{lostAt - m_reactionTime, lostAt};
    std::vector<Cause> out;
    for (const NodeId follower : voters.without(NodeSet::of(leader)).nodes()) {
        std::vector<Cause> obstacles = m_faults.obstaclesOf(follower, leader, {before.start, lostAt + ExitReportDelay});
        std::erase_if(obstacles, [&](const Cause& each) { return !isExit(each) && each.start > lostAt; });
        addNew(out, obstacles);
    }

    // The leader is one of the voters whose acknowledgments it needs.
    addNew(out, m_faults.during(before, [&](const Cause& fault) {
        return isSlowDisk(fault) && fault.node == leader && m_faults.isSevere(fault);
    }));
    return out;
}

// --- Servers ---------------------------------------------------------------------------------------------------------

std::optional<Effect> Diagnosis::explainLag(const Symptom& symptom) const {
    const Period period = periodOf(symptom);
    const VirtualTime tick = m_settings.timeLimits.tick;

    // No server serves during an election. Only what remains after it needs an explanation of its own.
    const Effect* outage = outageDuring({period.start - m_reactionTime, period.start + m_reactionTime});
    if (outage && period.start < outage->symptom.start - tick) outage = nullptr;
    if (outage && period.end <= periodOf(outage->symptom).end + tick + ExitReportDelay) return std::nullopt;

    // A server also rejoins when its role in the configuration changes.
    Effect out{symptom, causesOfLag(symptom, outage)};
    const bool isRoleChange = !out.causes.empty() && isReconfiguration(out.causes.front());
    if (isRoleChange && period.length() < m_reactionTime) return std::nullopt;

    // A server whose transactions were not recorded only seems to be behind.
    if (out.causes.empty() && isNearGap(symptom) && period.length() < m_reactionTime + m_reactionTime)
        return std::nullopt;
    return out;
}

/// `outage` is the one with which the lag has begun, or null.
std::vector<Cause> Diagnosis::causesOfLag(const Symptom& symptom, const Effect* outage) const {
    const NodeId server = symptom.node;
    const NodeId leader = symptom.as<Lag>()->leader;
    const Period before{symptom.start - m_reactionTime, symptom.start + ExitReportDelay};

    std::vector<Cause> causes = m_faults.obstaclesOf(server, leader, before);
    std::erase_if(causes, [&](const Cause& each) { return isExit(each) && each.end <= symptom.start; });
    if (!causes.empty()) return causes;

    if (outage) {
        causes = m_faults.obstaclesOf(server, outage->symptom.as<Outage>()->nextLeader, periodOf(symptom));
        return causes.empty() ? outage->causes : causes;
    }

    return m_faults.during({before.start, symptom.start + m_reactionTime}, [&](const Cause& fault) {
        const bool isShortDelay = hinders(fault, server, leader) && !isExit(fault);
        return isShortDelay || isStallOf(fault, leader) || isReconfiguration(fault);
    });
}

// --- Sessions --------------------------------------------------------------------------------------------------------

std::vector<Cause> Diagnosis::causesOfExpiry(const Symptom& symptom) const {
    const Expiry& expiry = *symptom.as<Expiry>();
    const Period timeout = periodOf(symptom);
    if (expiry.isForced) return {causeDuring(CauseKind::ForcedExpiry, timeout)};

    // Either the session is left over from an earlier run, or its client has given up on a slow handshake.
    if (!symptom.node) {
        const VirtualTime maxTimeout{m_settings.timeLimits.tick.us * MaxSessionTimeoutTicks};
        const Period before{symptom.end - maxTimeout - m_reactionTime, symptom.end};
        const bool hadFaults =
            !m_faults.during(before, [this](const Cause& each) { return m_faults.isSevere(each); }).empty();
        if (hadFaults) return {};
        return {causeDuring(CauseKind::ClientLeft, timeout)};
    }

    std::vector<Cause> causes = faultsThatExpired(symptom);
    if (!causes.empty()) return causes;

    if (expiry.disconnectedAt.isNever()) {
        // A stall shows only after a while, so it may have kept the server from reading the client's pings.
        const auto mayHaveBegunEarlier = [&](const Cause& fault) {
            return isStallOf(fault, symptom.node) && 4 * timeout.overlapWith(fault).us >= timeout.length().us;
        };
        if (!m_faults.during({symptom.end, symptom.end}, mayHaveBegunEarlier).empty()) return {};
        return {causeDuring(CauseKind::ClientSilent, timeout)};
    }

    // A client that its server has dropped had enough time to come back, but would not have had to without that fault.
    if (expiry.wasDisconnectedByServer) {
        const Period disconnection{expiry.disconnectedAt, expiry.disconnectedAt + VirtualTime{1}};
        const Effect* drop = lagDuring(symptom.node, disconnection);
        if (!drop) drop = outageDuring(disconnection);
        if (drop) causes = drop->causes;
    }

    const CauseKind kind = expiry.returnedAt.isNever() ? CauseKind::ClientLeft : CauseKind::ClientLate;
    causes.push_back(causeDuring(kind, {expiry.disconnectedAt, symptom.end}));
    return causes;
}

/// Returns the faults that would have expired the session even if its client was working.
std::vector<Cause> Diagnosis::faultsThatExpired(const Symptom& symptom) const {
    const Expiry& expiry = *symptom.as<Expiry>();
    const Period timeout = periodOf(symptom);
    const bool isConnected = expiry.disconnectedAt.isNever();
    const bool hasClientLeft = !isConnected && !expiry.wasDisconnectedByServer;

    const auto blocksPings = [&](const Cause& fault) {
        // Pings flow past a slow disk, until the client gives up on a write and must resume its session.
        if (isConnected && isSlowDisk(fault)) return false;
        if (hasClientLeft && fault.start > expiry.disconnectedAt) return false;

        // A client pings after a third of its timeout, so a fault that covers less than half of it is not enough.
        return m_faults.isSevere(fault) && timeout.isMostlyWithin(fault);
    };

    std::vector<Cause> causes = m_faults.obstaclesOf(symptom.node, expiry.leader, timeout);
    std::erase_if(causes, std::not_fn(blocksPings));
    if (!causes.empty() || isConnected) return causes;

    // After its fault, the server may have needed time to rejoin.
    const Effect* lag = lagDuring(symptom.node, timeout);
    const bool hasLeftWorkingServer = lag && hasClientLeft && lag->symptom.start > expiry.disconnectedAt;
    if (lag && !hasLeftWorkingServer) return lag->causes;

    // Resuming a session can need a commit.
    causes = m_faults.during(timeout, blocksPings);
    if (m_faults.leavesQuorum(causes, m_settings.membership.voters, expiry.leader)) return {};
    return causes;
}

// --- Requests --------------------------------------------------------------------------------------------------------

std::vector<Cause> Diagnosis::causesOfSlowRequests(const Symptom& symptom) const {
    const SlowRequests& slow = *symptom.as<SlowRequests>();
    PathStep step = slow.bottleneck;
    if (slow.slowest.end == RequestEnd::Pending && symptom.isOngoing()) step.end = std::max(step.end, m_now);
    const Period period{step.start, step.end};

    const Effect* outage = outageDuring(period);
    if (outage && 3 * period.overlapWith(outage->symptom).us >= period.length().us) {
        std::vector<Cause> causes{causeDuring(CauseKind::Election, {outage->symptom.start, outage->symptom.end})};
        addNew(causes, outage->causes);
        return causes;
    }

    std::vector<Cause> causes = faultsInStep(
        step, [&](const Cause& fault) { return isStallOf(fault, step.node) || isStallOf(fault, step.receiver); });
    if (!causes.empty()) return causes;

    // Large writes make messages and fsyncs slow, although nothing is wrong with the links and disks.
    const bool hasLargeWrites = slow.byteRate >= BusyByteRate && slow.byteRate >= slow.commitRate * MinLargeWriteBytes;
    if (hasLargeWrites) return {causeDuring(CauseKind::LargeWrites, period)};

    const bool isBusy = slow.commitRate >= BusyCommitRate;
    causes = causesOfStep(step, slow);
    const auto isLinkInDoubt = [](const Cause& each) { return isOnLink(each) && each.alternative; };
    if (isBusy && !causes.empty() && std::ranges::all_of(causes, isLinkInDoubt)) {
        // A busy server that pauses for a moment has a backlog, not a stall.
        causes.resize(1);
        causes.front().alternative = CauseKind::Queue;
        causes.front().alternativeNode = {};
    }
    if (!causes.empty()) return causes;
    if (isBusy) return {causeDuring(CauseKind::Queue, period)};
    if (const Effect* lag = lagDuring(slow.slowest.server, period)) return lag->causes;

    // Several short delays can add up to a slow request, without any of them being a symptom.
    const bool isShortMessage = step.kind == StepKind::Message && step.duration() < SlowRequestTime;
    if (!isShortMessage && step.kind != StepKind::Fsync) return {};
    return {{.kind = isShortMessage ? CauseKind::SlowLink : CauseKind::SlowDisk,
             .node = step.node,
             .peer = step.receiver,
             .start = step.start,
             .end = step.end,
             .longest = step.duration()}};
}

/// Returns the relevant faults that can account for at least half of the step.
std::vector<Cause> Diagnosis::faultsInStep(const PathStep& step, const FaultHistory::Filter& isRelevant) const {
    // A request crosses a link at most this often.
    constexpr std::int64_t MaxCrossings = 4;
    const Period period{step.start, step.end};
    return m_faults.during(period, [&](const Cause& fault) {
        const bool isEndedDelay = isOnLink(fault) && fault.longest > VirtualTime{} && !fault.end.isNever();
        if (isEndedDelay && MaxCrossings * fault.longest.us < step.duration().us) return false;
        return isRelevant(fault) && period.isMostlyWithin(fault);
    });
}

std::vector<Cause> Diagnosis::causesOfStep(const PathStep& step, const SlowRequests& slow) const {
    if (step.kind == StepKind::Message) return causesOfMessage(step, slow);
    if (step.kind != StepKind::Fsync) return causesOfWait(step, slow);

    // A write needs only a quorum of the disks, so it waits for one only if others are slow as well, or are missing.
    std::vector<Cause> disks = faultsInStep(step, isSlowDisk);
    if (std::ranges::count(disks, step.node, &Cause::node) == 0) return {};
    return disks;
}

std::vector<Cause> Diagnosis::causesOfMessage(const PathStep& step, const SlowRequests& slow) const {
    std::vector<Cause> causes =
        faultsInStep(step, [&](const Cause& fault) { return joins(fault, step.node, step.receiver); });
    if (causes.empty()) return causes;

    // The longest message is only one of several. The leader's other links matter if a quorum needs one of them.
    const std::vector<Cause> links =
        m_faults.during({slow.slowest.receivedAt, slow.slowest.endTime()}, [&](const Cause& fault) {
            const bool isOfLeader = isOnLink(fault) && (fault.node == slow.leader || fault.peer == slow.leader);
            return isOfLeader && !fault.alternative && 2 * fault.longest.us >= step.duration().us;
        });
    if (!m_faults.leavesQuorum(links, m_settings.membership.voters, slow.leader)) addNew(causes, links);
    return causes;
}

/// The path does not show what the request waited for. It needs its own server, the leader and a quorum.
std::vector<Cause> Diagnosis::causesOfWait(const PathStep& step, const SlowRequests& slow) const {
    const NodeId server = slow.slowest.server;
    const NodeId leader = slow.leader;
    const auto find = [&](const FaultHistory::Filter& isRelevant) {
        // The messages of busy servers are late because of the same queue.
        return faultsInStep(
            step, [&](const Cause& fault) { return fault.alternative != CauseKind::Queue && isRelevant(fault); });
    };

    std::vector<Cause> causes =
        find([&](const Cause& fault) { return isStallOf(fault, leader) || joins(fault, server, leader); });
    if (!causes.empty()) return causes;

    causes = find([&](const Cause& fault) { return !isOnLink(fault) || fault.node == leader || fault.peer == leader; });
    if (!m_faults.leavesQuorum(causes, m_settings.membership.voters, leader)) return causes;

    return find(
        [&](const Cause& fault) { return isSlowDisk(fault) && (fault.node == step.node || fault.node == server); });
}

}  // namespace qs::analysis
