#include "engine/analysis/incidents/diagnosis.h"

#include <algorithm>
#include <ranges>

#include "engine/base/containers.h"
#include "engine/base/phrases.h"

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
constexpr std::uint64_t MinRepeatedFailures = 3;
/// Faults that begin within this time of each other have probably come together.
constexpr VirtualTime SimultaneousFaults = VirtualTime::ofMs(100);

bool isStallOf(const Cause& fault, NodeId node) {
    return fault.kind == CauseKind::Stalled && fault.node == node;
}

bool isSlowDisk(const Cause& fault) {
    return fault.kind == CauseKind::SlowDisk;
}

/// Whether a link or a disk has held things up for a known time.
bool isDelay(const Cause& fault) {
    return fault.longest > VirtualTime{} && fault.kind != CauseKind::Stalled;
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

        auto* last = findValue(lastLag, symptom.node);
        Symptom* previous = last ? &out[*last] : nullptr;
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

/// A leader that resumes after a stall seems to serve for a moment, until it finds out that it has been deposed.
std::vector<Symptom> joinOutages(std::span<const Symptom> symptoms, VirtualTime maxPause) {
    std::vector<Symptom> out;
    for (const Symptom& symptom : symptoms) {
        const auto* outage = symptom.as<Outage>();
        if (!outage) continue;

        const bool hasOnlyResumed =
            !out.empty() && symptom.citations.empty() && symptom.node && out.back().node == symptom.node &&
            out.back().as<Outage>()->nextLeader == symptom.node && symptom.start - maxPause <= out.back().end;
        if (!hasOnlyResumed) {
            out.push_back(symptom);
            continue;
        }

        out.back().end = symptom.end;
        std::get<Outage>(out.back().detail).nextLeader = outage->nextLeader;
    }
    return out;
}

/// Returns a cause that is not at any server.
Cause causeDuring(CauseKind kind, Period period) {
    return {.kind = kind, .start = period.start, .end = period.end};
}

/// Removes the causes that do not have the property, unless none has it.
void keepIfAny(std::vector<Cause>& causes, const FaultHistory::Filter& hasProperty) {
    if (std::ranges::any_of(causes, hasProperty)) std::erase_if(causes, std::not_fn(hasProperty));
}

/// Accepts the delays of links and disks that are less than half of the longest one.
FaultHistory::Filter isMuchShorterThanAnyOf(const std::vector<Cause>& causes) {
    const VirtualTime longest = causes.empty() ? VirtualTime{} : std::ranges::max(causes, {}, &Cause::longest).longest;
    return [longest](const Cause& each) { return isDelay(each) && 2 * each.longest.us < longest.us; };
}

/// Whether there are enough of the failures for an incident.
bool isRepeatedFailure(const Symptom& symptom) {
    // A server does not log every refusal.
    if (const auto* refusals = symptom.as<Refusals>())
        return refusals->count >= MinRepeatedFailures || !symptom.citations.empty() ||
               refusals->reason == RefusalReason::OversizedRequest;

    // A program may also exit just after it has read an oversized response, but hardly twice.
    const auto* failed = symptom.as<FailedRequests>();
    return failed && failed->count >= (failed->error == tree::ErrorCode::Ok ? 2 : MinRepeatedFailures);
}

}  // namespace

Diagnosis::Diagnosis(std::span<const Symptom> symptoms, const trace::EnsembleSettings& settings, VirtualTime now)
    : m_symptoms(symptoms),
      m_settings(withSlack(settings)),
      m_now(now),
      m_reactionTime(m_settings.timeLimits.syncTimeout() + m_settings.timeLimits.tick),
      m_faults(symptoms, m_settings, now) {
    for (const Symptom& symptom : symptoms)
        if (symptom.as<Gap>()) m_gaps.push_back({symptom.start, symptom.end});

    for (const Symptom& symptom : joinOutages(symptoms, m_settings.timeLimits.tick))
        m_outages.push_back(explainOutage(symptom));

    m_outageIndex = PeriodIndex(m_outages, &Effect::symptom);

    for (const Symptom& symptom : joinLags(symptoms))
        if (std::optional<Effect> lag = explainLag(symptom)) m_lags.push_back(std::move(*lag));
    m_lagIndex = PeriodIndex(m_lags, &Effect::symptom);
}

