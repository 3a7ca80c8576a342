#include "engine/protocols/raft/peer.h"

#include <utility>

#include "engine/base/mutant.h"
#include "engine/base/overload.h"

namespace qs::raft {

using trace::Phase;
using trace::Role;

namespace {

bool hasPreVote(const Config& config) {
    return config.variant != ProtocolVariant::BasicRaft && config.variant != ProtocolVariant::NoPreVote &&
           !QS_MUTANT(RaftSkipsPreVote);
}

bool hasCheckQuorum(const Config& config) {
    return config.variant != ProtocolVariant::BasicRaft && config.variant != ProtocolVariant::NoCheckQuorum &&
           !QS_MUTANT(RaftSkipsCheckQuorum);
}

}  // namespace

Peer::Peer(const Config& config, const DurableState& durable)
    : m_config(config),
      m_rng(config.randomSeed),
      m_currentTerm(durable.vote.currentTerm),
      m_votedFor(QS_MUTANT(RaftForgetsVote) ? NodeId() : durable.vote.votedFor),
      m_log(durable.log),
      m_savedVote(durable.vote),
      m_state(durable.snapshot),
      m_clients(config, durable.vote.boot) {}

Role Peer::role() const {
    if (m_leader) return Role::Leading;
    return !m_leaderId ? Role::Looking : m_config.isVoter() ? Role::Following : Role::Observing;
}

DurableState Peer::checkpoint() const {
    DurableState out{m_state, m_savedVote, m_log};
    out.log.compact(m_state);
    return out;
}

void Peer::start(const Step& step) {
    step.emitEvent(trace::TreeReset{{}, m_state.tree.lastZxid()}, m_state.lastTxn);
    resetElectionTimer(step, m_config.isProduction);
    onHeartbeatTimer(step);
    afterStep(step);
}

void Peer::step(const Input& input, const Step& step) {
    // CheckQuorum. A leader that can send but not receive would keep its followers from electing another one.
    // (dissertation 6.2)
    if (m_leader && hasCheckQuorum(m_config) && step.now - m_leader->quorumContact() >= m_config.syncTimeout)
        forgetLeader(step);
    const overload handle{
        [&](const Received& m) { std::visit([&](const auto& each) { on(m.from, each, step); }, m.message); },
        [&](const protocols::TimerFired& e) {
            e.timer == TimerKind::Election ? onElectionTimeout(step) : onHeartbeatTimer(step);
        },
        [&](const protocols::Persisted& e) { onPersisted(e.id, step); },
        [&](const protocols::ConnectionUp& e) { onConnectionChanged(e.peer, true, step); },
        [&](const protocols::ConnectionDown& e) { onConnectionChanged(e.peer, false, step); },
    };
    std::visit(handle, input);
    afterStep(step);
}

void Peer::afterStep(const Step& step) {
    const auto hasWon = [this](Phase phase) {
        return m_phase == phase && m_config.membership.isQuorum(m_votesGranted);
    };
    if (hasWon(Phase::PreCandidate)) startElection(Phase::Candidate, step);
    // A candidate's own vote counts only once it is durable, like any other.
    if (hasWon(Phase::Candidate) && m_durablePersistId >= m_votePersistId) becomeLeader(step);
    if (m_leader) {
        m_leader->onPersisted(m_durablePersistId);
        commitUpTo(m_leader->findCommitIndex(m_log), step);
        m_lastContact = hasCheckQuorum(m_config) ? m_leader->quorumContact() : step.now;
    }
    const bool isEstablished = m_leaderId && lastIncludedTerm(m_state) == m_currentTerm;
    if (m_phase == Phase::Elected && isEstablished) {
        m_phase = Phase::Replication;
        m_leader->requests().start(m_config.membership, m_state);
        step.out.push_back(LeadershipChanged{true});
    }
    QS_CHECK_PROTOCOL(m_leader.has_value() == (m_leaderId == m_config.self));
    QS_CHECK_PROTOCOL(m_log.baseIndex() <= commitIndex());
    traceRole(step);
    m_clients.dropExecuted(m_state);
    saveVote(step);
    forwardRequests(step);
    discardOldEntries(step.now);
    const bool isReady = isEstablished && commitIndex() >= m_leaderCommit && m_durablePersistId >= m_votePersistId;
    m_clients.updateServing(m_lastContact && step.now - *m_lastContact < m_config.syncTimeout, isReady, m_state, step);
}

void Peer::traceRole(const Step& step) {
    const trace::RoleChanged current{role(), m_phase, m_leaderId, Epoch{m_currentTerm}, m_state.tree.lastZxid()};
    const auto key = [](const trace::RoleChanged& e) { return std::tuple(e.phase, e.leader, e.epoch); };
    if (key(current) != key(std::exchange(m_tracedRole, current))) step.emitEvent(current);
}

// --- All servers ---------------------------------------------------------------------------------------------------

/// Saves the term, the vote and the boot number if they have changed. Returns the ID of the last disk write, for which
/// a reply must wait. Its receiver relies on the vote or the entries, so they must survive a crash. (figure 2; R-06)
std::uint64_t Peer::saveVote(const Step& step) {
    const SaveVote current{m_currentTerm, m_votedFor, lastRequestId().boot};
    if (std::exchange(m_savedVote, current) != current)
        step.out.push_back(Persist{m_votePersistId = ++m_lastPersistId, current});
    return m_lastPersistId;
}

/// The election timeout counts from when a vote is sent. Two slow disks would otherwise never fit into it.
void Peer::onPersisted(std::uint64_t id, const Step& step) {
    const bool hasSavedVote = std::exchange(m_durablePersistId, id) < m_votePersistId && id >= m_votePersistId;
    if (hasSavedVote && m_votedFor && !m_leaderId && step.now - m_electionTimerSetAt > m_config.reorderingMargin())
        resetElectionTimer(step);
}

void Peer::append(const EntryPtr& entry, const Step& step) {
    step.out.push_back(
        Persist{++m_lastPersistId, SaveEntry{m_log.lastIndex() + 1, m_log.lastTerm(), commitIndex(), entry}});
    m_log.append(entry);
}

void Peer::commitUpTo(Index index, const Step& step) {
    while (commitIndex() < index) {
        const EntryPtr& entry = m_log.at(commitIndex() + 1);
        Execution result = execute(m_state, *entry);
        step.emitExecuted(*entry, result, m_state, m_leader ? m_leader->holdersOf(commitIndex()) : NodeSet());
        if (m_clients.isServing()) step.out.push_back(Executed{entry, std::move(result), m_state.tree});
    }
}

/// Keeps the latest applied entries, and those that a follower is about to need, as far as the memory limit allows.
void Peer::discardOldEntries(VirtualTime now) {
    constexpr std::size_t MaxLogBytes = std::size_t{64} << 20U;
    const Index applied = std::min(commitIndex(), m_log.lastIndex());
    Index unneeded = applied - std::min<Index>(applied, m_config.retainedEntryCount);
    if (m_leader) unneeded = std::min(unneeded, m_leader->replicatedIndex(now));
    while (m_log.baseIndex() < (m_log.bytes() > MaxLogBytes ? applied : unneeded))
        m_log.discardFirst();
}

/// A higher term makes any server a follower, because another leader may have been elected in it. (5.1)
void Peer::observeTerm(Term term, const Step& step) {
    if (term <= m_currentTerm) return;
    m_currentTerm = term;
    m_votedFor = {};
    forgetLeader(step);
}

/// Becomes a follower that knows no leader. A running election timer is not reset, or a candidate that cannot win would
/// keep the others from ever starting an election.
void Peer::forgetLeader(const Step& step) {
    if (m_leader) resetElectionTimer(step);
    if (m_leader && m_phase == Phase::Replication) step.out.push_back(LeadershipChanged{false});
    m_leader.reset();
    m_leaderId = {};
    m_leaderCommit = 0;
    m_phase = Phase::Waiting;
    m_votesPending = {};
    m_clients.forwarder().restart();
}

/// The timeout is random, so that one node usually asks for votes before the others time out. (5.2)
void Peer::resetElectionTimer(const Step& step, bool isLeaderGone) {
    const std::int64_t min = m_config.electionTimeout().us;
    const VirtualTime timeout{isLeaderGone ? m_rng.uniformBetween(0, m_config.heartbeatInterval().us / 2)
                                           : m_rng.uniformBetween(min, min * 3 / 2)};
    const bool isAlone = m_config.membership.voters == NodeSet::of(m_config.self) && m_phase == Phase::Waiting;
    m_electionTimerSetAt = step.now;
    // The trace has the new deadline only if the timer is not running.
    step.out.push_back(protocols::CancelTimer{TimerKind::Election});
    step.out.push_back(protocols::SetTimer{TimerKind::Election, isAlone ? VirtualTime{} : timeout});
}

void Peer::onHeartbeatTimer(const Step& step) {
    step.out.push_back(protocols::SetTimer{TimerKind::Heartbeat, m_config.heartbeatInterval()});
    if (m_leader) m_leader->sendHeartbeats(m_log, commitIndex(), step);
    const bool isPreVote = m_phase == Phase::PreCandidate;
    for (const NodeId voter : m_votesPending.nodes())
        step.send(voter,
                  RequestVote{m_currentTerm + (isPreVote ? 1 : 0), m_log.lastIndex(), m_log.lastTerm(), isPreVote},
                  saveVote(step));
}

/// A server process does not wait for the election timeout when it sees that the leader has exited, or that a quorum
/// may have become available. If it is mistaken, its pre-vote fails.
void Peer::onConnectionChanged(NodeId peer, bool isUp, const Step& step) {
    if (m_leader) return m_leader->onConnectionChanged(peer, isUp);
    if (!m_config.isProduction || (isUp ? m_leaderId || m_phase == Phase::Candidate : peer != m_leaderId)) return;
    if (!isUp) forgetLeader(step);
    resetElectionTimer(step, true);
}

// --- Elections -----------------------------------------------------------------------------------------------------

void Peer::onElectionTimeout(const Step& step) {
    // The requests of this candidate are still waiting for its disk.
    if (m_phase == Phase::Candidate && m_durablePersistId < m_votePersistId) return resetElectionTimer(step);
    forgetLeader(step);
    if (!m_config.isVoter() || m_config.membership.weightOf(m_config.self) == 0 || m_currentTerm == UINT32_MAX) return;
    // PreVote. A node that cannot win would otherwise raise its term, and so depose a working leader.
    // (dissertation 9.6)
    startElection(hasPreVote(m_config) ? Phase::PreCandidate : Phase::Candidate, step);
}

void Peer::startElection(Phase phase, const Step& step) {
    m_phase = phase;
    if (phase == Phase::Candidate) {
        ++m_currentTerm;
        m_votedFor = m_config.self;
        saveVote(step);
    }
    m_votesGranted = NodeSet::of(m_config.self);
    m_votesPending = m_config.membership.voters.without(m_votesGranted);
    traceRole(step);
    resetElectionTimer(step);
    onHeartbeatTimer(step);
}

/// Returns an empty text if the candidate may have this peer's vote.
Text Peer::reasonToDeny(NodeId candidate, const RequestVote& m) const {
    if (m.term < m_currentTerm || (m.isPreVote && m.term == m_currentTerm))
        return makeText<Phrase::AlreadyInTerm>(m_currentTerm);
    // Any two quorums share a voter, so one vote per term means one leader per term. (5.2; R-01)
    if (!m.isPreVote && m_votedFor && m_votedFor != candidate && !QS_MUTANT(RaftVotesTwice))
        return makeText<Phrase::AlreadyVoted>(m_votedFor, m_currentTerm);
    // Every quorum has a voter with all committed entries, and a log that is as up to date has them too. The length
    // alone does not show that, because a deposed leader can have any number of entries. (5.4.1; R-04)
    if (m.lastLogTerm != m_log.lastTerm() && !QS_MUTANT(RaftVotesByLength))
        return m.lastLogTerm > m_log.lastTerm() ? Text()
                                                : makeText<Phrase::LogIsOlder>(m.lastLogTerm, m_log.lastTerm());
    return m.lastLogIndex >= m_log.lastIndex() ? Text()
                                               : makeText<Phrase::LogIsShorter>(m.lastLogIndex, m_log.lastIndex());
}

void Peer::on(NodeId from, const RequestVote& m, const Step& step) {
    // A node that hears its leader neither votes nor adopts the term. It can rely on CheckQuorum to silence a leader
    // that is of no use. (dissertation 4.2.3)
    const bool hearsLeader = m_leader || (m_leaderId && step.now - m_leaderHeardAt < m_config.electionTimeout());
    const bool isLoyal = hearsLeader && (m.isPreVote || hasCheckQuorum(m_config));
    if (!isLoyal && !m.isPreVote) observeTerm(m.term, step);
    const Text reason = !isLoyal   ? reasonToDeny(from, m)
                        : m_leader ? makeText<Phrase::StillLeads>(m_currentTerm)
                                   : makeText<Phrase::HearsLeader>(m_leaderId);
    if (reason.empty() && !m.isPreVote) {
        m_votedFor = from;
        if (m_phase == Phase::PreCandidate) forgetLeader(step);
        resetElectionTimer(step);
    }
    traceRole(step);
    const RequestVoteReply reply{reason.empty() ? m.term : m_currentTerm, reason.empty(), m.isPreVote, reason};
    step.send(from, reply, QS_MUTANT(RaftVotesEarly) ? 0 : saveVote(step));
}

void Peer::on(NodeId from, const RequestVoteReply& m, const Step& step) {
    const bool isForNextTerm = m.isPreVote && m.voteGranted;
    if (!isForNextTerm) observeTerm(m.term, step);
    if (m_phase != (m.isPreVote ? Phase::PreCandidate : Phase::Candidate)) return;
    // A voter of an earlier term may have voted for another candidate in this one. (5.1; R-01)
    if (m.term != m_currentTerm + (isForNextTerm ? 1 : 0) && !QS_MUTANT(RaftCountsOldVotes)) return;
    m_votesPending.erase(from);
    if (m.voteGranted) m_votesGranted.insert(from);
}

// --- Leaders -------------------------------------------------------------------------------------------------------

void Peer::becomeLeader(const Step& step) {
    // The leader keeps its whole log, because a predecessor may have committed any part of it.
    if (QS_MUTANT(RaftLeaderDropsEntries)) m_log.truncateFrom(commitIndex() + 1);
    m_phase = Phase::Elected;
    m_leaderId = m_config.self;
    m_votesPending = {};
    m_leader.emplace(m_config, m_currentTerm, m_log, step.now);
    step.out.push_back(protocols::CancelTimer{TimerKind::Election});
    traceRole(step);
    // Only an entry of this term can commit those of earlier terms. (8; P-13)
    if (!QS_MUTANT(RaftSkipsNoOp)) appendAsLeader(Leads{}, step);
}

void Peer::appendAsLeader(Entry::Command command, const Step& step) {
    const auto entry =
        std::make_shared<const Entry>(Entry{std::move(command), toBallot(m_currentTerm), step.wallMs, m_config.rules});
    step.emitEvent(
        trace::SlotProposed{entry->origin, m_log.lastIndex() + 1, entry->fingerprint(), {}, entry->kind(), {}}, nullptr,
        labelOf(*entry));
    append(entry, step);
    m_leader->onAppended(m_lastPersistId);
}

void Peer::propose(Entry::Command command, const Step& step) {
    if (!m_leader || m_phase != Phase::Replication) return;
    appendAsLeader(std::move(command), step);
    m_leader->replicate(m_log, m_state, step);
}

void Peer::on(NodeId, const Forward& m, const Step& step) {
    if (m_leader) m_leader->requests().add(m.request, [&](const RequestPtr& next) { appendAsLeader(next, step); });
}

void Peer::on(NodeId from, const SessionReport&, const Step& step) {
    if (m_leader) m_leader->onSessionReport(from, step.now);
}

void Peer::on(NodeId from, const AppendEntriesReply& m, const Step& step) {
    observeTerm(m.term, step);
    // A reply from an earlier term describes a log that may have been overwritten since. (5.1)
    if (m_leader && m.term == m_currentTerm) m_leader->onReply(from, m, m_log, step);
}

// --- Followers -----------------------------------------------------------------------------------------------------

/// Handles the term of a leader's message. If the term is outdated, rejects the message and returns false. That leader
/// could otherwise commit entries which its successor does not have. (5.1; R-05)
bool Peer::follow(NodeId leader, Term term, const Step& step) {
    if (term < m_currentTerm && !QS_MUTANT(RaftFollowsOldLeader)) {
        const Text reason = makeText<Phrase::AlreadyInTerm>(m_currentTerm);
        step.send(leader, AppendEntriesReply{.term = m_currentTerm, .sentAt = step.now, .reason = reason},
                  saveVote(step));
        return false;
    }
    observeTerm(term, step);
    const bool isNew = leader != m_leaderId;
    if (isNew) forgetLeader(step);
    m_leaderId = leader;
    m_phase = Phase::Replication;
    m_leaderHeardAt = step.now;
    traceRole(step);
    saveVote(step);
    // Resetting the timer for each of many thousand messages per second would be wasteful.
    if (isNew || (step.now - m_electionTimerSetAt).us >= m_config.electionTimeout().us / 64) resetElectionTimer(step);
    return true;
}

void Peer::on(NodeId from, const AppendEntries& m, const Step& step) {
    if (!follow(from, m.term, step)) return;
    m_leaderCommit = std::max(m_leaderCommit, m.leaderCommit);
    // Contact is a round trip on this peer's clock. An echo from the future belongs to an earlier process.
    if (const auto echo = m.contact.echo; echo && *echo <= step.now) {
        m_lastContact = std::max(m_lastContact, std::optional(std::min(*echo, step.now - m.contact.quorumAge)));
        if (!QS_MUTANT(RaftNeverForwardsAgain))
            m_clients.forwarder().onReport(m.contact.lastReceived, *echo - m_config.reorderingMargin());
    }
    AppendEntriesReply reply{.term = m.term,
                             .index = m.prevLogIndex,
                             .isHeartbeat = m.entries.empty(),
                             .sentAt = step.now,
                             .echo = m.contact.sentAt};

    // The consistency check. By induction, a matching entry means that all earlier entries match too. Those that were
    // discarded are committed, so every leader has them. (5.3; R-03)
    if (m.prevLogIndex > m_log.lastIndex()) {
        reply.conflictIndex = m_log.lastIndex() + 1;
        reply.reason = makeText<Phrase::EntryIsMissing>(m.prevLogIndex, m_log.lastIndex());
    } else if (m.prevLogIndex > m_log.baseIndex() && m_log.termAt(m.prevLogIndex) != m.prevLogTerm &&
               !QS_MUTANT(RaftIgnoresPrevLogTerm)) {
        reply.conflictTerm = m_log.termAt(m.prevLogIndex);
        reply.conflictIndex = m_log.endOfTerm(reply.conflictTerm - 1) + 1;
        reply.reason = makeText<Phrase::EntryConflicts>(m.prevLogIndex, reply.conflictTerm, m.prevLogTerm);
    } else {
        reply.success = true;
        reply.index += m.entries.size();
        // Only a conflict removes entries. This message may be late, and the leader may have counted the entries that
        // follow it. (figure 2; R-06)
        const auto entryAt = [&m](Index index) -> const EntryPtr& { return m.entries[index - m.prevLogIndex - 1]; };
        Index next = std::max(m.prevLogIndex, m_log.baseIndex()) + 1;
        while (next <= reply.index && m_log.contains(next, entryAt(next)->origin.round()) &&
               !QS_MUTANT(RaftAlwaysTruncates))
            ++next;
        if (next <= reply.index) {
            step.emitEvent(
                trace::EntriesAppended{entryAt(next)->origin.round(), next, reply.index, m_log.lastIndex() + 1 - next});
            m_log.truncateFrom(next);
        }
        for (; next <= reply.index; ++next)
            append(entryAt(next), step);
        // The entries after reply.index may be left over from another leader. (figure 2; R-05)
        commitUpTo(std::min(m.leaderCommit, QS_MUTANT(RaftCommitsUnverified) ? m_log.lastIndex() : reply.index), step);
        // The message only announces a commitIndex, so the leader would learn nothing from a reply.
        if (m.entries.empty() && !m.isHeartbeat && m.contact.echo) return;
    }
    step.send(from, std::move(reply), QS_MUTANT(RaftAcknowledgesEarly) ? 0 : m_lastPersistId);
}

void Peer::on(NodeId from, const InstallSnapshot& m, const Step& step) {
    if (!follow(from, m.term.round(), step)) return;
    const Index last = lastIncludedIndex(*m.state);
    if (m_log.contains(last, lastIncludedTerm(*m.state))) {
        // The entries that follow must stay, because the leader may have counted them. (figure 13)
        commitUpTo(last, step);
    } else if (last > commitIndex()) {
        m_clients.onSnapshot(step);
        m_state = *m.state;
        m_log.compact(m_state);
        step.emitEvent(trace::TreeReset{{}, m_state.tree.lastZxid()}, m_state.lastTxn);
        // The old log stays on the disk until the snapshot is durable, and later entries are useless without that
        // snapshot. (7; R-06)
        if (!QS_MUTANT(RaftSnapshotNotSaved))
            step.out.push_back(
                Persist{++m_lastPersistId, SaveSnapshot{std::make_shared<const DurableState>(checkpoint())}});
    }
    step.send(from, AppendEntriesReply{.term = m_currentTerm, .success = true, .index = last, .sentAt = step.now},
              m_lastPersistId);
}

// --- Clients -------------------------------------------------------------------------------------------------------

void Peer::submit(ClientRequest request, const Step& step) {
    m_clients.add(std::move(request));
    forwardRequests(step);
}

/// A leader accepts requests once its no-op is committed.
void Peer::forwardRequests(const Step& step) {
    if (m_phase == Phase::Replication && lastIncludedTerm(m_state) == m_currentTerm) {
        while (const RequestPtr request = m_clients.forwarder().takeNext(step.now))
            m_leader ? on(m_leaderId, Forward{request}, step) : step.send(m_leaderId, Forward{request});
    }
    if (m_leader) m_leader->replicate(m_log, m_state, step);
}

}  // namespace qs::raft
