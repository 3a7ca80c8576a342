#include "engine/analysis/incidents/ensemble_monitor.h"

#include <algorithm>

#include "engine/analysis/leadership.h"
#include "engine/base/phrases.h"

namespace qs::analysis {

namespace {

/// A member is behind if it lacks a transaction that another has applied this long ago.
constexpr VirtualTime MaxLag = VirtualTime::ofMs(1000);
/// The time for the processes to start, in addition to two attempts to elect a leader. Java needs the longer one.
constexpr VirtualTime ProcessStartTime = VirtualTime::ofMs(2000);
constexpr VirtualTime InferredProcessStartTime = VirtualTime::ofMs(30'000);

/// Orders leaders by age. Two Multi-Paxos proposers can use the same round, and then the higher ID wins.
std::uint64_t rankOf(NodeId node, std::uint32_t term) {
    return std::uint64_t{term} << 8U | node.toByte();
}

CatchUp catchUpOf(trace::SyncMode mode) {
    switch (mode) {
        case trace::SyncMode::Diff:
            return CatchUp::Diff;
        case trace::SyncMode::Trunc:
            return CatchUp::Trunc;
        case trace::SyncMode::Snap:
            break;
    }
    return CatchUp::Snapshot;
}

}  // namespace

EnsembleMonitor::EnsembleMonitor(const trace::EnsembleSettings& settings, ProcessMonitor& processes, SymptomSink& sink)
    : m_settings(settings), m_processes(processes), m_sink(sink), m_membership(settings.membership) {}

void EnsembleMonitor::restore(const trace::Record& record, TableView tables) {
    m_membership.apply(record);
    updateMember(record, tables);
}

void EnsembleMonitor::begin(const trace::Checkpoint& checkpoint) {
    m_startTime = checkpoint.time;
    for (const auto& [node, log] : checkpoint.logs) {
        m_members[node.toByte()].applied = log.lastAppliedZxid;
        m_highestApplied = std::max(m_highestApplied, log.lastAppliedZxid);
    }
    updateLeader(checkpoint.time);
    for (const NodeId node : m_membership.allServers().nodes())
        updateHeldRole(node, checkpoint.time);
}

trace::EventTypeSet EnsembleMonitor::eventTypes() {
    using namespace trace;
    return EventTypeSet::of<Applied, MessageReceived, SyncChosen, RoleChanged, ServingStarted, ServingStopped,
                            NodeKilled, Notice, DiskLost>() |
           MembershipTracker::eventTypes();
}

void EnsembleMonitor::apply(const trace::Record& record, TableView tables) {
    if (const auto* applied = trace::as<trace::Applied>(record)) {
        Member& member = m_members[record.node.toByte()];
        member.applied = applied->zxid;
        if (member.isServing) m_highestApplied = std::max(m_highestApplied, applied->zxid);
        return;
    }

    if (const auto* received = trace::as<trace::MessageReceived>(record)) {
        Member& member = m_members[record.node.toByte()];
        if (member.lag && typeOf(received->kind).carriesSnapshot) member.rejoin = {.catchUp = CatchUp::Snapshot};
        return;
    }

    if (const auto* notice = trace::as<trace::Notice>(record); notice && record.node) {
        const Text& text = tables.text(notice->text);
        if (text.phrase == Phrase::EpochMissingAckedWrite) {
            const DataLoss loss{parseZxid(text.parts.back().english).value_or(Zxid{})};
            m_sink.report({.node = record.node, .start = record.at, .end = record.at, .detail = loss});
            m_highestApplied = m_members[record.node.toByte()].applied;
        }
    }

    // Servers that have lost their files count their epochs from the beginning again.
    if (trace::as<trace::DiskLost>(record)) m_highestRank = 0;

    if (const auto* sync = trace::as<trace::SyncChosen>(record))
        m_members[sync->learner.toByte()].rejoin = {.catchUp = catchUpOf(sync->mode), .missedTxns = sync->replayed};
    if (trace::MembershipTracker::isRelevant(record)) updateMembership(record);
    if (!updateMember(record, tables)) return;

    updateLeader(record.at);
    updateHeldRole(record.node, record.at);
    updateLag(record.node, record.at);
}

bool EnsembleMonitor::updateMember(const trace::Record& record, TableView tables) {
    Member& member = m_members[record.node.toByte()];
    if (const auto* role = trace::as<trace::RoleChanged>(record)) {
        member.role = role->role;
        member.leader = role->leader;
        member.term = role->epoch.value;
    } else if (const auto* serving = trace::as<trace::ServingStarted>(record)) {
        member.isServing = member.hasServed = true;
        member.applied = serving->zxid;
    } else if (trace::as<trace::ServingStopped>(record)) {
        member.isServing = false;
    } else if (trace::as<trace::NodeKilled>(record)) {
        member.isServing = false;
        member.role = trace::Role::Down;
    } else if (const auto* notice = trace::as<trace::Notice>(record)) {
        if (tables.text(notice->text).phrase != Phrase::CounterExhausted || record.node != m_lastLeader) return false;

        m_isEpochExhausted = true;
        if (m_outage) std::get<Outage>(m_outage->detail).isEpochExhausted = true;
    } else {
        return false;
    }
    return true;
}

void EnsembleMonitor::updateMembership(const trace::Record& record) {
    const Membership before = m_membership.committed();
    m_membership.apply(record);

    const Membership& members = m_membership.committed();
    if (members.voters == before.voters && members.observers == before.observers) return;

    const NodeSet removed = before.allMembers().without(members.allMembers());
    m_sink.report({.start = record.at, .end = record.at, .detail = Reconfiguration{removed}});
    for (const NodeId node : removed.nodes())
        updateLag(node, record.at);
}

// --- The leader ------------------------------------------------------------------------------------------------------

/// A stalled leader keeps its role, but the others give up on it after syncLimit.
NodeId EnsembleMonitor::servingLeader(VirtualTime now) const {
    NewestLeader newest;
    for (const NodeId node : m_membership.allServers().nodes()) {
        const Member& member = m_members[node.toByte()];
        const bool isStalled = m_processes.stallTime(node, now) > m_settings.timeLimits.syncTimeout();
        const bool isDeposed = rankOf(node, member.term) < m_highestRank;
        if (isServingLeader(member.role, member.isServing) && !isStalled && !isDeposed)
            newest.add(node, rankOf(node, member.term));
    }
    return newest.node();
}

void EnsembleMonitor::updateLeader(VirtualTime now) {
    const NodeId leader = servingLeader(now);
    if (leader == m_leader) return;

    if (m_leader) {
        const Outage outage{.voters = m_membership.committed().voters, .isEpochExhausted = m_isEpochExhausted};
        m_sink.begin(m_outage, m_leader, now, outage);
    }
    m_leader = leader;
    if (!leader) return;

    if (m_outage) std::get<Outage>(m_outage->detail).nextLeader = leader;
    m_sink.finish(m_outage, now);
    m_lastLeader = leader;
    m_highestRank = rankOf(leader, m_members[leader.toByte()].term);
    m_isEpochExhausted = false;
}

// --- The members -----------------------------------------------------------------------------------------------------

void EnsembleMonitor::updateHeldRole(NodeId node, VirtualTime now) {
    Member& member = m_members[node.toByte()];
    const bool isRunning = member.role != trace::Role::Down;
    const HeldRole heldRole = member.isServing ? HeldRole{member.role, member.leader} : HeldRole{};
    if (isRunning && member.heldRole && *member.heldRole->as<HeldRole>() == heldRole) return;

    m_sink.finish(member.heldRole, now);
    if (isRunning) m_sink.begin(member.heldRole, node, now, heldRole);
}

std::optional<VirtualTime> EnsembleMonitor::behindSince(NodeId node, VirtualTime now) const {
    const Member& member = m_members[node.toByte()];
    if (!m_membership.committed().allMembers().contains(node)) return std::nullopt;

    if (!member.isServing && member.hasServed) return now;
    if (!member.isServing) return m_isStartingUp ? std::nullopt : std::optional(m_startTime);

    const VirtualTime stallTime = m_processes.stallTime(node, now);
    if (stallTime >= MaxLag) return now - stallTime;

    // During a gap, the member's transactions are not recorded.
    const bool isComparable =
        !m_progress.empty() && now - m_progress.front().at >= MaxLag && !m_processes.isInGap(node);
    if (isComparable && member.applied < m_progress.front().zxid) return m_progress.front().at;
    return std::nullopt;
}

void EnsembleMonitor::updateLag(NodeId node, VirtualTime now) {
    Member& member = m_members[node.toByte()];
    const std::optional<VirtualTime> since = behindSince(node, now);
    if (since && !member.lag) {
        member.rejoin = {.catchUp = CatchUp::Backlog};
        m_sink.begin(member.lag, node, *since, Lag{m_lastLeader});
    }
    if (!member.lag) return;

    const bool rejoinsLog = !member.isServing && traitsOf(m_settings.protocol).hasRequestLog;
    if (rejoinsLog && member.rejoin.catchUp != CatchUp::Snapshot) {
        const std::uint64_t missed = m_highestApplied.value - std::min(m_highestApplied, member.applied).value;
        member.rejoin = {.catchUp = CatchUp::Entries, .missedTxns = std::max(member.rejoin.missedTxns, missed)};
    }
    if (since) return;

    if (member.isServing) {
        Lag& lag = std::get<Lag>(member.lag->detail);
        lag.catchUp = member.rejoin.catchUp;
        lag.missedTxns = member.rejoin.missedTxns;
    }
    m_sink.finish(member.lag, now);
}

void EnsembleMonitor::check(VirtualTime now) {
    const bool isOwnServer = m_settings.coverage.isComplete();
    const VirtualTime electionTime = m_settings.timeLimits.initTimeout();
    const VirtualTime startupTime =
        (isOwnServer ? ProcessStartTime : InferredProcessStartTime) + electionTime + electionTime;
    if (m_isStartingUp && now - m_startTime > startupTime) {
        m_isStartingUp = false;
        m_processes.reportMissing(m_membership.committed().allMembers(), m_startTime);
        if (!m_lastLeader) m_sink.begin(m_outage, {}, m_startTime, Outage{.voters = m_membership.committed().voters});
    }

    m_progress.push_back({now, m_highestApplied});
    while (m_progress.size() > 1 && now - m_progress[1].at >= MaxLag)
        m_progress.pop_front();

    updateLeader(now);
    for (const NodeId node : m_membership.allServers().nodes())
        updateLag(node, now);
}

}  // namespace qs::analysis
