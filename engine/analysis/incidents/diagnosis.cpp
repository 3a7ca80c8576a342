#include "engine/analysis/incidents/diagnosis.h"

#include <algorithm>
#include <ranges>

namespace qs::analysis {

namespace {

/// The supervisor can notice the exit of a process this much later than the other servers do.
constexpr VirtualTime ExitReportDelay = VirtualTime::ofMs(1000);
/// A disk that takes this long leaves its server's log behind, even if no request has to wait for it.
constexpr VirtualTime MinLaggingFsync = VirtualTime::ofMs(500);
/// Servers that commit at these rates per second are busy, not blocked.
constexpr std::uint64_t BusyCommitRate = 1000;
constexpr std::uint64_t BusyByteRate = std::uint64_t{4} << 20U;
constexpr std::uint64_t MinLargeWriteBytes = std::uint64_t{32} << 10U;
/// ZooKeeper's default for maxSessionTimeout.
constexpr std::int64_t MaxSessionTimeoutTicks = 20;
constexpr std::uint64_t MinRepeatedRefusals = 3;

bool isExit(const Cause& cause) {
    return cause.kind == CauseKind::Crashed || cause.kind == CauseKind::Stopped ||
           cause.kind == CauseKind::NotRunning || cause.kind == CauseKind::DiskFull;
}

bool isRemoval(const Cause& cause) {
    return cause.kind == CauseKind::MembersChanged && cause.node;
}

bool isOnLink(const Cause& cause) {
    return static_cast<bool>(cause.peer);
}

bool joins(const Cause& link, NodeId a, NodeId b) {
    return (link.node == a && link.peer == b) || (link.node == b && link.peer == a);
}

CauseKind causeOf(Downtime::Exit exit) {
    switch (exit) {
        case Downtime::Exit::Crash:
            return CauseKind::Crashed;
        case Downtime::Exit::Shutdown:
            return CauseKind::Stopped;
        case Downtime::Exit::DiskFull:
            return CauseKind::DiskFull;
        case Downtime::Exit::Unknown:
            break;
    }
    return CauseKind::NotRunning;
}

void addNew(std::vector<Cause>& to, const std::vector<Cause>& causes) {
    for (const Cause& cause : causes) {
        const auto isSame = [&cause](const Cause& each) {
            return each.kind == cause.kind && each.node == cause.node && each.peer == cause.peer;
        };
        if (std::ranges::none_of(to, isSame)) to.push_back(cause);
    }
}

std::vector<Cause> latestFirst(std::vector<Cause> causes) {
    std::ranges::stable_sort(causes, std::greater(), &Cause::start);
    return causes;
}

}  // namespace

Diagnosis::Diagnosis(std::span<const Symptom> symptoms, const trace::EnsembleSettings& settings, VirtualTime now)
    : m_symptoms(symptoms),
      m_settings(settings),
      m_now(now),
      m_reactionTime(settings.timeLimits.syncTimeout() + settings.timeLimits.tick) {
    for (const Symptom& symptom : symptoms)
        addFault(symptom);
    std::ranges::stable_sort(m_faults, {}, &Cause::start);
    joinStalls();
    markSlowProcesses();
    removeExplainedFaults();

    for (const Symptom& symptom : symptoms)
        if (symptom.as<Outage>()) m_outages.push_back(explainOutage(symptom));

    for (const Symptom& symptom : symptoms) {
        std::optional<Effect> lag = symptom.as<Lag>() ? explainLag(symptom) : std::nullopt;
        if (lag) m_lags.push_back(std::move(*lag));
    }
}

// --- Faults ----------------------------------------------------------------------------------------------------------

void Diagnosis::addFault(const Symptom& symptom) {
    Cause fault{.node = symptom.node, .start = symptom.start, .end = symptom.end};
    const auto setStallAlternative = [&fault](NodeId suspect) {
        fault.alternative = CauseKind::Stalled;
        fault.alternativeNode = suspect;
    };

    if (const auto* downtime = symptom.as<Downtime>()) {
        fault.kind = causeOf(downtime->exit);
        fault.error = downtime->error;
    } else if (const auto* stall = symptom.as<Stall>()) {
        fault.kind = CauseKind::Stalled;
        fault.isIntermittent = stall->lateness != VirtualTime{};
        fault.longest = fault.isIntermittent ? stall->lateness : periodOf(symptom).end - symptom.start;
    } else if (const auto* disk = symptom.as<SlowDisk>()) {
        fault.kind = CauseKind::SlowDisk;
        fault.longest = disk->longest;
        fault.usual = disk->usual;
        if (disk->mayBeStall) setStallAlternative(symptom.node);
    } else if (const auto* link = symptom.as<SlowLink>()) {
        fault.peer = link->receiver;
        fault.longest = link->longest;
        fault.kind = 2 * link->longest.us >= m_settings.timeLimits.syncTimeout().us ? CauseKind::FailedLink
                                                                                    : CauseKind::SlowLink;
        if (link->suspect) {
            setStallAlternative(link->suspect);
        } else if (link->isReceiverBusy) {
            fault.alternative = CauseKind::Queue;
        }
    } else if (const auto* reset = symptom.as<ConnectionReset>()) {
        fault.kind = CauseKind::ConnectionReset;
        fault.peer = reset->peer;
    } else if (const auto* change = symptom.as<Reconfiguration>()) {
        fault.kind = CauseKind::MembersChanged;
        for (const NodeId node : change->removed.nodes())
            m_faults.push_back({.kind = fault.kind, .node = node, .start = fault.start, .end = VirtualTime::never()});
    } else {
        return;
    }
    m_faults.push_back(std::move(fault));
}

/// A process that gets too little CPU time runs for a moment between its stalls.
void Diagnosis::joinStalls() {
    std::vector<Cause> out;
    std::map<NodeId, std::size_t> lastStall;
    for (Cause& fault : m_faults) {
        const auto last = fault.kind == CauseKind::Stalled ? lastStall.find(fault.node) : lastStall.end();
        if (last != lastStall.end() && fault.start - m_settings.timeLimits.tick <= out[last->second].end) {
            Cause& stall = out[last->second];
            stall.end = std::max(stall.end, fault.end);
            stall.longest = std::max(stall.longest, fault.longest);
            // A process that resumes after a long stall can be late once more, while it works off its backlog.
            stall.isIntermittent = 2 * stall.longest.us < (std::min(stall.end, m_now) - stall.start).us;
            continue;
        }

        if (fault.kind == CauseKind::Stalled) lastStall[fault.node] = out.size();
        out.push_back(std::move(fault));
    }
    m_faults = std::move(out);
}

/// A process that cannot keep up handles all of its input late, both the messages and the ends of its fsyncs.
void Diagnosis::markSlowProcesses() {
    constexpr std::int64_t MaxRatio = 4;
    const auto waiterOf = [](const Cause& delay) { return isOnLink(delay) ? delay.peer : delay.node; };
    const auto mark = [&](Cause& delay, const Cause& other) {
        const VirtualTime comparable = std::min(delay.longest, m_settings.timeLimits.syncTimeout());
        if (delay.kind == CauseKind::Stalled || other.longest.us * MaxRatio < comparable.us) return;

        delay.alternative = CauseKind::Stalled;
        delay.alternativeNode = waiterOf(delay);
    };

    for (auto first = m_faults.begin(); first != m_faults.end(); ++first) {
        if (first->longest == VirtualTime{}) continue;

        const VirtualTime end = std::min(first->end, m_now) + m_settings.timeLimits.tick;
        for (auto second = std::next(first); second != m_faults.end() && second->start <= end; ++second) {
            const bool areBothLinks = isOnLink(*first) && isOnLink(*second);
            const bool isOtherInput = first->kind != second->kind && !areBothLinks && second->longest > VirtualTime{};
            if (!isOtherInput || waiterOf(*first) != waiterOf(*second)) continue;
            mark(*first, *second);
            mark(*second, *first);
        }
    }
}

/// It takes a while until an exit or a stall is certain. Until then, it looks like trouble with a link or a disk.
void Diagnosis::removeExplainedFaults() {
    std::map<NodeId, VirtualTime> removedAt;
    for (const Cause& fault : m_faults)
        if (isRemoval(fault)) removedAt[fault.node] = fault.start;
    std::erase_if(m_faults, [&removedAt](const Cause& fault) {
        const auto removal = removedAt.find(fault.node);
        return fault.kind == CauseKind::Stopped && removal != removedAt.end() &&
               fault.start >= removal->second - ExitReportDelay;
    });

    std::vector<Cause> failures;
    std::ranges::copy_if(m_faults, std::back_inserter(failures), [](const Cause& each) {
        return isExit(each) || isRemoval(each) || each.kind == CauseKind::Stalled;
    });

    std::erase_if(m_faults, [&](const Cause& fault) {
        const bool isInDoubt = fault.alternative == CauseKind::Stalled || fault.kind == CauseKind::ConnectionReset;
        const Period period{fault.start, std::min(fault.end, m_now)};
        const auto explains = [&](const Cause& failure) {
            if (failure.node != fault.node && failure.node != fault.peer) return false;
            if (failure.kind != CauseKind::Stalled)
                return period.overlaps(Period{failure.start - ExitReportDelay, failure.end});
            return period.overlaps(failure) && 2 * period.overlapWith(failure).us >= (period.end - period.start).us;
        };
        return isInDoubt && std::ranges::any_of(failures, explains);
    });
}

std::vector<Cause> Diagnosis::faultsDuring(Period period, const CauseFilter& isRelevant) const {
    std::vector<Cause> out;
    for (const Cause& fault : m_faults)
        if (period.overlaps(fault) && isRelevant(fault)) out.push_back(fault);

    // Of several faults of the same kind and place, only the latest is kept.
    std::vector<Cause> distinct;
    addNew(distinct, latestFirst(std::move(out)));
    return distinct;
}

/// Whether the fault is long enough to make a server give up on another.
bool Diagnosis::isSevere(const Cause& fault) const {
    const VirtualTime quarterOfSyncLimit{m_settings.timeLimits.syncTimeout().us / 4};
    switch (fault.kind) {
        case CauseKind::Stalled:
            return std::min(fault.end, m_now) - fault.start >= quarterOfSyncLimit;
        case CauseKind::SlowDisk:
        case CauseKind::SlowLink:
            return fault.longest >= quarterOfSyncLimit;
        default:
            return static_cast<bool>(fault.node);
    }
}

std::vector<Cause> Diagnosis::obstaclesOf(NodeId node, NodeId peer, Period period) const {
    return faultsDuring(period, [&](const Cause& fault) {
        return isSevere(fault) && (isOnLink(fault) ? joins(fault, node, peer) : fault.node == node);
    });
}

/// If `leader` is set, it must be that voter.
bool Diagnosis::leavesQuorum(const std::vector<Cause>& faults, NodeSet voters, NodeId leader) const {
    Membership members = m_settings.membership;
    if (members.voters != voters) members = {voters, {}, {}, {}};

    NodeSet working = voters;
    for (const Cause& fault : faults)
        if (fault.node && !isOnLink(fault)) working.erase(fault.node);

    const auto reachesQuorum = [&](NodeId candidate) {
        NodeSet reachable = working;
        for (const Cause& fault : faults) {
            if (isOnLink(fault) && fault.node == candidate) reachable.erase(fault.peer);
            if (isOnLink(fault) && fault.peer == candidate) reachable.erase(fault.node);
        }
        return (!leader || candidate == leader) && members.isQuorum(reachable);
    };
    return std::ranges::any_of(working.nodes(), reachesQuorum);
}

// --- Outages ---------------------------------------------------------------------------------------------------------

std::vector<Cause> Diagnosis::causesOfLostLeadership(const Symptom& symptom) const {
    const Outage& outage = *symptom.as<Outage>();
    const NodeId leader = symptom.node;
    const VirtualTime lostAt = symptom.start;
    if (!leader) return {};
    if (outage.isEpochExhausted)
        return {{.kind = CauseKind::EpochExhausted, .node = leader, .start = lostAt, .end = lostAt}};

    const Period before{lostAt - m_reactionTime, lostAt};
    std::vector<Cause> causes = faultsDuring({before.start, lostAt + ExitReportDelay}, [&](const Cause& fault) {
        const bool hasFailed = (isExit(fault) && fault.end > lostAt) || fault.kind == CauseKind::Stalled;
        return fault.node == leader && ((hasFailed && fault.start <= lostAt && isSevere(fault)) || isRemoval(fault));
    });
    if (!causes.empty()) return causes;

    // Otherwise, the leader has lost its followers. The supervisor may report their exits after that.
    for (const NodeId follower : outage.voters.without(NodeSet::of(leader)).nodes()) {
        std::vector<Cause> obstacles = obstaclesOf(follower, leader, {before.start, lostAt + ExitReportDelay});
        std::erase_if(obstacles, [&](const Cause& each) { return !isExit(each) && each.start > lostAt; });
        addNew(causes, obstacles);
    }
    addNew(causes, obstaclesOf(leader, {}, before));

    const std::vector<Cause> changes = faultsDuring({before.start, lostAt + ExitReportDelay}, [](const Cause& fault) {
        return fault.kind == CauseKind::MembersChanged && !fault.node;
    });
    if (!changes.empty() && leavesQuorum(causes, outage.voters, leader)) return changes;
    if (!changes.empty()) return causes;

    // A follower that is merely down does not depose a leader, but one that cannot hear the leader may.
    if (leavesQuorum(causes, outage.voters, leader)) std::erase_if(causes, std::not_fn(isOnLink));
    return causes;
}

Effect Diagnosis::explainOutage(const Symptom& symptom) const {
    Effect out{symptom, latestFirst(causesOfLostLeadership(symptom))};
    Outage& outage = std::get<Outage>(out.symptom.detail);

    // Writes have stopped with the fault that took the leader's quorum, not only when the servers noticed it.
    std::vector<Cause> earliest;
    for (const Cause& cause : std::views::reverse(out.causes)) {
        earliest.push_back(cause);
        if (!leavesQuorum(earliest, outage.voters, symptom.node)) break;
    }
    if (!earliest.empty())
        out.symptom.start = std::clamp(earliest.back().start, symptom.start - m_reactionTime, symptom.start);

    // An election takes moments. If it has taken longer, look for what kept it from succeeding.
    const Period period = periodOf(symptom);
    const VirtualTime middle{(period.start.us + period.end.us) / 2};
    const std::vector<Cause> faults = faultsDuring({middle, middle}, [&](const Cause& fault) {
        const bool blocks = isExit(fault) || fault.kind == CauseKind::Stalled || fault.kind == CauseKind::FailedLink;
        return blocks && outage.voters.contains(fault.node) && (!isOnLink(fault) || outage.voters.contains(fault.peer));
    });
    outage.lacksQuorum = !leavesQuorum(faults, outage.voters);
    if (outage.lacksQuorum) addNew(out.causes, faults);
    return out;
}

const Effect* Diagnosis::outageDuring(Period period) const {
    const auto overlapOf = [&period](const Effect& each) { return period.overlapWith(each.symptom); };
    const auto longest = std::ranges::max_element(m_outages, {}, overlapOf);
    return longest != m_outages.end() && overlapOf(*longest) > VirtualTime{} ? &*longest : nullptr;
}

// --- Sessions --------------------------------------------------------------------------------------------------------

std::vector<Cause> Diagnosis::causesOfExpiry(const Symptom& symptom) const {
    const Expiry& expiry = *symptom.as<Expiry>();
    const auto ofClient = [&](CauseKind kind, VirtualTime start) {
        return std::vector<Cause>{{.kind = kind, .start = start, .end = symptom.end}};
    };
    if (expiry.isForced) return ofClient(CauseKind::ForcedExpiry, symptom.end);

    // Either the client has given up on a slow handshake, or the session is left over from an earlier run.
    if (!symptom.node) {
        const VirtualTime maxTimeout{m_settings.timeLimits.tick.us * MaxSessionTimeoutTicks};
        const Period before{symptom.end - maxTimeout - m_reactionTime, symptom.end};
        const bool wasHealthy = faultsDuring(before, std::bind_front(&Diagnosis::isSevere, this)).empty();
        return wasHealthy ? ofClient(CauseKind::ClientLeft, symptom.start) : std::vector<Cause>();
    }

    // A client pings after a third of its timeout, so a fault that covers less than half of it is not enough.
    const Period timeout = periodOf(symptom);
    const bool isConnected = expiry.disconnectedAt.isNever();
    const auto mayBeTheCause = [&](const Cause& fault) {
        // Pings flow past a slow disk, until the client gives up on a write and must resume its session.
        if (isConnected && fault.kind == CauseKind::SlowDisk) return false;

        const bool hasLeftBefore =
            !isConnected && !expiry.wasDisconnectedByServer && fault.start > expiry.disconnectedAt;
        return !hasLeftBefore && isSevere(fault) && 2 * timeout.overlapWith(fault).us >= expiry.timeout.us;
    };

    std::vector<Cause> causes = obstaclesOf(symptom.node, expiry.leader, timeout);
    std::erase_if(causes, std::not_fn(mayBeTheCause));
    if (!causes.empty()) return causes;

    // After its fault, the server may have needed time to rejoin.
    const Effect* lag = lagDuring(symptom.node, timeout);
    if (lag && expiry.wasDisconnectedByServer) return lag->causes;

    // Resuming a session can need a commit.
    causes = faultsDuring(timeout, mayBeTheCause);
    if (!isConnected && !leavesQuorum(causes, m_settings.membership.voters, expiry.leader)) return causes;

    if (isConnected) return ofClient(CauseKind::ClientSilent, symptom.start);

    // A client that its server has dropped had enough time to come back, but would not have had to without that fault.
    const Period disconnection{expiry.disconnectedAt, expiry.disconnectedAt + VirtualTime{1}};
    const Effect* drop = lagDuring(symptom.node, disconnection);
    if (!drop) drop = outageDuring(disconnection);
    causes = drop && expiry.wasDisconnectedByServer ? drop->causes : std::vector<Cause>();
    addNew(causes, ofClient(expiry.returnedAt.isNever() ? CauseKind::ClientLeft : CauseKind::ClientLate,
                            expiry.disconnectedAt));
    return causes;
}

// --- Requests --------------------------------------------------------------------------------------------------------

/// Returns the faults that account for at least half of the step. `server` has received the request.
std::vector<Cause> Diagnosis::causesOfStep(const PathStep& step, NodeId server, NodeId leader) const {
    const Period period{step.start, step.end};
    const auto find = [&](const CauseFilter& isRelevant) {
        return faultsDuring(period, [&](const Cause& fault) {
            const bool isDelay = isOnLink(fault) && fault.longest > VirtualTime{};
            const bool isLongEnough = !isDelay || 4 * fault.longest.us >= step.duration().us || fault.end.isNever();
            return isRelevant(fault) && isLongEnough && 2 * period.overlapWith(fault).us >= step.duration().us;
        });
    };

    std::vector<Cause> causes = find([&](const Cause& fault) {
        return fault.kind == CauseKind::Stalled && (fault.node == step.node || fault.node == step.receiver);
    });
    if (!causes.empty()) return causes;

    if (step.kind == StepKind::Message)
        return find([&](const Cause& fault) { return isOnLink(fault) && joins(fault, step.node, step.receiver); });

    // A write needs only a quorum of the disks, so it waits for one only if others are slow as well, or are missing.
    const auto isSlowDisk = [](const Cause& fault) { return fault.kind == CauseKind::SlowDisk; };
    if (step.kind == StepKind::Fsync) {
        causes = find(isSlowDisk);
        const bool includesStep = std::ranges::count(causes, step.node, &Cause::node) > 0;
        return includesStep ? causes : std::vector<Cause>();
    }

    // The path does not show what the request waited for. It needs its own server, the leader and a quorum.
    causes = find([&](const Cause& fault) {
        const bool stallsLeader = fault.kind == CauseKind::Stalled && fault.node == leader;
        return stallsLeader || (isOnLink(fault) && joins(fault, server, leader));
    });
    if (!causes.empty()) return causes;

    causes = find([&](const Cause& fault) { return !isOnLink(fault) || fault.node == leader || fault.peer == leader; });
    if (!leavesQuorum(causes, m_settings.membership.voters, leader)) return causes;
    return find(
        [&](const Cause& fault) { return isSlowDisk(fault) && (fault.node == step.node || fault.node == server); });
}

std::vector<Cause> Diagnosis::causesOfSlowRequests(const Symptom& symptom) const {
    const SlowRequests& slow = *symptom.as<SlowRequests>();
    PathStep step = slow.bottleneck;
    const bool isPending = slow.slowest.end == RequestEnd::Pending && symptom.isOngoing();
    if (isPending) step.end = std::max(step.end, m_now);
    const Period period{step.start, step.end};
    const auto ofCluster = [&](CauseKind kind) {
        return std::vector<Cause>{{.kind = kind, .start = step.start, .end = step.end}};
    };

    const Effect* outage = outageDuring(period);
    if (outage && 3 * period.overlapWith(outage->symptom).us >= step.duration().us) {
        std::vector<Cause> causes{
            {.kind = CauseKind::Election, .start = outage->symptom.start, .end = outage->symptom.end}};
        addNew(causes, outage->causes);
        return causes;
    }

    // Servers that are working at full speed also make each other's messages and fsyncs wait.
    const bool hasLargeWrites = slow.byteRate >= BusyByteRate && slow.byteRate >= slow.commitRate * MinLargeWriteBytes;
    std::vector<Cause> causes = causesOfStep(step, slow.slowest.server, slow.leader);
    const bool mayBeLoad =
        std::ranges::all_of(causes, [](const Cause& each) { return each.alternative == CauseKind::Queue; });
    if (hasLargeWrites && std::ranges::count(causes, CauseKind::Stalled, &Cause::kind) == 0)
        return ofCluster(CauseKind::LargeWrites);
    if (slow.commitRate >= BusyCommitRate && (causes.empty() || (mayBeLoad && step.kind != StepKind::Message)))
        return ofCluster(CauseKind::Queue);
    if (!causes.empty()) return causes;

    if (const Effect* lag = lagDuring(slow.slowest.server, period)) return lag->causes;

    // Several short delays can add up to a slow request, without any of them being a symptom.
    const bool isShort = step.duration() < SlowStepTime + SlowStepTime;
    Cause cause{.node = step.node, .start = step.start, .end = step.end, .longest = step.duration()};
    if (step.kind == StepKind::Message && isShort) {
        cause.kind = CauseKind::SlowLink;
        cause.peer = step.receiver;
        return {cause};
    }
    if (step.kind == StepKind::Fsync) {
        cause.kind = CauseKind::SlowDisk;
        return {cause};
    }
    return {};
}

// --- Servers ---------------------------------------------------------------------------------------------------------

std::optional<Effect> Diagnosis::explainLag(const Symptom& symptom) const {
    const NodeId leader = symptom.as<Lag>()->leader;
    const Period period = periodOf(symptom);

    // No server serves during an election. Only what remains after it needs an explanation of its own.
    const Period nearStart{period.start - m_reactionTime, period.start + m_reactionTime};
    const Effect* outage = outageDuring(nearStart);
    const VirtualTime electionEnd = outage ? std::min(outage->symptom.end, m_now) : VirtualTime{};
    const bool endsWithElection = outage && period.end <= electionEnd + m_settings.timeLimits.tick + ExitReportDelay;
    const bool beginsWithElection = outage && period.start >= outage->symptom.start - m_settings.timeLimits.tick;
    if (beginsWithElection && endsWithElection) return std::nullopt;

    Effect out{symptom, obstaclesOf(symptom.node, leader, {nearStart.start, period.start + ExitReportDelay})};
    std::erase_if(out.causes, [&](const Cause& each) { return isExit(each) && each.end <= period.start; });
    if (out.causes.empty() && outage)
        out.causes = obstaclesOf(symptom.node, outage->symptom.as<Outage>()->nextLeader, period);
    if (out.causes.empty() && beginsWithElection) out.causes = outage->causes;
    if (out.causes.empty()) {
        out.causes = faultsDuring(nearStart, [&](const Cause& fault) {
            const bool isOwnDelay =
                isOnLink(fault) ? joins(fault, symptom.node, leader) : fault.node == symptom.node && !isExit(fault);
            return isOwnDelay || (fault.kind == CauseKind::Stalled && fault.node == leader) ||
                   (fault.kind == CauseKind::MembersChanged && !fault.node);
        });
    }

    const bool isReconfiguration = !out.causes.empty() && out.causes.front().kind == CauseKind::MembersChanged;
    if (isReconfiguration && period.end - period.start < m_reactionTime) return std::nullopt;
    return out;
}

const Effect* Diagnosis::lagDuring(NodeId server, Period period) const {
    const auto lag = std::ranges::find_if(m_lags, [&](const Effect& each) {
        return each.symptom.node == server && 2 * period.overlapWith(each.symptom).us >= (period.end - period.start).us;
    });
    return lag == m_lags.end() ? nullptr : &*lag;
}

std::vector<Effect> Diagnosis::effects() const {
    std::vector<Effect> out = m_outages;
    out.insert(out.end(), m_lags.begin(), m_lags.end());
    for (const Symptom& symptom : m_symptoms) {
        const auto* refusals = symptom.as<Refusals>();
        const bool needsNoCause =
            isOneOf<Herd, Growth, Gap>(symptom.detail) || (refusals && refusals->count >= MinRepeatedRefusals);
        if (needsNoCause) {
            out.push_back({symptom});
        } else if (symptom.as<Expiry>()) {
            out.push_back({symptom, causesOfExpiry(symptom)});
        } else if (symptom.as<SlowRequests>()) {
            out.push_back({symptom, causesOfSlowRequests(symptom)});
        }
    }

    for (const Cause& fault : m_faults) {
        if (fault.kind != CauseKind::SlowDisk || fault.longest < MinLaggingFsync) continue;

        const Lag lag{.catchUp = fault.end.isNever() ? CatchUp::None : CatchUp::Backlog};
        out.push_back({{.node = fault.node, .start = fault.start, .end = fault.end, .detail = lag}, {fault}});
    }
    return out;
}

}  // namespace qs::analysis
