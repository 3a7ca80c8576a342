#include "engine/protocols/multipaxos/peer.h"

#include <utility>

#include "engine/base/mutant.h"
#include "engine/base/overload.h"

namespace qs::multipaxos {

using trace::Phase;
using trace::Role;

Peer::Peer(const Config& config, const DurableState& durable)
    : m_config(config),
      m_acceptor(durable),
      m_learner(durable.snapshot, config.retainedEntryCount),
      m_clients(config, durable.boot),
      m_highestBallot(m_acceptor.promisedBallot()) {}

Role Peer::role() const {
    if (isLeading()) return Role::Leading;
    return !m_hasLeader ? Role::Looking : m_config.isVoter() ? Role::Following : Role::Observing;
}

Phase Peer::phase() const {
    if (m_proposer) return m_proposer->phase();
    return m_hasLeader ? Phase::Accept : m_ballot ? Phase::Prepare : Phase::PreVote;
}

DurableState Peer::checkpoint() const {
    DurableState out{state(), lastRequestId().boot};
    if (!m_config.isVoter()) return out;
    out.promised = m_acceptor.promisedBallot();
    out.votes = m_acceptor.report({}, m_learner.firstOpenSlot()).votes;
    return out;
}

void Peer::start(const Step& step) {
    m_bootPersistId = m_acceptor.persist(SaveBootNumber{lastRequestId().boot}, step);
    step.emitEvent(trace::TreeReset{{}, state().tree.lastZxid()}, state().lastTxn);
    // The votes after the recovered state stay unexecuted, because a higher ballot may have overruled them. (P-08)
    while (QS_MUTANT(MultiPaxosReplaysVotes) && m_acceptor.voteIn(m_learner.firstOpenSlot()))
        execute(m_acceptor.voteIn(m_learner.firstOpenSlot())->entry, {}, step);
    onHeartbeatTimer(step);
    afterStep(step);
}

void Peer::step(const Input& input, const Step& step) {
    // A leader without a quorum is harmless, but it would keep its minority from joining another ballot. (P-13)
    if (isLeading() && !hasContact(step.now)) setBallot({}, step);
    std::visit(overload{
                   [&](const Received& m) { std::visit([&](const auto& each) { on(m.from, each, step); }, m.message); },
                   [&](const protocols::TimerFired& fired) { onTimer(fired.timer, step); },
                   [&](const protocols::Persisted& persisted) { m_durablePersistId = persisted.id; },
                   [&](const protocols::ConnectionUp& e) { onConnectionChanged(e.peer, true, step); },
                   [&](const protocols::ConnectionDown& e) { onConnectionChanged(e.peer, false, step); },
               },
               input);
    afterStep(step);
}

void Peer::afterStep(const Step& step) {
    if (m_proposer) advanceAsProposer(step);
    if (!isLeading()) advanceAsLearner(step);
    if (m_ballot && m_disconnected.contains(m_ballot.proposer())) setBallot({}, step);
    if (!m_ballot && m_config.isVoter()) m_election.update(m_config, m_learner.firstOpenSlot(), m_disconnected, step);
    m_acceptor.trim(m_learner.firstOpenSlot());
    QS_CHECK_PROTOCOL(m_ballot <= m_highestBallot && m_acceptor.promisedBallot() <= m_highestBallot);
    QS_CHECK_PROTOCOL(!m_proposer || m_proposer->ballot() == m_ballot);
    const trace::RoleChanged current{role(), phase(), m_ballot.proposer(), Epoch{m_ballot.round()},
                                     state().tree.lastZxid()};
    const auto key = [](const trace::RoleChanged& e) { return std::tuple(e.role, e.phase, e.leader, e.epoch); };
    if (key(current) != key(std::exchange(m_tracedRole, current))) step.emitEvent(current);
    updateServing(step);
}

// --- Ballots -------------------------------------------------------------------------------------------------------

/// Returns false and rejects the message if its ballot is outdated. Otherwise, follows that ballot. A vote in an
/// outdated ballot could choose an entry that the candidate of the promised ballot has not been told about. (Paxos Made
/// Simple, 2.2, P1a; P-04)
bool Peer::admit(NodeId from, Ballot ballot, const Step& step) {
    if (ballot < m_highestBallot) {
        step.send(from, Reject{m_highestBallot});
        return false;
    }
    if (ballot == m_ballot) return true;
    if (m_proposer) step.emitEvent(trace::BallotAbandoned{m_ballot, ballot, from});
    setBallot(ballot, step);
    return true;
}

/// Leaves the current ballot, and follows `ballot` if it is set.
void Peer::setBallot(Ballot ballot, const Step& step) {
    if (m_proposer && m_proposer->phase() == Phase::Accept) step.out.push_back(LeadershipChanged{false});
    m_proposer.reset();
    m_hasLeader = false;
    m_askedAt.reset();
    m_forwardedTo = {};
    m_clients.forwarder().restart();
    m_echoes.clear();
    m_lastReply = {ballot, step.now};
    m_responsive = m_heardSinceHeartbeat = m_heardSinceQuorum = {};
    m_ballot = ballot;
    m_highestBallot = std::max(m_highestBallot, ballot);
    if (ballot) {
        m_election.reset(step);
        restartElectionTimer(step);
    } else {
        step.out.push_back(protocols::CancelTimer{TimerKind::Election});
        sendPreVotes(step);
    }
}

void Peer::restartElectionTimer(const Step& step) {
    m_electionTimerSetAt = step.now;
    step.out.push_back(protocols::SetTimer{TimerKind::Election, m_config.electionTimeout()});
}

void Peer::sendPreVote(NodeId to, const Step& step) const {
    step.send(to, PreVote{m_highestBallot, m_learner.firstOpenSlot(), m_election.hears(to, m_config, step.now)});
}

void Peer::sendPreVotes(const Step& step) const {
    for (const NodeId voter : m_config.membership.voters.nodes())
        if (voter != m_config.self) sendPreVote(voter, step);
}

void Peer::on(NodeId from, const PreVote& m, const Step& step) {
    if (isLeading()) return sendHeartbeat(from, step);
    if (m.highest < m_ballot) return;  // The sender is probably about to join this ballot.
    // The proposer has given up or restarted, so there is no need to wait for the timeout.
    if (from == m_ballot.proposer()) setBallot({}, step);
    m_highestRound = std::max(m_highestRound, m.highest.round());
    const bool needsReply = !m.hearsReceiver || !m_election.hears(from, m_config, step.now);
    m_election.onPreVote(from, m, step.now);
    if (needsReply && !m_ballot && m_config.isVoter()) sendPreVote(from, step);
}

void Peer::on(NodeId from, const Reject& m, const Step& step) {
    if (!m_proposer || m.highest <= m_ballot) return;
    step.emitEvent(trace::BallotAbandoned{m_ballot, m.highest, from});
    m_highestBallot = m.highest;
    setBallot({}, step);
}

void Peer::onConnectionChanged(NodeId peer, bool isUp, const Step& step) {
    if (!isUp) {
        m_disconnected.insert(peer);
        m_echoes.erase(peer);
        m_responsive.erase(peer);
        return m_heardSinceHeartbeat.erase(peer);
    }
    m_disconnected.erase(peer);
    if (isLeading()) sendHeartbeat(peer, step);
    if (!m_config.membership.voters.contains(peer)) return;
    if (isLeading()) m_proposer->resend(peer, step.now, step);
    if (!m_ballot) sendPreVote(peer, step);
}

void Peer::onTimer(TimerKind timer, const Step& step) {
    if (timer == TimerKind::Heartbeat) return onHeartbeatTimer(step);
    if (timer == TimerKind::Election) return setBallot({}, step);
    if (timer != TimerKind::Backoff || !m_election.onBackoff(m_config, m_learner.firstOpenSlot(), step.now)) return;
    // The ballot contains this peer's ID and exceeds its durable promise, so it is unique across restarts. A reused
    // ballot could have two entries for one slot. (Paxos Made Simple, 2.5; P-05)
    const Ballot next = Ballot::of(std::max(m_highestRound, m_highestBallot.round()) + 1, m_config.self);
    if (next <= m_highestBallot) return;  // A faulty peer has used up the rounds.
    setBallot(next, step);
    step.out.push_back(protocols::SetTimer{TimerKind::Election, m_config.initTimeout});
    step.emitEvent(trace::BallotStarted{m_ballot});
    m_acceptor.promise(m_ballot, step);
    m_proposer.emplace(m_config, m_ballot).prepare(m_learner.firstOpenSlot(), m_acceptor, step);
}

// --- Phase 1 -------------------------------------------------------------------------------------------------------

void Peer::on(NodeId from, const Prepare& m, const Step& step) {
    if (!m_config.isVoter() || !admit(from, m.ballot, step)) return;
    restartElectionTimer(step);
    m_acceptor.promise(m.ballot, step);
    const Slot firstOpen = QS_MUTANT(MultiPaxosTrimmedSlotsAreEmpty) ? 0 : m_learner.firstOpenSlot();
    Promise promise = m_acceptor.report(m.ballot, std::max(m.firstOpen, firstOpen));
    // The candidate repeats its PREPARE at each heartbeat. A slow link could not carry the votes that often.
    const bool isRepeated = std::exchange(m_reportedBallot, m.ballot) == m.ballot;
    if (isRepeated && !m.lacksVotes && !promise.votes.empty())
        return step.send(from, PromiseKeepAlive{m.ballot, promise.firstOpen}, m_acceptor.lastPersistId());
    // The candidate relies on the promise, so it must survive a crash. (Paxos Made Simple, 2.5; P-03)
    step.send(from, std::move(promise), QS_MUTANT(MultiPaxosPromisesEarly) ? 0 : m_acceptor.lastPersistId());
}

void Peer::on(NodeId from, const Promise& m, const Step& step) {
    if (phase() != Phase::Prepare || !m_proposer || m.ballot != m_ballot) return;
    if (m_proposer->hasQuorum()) return awaitCatchUp(from, m.firstOpen, step);
    m_proposer->onPromise(from, m);
    if (m_proposer->hasQuorum()) step.out.push_back(protocols::SetTimer{TimerKind::Election, m_config.syncTimeout});
}

void Peer::on(NodeId from, const PromiseKeepAlive& m, const Step& step) {
    if (phase() != Phase::Prepare || !m_proposer || m.ballot != m_ballot) return;
    if (m_proposer->hasQuorum()) return awaitCatchUp(from, m.firstOpen, step);
    if (!m_proposer->promisers().contains(from)) step.send(from, Prepare{m_ballot, m_learner.firstOpenSlot(), true});
}

/// A candidate with a quorum may have to catch up first. It gives up if its source stops responding to the repeated
/// PREPARE, or has restarted and no longer knows the slots that it reported as chosen.
void Peer::awaitCatchUp(NodeId from, Slot firstOpen, const Step& step) const {
    if (from == m_proposer->catchUpSource() && firstOpen >= m_proposer->firstReportedSlot())
        step.out.push_back(protocols::SetTimer{TimerKind::Election, m_config.syncTimeout});
}

void Peer::advanceAsProposer(const Step& step) {
    Proposer& proposer = *m_proposer;
    const Slot firstOpen = m_learner.firstOpenSlot();
    if (proposer.phase() == Phase::Prepare) {
        // This peer's own promise counts only once it is durable, like any other. (P-03)
        if (m_durablePersistId < m_acceptor.lastPersistId()) return;
        if (proposer.promisers().empty()) on(m_config.self, m_acceptor.report(m_ballot, firstOpen), step);
        if (!proposer.hasQuorum() || firstOpen < proposer.firstReportedSlot()) return;
        step.out.push_back(protocols::CancelTimer{TimerKind::Election});
        m_lastContact = step.now;
        m_responsive = proposer.promisers();
        m_responsive.erase(m_config.self);
        for (const NodeId member : m_config.membership.allMembers().nodes())
            if (member != m_config.self) sendHeartbeat(member, step);
        return proposer.recover(firstOpen, m_acceptor, step);
    }
    proposer.onPersisted(m_durablePersistId);
    while (const auto chosen = proposer.takeChosen()) {
        QS_CHECK_PROTOCOL(chosen->slot == m_learner.firstOpenSlot());
        execute(chosen->entry, chosen->acceptors, step);
    }
    if (m_learner.firstOpenSlot() == firstOpen) return;
    for (const NodeId member : m_config.membership.allMembers().nodes())
        if (member != m_config.self) step.send(member, progressFor(member, step.now));
    proposer.proposeWaiting(m_acceptor, step);
    if (proposer.phase() != Phase::Recovery || state().leader != m_ballot) return;
    proposer.establish(state());
    step.out.push_back(LeadershipChanged{true});
}

// --- Phase 2 -------------------------------------------------------------------------------------------------------

void Peer::propose(Entry::Command command, const Step& step) {
    if (m_proposer && m_proposer->phase() == Phase::Accept) m_proposer->propose(std::move(command), m_acceptor, step);
}

void Peer::on(NodeId, const Forward& m, const Step& step) {
    if (m_proposer) m_proposer->onForward(m.request, m_acceptor, step);
}

void Peer::on(NodeId from, const Accept& m, const Step& step) {
    const bool isAdmitted = admit(from, m.ballot, step);
    if (!isAdmitted && !QS_MUTANT(MultiPaxosAcceptsBelowPromise)) return;
    if (isAdmitted) onLeaderMessage(step);
    if (!m_config.isVoter()) return m_acceptor.remember(m);
    m_acceptor.accept(m, step);
    // The vote may complete a quorum, so it must survive a crash. (Paxos Made Simple, 2.5; P-04)
    step.send(from, Accepted{m.ballot, m.slot}, QS_MUTANT(MultiPaxosAcceptsEarly) ? 0 : m_acceptor.lastPersistId());
}

/// An entry is chosen when a quorum has accepted it in the same ballot. Votes from different ballots do not add up,
/// because a ballot in between may have proposed another entry. (Paxos Made Simple, 2.2; P-01)
void Peer::on(NodeId from, const Accepted& m, const Step& step) {
    if (!isLeading() || m.ballot != m_ballot) return;
    onFollowerMessage(from, step);
    m_proposer->onAccepted(from, m.slot);
}

void Peer::on(NodeId from, const Chosen& m, const Step& step) {
    if (!admit(from, m.ballot, step)) return;
    onLeaderMessage(step);
    // Contact is a round trip on this peer's clock. A peer that trusted the arrival of a long-queued message would
    // serve stale data. An echo from the future belongs to an earlier process.
    if (m.echo && *m.echo <= step.now)
        m_lastContact = std::max(m_lastContact, std::optional(std::min(*m.echo, step.now - m.contactAge)));
    if (m.ballot != m_chosen.ballot || m.firstOpen > m_chosen.firstOpen) m_chosen = m;
}

// --- Heartbeats ----------------------------------------------------------------------------------------------------
//
// Every message of the current ballot shows that its sender is alive. If only heartbeats counted, a busy link would
// look like a failure, because heartbeats wait behind the entries.

void Peer::onLeaderMessage(const Step& step) {
    m_hasLeader = true;
    // Restarting the timer for each of many thousand messages per second would be wasteful.
    if ((step.now - m_electionTimerSetAt).us >= m_config.electionTimeout().us / 16) restartElectionTimer(step);
}

void Peer::onFollowerMessage(NodeId from, const Step& step) {
    if (m_lastContact == step.now) return;
    m_heardSinceQuorum.insert(from);
    m_heardSinceQuorum.insert(m_config.self);
    if (!m_config.membership.isQuorum(m_heardSinceQuorum)) return;
    m_heardSinceQuorum = {};
    m_lastContact = step.now;
}

void Peer::onHeartbeatTimer(const Step& step) {
    step.out.push_back(protocols::SetTimer{TimerKind::Heartbeat, m_config.heartbeatInterval()});
    if (!m_ballot) return sendPreVotes(step);
    // This peer stops serving unless the leader echoes a recent reply, so it must not wait for a queued heartbeat.
    if (m_hasLeader && step.now - m_lastReply.sentAt > m_config.heartbeatInterval() + m_config.reorderingMargin())
        sendHeartbeatReply(step);
    if (!m_proposer) return;
    if (!isLeading()) return m_proposer->prepare(m_learner.firstOpenSlot(), m_acceptor, step);
    onFollowerMessage(m_config.self, step);  // This peer may be a quorum by itself.
    m_responsive = std::exchange(m_heardSinceHeartbeat, {});
    for (const NodeId member : m_config.membership.allMembers().nodes())
        if (member != m_config.self) sendHeartbeat(member, step);
}

Chosen Peer::progressFor(NodeId to, VirtualTime now) const {
    Chosen out{m_ballot, m_learner.firstOpenSlot(), now - m_lastContact.value()};
    if (const auto echo = m_echoes.find(to); echo != m_echoes.end()) out.echo = echo->second;
    return out;
}

void Peer::sendHeartbeat(NodeId to, const Step& step) const {
    step.send(to, Heartbeat{progressFor(to, step.now), step.now, m_proposer->lastReceived(to)});
}

void Peer::on(NodeId from, const Heartbeat& m, const Step& step) {
    on(from, m.progress, step);
    if (m_ballot != m.progress.ballot) return;
    if (m.progress.echo) m_clients.forwarder().onReport(m.lastReceived, *m.progress.echo - m_config.reorderingMargin());
    m_lastReply.echo = m.sentAt;
    sendHeartbeatReply(step);
}

/// The reply stays behind the ACCEPTED messages that wait for the disk. The leader would otherwise take them for lost.
void Peer::sendHeartbeatReply(const Step& step) {
    m_lastReply.sentAt = step.now;
    step.send(m_ballot.proposer(), m_lastReply, m_acceptor.lastPersistId());
}

void Peer::on(NodeId from, const HeartbeatReply& m, const Step& step) {
    if (!isLeading() || m.ballot != m_ballot) return;
    onFollowerMessage(from, step);
    const bool isFirst = m_echoes.insert_or_assign(from, m.sentAt).second;
    // Resending after a timeout instead would congest a slow link further.
    if (m_config.membership.voters.contains(from)) m_proposer->resend(from, m.echo - m_config.reorderingMargin(), step);
    m_heardSinceHeartbeat.insert(from);
    if (!isFirst && m_responsive.contains(from)) return;
    m_responsive.insert(from);
    sendHeartbeat(from, step);  // The replica needs this echo before it serves clients.
}

// --- Learning ------------------------------------------------------------------------------------------------------

/// Executes the votes that are known to be chosen, and asks for the other chosen entries.
void Peer::advanceAsLearner(const Step& step) {
    while (m_learner.firstOpenSlot() < m_chosen.firstOpen) {
        // A vote from another ballot may have been overruled without this acceptor. (P-08)
        const Vote* vote = m_acceptor.voteIn(m_learner.firstOpenSlot());
        if (!vote || (vote->ballot != m_chosen.ballot && !QS_MUTANT(MultiPaxosExecutesAnyBallot))) break;
        execute(vote->entry, {}, step);
    }
    const bool isCandidate = m_proposer && m_proposer->hasQuorum();
    const Slot end = isCandidate ? m_proposer->firstReportedSlot() : m_hasLeader ? m_chosen.firstOpen : 0;
    if (m_learner.firstOpenSlot() >= end) return m_askedAt.reset();
    if (m_askedAt && step.now - *m_askedAt < m_config.electionTimeout()) return;
    m_askedAt = step.now;
    step.send(isCandidate ? m_proposer->catchUpSource() : m_ballot.proposer(), Ask{m_learner.firstOpenSlot()});
}

void Peer::execute(const EntryPtr& entry, NodeSet acceptors, const Step& step) {
    Execution execution = m_learner.execute(entry, acceptors, step);
    if (m_clients.isServing()) step.out.push_back(Executed{entry, std::move(execution), state().tree});
}

void Peer::on(NodeId from, const Ask& m, const Step& step) {
    if (m.firstOpen < m_learner.firstOpenSlot()) step.send(from, m_learner.respondTo(m));
}

// A leader learns only from its own quorums. If it executed an entry that a higher ballot has chosen, its next Chosen
// message would make others execute the entry that it had proposed in that slot.

void Peer::on(NodeId from, const Entries& m, const Step& step) {
    if (m_hasLeader && from == m_ballot.proposer()) onLeaderMessage(step);
    const Slot firstOpen = m_learner.firstOpenSlot();
    if (isLeading() || m.first > firstOpen || firstOpen - m.first >= m.entries.size()) return;
    m_askedAt.reset();
    for (std::size_t i = firstOpen - m.first; i < m.entries.size(); ++i)
        execute(m.entries[i], {}, step);
    m_acceptor.onFetched(m_learner.firstOpenSlot());
}

void Peer::on(NodeId, const Snapshot& m, const Step& step) {
    if (isLeading() || m.state->firstOpenSlot() <= m_learner.firstOpenSlot()) return;
    m_askedAt.reset();
    if (!QS_MUTANT(MultiPaxosKeepsClientsAcrossSnapshot)) m_clients.onSnapshot(step);
    m_learner.install(*m.state, step);
    m_acceptor.onFetched(m_learner.firstOpenSlot());
}

// --- Serving clients -----------------------------------------------------------------------------------------------

void Peer::submit(ClientRequest request, const Step& step) {
    m_clients.add(std::move(request));
    forwardRequests(step);
}

void Peer::forwardRequests(const Step& step) {
    if (!m_forwardedTo) return;
    while (const RequestPtr request = m_clients.forwarder().takeNext(step.now))
        m_proposer ? m_proposer->onForward(request, m_acceptor, step)
                   : step.send(m_ballot.proposer(), Forward{request});
}

void Peer::updateServing(const Step& step) {
    if (m_clients.dropExecuted(state()))
        m_bootPersistId = m_acceptor.persist(SaveBootNumber{lastRequestId().boot}, step);
    const bool isEstablished = m_ballot && state().leader == m_ballot;
    if (isEstablished) m_forwardedTo = m_ballot;
    forwardRequests(step);
    const bool isReady =
        isEstablished && m_learner.firstOpenSlot() >= m_chosen.firstOpen && m_durablePersistId >= m_bootPersistId;
    m_clients.updateServing(hasContact(step.now), isReady, state(), step);
}

}  // namespace qs::multipaxos