std::vector<Effect> Diagnosis::effects() const {
    std::vector<Effect> out = m_outages;
    out.append_range(m_lags);
    std::map<SessionId, std::size_t> expiries;  // Their positions in `out`.

    for (const Symptom& symptom : m_symptoms) {
        if (isRepeatedFailure(symptom) || isOneOf<DataLoss, Misconfiguration, Herd, Growth, Gap>(symptom.detail)) {
            out.push_back({symptom});
        } else if (symptom.as<Expiry>()) {
            expiries[symptom.as<Expiry>()->session] = out.size();
            out.push_back({symptom, causesOfExpiry(symptom)});
        } else if (symptom.as<SlowRequests>()) {
            out.push_back({symptom, causesOfSlowRequests(symptom)});
        } else if (symptom.as<Downtime>() && symptom.as<Downtime>()->exit == Downtime::Exit::FailedStart) {
            out.push_back(explainFailedStart(symptom));
        }
    }

    for (const Symptom& symptom : m_symptoms) {
        if (!symptom.as<Disruption>()) continue;

        const std::size_t* expiry = findValue(expiries, symptom.as<Disruption>()->session);
        out.push_back({symptom, causesOfDisruption(symptom, expiry ? &out[*expiry] : nullptr)});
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

std::vector<Cause> Diagnosis::faultsBeside(const std::vector<Effect>& effects) const {
    const Symptom& main = effects.front().symptom;
    if (!isOneOf<Outage, Expiry, SlowRequests, Lag>(main.detail)) return {};

    const auto isNamed = [&effects](const Cause& fault) {
        const auto isSame = [&fault](const Cause& each) {
            return isSameFault(each, fault) || (each.alternative == fault.kind && each.alternativeNode == fault.node);
        };
        return std::ranges::any_of(effects,
                                   [&](const Effect& each) { return std::ranges::any_of(each.causes, isSame); });
    };

    // An incident can last for weeks. What happens long after its start is of no interest for its cause.
    const Period period{main.start, main.as<Expiry>() ? main.end : std::min(main.end, main.start + m_reactionTime)};
    return m_faults.during(period, [&](const Cause& fault) {
        const bool isCertainFault =
            !fault.alternative && fault.kind != CauseKind::Distance && fault.kind != CauseKind::MembersChanged;
        return isCertainFault && !isNamed(fault);
    });
}

bool Diagnosis::isNearGap(const Symptom& symptom) const {
    const Period period{symptom.start - m_reactionTime, symptom.start};
    return std::ranges::any_of(m_gaps, [&period](const Period& gap) { return period.overlaps(gap); });
}

const Effect* Diagnosis::outageDuring(Period period) const {
    const Effect* out = nullptr;
    VirtualTime longest;
    for (const std::size_t position : m_outageIndex.overlapping(period)) {
        const VirtualTime overlap = period.overlapWith(periodOf(m_outages[position].symptom));
        if (overlap <= longest) continue;

        longest = overlap;
        out = &m_outages[position];
    }
    return out;
}

const Effect* Diagnosis::lagDuring(NodeId server, Period period) const {
    for (const std::size_t position : m_lagIndex.overlapping(period)) {
        const Effect& lag = m_lags[position];
        if (lag.symptom.node == server && period.isMostlyWithin(lag.symptom)) return &lag;
    }
    return nullptr;
}

void Diagnosis::removeIncidental(std::vector<Cause>& causes, const FaultHistory::Filter& mayBeIncidental,
                                 NodeSet voters, NodeId leader) const {
    const auto removeIfUnneeded = [&](const FaultHistory::Filter& isRemoved) {
        std::vector<Cause> others = causes;
        std::erase_if(others, isRemoved);
        if (!m_faults.leavesQuorum(others, voters, leader)) causes = std::move(others);
    };
    removeIfUnneeded([this](const Cause& each) { return !m_faults.isDecisive(each); });
    removeIfUnneeded(mayBeIncidental);
    removeIfUnneeded(isDelay);
    removeIfUnneeded(isMuchShorterThanAnyOf(causes));
}

void Diagnosis::removeUnrelated(std::vector<Cause>& causes, NodeSet voters, NodeId leader) const {
    if (causes.empty() || m_faults.leavesQuorum(causes, voters, leader)) return;

    const VirtualTime lostAt = m_faults.quorumLostAt(causes, voters, leader);
    const VirtualTime restoredAt = std::min(m_faults.quorumRestoredAt(causes, voters), m_now);
    const auto distanceOf = [lostAt](const Cause& each) { return std::abs((each.start - lostAt).us); };
    std::vector<Cause> farthestFirst = causes;
    std::ranges::stable_sort(farthestFirst, std::greater(), distanceOf);

    for (const Cause& fault : farthestFirst) {
        if (isOnLink(fault) || distanceOf(fault) < SimultaneousFaults.us) continue;

        std::vector<Cause> others = causes;
        std::erase_if(others, std::bind_front(isSameFault, fault));
        const bool lastsAsLong = leader || m_faults.quorumRestoredAt(others, voters) >= restoredAt - m_reactionTime;
        if (lastsAsLong && !m_faults.leavesQuorum(others, voters, leader)) causes = std::move(others);
    }
}

/// A trigger is no reason for lasting. Once it is over, the servers need no longer than one attempt to synchronize.
void Diagnosis::explainDuration(Effect& effect, VirtualTime since, NodeId server) const {
    const Period rest{since, periodOf(effect.symptom).end};
    if (since >= rest.end || rest.length() <= m_reactionTime) return;

    std::vector<Cause> reasons;
    for (const Cause& failure : m_faults.failedJoinsDuring(rest)) {
        const Period attempts{std::max(failure.start, rest.start), std::min(failure.end, rest.end)};
        const bool concernsIt = !server || failure.node == server || failure.peer == server;
        if (!concernsIt || (failure.attemptCount < 2 && !rest.isMostlyWithin(attempts))) continue;

        const std::vector<Cause> faults = m_faults.during(attempts, [&](const Cause& fault) {
            const bool isInTheWay =
                hinders(fault, failure.node, failure.peer) || hinders(fault, failure.peer, failure.node);
            return isInTheWay && m_faults.isSevere(fault) && attempts.isMostlyWithin(fault);
        });
        addNew(reasons, faults);
        if (faults.empty() || failure.kind != CauseKind::Unreachable) addNew(reasons, {failure});
    }

    if (reasons.empty() && server) {
        reasons = m_faults.during(rest, [&](const Cause& fault) {
            return fault.node == server && !isOnLink(fault) && m_faults.isDecisive(fault) && rest.isMostlyWithin(fault);
        });
    }

    const bool isOverdue = rest.length() > m_reactionTime + m_settings.timeLimits.initTimeout();
    effect.outlastsCauses = isOverdue && reasons.empty() && !effect.causes.empty();
    addNew(effect.causes, reasons);
}

// --- Outages ---------------------------------------------------------------------------------------------------------

Effect Diagnosis::explainOutage(const Symptom& symptom) const {
    Effect out{symptom, latestFirst(causesOfLostLeadership(symptom))};
    Outage& outage = std::get<Outage>(out.symptom.detail);

    // Writes have stopped with the fault that took the leader's quorum, not only when the servers noticed it.
    if (!out.causes.empty()) {
        const VirtualTime lostAt = m_faults.quorumLostAt(out.causes, outage.voters, symptom.node);
        const VirtualTime lastEnd =
            m_outages.empty() ? VirtualTime{} : std::min(m_outages.back().symptom.end, symptom.start);
        out.symptom.start = std::clamp(lostAt, std::max(symptom.start - m_reactionTime, lastEnd), symptom.start);
    }

    // An election takes moments. If it has taken longer, look for what kept it from succeeding.
    const VirtualTime middle = symptom.start + VirtualTime{periodOf(symptom).length().us / 2};
    std::vector<Cause> blockers = m_faults.during({middle, middle}, [&](const Cause& fault) {
        if (fault.kind == CauseKind::FailedLink)
            return outage.voters.contains(fault.node) && outage.voters.contains(fault.peer);
        return (isExit(fault) || fault.kind == CauseKind::Stalled) && outage.voters.contains(fault.node);
    });

    // Without a connection, real servers send no messages whose loss would show the failed link.
    for (const Cause& failure : m_faults.failedJoinsDuring({middle, middle}))
        if (failure.kind == CauseKind::Unreachable && symptom.citations.empty() && m_settings.coverage.isComplete())
            addNew(blockers, {failure});

    const auto isBrief = [&](const Cause& each) { return !periodOf(symptom).isMostlyWithin(each); };
    removeIncidental(blockers, isBrief, outage.voters);

    // Logs that name only two servers are more likely to lack a third.
    const bool mayLackVoter = !symptom.citations.empty() && outage.voters.size() == 2 && symptom.node;
    outage.lacksQuorum = !mayLackVoter && !blockers.empty() && !m_faults.leavesQuorum(blockers, outage.voters);
    VirtualTime blockedUntil = symptom.start;
    if (outage.lacksQuorum) {
        blockedUntil = m_faults.quorumRestoredAt(blockers, outage.voters);
        addNew(blockers, out.causes);
        removeUnrelated(blockers, outage.voters, {});
        addNew(out.causes, blockers);
    }
    explainDuration(out, blockedUntil, {});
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

    // A leader needs no election connections, so a call that has failed earlier says nothing about its quorum.
    causes = obstaclesOfFollowers(leader, outage.voters, lostAt);
    std::erase_if(causes, [lostAt](const Cause& each) {
        const bool isFailedCall =
            each.kind == CauseKind::PeerUnreachable || (each.kind == CauseKind::FailedLink && !each.error.empty());
        return isFailedCall && each.end < lostAt;
    });

    // A connection that is closed at the end of a link's failure has timed out.
    const std::vector<Cause> obstacles = causes;
    std::erase_if(causes, [&](const Cause& reset) {
        return reset.kind == CauseKind::ConnectionReset && std::ranges::any_of(obstacles, [&](const Cause& link) {
                   return link.kind == CauseKind::FailedLink && joins(link, reset.node, reset.peer) &&
                          !link.end.isNever() && link.start < reset.start &&
                          reset.start <= link.end + m_settings.timeLimits.tick;
               });
    });

    const auto wasOver = [lostAt](const Cause& each) {
        return each.end < lostAt && each.kind != CauseKind::ConnectionReset;
    };
    removeIncidental(causes, wasOver, outage.voters, leader);
    removeUnrelated(causes, outage.voters, leader);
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
    keepIfAny(causes, std::bind_front(&FaultHistory::isDecisive, &m_faults));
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

Effect Diagnosis::explainFailedStart(const Symptom& symptom) const {
    return {symptom, m_faults.during({symptom.start, symptom.start}, [&symptom](const Cause& fault) {
                return fault.isFailedStart && fault.node == symptom.node;
            })};
}

std::optional<Effect> Diagnosis::explainLag(const Symptom& symptom) const {
    const Period period = periodOf(symptom);
    const VirtualTime tick = m_settings.timeLimits.tick;

    // No server serves during an election. Only what remains after it needs an explanation of its own.
    const Effect* outage = nullptr;
    VirtualTime coveredUntil = period.start;
    const std::vector<std::size_t> outages =
        m_outageIndex.overlapping({period.start - m_reactionTime, period.end + tick + ExitReportDelay});
    for (const std::size_t position : outages) {
        const Effect& each = m_outages[position];
        if (!Period{period.start - m_reactionTime, coveredUntil + tick}.overlaps(periodOf(each.symptom))) continue;

        outage = &each;
        coveredUntil = std::max(coveredUntil, periodOf(each.symptom).end + ExitReportDelay);
    }
    if (outage && period.end <= coveredUntil + tick) return std::nullopt;

    // A server also rejoins when its role in the configuration changes.
    Effect out{symptom, causesOfLag(symptom, outage)};
    const bool isRoleChange = !out.causes.empty() && isReconfiguration(out.causes.front());
    if (isRoleChange && period.length() < m_reactionTime) return std::nullopt;

    // A server whose transactions were not recorded only seems to be behind.
    if (out.causes.empty() && isNearGap(symptom) && period.length() < m_reactionTime + m_reactionTime)
        return std::nullopt;

    // No server can join during an outage, which has its own explanation.
    VirtualTime blockedUntil = symptom.start;
    for (const Cause& cause : out.causes)
        blockedUntil = std::max(blockedUntil, cause.end);
    for (const std::size_t position : m_outageIndex.overlapping(period))
        blockedUntil = std::max(blockedUntil, m_outages[position].symptom.end);
    explainDuration(out, blockedUntil, symptom.node);

    // A start or a connection that fails keeps the server away, however briefly it lasts.
    addNew(out.causes, m_faults.during(period, [&symptom](const Cause& fault) {
        const bool isFailedCall = isOnLink(fault) && !fault.error.empty();
        return (fault.isFailedStart && fault.node == symptom.node) ||
               (isFailedCall && (fault.node == symptom.node || fault.peer == symptom.node));
    }));
    return out;
}

/// `outage` is the one with which the lag has begun, or null.
std::vector<Cause> Diagnosis::causesOfLag(const Symptom& symptom, const Effect* outage) const {
    const NodeId server = symptom.node;
    const NodeId leader = symptom.as<Lag>()->leader;
    const Period before{symptom.start - m_reactionTime, symptom.start + ExitReportDelay};

    std::vector<Cause> causes = m_faults.obstaclesOf(server, leader, before);
    std::erase_if(causes, [&](const Cause& each) {
        return isExit(each) && (each.end <= symptom.start || each.start > symptom.end);
    });
    if (outage)
        addNew(causes, m_faults.obstaclesOf(server, outage->symptom.as<Outage>()->nextLeader, periodOf(symptom)));

    keepIfAny(causes, std::bind_front(&FaultHistory::isDecisive, &m_faults));
    keepIfAny(causes, std::not_fn(isSlowDisk));
    std::erase_if(causes, isMuchShorterThanAnyOf(causes));
    if (!causes.empty() && m_faults.isDecisive(causes.front())) return causes;
    if (outage) return outage->causes;

    // A log may not show the leader, but it shows which peers its server could not reach.
    if (!symptom.citations.empty()) {
        return m_faults.during(
            {symptom.start - ExitReportDelay, std::min(periodOf(symptom).end, symptom.start + m_reactionTime)},
            [&](const Cause& fault) {
                const bool isOnItsLink = isOnLink(fault) && (fault.node == server || fault.peer == server);
                const bool isItsCall = fault.kind == CauseKind::PeerUnreachable &&
                                       fault.citations.front().server == server && fault.end >= periodOf(symptom).end;
                return isOnItsLink || isItsCall || isReconfiguration(fault);
            });
    }

    causes = m_faults.during({before.start, symptom.start + m_reactionTime}, [&](const Cause& fault) {
        const bool isShortDelay = hinders(fault, server, leader) && !isExit(fault);
        return isShortDelay || isStallOf(fault, leader) || isReconfiguration(fault);
    });
    keepIfAny(causes, std::bind_front(&FaultHistory::isSevere, &m_faults));
    keepIfAny(causes, std::not_fn(isSlowDisk));
    return causes;
}

// --- Sessions --------------------------------------------------------------------------------------------------------

std::vector<Cause> Diagnosis::causesOfExpiry(const Symptom& symptom) const {
    const Expiry& expiry = *symptom.as<Expiry>();
    const Period timeout = periodOf(symptom);
    if (expiry.isForced) return {causeDuring(CauseKind::ForcedExpiry, timeout)};
    if (!symptom.citations.empty()) return causesOfLoggedExpiry(symptom);

    // Either the session is left over from an earlier run, or its client has given up on a slow handshake.
    if (!symptom.node && expiry.triedServers.empty()) {
        const VirtualTime maxTimeout{m_settings.timeLimits.tick.us * MaxSessionTimeoutTicks};
        const Period before{symptom.end - maxTimeout - m_reactionTime, symptom.end};
        const bool isInherited = expiry.timeout != VirtualTime{};
        const bool hadFaults =
            !m_faults.during(before, [this](const Cause& each) { return m_faults.isSevere(each); }).empty();
        if (hadFaults && !isInherited) return {};
        return {causeDuring(CauseKind::ClientLeft, timeout)};
    }

    // A client pings after a third of its timeout. If a working server has received nothing for half of it, the session
    // would have expired without any fault of the servers.
    const bool wasSilent = 2 * m_faults.workingTime(symptom.node, expiry.silence).us >= timeout.length().us;
    if (wasSilent && expiry.triedServers.empty()) return {causeDuring(CauseKind::ClientSilent, timeout)};

    if (expiry.disconnectedAt.isNever()) return causesOfExpiryWhileConnected(symptom);
    return causesOfExpiryWhileDisconnected(symptom);
}

std::vector<Cause> Diagnosis::causesOfExpiryWhileConnected(const Symptom& symptom) const {
    const Expiry& expiry = *symptom.as<Expiry>();
    const Period timeout = periodOf(symptom);

    // Pings flow past a slow disk, until the client gives up on a write and must resume its session.
    std::vector<Cause> causes = obstaclesOfSession(symptom, symptom.node);
    std::erase_if(causes, isSlowDisk);
    if (!causes.empty()) return causes;

    // The server closes the connection when it applies the expiry. Only that shows what it had received.
    const bool wasHeard = expiry.silence.end != VirtualTime{};
    const bool mayHaveBeenHeard =
        !m_faults.obstaclesOf(symptom.node, expiry.leader, {timeout.end, timeout.end}).empty();
    if (wasHeard || mayHaveBeenHeard) return {};
    return {causeDuring(CauseKind::ClientSilent, timeout)};
}

std::vector<Cause> Diagnosis::causesOfExpiryWhileDisconnected(const Symptom& symptom) const {
    const Expiry& expiry = *symptom.as<Expiry>();
    const Period timeout = periodOf(symptom);
    const Period absence{std::max(expiry.disconnectedAt, timeout.start), timeout.end};
    const Cause client = causeDuring(expiry.returnedAt.isNever() ? CauseKind::ClientLeft : CauseKind::ClientLate,
                                     {expiry.disconnectedAt, timeout.end});

    // A client gives up on a server after two thirds of its timeout. A working server records each attempt to return.
    const bool hasTried = !expiry.triedServers.empty();
    const bool hasGivenUp =
        2 * expiry.waitingTime.us >= timeout.length().us ||
        2 * m_faults.workingTime(symptom.node, {timeout.start, absence.start}).us < (absence.start - timeout.start).us;
    const Period wholeAbsence{std::min(expiry.disconnectedAt, timeout.end), timeout.end};
    const VirtualTime downtime = wholeAbsence.length() - m_faults.workingTime(symptom.node, wholeAbsence);
    const bool wasTurnedAway =
        expiry.wasDisconnectedByServer && (2 * m_faults.workingTime(symptom.node, absence).us < timeout.length().us ||
                                           2 * downtime.us >= timeout.length().us);
    if (!hasTried && !hasGivenUp && !wasTurnedAway) return {client};

    // The exit of a server closes its connections, and a healthy client then moves on at once.
    const auto hasExited = [&](const Cause& each) {
        return isExit(each) && each.node == symptom.node && each.start >= timeout.start;
    };
    if (!hasTried && !hasGivenUp && !m_faults.during({absence.start, absence.start}, hasExited).empty()) {
        // The timeout starts after the last ping that the leader knows of, and the next one was due a third later.
        const Period connected{timeout.start, absence.start};
        const bool hasMissedPing =
            3 * (m_faults.workingTime(symptom.node, connected) - m_settings.timeLimits.tick).us > timeout.length().us;
        const bool wasCutOff =
            !m_faults
                 .during(connected,
                         [&](const Cause& each) {
                             return joins(each, symptom.node, expiry.leader) && m_faults.isSevere(each);
                         })
                 .empty();
        if (hasMissedPing && !wasCutOff) return {causeDuring(CauseKind::ClientSilent, timeout)};
        if (expiry.knowsOtherServers && !wasCutOff) return {client};
    }

    std::vector<Cause> causes;
    for (const NodeId server : hasTried ? expiry.triedServers.nodes() : std::vector{symptom.node})
        addNew(causes, obstaclesOfSession(symptom, server));

    // After its fault, the server may have needed time to rejoin.
    const Effect* lag = lagDuring(symptom.node, timeout);
    if (causes.empty() && lag) causes = lag->causes;

    // Resuming a session can need a commit.
    if (causes.empty()) {
        causes = m_faults.during(
            timeout, [&](const Cause& each) { return m_faults.isSevere(each) && timeout.isMostlyWithin(each); });
        removeIncidental(causes, isSlowDisk, m_settings.membership.voters, expiry.leader);
        if (m_faults.leavesQuorum(causes, m_settings.membership.voters, expiry.leader)) causes.clear();
        keepIfAny(causes, [&](const Cause& each) { return hinders(each, symptom.node, expiry.leader); });
    }

    // The client had time to come back, but would not have had to without the fault that dropped it.
    const bool isBlocked = !causes.empty();
    if (!isBlocked && expiry.wasDisconnectedByServer) {
        const Period disconnection{expiry.disconnectedAt, expiry.disconnectedAt + VirtualTime{1}};
        const Effect* drop = lagDuring(symptom.node, disconnection);
        if (!drop) drop = outageDuring(disconnection);
        if (drop) causes = drop->causes;
    }

    const bool keptTrying = hasTried && 2 * (timeout.end - expiry.lastAttemptAt).us < timeout.length().us;
    const bool isClientsPart = !keptTrying && (!isBlocked || (!hasTried && expiry.wasDisconnectedByServer));
    if (isClientsPart && !(hasGivenUp && causes.empty())) causes.push_back(client);
    return causes;
}

std::vector<Cause> Diagnosis::causesOfDisruption(const Symptom& symptom, const Effect* expiry) const {
    const Disruption& disruption = *symptom.as<Disruption>();
    const Holding& holding = disruption.mainHolding();
    const Period loss{holding.lostAt, holding.lostAt};
    if (holding.end == Claim::End::Expired) return expiry ? expiry->causes : std::vector<Cause>();
    if (holding.end == Claim::End::Deleted) return {causeDuring(CauseKind::ZnodeDeleted, loss)};
    if (!disruption.disconnectedAt.isNever()) return causesOfDisconnect(symptom);
    return {causeDuring(disruption.hasShutDownAfter(holding) ? CauseKind::SessionClosed : CauseKind::Resigned, loss)};
}

std::vector<Cause> Diagnosis::causesOfDisconnect(const Symptom& symptom) const {
    const Disruption& disruption = *symptom.as<Disruption>();
    const VirtualTime at = disruption.disconnectedAt;

    std::vector<Cause> causes;
    if (disruption.wasDisconnectedByServer && disruption.closeReason.phrase != Phrase::ClosedByCommand) {
        const Period moment{at, at + SimultaneousFaults};
        causes = m_faults.during({at, at + ExitReportDelay},
                                 [&](const Cause& each) { return isExit(each) && each.node == symptom.node; });
        const Effect* drop = outageDuring(moment);
        if (!drop) drop = lagDuring(symptom.node, moment);
        if (causes.empty() && drop) causes = drop->causes;
    } else {
        // A client gives up on a server after two thirds of its timeout.
        const Period wait{at - VirtualTime{disruption.timeout.us / 2}, at};
        causes = m_faults.during(
            wait, [&](const Cause& each) { return isStallOf(each, symptom.node) && wait.isMostlyWithin(each); });
    }

    if (causes.empty()) causes.push_back(causeDuring(CauseKind::ConnectionClosed, {at, at}));
    return causes;
}

std::vector<Cause> Diagnosis::obstaclesOfSession(const Symptom& symptom, NodeId server) const {
    const NodeId leader = symptom.as<Expiry>()->leader;
    const Period timeout = periodOf(symptom);

    // A fault must cover half of the timeout, and hold messages up for as long, or until the server leaves the
    // ensemble.
    const VirtualTime minDelay{std::min(timeout.length(), m_settings.timeLimits.syncTimeout()).us / 2};
    return m_faults.during(timeout, [&](const Cause& fault) {
        const bool isLargeEnough =
            fault.longest == VirtualTime{} ? m_faults.isSevere(fault) : fault.longest >= minDelay;
        return (hinders(fault, server, leader) || isStallOf(fault, leader)) && isLargeEnough &&
               timeout.isMostlyWithin(fault);
    });
}

/// Logs do not show which server a client was connected to, or when that server last heard from it.
std::vector<Cause> Diagnosis::causesOfLoggedExpiry(const Symptom& symptom) const {
    const Expiry& expiry = *symptom.as<Expiry>();
    const Period timeout = periodOf(symptom);
    if (timeout.length() == VirtualTime{}) return {};

    // A new leader gives every session its whole timeout again.
    const VirtualTime tick = m_settings.timeLimits.tick;
    const Period beginning{timeout.start - tick - tick, timeout.end};
    const Effect* outage = outageDuring(beginning);
    const VirtualTime earliest = outage ? outage->symptom.start - m_reactionTime : beginning.start - m_reactionTime;
    const std::vector<Cause> faults = m_faults.during(beginning, [&](const Cause& fault) {
        const bool isLargeEnough =
            isSlowDisk(fault) ? 2 * fault.longest.us >= timeout.length().us : m_faults.isSevere(fault);
        return isLargeEnough && (fault.start >= earliest || fault.node == symptom.node);
    });

    std::vector<Cause> causes = faults;
    std::erase_if(causes, [&](const Cause& fault) {
        const bool stopsLeader = fault.node == expiry.leader && (isSlowDisk(fault) || fault.kind == CauseKind::Stalled);
        return !stopsLeader && fault.node != symptom.node && fault.peer != symptom.node;
    });

    // A client that has closed a working connection was not kept away by a later fault.
    const auto isAfterDeparture = [&expiry](const Cause& fault) { return fault.start > expiry.disconnectedAt; };
    const bool hasLeft = !expiry.disconnectedAt.isNever() && !outage && std::ranges::all_of(causes, isAfterDeparture);
    if (hasLeft && causes.empty()) {
        const CauseKind kind = expiry.returnedAt.isNever() ? CauseKind::ClientLeft : CauseKind::ClientLate;
        return {causeDuring(kind, {expiry.disconnectedAt, timeout.end})};
    }
    if (hasLeft) return {};
    if (!causes.empty()) return causes;

    for (const std::size_t position : m_lagIndex.overlapping(beginning))
        if (m_lags[position].symptom.node == symptom.node) return m_lags[position].causes;
    if (outage) return outage->causes;

    const bool wereServersWell = faults.empty() && m_lagIndex.overlapping(beginning).empty();
    if (!wereServersWell || !expiry.areServersObserved) return {};
    return {causeDuring(CauseKind::ClientSilent, timeout)};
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
    // A request waits for a link or a disk at most this often. A delay that has not ended may have doubled since its
    // last report.
    constexpr std::int64_t MaxWaits = 4;
    const Period period{step.start, step.end};
    return m_faults.during(period, [&](const Cause& fault) {
        const std::int64_t growth = fault.end.isNever() && fault.kind != CauseKind::Distance ? 2 : 1;
        if (isDelay(fault) && growth * MaxWaits * fault.longest.us < step.duration().us) return false;
        return isRelevant(fault) && period.isMostlyWithin(fault);
    });
}

std::vector<Cause> Diagnosis::causesOfStep(const PathStep& step, const SlowRequests& slow) const {
    if (step.kind == StepKind::Message) return causesOfMessage(step, slow);
    if (step.kind != StepKind::Fsync) return causesOfWait(step, slow);

    // A write needs only a quorum of the disks, so it waits for one only if others are slow as well, or are missing.
    std::vector<Cause> disks = faultsInStep(step, isSlowDisk);
    const auto awaited = std::ranges::find(disks, step.node, &Cause::node);
    if (awaited == disks.end()) return {};

    // The faster disks have completed their part of the quorum before. Long fsyncs vary more.
    std::erase_if(disks, [longest = awaited->longest](const Cause& each) {
        const std::int64_t minPercent = each.longest < MinLaggingFsync ? 90 : 70;
        return 100 * each.longest.us < minPercent * longest.us;
    });
    return disks;
}

std::vector<Cause> Diagnosis::causesOfMessage(const PathStep& step, const SlowRequests& slow) const {
    std::vector<Cause> causes =
        faultsInStep(step, [&](const Cause& fault) { return joins(fault, step.node, step.receiver); });
    const auto isNegligible = [&step](const Cause& each) {
        return each.kind == CauseKind::Distance && 2 * each.longest.us < step.duration().us;
    };
    std::erase_if(causes, isNegligible);
    if (causes.empty()) return causes;

    // The longest message is only one of several. The leader's other links matter if a quorum needs one of them.
    const VirtualTime delay = std::max(step.duration(), causes.front().longest);
    const Period request{slow.slowest.receivedAt, slow.slowest.endTime()};
    const std::vector<Cause> links = m_faults.during(request, [&](const Cause& fault) {
        const bool isOfLeader = isOnLink(fault) && (fault.node == slow.leader || fault.peer == slow.leader);
        return isOfLeader && !fault.alternative && 2 * fault.longest.us >= delay.us && request.isMostlyWithin(fault);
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

    const NodeSet voters = m_settings.membership.voters;
    std::vector<Cause> ofQuorum =
        find([&](const Cause& fault) { return !isOnLink(fault) || fault.node == leader || fault.peer == leader; });
    removeIncidental(ofQuorum, isExit, voters, leader);
    removeIncidental(ofQuorum, isSlowDisk, voters, leader);

    // The quorum matters only if the request has got that far.
    const bool hasGotThere = std::ranges::all_of(causes, isMuchShorterThanAnyOf(ofQuorum));
    if (hasGotThere && !m_faults.leavesQuorum(ofQuorum, voters, leader)) return ofQuorum;

    std::erase_if(causes, isMuchShorterThanAnyOf(causes));
    if (!causes.empty()) return causes;

    return find(
        [&](const Cause& fault) { return isSlowDisk(fault) && (fault.node == step.node || fault.node == server); });
}

}  // namespace qs::analysis
