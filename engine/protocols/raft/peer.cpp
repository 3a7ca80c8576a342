#include "engine/protocols/raft/peer.h"

#include <limits>
#include <utility>

#include "engine/base/mutant.h"
#include "engine/base/overload.h"

namespace qs::raft {

using trace::Phase;
using trace::Role;

namespace {

bool hasPreVote(const Config& config) {
    return !config.variant.isBasic() && !config.variant.isOff(Rule::RaftPreVote);
}

RuleCase caseOfVote(const RequestVote& request, bool isGranted) {
    if (request.isPreVote) return isGranted ? RuleCase::RaftGrantsPreVote : RuleCase::RaftDeniesPreVote;
    return isGranted ? RuleCase::RaftGrantsVote : RuleCase::RaftDeniesVote;
}

bool hasCheckQuorum(const Config& config) {
    return !config.variant.isBasic() && !config.variant.isOff(Rule::RaftCheckQuorum);
}

}  // namespace

Peer::Peer(const Config& config, const DurableState& durable)
    : m_config(config),
      m_rng(config.randomSeed),
      m_currentTerm(durable.vote.currentTerm),
      m_votedFor(durable.vote.votedFor),
      m_log(durable.log),
      m_savedVote(durable.vote),
      m_state(durable.snapshot),
      m_clients(config, durable.vote.boot) {
    if (QS_MUTANT(RaftForgetsVote)) m_votedFor = {};
}

Role Peer::role() const {
    if (m_leader) return Role::Leading;
    if (!m_leaderId) return Role::Looking;
    return m_config.isVoter() ? Role::Following : Role::Observing;
}

DurableState Peer::checkpoint() const {
    DurableState out{.snapshot = m_state, .vote = m_savedVote, .log = m_log};
    out.log.compact(m_state);
    return out;
}

void Peer::start(const Step& step) {
    step.emitTreeReset(m_state);

    // A server starts as a follower. (5.2)
    if (m_config.isProduction) {
        shortenElectionTimer(step);
    } else {
        resetElectionTimer(step);
    }
    onHeartbeatTimer(step);  // This only starts the timer, because there is nothing to send yet.
    afterStep(step);
}

void Peer::step(const Input& input, const Step& step) {
    const Index commitIndexBefore = commitIndex();
    if (m_leader) stepDownIfQuorumLost(step);

    const overload handle{
        [&](const Received& m) { std::visit([&](const auto& each) { on(m.from, each, step); }, m.message); },
        [&](const protocols::TimerFired& e) { onTimer(e.timer, step); },
        [&](const protocols::Persisted& e) { onPersisted(e.id, step); },
        [&](const protocols::ConnectionUp& e) { onConnectionUp(e.peer, step); },
        [&](const protocols::ConnectionDown& e) { onConnectionDown(e.peer, step); },
    };
    std::visit(handle, input);
    afterStep(step);

    // The commitIndex never decreases, because clients have seen the entries up to it. (figure 2)
    QS_CHECK_PROTOCOL(commitIndex() >= commitIndexBefore);
}

/// Applies the rules that depend only on the state, whichever input has changed it.
void Peer::afterStep(const Step& step) {
    advanceAsCandidate(step);
    if (m_leader) advanceAsLeader(step);
    traceRole(step);

    m_clients.dropExecuted(m_state);  // This can change the boot number, which saveVote() saves.
    saveVote(step);
    forwardAndReplicate(step);
    discardOldEntries(step.now);
    updateServing(step);

    checkInvariants();
}

/// Asserts what holds between any two steps. raft/README.md explains which rules a peer can assert.
void Peer::checkInvariants() const {
    const bool isLeader = m_leader.has_value();
    const bool isCandidate = m_phase == Phase::Candidate;
    const bool isPreCandidate = m_phase == Phase::PreCandidate;

    // A server has one role at a time. (figure 4)
    QS_CHECK_PROTOCOL(isLeader == (m_leaderId == m_config.self));
    if (isCandidate || isPreCandidate) QS_CHECK_PROTOCOL(!m_leaderId);
    // A candidate has used its vote for itself, and so has the leader of the term. (5.2)
    if (isCandidate || isLeader) QS_CHECK_PROTOCOL(m_votedFor == m_config.self);

    // Only applied entries are discarded (7), and the log extends at least to the last committed entry.
    QS_CHECK_PROTOCOL(m_log.baseIndex() <= commitIndex());
    QS_CHECK_PROTOCOL(commitIndex() <= m_log.lastIndex() || m_isCommitContradicted);
}

/// Emits RoleChanged if the phase, the leader or the term has changed since the last call.
void Peer::traceRole(const Step& step) {
    const Epoch term{m_currentTerm};
    const bool isUnchanged =
        m_tracedRole.phase == m_phase && m_tracedRole.leader == m_leaderId && m_tracedRole.epoch == term;
    if (isUnchanged) return;

    m_tracedRole = {
        .role = role(), .phase = m_phase, .leader = m_leaderId, .epoch = term, .lastZxid = m_state.tree.lastZxid()};
    step.emitEvent(m_tracedRole);
}

// --- All servers ---------------------------------------------------------------------------------------------------

/// Starts a disk write, and returns its ID.
std::uint64_t Peer::persist(DurableOp&& op, const Step& step) {
    ++m_lastPersistId;
    step.out.push_back(Persist{m_lastPersistId, std::move(op)});
    return m_lastPersistId;
}

/// Saves the term, the vote and the boot number if they have changed. Returns the ID of the last disk write, for which
/// a reply must wait. Its receiver relies on the vote or the entries, so they must survive a crash. (figure 2; R-06)
std::uint64_t Peer::saveVote(const Step& step) {
    const SaveVote current{.currentTerm = m_currentTerm, .votedFor = m_votedFor, .boot = lastRequestId().boot};
    if (current == m_savedVote) return m_lastPersistId;

    // The term never decreases (5.1), and a vote is final within its term (5.2).
    QS_CHECK_PROTOCOL(m_currentTerm >= m_savedVote.currentTerm);
    const bool hadVotedInTerm = m_savedVote.currentTerm == m_currentTerm && m_savedVote.votedFor;
    if (hadVotedInTerm) QS_CHECK_PROTOCOL(m_votedFor == m_savedVote.votedFor);

    m_savedVote = current;
    m_votePersistId = persist(current, step);
    return m_votePersistId;
}

/// Records that the disk writes up to `id` are durable. afterStep() then counts this peer's own vote and entries.
void Peer::onPersisted(std::uint64_t id, const Step& step) {
    const bool wasVoteDurable = isVoteDurable();
    m_durablePersistId = id;

    // A vote or a request for votes is sent only when the vote is durable, so the election timeout counts from then.
    // The slow disks of a candidate and a voter would otherwise never fit into one timeout.
    const bool hasJustSavedVote = !wasVoteDurable && isVoteDurable();
    const bool awaitsElectionResult = m_votedFor && !m_leaderId;
    const bool wasDiskSlow = step.now - m_electionTimerSetAt > m_config.reorderingMargin();
    if (hasJustSavedVote && awaitsElectionResult && wasDiskSlow) resetElectionTimer(step);
}

/// Appends the entry to the log in memory, and starts to write it to the disk.
void Peer::append(const EntryPtr& entry, const Step& step) {
    const Index index = m_log.lastIndex() + 1;
    persist(SaveEntry{.index = index, .prevTerm = m_log.lastTerm(), .commitIndex = commitIndex(), .entry = entry},
            step);
    m_log.append(entry);
}

/// Commits and applies the entries up to `index` in log order, so that all servers reach the same state. Does nothing
/// if they are already committed. (figure 2; 5.3; R-05)
void Peer::commitUpTo(Index index, const Step& step) {
    QS_CHECK_PROTOCOL(index <= m_log.lastIndex());

    while (commitIndex() < index) {
        const EntryPtr& entry = m_log.at(commitIndex() + 1);
        Execution result = execute(m_state, *entry);  // This advances commitIndex().

        const NodeSet quorum = m_leader ? m_leader->holdersOf(commitIndex()) : NodeSet();
        step.emitExecuted(*entry, result, m_state, quorum);
        if (m_clients.isServing()) step.out.push_back(Executed{entry, std::move(result), m_state.tree});
    }
}

/// Bounds the log in memory. A follower that needs a discarded entry gets a snapshot instead. (7)
void Peer::discardOldEntries(VirtualTime now) {
    // A snapshot is expensive, so the latest applied entries stay, and so do those that a follower is about to need.
    const Index lastApplied = std::min(commitIndex(), m_log.lastIndex());
    const Index retainedCount = std::min<Index>(lastApplied, m_config.retainedEntryCount);
    Index lastUnneeded = lastApplied - retainedCount;
    if (m_leader) lastUnneeded = std::min(lastUnneeded, m_leader->replicatedIndex(now));
    while (m_log.baseIndex() < lastUnneeded)
        m_log.discardFirst();

    // The memory limit overrides that, but an entry that has not been applied always stays.
    constexpr std::size_t MaxLogBytes = 64UZ << 20U;
    while (m_log.bytes() > MaxLogBytes && m_log.baseIndex() < lastApplied)
        m_log.discardFirst();
}

/// Adopts a higher term, which makes any server a follower, because another leader may have been elected in it. The
/// term reaches the disk with the next saveVote(). (5.1)
void Peer::observeTerm(Term term, const Step& step) {
    if (term <= m_currentTerm) return;

    step.reportRule(RuleCase::RaftAdoptsTerm, term, m_currentTerm);
    m_currentTerm = term;
    m_votedFor = {};
    forgetLeader(step);
}

/// Becomes a follower that knows no leader, so a leader steps down and a candidate gives up. The term and the vote
/// stay. A running election timer is not reset, or a candidate that cannot win would keep the others from ever starting
/// an election.
void Peer::forgetLeader(const Step& step) {
    if (m_leader) {
        resetElectionTimer(step);  // A leader has no running election timer.
        const bool acceptedRequests = m_phase == Phase::Replication;
        if (acceptedRequests) step.out.push_back(LeadershipChanged{.isLeader = false});
        m_leader.reset();
    }

    m_leaderId = {};
    m_leaderCommit = 0;
    m_phase = Phase::Waiting;
    m_votesPending = {};
    // The next leader may lack the requests that were forwarded to this one.
    m_clients.forwarder().restart();
    // A deposed leader cannot tell its clients what becomes of their entries.
    if (isBasic()) m_clients.stopServing(step);
}

// --- Timers and connections ----------------------------------------------------------------------------------------

/// The timeout is random, so that one node usually asks for votes before the others time out. Equal timeouts could
/// split the vote in every term. (5.2)
void Peer::resetElectionTimer(const Step& step) {
    const std::int64_t minUs = m_config.electionTimeout().us;
    const std::int64_t maxUs = minUs * 3 / 2;
    const VirtualTime timeout{m_rng.uniformBetween(minUs, maxUs)};
    if (m_phase == Phase::Candidate)
        step.reportRule(RuleCase::RaftChoosesTimeout, timeout.ms(), VirtualTime{minUs}.ms(), VirtualTime{maxUs}.ms());
    setElectionTimer(timeout, step);
}

/// A server process does not wait for a whole election timeout if there is probably no leader. If there is one, the
/// pre-vote fails and does no harm. This shortcut is not in the paper.
void Peer::shortenElectionTimer(const Step& step) {
    const std::int64_t maxUs = m_config.heartbeatInterval().us / 2;
    setElectionTimer(VirtualTime{m_rng.uniformBetween(0, maxUs)}, step);
}

void Peer::setElectionTimer(VirtualTime timeout, const Step& step) {
    // The only voter has no other leader to wait for.
    const bool isOnlyVoter = m_config.membership.voters == NodeSet::of(m_config.self);
    if (isOnlyVoter && m_phase == Phase::Waiting) timeout = {};

    m_electionTimerSetAt = step.now;
    // The trace has the new deadline only if the timer is not running.
    step.out.push_back(protocols::CancelTimer{TimerKind::Election});
    step.out.push_back(protocols::SetTimer{TimerKind::Election, timeout});
}

void Peer::onTimer(TimerKind timer, const Step& step) {
    if (timer == TimerKind::Election) {
        onElectionTimeout(step);
    } else {
        onHeartbeatTimer(step);
    }
}

/// A leader sends heartbeats, and a candidate repeats the requests that may have been lost. (5.2, 5.5) The timer runs
/// on a follower too, because the replica sends its SessionReport on it.
void Peer::onHeartbeatTimer(const Step& step) {
    step.out.push_back(protocols::SetTimer{TimerKind::Heartbeat, m_config.heartbeatInterval()});
    if (m_leader) m_leader->sendHeartbeats(m_log, commitIndex(), step);
    requestVotes(step);
}

/// A leader resends what the old connection may have lost. In a server process, a peer without a leader campaigns
/// sooner.
void Peer::onConnectionUp(NodeId peer, const Step& step) {
    if (m_leader) return m_leader->onConnectionUp(peer);
    if (!m_config.isProduction) return;

    // The new peer may complete a quorum.
    const bool needsElection = !m_leaderId && m_phase != Phase::Candidate;
    if (needsElection) shortenElectionTimer(step);
}

/// In a server process, a follower that loses the connection to its leader campaigns without waiting for the election
/// timeout.
void Peer::onConnectionDown(NodeId peer, const Step& step) {
    if (m_leader) return m_leader->onConnectionDown(peer);
    if (!m_config.isProduction) return;
    if (peer != m_leaderId) return;

    // The leader's process has probably exited.
    forgetLeader(step);
    shortenElectionTimer(step);
}

// --- Candidates and voters -----------------------------------------------------------------------------------------

/// No leader has been in contact for an election timeout, or this peer's election has produced none. (5.2)
void Peer::onElectionTimeout(const Step& step) {
    // The election has not failed if its requests are still waiting for this candidate's disk.
    if (m_phase == Phase::Candidate && !isVoteDurable()) return resetElectionTimer(step);

    forgetLeader(step);

    const bool canLead = m_config.isVoter() && m_config.membership.weightOf(m_config.self) > 0;
    const bool hasNextTerm = m_currentTerm < std::numeric_limits<Term>::max();  // A faulty peer can use up the terms.
    if (!canLead || !hasNextTerm) return;

    // PreVote. A node that cannot win would otherwise raise its term, and so depose a working leader.
    // (dissertation 9.6)
    startElection(hasPreVote(m_config) ? Phase::PreCandidate : Phase::Candidate, step);
}

/// Starts an election in the next term (Phase::Candidate), or only asks whether it could win one (Phase::PreCandidate).
/// (figure 2; 5.2)
void Peer::startElection(Phase phase, const Step& step) {
    m_phase = phase;
    if (phase == Phase::Candidate) {
        ++m_currentTerm;
        m_votedFor = m_config.self;
        saveVote(step);
        step.reportRule(RuleCase::RaftStartsElection, m_currentTerm, m_log.lastIndex(), m_log.lastTerm());
    } else {
        step.reportRule(RuleCase::RaftAsksForPreVotes, m_currentTerm + 1);
    }
    m_votesGranted = NodeSet::of(m_config.self);
    m_votesPending = m_config.membership.voters.without(m_votesGranted);
    traceRole(step);

    resetElectionTimer(step);
    step.out.push_back(protocols::SetTimer{TimerKind::Heartbeat, m_config.heartbeatInterval()});
    requestVotes(step);
}

/// Sends RequestVote to each voter that has not replied, once this peer's term and vote are durable. Does nothing
/// unless this peer is campaigning, because m_votesPending is then empty.
void Peer::requestVotes(const Step& step) {
    const bool isPreVote = m_phase == Phase::PreCandidate;
    const RequestVote request{.term = isPreVote ? m_currentTerm + 1 : m_currentTerm,
                              .lastLogIndex = m_log.lastIndex(),
                              .lastLogTerm = m_log.lastTerm(),
                              .isPreVote = isPreVote};
    for (const NodeId voter : m_votesPending.nodes())
        step.send(voter, request, saveVote(step));
}

/// The receiver of RequestVote in figure 2. A pre-vote gets the same answer, but changes no state.
void Peer::on(NodeId from, const RequestVote& m, const Step& step) {
    Text denial = reasonToKeepLeader(m, step.now);
    if (denial.empty()) {
        if (!m.isPreVote) observeTerm(m.term, step);
        denial = reasonToDeny(from, m, step);
    }

    const bool isGranted = denial.empty();
    if (isGranted && !m.isPreVote) {
        step.reportRule(RuleCase::RaftSavesVote, m_currentTerm, from);
        m_votedFor = from;
        // The candidate needs time to win, so this peer ends its own pre-vote and waits for another timeout.
        if (m_phase == Phase::PreCandidate) forgetLeader(step);
        step.reportRule(RuleCase::RaftWaitsForCandidate, from);
        resetElectionTimer(step);
    }
    traceRole(step);

    const RequestVoteReply reply{.term = isGranted ? m.term : m_currentTerm,
                                 .voteGranted = isGranted,
                                 .isPreVote = m.isPreVote,
                                 .reason = std::move(denial)};
    if (QS_MUTANT(RaftVotesEarly)) return step.send(from, reply);
    // A voter that forgot its vote in a crash could vote again in the same term. (figure 2; R-06)
    step.send(from, reply, saveVote(step));
}

/// A node that has a live leader neither votes nor adopts the candidate's term. One node with a bad link could
/// otherwise depose that leader again and again. Returns an empty text if this rule does not apply.
/// (dissertation 4.2.3, 9.6)
Text Peer::reasonToKeepLeader(const RequestVote& m, VirtualTime now) const {
    // Refusing a real vote relies on CheckQuorum, which silences a leader that cannot commit.
    if (!m.isPreVote && !hasCheckQuorum(m_config)) return {};

    if (m_leader) return makeText<Phrase::StillLeads>(m_currentTerm);
    const bool hasLiveLeader = m_leaderId && now - m_leaderHeardAt < m_config.electionTimeout();
    if (hasLiveLeader) return makeText<Phrase::HearsLeader>(m_leaderId);
    return {};
}

/// Returns an empty text if the candidate may have this peer's vote. For a real vote, the caller has already adopted a
/// higher term, so m_votedFor is the vote in that term.
Text Peer::reasonToDeny(NodeId candidate, const RequestVote& m, const Step& step) const {
    // An earlier term is over. (5.1) A pre-vote is for a term that must not have started yet.
    const bool isTermOutdated = m.isPreVote ? m.term <= m_currentTerm : m.term < m_currentTerm;
    if (m.term < m_currentTerm) step.reportRule(RuleCase::RaftRejectsTerm, m.term, m_currentTerm, candidate);
    if (isTermOutdated) return makeText<Phrase::AlreadyInTerm>(m_currentTerm);

    // Any two quorums share a voter, so one vote per term means one leader per term. (5.2; R-01)
    const bool hasVotedForAnother = m_votedFor && m_votedFor != candidate && !m.isPreVote;
    if (hasVotedForAnother && !m_config.variant.isOff(Rule::RaftOneVote)) {
        step.reportRule(RuleCase::RaftHasVoted, m_currentTerm, m_votedFor);
        return makeText<Phrase::AlreadyVoted>(m_votedFor, m_currentTerm);
    }
    if (!m.isPreVote)
        step.reportRule(hasVotedForAnother ? RuleCase::RaftVotesAgain : RuleCase::RaftHasVoteLeft, m.term, m_votedFor);

    // Every quorum has a voter with all committed entries, and a log that is as up to date has them too. The length
    // alone does not show that, because a deposed leader can have any number of entries. (5.4.1; R-04)
    Term lastLogTerm = m.lastLogTerm;
    if (m_config.variant.isOff(Rule::RaftUpToDate)) lastLogTerm = m_log.lastTerm();
    const bool isUpToDate = LogEnd{lastLogTerm, m.lastLogIndex} >= LogEnd{m_log.lastTerm(), m_log.lastIndex()};
    step.reportRule(caseOfVote(m, isUpToDate), m.lastLogIndex, m.lastLogTerm, m_log.lastIndex(), m_log.lastTerm());
    if (isUpToDate) return {};
    if (lastLogTerm < m_log.lastTerm()) return makeText<Phrase::LogIsOlder>(m.lastLogTerm, m_log.lastTerm());
    return makeText<Phrase::LogIsShorter>(m.lastLogIndex, m_log.lastIndex());
}

/// Records a vote or a pre-vote. advanceAsCandidate() then decides whether this peer has won.
void Peer::on(NodeId from, const RequestVoteReply& m, const Step& step) {
    // A granted pre-vote names a term that nobody has started.
    const bool isForNextTerm = m.isPreVote && m.voteGranted;
    if (!isForNextTerm) observeTerm(m.term, step);

    const Phase phaseOfRequest = m.isPreVote ? Phase::PreCandidate : Phase::Candidate;
    if (m_phase != phaseOfRequest) return;

    // A voter of an earlier term may have voted for another candidate in this one. (5.1; R-01)
    Term expectedTerm = isForNextTerm ? m_currentTerm + 1 : m_currentTerm;
    if (QS_MUTANT(RaftCountsOldVotes)) expectedTerm = m.term;
    if (m.term != expectedTerm) return;

    m_votesPending.erase(from);
    if (m.voteGranted) m_votesGranted.insert(from);

    const Membership& membership = m_config.membership;
    if (!m.isPreVote && !membership.isQuorum(m_votesGranted))
        step.reportRule(RuleCase::RaftAwaitsVotes, m_currentTerm, m_votesGranted.size(), membership.voters.size());
}

/// A quorum of pre-votes starts the election, and a quorum of votes wins it. Does nothing unless this peer is
/// campaigning. (5.2; dissertation 9.6)
void Peer::advanceAsCandidate(const Step& step) {
    const Membership& membership = m_config.membership;
    const bool hasWonPreVote = m_phase == Phase::PreCandidate && membership.isQuorum(m_votesGranted);
    if (hasWonPreVote) startElection(Phase::Candidate, step);

    // A candidate's own vote counts only once it is durable, like any other.
    const bool hasWonElection = m_phase == Phase::Candidate && membership.isQuorum(m_votesGranted);
    if (hasWonElection && isVoteDurable()) becomeLeader(step);
}

// --- Leaders -------------------------------------------------------------------------------------------------------

/// The new leader keeps its whole log, because a predecessor may have committed any part of it. (5.3; R-02)
void Peer::becomeLeader(const Step& step) {
    QS_CHECK_PROTOCOL(m_phase == Phase::Candidate && m_config.membership.isQuorum(m_votesGranted));
    if (QS_MUTANT(RaftLeaderDropsEntries)) m_log.truncateFrom(commitIndex() + 1);

    step.reportRule(RuleCase::RaftWins, m_currentTerm, m_votesGranted.size(), m_config.membership.voters.size());
    m_phase = Phase::Elected;
    m_leaderId = m_config.self;
    m_votesPending = {};
    // The log is durable, as Leader requires, because its writes precede that of the vote.
    m_leader.emplace(m_config, m_currentTerm, m_log, step.now);
    m_oldIndexOnQuorum = 0;
    step.out.push_back(protocols::CancelTimer{TimerKind::Election});
    traceRole(step);

    // The first heartbeats prevent another election. (figure 2)
    step.reportRule(RuleCase::RaftStartsHeartbeats, m_currentTerm, m_config.heartbeatInterval().ms());
    if (isBasic()) return m_leader->sendHeartbeats(m_log, commitIndex(), step);

    if (QS_MUTANT(RaftSkipsNoOp)) return;
    // Only an entry of this term can commit those of earlier terms, so the term starts with a no-op. (8; P-13)
    appendAsLeader(Leads{}, step);
}

/// CheckQuorum. A leader steps down when no quorum replies. A leader that can send but not receive would otherwise keep
/// its followers from electing another one. (dissertation 6.2)
void Peer::stepDownIfQuorumLost(const Step& step) {
    if (!hasCheckQuorum(m_config)) return;

    const bool hasLostQuorum = step.now - m_leader->quorumContact() >= m_config.syncTimeout;
    if (!hasLostQuorum) return;

    step.reportRule(RuleCase::RaftStepsDown, (step.now - m_leader->quorumContact()).us / 1000);
    forgetLeader(step);
}

/// Appends a new entry of the current term. Leader::replicate() sends it. (5.3)
void Peer::appendAsLeader(Entry::Command command, const Step& step) {
    // Only the leader creates entries, so an index and a term identify one entry. (5.3; R-03)
    QS_CHECK_PROTOCOL(m_leader.has_value());

    const auto entry = std::make_shared<const Entry>(Entry{.command = std::move(command),
                                                           .origin = toBallot(m_currentTerm),
                                                           .timeMs = step.wallMs,
                                                           .rules = m_config.rules});
    const trace::SlotProposed proposed{.ballot = entry->origin,
                                       .slot = m_log.lastIndex() + 1,
                                       .entry = entry->fingerprint(),
                                       .from = {},
                                       .kind = entry->kind(),
                                       .label = {}};
    const bool isNoOp = entry->kind() == trace::EntryKind::Leadership;
    step.reportRule(isNoOp ? RuleCase::RaftAppendsNoOp : RuleCase::RaftAppends, proposed.slot, m_currentTerm);
    step.emitEvent(proposed, nullptr, labelOf(*entry));

    append(entry, step);
    m_leader->onAppended(m_lastPersistId);
}

/// Commits the entries that a quorum has stored, and starts to accept requests once the no-op is among them. Without a
/// no-op, the leader accepts requests at once.
void Peer::advanceAsLeader(const Step& step) {
    m_leader->onPersisted(m_durablePersistId);
    commitAsLeader(step);

    // Without CheckQuorum, a leader never notices that it is cut off, and keeps its clients.
    m_lastContact = hasCheckQuorum(m_config) ? m_leader->quorumContact() : step.now;

    // Only now does the leader know which requests its predecessors have committed. (8; P-11)
    if (m_phase == Phase::Elected && (hasCommittedInCurrentTerm() || isBasic())) {
        m_phase = Phase::Replication;
        m_leader->requests().start(m_config.membership, m_state);
        step.out.push_back(LeadershipChanged{.isLeader = true});
    }
}

/// The last rule for leaders in figure 2.
void Peer::commitAsLeader(const Step& step) {
    const Index onQuorum = m_leader->highestIndexOnQuorum();
    if (onQuorum <= commitIndex()) return;

    // An entry of an earlier term can be on a majority and still be overwritten, because a node whose log ends in a
    // later term can win the next election. An entry of the current term rules that out. (5.4.2, figure 8; R-04)
    const Term term = m_log.termAt(onQuorum);
    if (term != m_currentTerm && !m_config.variant.isOff(Rule::RaftCurrentTerm)) {
        if (std::exchange(m_oldIndexOnQuorum, onQuorum) != onQuorum)
            step.reportRule(RuleCase::RaftKeepsOldEntryUncommitted, onQuorum, term, m_currentTerm);
        return;
    }

    if (term != m_currentTerm) step.reportRule(RuleCase::RaftCommitsOldEntry, onQuorum, term, m_currentTerm);
    step.reportRule(RuleCase::RaftCommits, onQuorum, m_leader->holdersOf(onQuorum).size(),
                    m_config.membership.voters.size());
    commitUpTo(onQuorum, step);
}

/// Appends and sends an ExpireSession or CleanUp. Drops the command unless this peer leads and has committed its no-op.
void Peer::propose(Entry::Command command, const Step& step) {
    if (!m_leader || m_phase != Phase::Replication) return;

    appendAsLeader(std::move(command), step);
    m_leader->replicate(m_log, m_state, step);
}

/// A leader that has committed its no-op appends the requests of each server in their order. Any other node drops the
/// request, which its server forwards again.
void Peer::on(NodeId, const Forward& m, const Step& step) {
    if (!m_leader) return;

    m_leader->requests().add(m.request, [&](const RequestPtr& next) { appendAsLeader(next, step); });
}

/// The replica tracks the sessions. To the leader, the report only shows that its sender is alive.
void Peer::on(NodeId from, const SessionReport&, const Step& step) {
    if (m_leader) m_leader->onSessionReport(from, step.now);
}

/// Records the progress of a follower, or steps down if the reply has a higher term. afterStep() then commits and sends
/// whatever the reply allows.
void Peer::on(NodeId from, const AppendEntriesReply& m, const Step& step) {
    observeTerm(m.term, step);
    if (!m_leader) return;
    // A reply from an earlier term describes a log that may have been overwritten since. (5.1)
    if (m.term != m_currentTerm) return;

    m_leader->onReply(from, m, m_log, step);
}

// --- Followers -----------------------------------------------------------------------------------------------------

/// Becomes or remains a follower of the sender of AppendEntries or InstallSnapshot. If the sender's term is outdated,
/// rejects the message and returns false.
bool Peer::follow(NodeId leader, Term term, const Step& step) {
    // A deposed leader could otherwise commit entries that its successor does not have. (5.1; R-05)
    bool isDeposed = term < m_currentTerm;
    if (QS_MUTANT(RaftFollowsOldLeader)) isDeposed = false;
    if (isDeposed) {
        step.reportRule(RuleCase::RaftRejectsTerm, term, m_currentTerm, leader);
        const AppendEntriesReply rejection{
            .term = m_currentTerm, .sentAt = step.now, .reason = makeText<Phrase::AlreadyInTerm>(m_currentTerm)};
        step.send(leader, rejection, saveVote(step));
        return false;
    }

    // A candidate of this term has lost the election, and gives up too. (5.2)
    if (m_phase == Phase::Candidate) step.reportRule(RuleCase::RaftYields, leader, term);
    observeTerm(term, step);
    const bool isNewLeader = leader != m_leaderId;
    if (isNewLeader) forgetLeader(step);
    m_leaderId = leader;
    m_phase = Phase::Replication;
    m_leaderHeardAt = step.now;
    traceRole(step);
    saveVote(step);

    // A live leader postpones the election. (5.2) Resetting the timer for each of many thousand messages per second
    // would be wasteful.
    constexpr std::int64_t MaxResetsPerTimeout = 64;
    const VirtualTime minResetInterval{m_config.electionTimeout().us / MaxResetsPerTimeout};
    if (isNewLeader) step.reportRule(RuleCase::RaftWaitsForLeader, leader);
    if (isNewLeader || step.now - m_electionTimerSetAt >= minResetInterval) resetElectionTimer(step);
    return true;
}

/// The receiver of AppendEntries in figure 2, whose steps the comments number.
void Peer::on(NodeId from, const AppendEntries& m, const Step& step) {
    if (!follow(from, m.term, step)) return;  // Step 1.

    m_leaderCommit = std::max(m_leaderCommit, m.leaderCommit);
    onLeaderContact(m.contact, step.now);

    AppendEntriesReply reply = checkConsistency(m, step);  // Step 2.
    if (reply.success) {
        appendNewEntries(m, step);  // Steps 3 and 4.

        // Step 5. The entries after those of this message may be left over from another leader.
        Index lastVerified = reply.index;
        if (QS_MUTANT(RaftCommitsUnverified)) lastVerified = m_log.lastIndex();
        const Index committed = std::min(m.leaderCommit, lastVerified);
        if (committed > commitIndex())
            step.reportRule(RuleCase::RaftFollowsCommit, committed, m.leaderCommit, lastVerified);
        commitUpTo(committed, step);

        // The leader would learn nothing from a reply, unless it still needs a first one to echo.
        const bool onlyAnnouncesCommit = m.entries.empty() && !m.isHeartbeat;
        if (onlyAnnouncesCommit && m.contact.echo) return;
    }

    if (QS_MUTANT(RaftAcknowledgesEarly)) return step.send(from, std::move(reply));
    // The leader counts the entries as replicated, so they must survive a crash. (figure 2; R-06)
    step.send(from, std::move(reply), m_lastPersistId);
}

/// Returns the reply to `m`, which is a success if the log has the entry that precedes the new ones. By induction, all
/// earlier entries then match too. A rejection shows the leader where to continue. (5.3; R-03) A success already names
/// the last entry of `m`, which the caller must append before it sends the reply.
AppendEntriesReply Peer::checkConsistency(const AppendEntries& m, const Step& step) const {
    AppendEntriesReply reply{.term = m.term,
                             .success = false,
                             .index = m.prevLogIndex,
                             .isHeartbeat = m.entries.empty(),
                             .sentAt = step.now,
                             .echo = m.contact.sentAt};

    const bool isMissing = m.prevLogIndex > m_log.lastIndex();
    if (isMissing) {
        step.reportRule(RuleCase::RaftLacksEntry, m.prevLogIndex, m_log.lastIndex());
        reply.conflictIndex = m_log.lastIndex() + 1;
        reply.reason = makeText<Phrase::EntryIsMissing>(m.prevLogIndex, m_log.lastIndex());
        return reply;
    }

    // A discarded entry is committed, so every leader has it. (5.4)
    const bool isDiscarded = m.prevLogIndex <= m_log.baseIndex();
    const Term ownTerm = isDiscarded ? m.prevLogTerm : m_log.termAt(m.prevLogIndex);
    const bool conflicts = ownTerm != m.prevLogTerm;
    if (conflicts && !m_config.variant.isOff(Rule::RaftConsistencyCheck)) {
        step.reportRule(RuleCase::RaftLogsDiffer, m.prevLogIndex, ownTerm, m.prevLogTerm);
        reply.conflictTerm = ownTerm;
        reply.conflictIndex = m_log.endOfTerm(reply.conflictTerm - 1) + 1;  // The first entry of that term.
        reply.reason =
            m_config.variant.hasFastBacktracking()
                ? makeText<Phrase::TermConflicts>(m.prevLogIndex, ownTerm, reply.conflictIndex, m.prevLogTerm)
                : makeText<Phrase::EntryConflicts>(m.prevLogIndex, ownTerm, m.prevLogTerm);
        return reply;
    }

    if (conflicts) {
        step.reportRule(RuleCase::RaftIgnoresDifference, m.prevLogIndex, ownTerm, m.prevLogTerm);
    } else if (!m.entries.empty() && m.prevLogIndex == 0) {
        step.reportRule(RuleCase::RaftLogStarts, 1);
    } else if (!m.entries.empty()) {
        step.reportRule(RuleCase::RaftLogsMatch, m.prevLogIndex, ownTerm);
    }

    reply.success = true;
    reply.index = m.prevLogIndex + m.entries.size();
    return reply;
}

/// Appends the entries of `m` that the log lacks, after removing those that conflict with them. Requires: `m` has
/// passed the consistency check.
void Peer::appendNewEntries(const AppendEntries& m, const Step& step) {
    const auto entryAt = [&m](Index index) -> const EntryPtr& { return m.entries[index - m.prevLogIndex - 1]; };
    const Index first = std::max(m.prevLogIndex, m_log.baseIndex()) + 1;  // Discarded entries are skipped.
    const Index last = m.prevLogIndex + m.entries.size();

    // Only a conflict removes entries. This message may be late, and the leader may have counted the entries that
    // follow it. (figure 2; R-06)
    Index firstNew = first;
    while (firstNew <= last && m_log.contains(firstNew, termOf(*entryAt(firstNew))))
        ++firstNew;
    if (QS_MUTANT(RaftAlwaysTruncates)) firstNew = first;
    if (firstNew > last) return;

    const Term term = termOf(*entryAt(firstNew));
    const Index conflictCount = m_log.lastIndex() + 1 - firstNew;
    step.emitEvent(trace::EntriesAppended{.term = term, .first = firstNew, .last = last, .removed = conflictCount});
    if (conflictCount > 0) {
        step.reportRule(RuleCase::RaftTruncates, firstNew, m_log.termAt(firstNew), term);
        removeConflictingEntries(firstNew, term);
    }

    for (Index index = firstNew; index <= last; ++index)
        append(entryAt(index), step);
}

/// Removes the entry at `index`, where the leader has an entry of another term, and all that follow it. (5.3) This
/// changes only the log in memory. Saving the leader's entry removes them from the disk.
void Peer::removeConflictingEntries(Index index, Term termAtLeader) {
    // A leader only appends. (figure 3; R-02)
    QS_CHECK_PROTOCOL(!m_leader);

    // Every leader has all committed entries. (5.4; R-04) A leader that contradicts one is the result of a lost disk, a
    // faulty peer or a lesson's bug. That is a violation for the checkers to report, and not a bug of this peer.
    const bool isCommitted = index <= commitIndex();
    if (isCommitted && m_log.termAt(index) != termAtLeader) m_isCommitContradicted = true;

    // Apart from that, a committed entry is never truncated.
    QS_CHECK_PROTOCOL(!isCommitted || m_isCommitContradicted);
    m_log.truncateFrom(index);
}

/// The receiver of InstallSnapshot in figure 13. A snapshot that is no later than commitIndex changes nothing.
void Peer::on(NodeId from, const InstallSnapshot& m, const Step& step) {
    if (!follow(from, m.term.round(), step)) return;

    const Index last = lastIncludedIndex(*m.state);
    const bool hasSameEntries = m_log.contains(last, lastIncludedTerm(*m.state));
    if (hasSameEntries) {
        // The entries that follow must stay, because the leader may have counted them.
        commitUpTo(last, step);
    } else if (last > commitIndex()) {
        installSnapshot(*m.state, step);
    }

    const AppendEntriesReply reply{.term = m_currentTerm, .success = true, .index = last, .sentAt = step.now};
    step.send(from, reply, m_lastPersistId);
}

/// Replaces the state and the whole log with the leader's snapshot, and disconnects this peer's clients. Requires: the
/// log does not contain the snapshot's last entry. (figure 13)
void Peer::installSnapshot(const ReplicatedState& snapshot, const Step& step) {
    // A leader only appends. (figure 3; R-02)
    QS_CHECK_PROTOCOL(!m_leader);

    m_clients.onSnapshot(step);
    m_state = snapshot;
    m_log.compact(m_state);
    step.emitTreeReset(m_state);

    if (QS_MUTANT(RaftSnapshotNotSaved)) return;
    // The old log stays on the disk until the snapshot is durable, and later entries are useless without that
    // snapshot. (7; R-06)
    persist(SaveSnapshot{std::make_shared<const DurableState>(checkpoint())}, step);
}

// --- Clients -------------------------------------------------------------------------------------------------------

void Peer::submit(ClientRequest request, const Step& step) {
    if (isBasic()) {
        appendDirectly(std::move(request), step);
    } else {
        m_clients.add(std::move(request));
    }
    forwardAndReplicate(step);
}

/// Appends one entry for the request, whether or not a majority is in reach. Nothing keeps the request, so it is gone
/// if its entry is overwritten. Only a leader has clients. (figure 2; 8)
void Peer::appendDirectly(ClientRequest request, const Step& step) {
    if (!m_leader) return;

    request.id = {.server = m_config.self, .boot = 0, .number = m_log.lastIndex() + 1};
    appendAsLeader(makeRequest(std::move(request)), step);
}

/// Advances m_lastContact, on which serving clients depends, from the leader's echo. Also queues the forwarded requests
/// that were lost, so that they are sent again.
void Peer::onLeaderContact(const LeaderContact& contact, VirtualTime now) {
    if (!contact.echo) return;
    const VirtualTime echo = *contact.echo;
    if (echo > now) return;  // An echo from the future belongs to an earlier process.

    // Contact is a round trip on this peer's clock, to a leader that had a quorum. A peer that trusted the arrival of a
    // long-queued message would serve stale data.
    const VirtualTime contactAt = std::min(echo, now - contact.quorumAge);
    if (!m_lastContact || contactAt > *m_lastContact) m_lastContact = contactAt;

    if (QS_MUTANT(RaftNeverForwardsAgain)) return;
    const VirtualTime lostBefore = echo - m_config.reorderingMargin();
    m_clients.forwarder().onReport(contact.lastReceived, lostBefore);
}

/// Passes the requests of this peer's clients to the leader, which accepts them once its no-op is committed. On the
/// leader, also sends the followers whatever they lack.
void Peer::forwardAndReplicate(const Step& step) {
    const bool leaderAcceptsRequests = m_phase == Phase::Replication && hasCommittedInCurrentTerm();
    if (leaderAcceptsRequests) {
        while (const RequestPtr request = m_clients.forwarder().takeNext(step.now)) {
            if (m_leader) {
                on(m_config.self, Forward{request}, step);
            } else {
                step.send(m_leaderId, Forward{request});
            }
        }
    }

    if (m_leader) m_leader->replicate(m_log, m_state, step);
}

/// Starts or stops serving clients. See ClientGateway::updateServing(). isVoteDurable() covers the boot number, which
/// is saved with the vote.
void Peer::updateServing(const Step& step) {
    // In basic Raft, a follower serves clients by redirecting them, for which it only has to know the leader.
    if (isBasic()) {
        if (m_leaderId) m_clients.startServing(Epoch{m_currentTerm}, m_state, step);
        return;
    }

    const bool hasContact = m_lastContact && step.now - *m_lastContact < m_config.syncTimeout;
    const bool hasCaughtUp = m_leaderId && hasCommittedInCurrentTerm() && commitIndex() >= m_leaderCommit;
    const bool isReady = hasCaughtUp && isVoteDurable();
    m_clients.updateServing(hasContact, isReady, m_state, step);
}

}  // namespace qs::raft
