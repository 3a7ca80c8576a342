#include "engine/protocols/multipaxos/peer.h"

#include <utility>

#include "engine/base/containers.h"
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
    if (!m_hasLeader) return Role::Looking;
    return m_config.isVoter() ? Role::Following : Role::Observing;
}

Phase Peer::phase() const {
    if (m_proposer) return m_proposer->phase();
    if (m_hasLeader) return Phase::Accept;
    return m_ballot ? Phase::Prepare : Phase::PreVote;
}

DurableState Peer::checkpoint() const {
    DurableState out{.snapshot = state(), .boot = lastRequestId().boot};
    if (!m_config.isVoter()) return out;  // An observer neither promises nor votes.

    out.promised = m_acceptor.promisedBallot();
    out.votes = m_acceptor.report({}, m_learner.firstOpenSlot()).votes;
    return out;
}

/// Saves the new boot number, and starts to look for a leader. The votes after the recovered state stay unexecuted,
/// because a higher ballot may have overruled them. (P-08)
void Peer::start(const Step& step) {
    saveBootNumber(step);
    step.emitTreeReset(state());
    if (QS_MUTANT(MultiPaxosReplaysVotes)) {
        while (const Vote* vote = m_acceptor.voteIn(m_learner.firstOpenSlot()))
            execute(vote->entry, {}, step);
    }

    onHeartbeatTimer(step);  // This starts the timer, and sends the first pre-votes.
    afterStep(step);
}

void Peer::step(const Input& input, const Step& step) {
    // A leader without a quorum is harmless, but it would keep its minority from joining another ballot. (P-13)
    if (isLeading() && !hasContact(step.now)) leaveBallot(step);

    const overload handle{
        [&](const Received& m) { std::visit([&](const auto& each) { on(m.from, each, step); }, m.message); },
        [&](const protocols::TimerFired& e) { onTimer(e.timer, step); },
        [&](const protocols::Persisted& e) { m_durablePersistId = e.id; },
        [&](const protocols::ConnectionUp& e) { onConnectionUp(e.peer, step); },
        [&](const protocols::ConnectionDown& e) { onConnectionDown(e.peer); },
    };
    std::visit(handle, input);
    afterStep(step);
}

/// Applies the rules that depend only on the state, whichever input has changed it.
void Peer::afterStep(const Step& step) {
    if (isCandidate()) {
        advanceAsCandidate(step);
    } else if (isLeading()) {
        advanceAsLeader(step);
    }
    if (!isLeading()) {
        executeChosenVotes(step);
        askForMissingEntries(step);
    }
    m_acceptor.trim(m_learner.firstOpenSlot());

    // The proposer's process has probably exited, so there is no need to wait for the timeout.
    const bool hasLostProposer = m_ballot && m_disconnected.contains(m_ballot.proposer());
    if (hasLostProposer) leaveBallot(step);
    const bool needsElection = !m_ballot && m_config.isVoter();
    if (needsElection) m_election.update(m_config, m_learner.firstOpenSlot(), m_disconnected, step);

    QS_CHECK_PROTOCOL(m_ballot <= m_highestBallot);
    QS_CHECK_PROTOCOL(m_acceptor.promisedBallot() <= m_highestBallot);
    if (m_proposer) QS_CHECK_PROTOCOL(m_proposer->ballot() == m_ballot);

    traceRole(step);
    updateServing(step);
}

/// Emits RoleChanged if the role, the phase or the ballot has changed since the last call.
void Peer::traceRole(const Step& step) {
    const trace::RoleChanged current{.role = role(),
                                     .phase = phase(),
                                     .leader = m_ballot.proposer(),
                                     .epoch = Epoch{m_ballot.round()},
                                     .lastZxid = state().tree.lastZxid()};
    const bool hasSameRole = current.role == m_tracedRole.role && current.phase == m_tracedRole.phase;
    const bool hasSameBallot = current.leader == m_tracedRole.leader && current.epoch == m_tracedRole.epoch;
    if (hasSameRole && hasSameBallot) return;

    m_tracedRole = current;
    step.emitEvent(current);
}

// --- Ballots -------------------------------------------------------------------------------------------------------

/// Sends REJECT and returns false if the ballot is outdated. Otherwise, follows that ballot, which ends a ballot of
/// this peer but promises nothing yet. A vote in an outdated ballot could choose an entry that the promises for a
/// higher ballot have not reported. (Paxos Made Simple, 2.2, P1a; P-04)
bool Peer::joinOrReject(NodeId from, Ballot ballot, const Step& step) {
    if (ballot < m_highestBallot) {
        step.send(from, Reject{m_highestBallot});
        return false;
    }
    if (ballot == m_ballot) return true;

    if (m_proposer) step.emitEvent(trace::BallotAbandoned{.ballot = m_ballot, .promised = ballot, .by = from});
    joinBallot(ballot, step);
    return true;
}

/// Runs or follows `ballot` from now on. The election timer ends the ballot if its proposer falls silent.
void Peer::joinBallot(Ballot ballot, const Step& step) {
    setBallot(ballot, step);
    m_highestBallot = std::max(m_highestBallot, ballot);
    m_election.reset(step);
    restartElectionTimer(step);
}

/// Gives up on the current ballot, and reports to the voters that this peer has no leader. The promise still holds.
void Peer::leaveBallot(const Step& step) {
    setBallot({}, step);
    step.out.push_back(protocols::CancelTimer{TimerKind::Election});
    sendPreVotes(step);
}

/// Replaces m_ballot, and forgets everything that belongs to the old ballot, so a leader or a candidate steps down.
void Peer::setBallot(Ballot ballot, const Step& step) {
    // As its proposer.
    if (isEstablishedLeader()) step.out.push_back(LeadershipChanged{.isLeader = false});
    m_proposer.reset();
    m_echoes.clear();
    m_responsive.clear();
    m_heardSinceHeartbeat.clear();
    m_heardSinceQuorum.clear();

    // As its follower.
    m_hasLeader = false;
    m_askedAt.reset();
    m_lastReply = {.ballot = ballot, .sentAt = step.now};

    // The next leader may lack the requests that were forwarded to this one.
    m_forwardedTo = {};
    m_clients.forwarder().restart();

    m_ballot = ballot;
}

/// Reports that this peer has no leader. Unlike a pre-vote in Raft, the message is not a request for a vote.
void Peer::sendPreVote(NodeId to, const Step& step) const {
    const PreVote preVote{.highest = m_highestBallot,
                          .firstOpen = m_learner.firstOpenSlot(),
                          .hearsReceiver = m_election.hears(to, m_config, step.now)};
    step.send(to, preVote);
}

void Peer::sendPreVotes(const Step& step) const {
    for (const NodeId voter : m_config.otherVoters().nodes())
        sendPreVote(voter, step);
}

/// The sender has no leader. This records its pre-vote, and afterStep() lets Election decide whether to start a ballot.
void Peer::on(NodeId from, const PreVote& m, const Step& step) {
    if (isLeading()) return sendHeartbeat(from, step);  // The sender can follow this peer.
    if (m.highest < m_ballot) return;                   // The sender is probably about to join this ballot.

    // The proposer has given up or restarted, so there is no need to wait for the timeout.
    if (from == m_ballot.proposer()) leaveBallot(step);

    const bool wasContactMutual = m.hearsReceiver && m_election.hears(from, m_config, step.now);
    m_election.onPreVote(from, m, step.now);
    m_highestRound = std::max(m_highestRound, m.highest.round());

    // A supporter counts only with contact in both directions. A reply establishes that before the next heartbeat.
    const bool isVoterWithoutLeader = !m_ballot && m_config.isVoter();
    if (isVoterWithoutLeader && !wasContactMutual) sendPreVote(from, step);
}

/// A proposer abandons its ballot when it learns of a higher one. That saves time, and safety does not depend on it.
/// (Paxos Made Simple, 2.2)
void Peer::on(NodeId from, const Reject& m, const Step& step) {
    const bool isOutbid = m_proposer && m.highest > m_ballot;
    if (!isOutbid) return;

    step.emitEvent(trace::BallotAbandoned{.ballot = m_ballot, .promised = m.highest, .by = from});
    m_highestBallot = m.highest;
    leaveBallot(step);
}

// --- Timers and connections ----------------------------------------------------------------------------------------

void Peer::restartElectionTimer(const Step& step) {
    m_electionTimerSetAt = step.now;
    step.out.push_back(protocols::SetTimer{TimerKind::Election, m_config.electionTimeout()});
}

void Peer::onTimer(TimerKind timer, const Step& step) {
    if (timer == TimerKind::Heartbeat) {
        onHeartbeatTimer(step);
    } else if (timer == TimerKind::Election) {
        // The proposer has been silent for too long, or this peer's own phase 1 has not finished.
        leaveBallot(step);
    } else if (timer == TimerKind::Backoff) {
        const bool isNextCandidate = m_election.onBackoff(m_config, m_learner.firstOpenSlot(), step.now);
        if (isNextCandidate) startBallot(step);
    }
}

/// Repeats what the peer may have missed without a connection, instead of waiting for the next heartbeat.
void Peer::onConnectionUp(NodeId peer, const Step& step) {
    m_disconnected.erase(peer);

    const bool isPeerVoter = m_config.membership.voters.contains(peer);
    if (isLeading()) {
        sendHeartbeat(peer, step);
        if (isPeerVoter) m_proposer->resend(peer, step.now, step);
    } else if (!m_ballot && isPeerVoter) {
        sendPreVote(peer, step);
    }
}

/// Stops counting the peer as responsive. afterStep() then leaves the ballot if the peer is its proposer.
void Peer::onConnectionDown(NodeId peer) {
    m_disconnected.insert(peer);
    m_echoes.erase(peer);
    m_responsive.erase(peer);
    m_heardSinceHeartbeat.erase(peer);
}

// --- Phase 1 -------------------------------------------------------------------------------------------------------

/// Phase 1a. Picks a ballot above all that this peer knows, and asks for promises. (Paxos Made Simple, 2.2)
void Peer::startBallot(const Step& step) {
    // The ballot contains this peer's ID and exceeds its durable promise, so it is unique across restarts. A reused
    // ballot could have two entries for one slot. (Paxos Made Simple, 2.5; P-05)
    const std::uint32_t highestRound = std::max(m_highestRound, m_highestBallot.round());
    const Ballot next = Ballot::of(highestRound + 1, m_config.self);
    if (next <= m_highestBallot) return;  // A faulty peer has used up the rounds.

    joinBallot(next, step);
    // A candidate has its own timeout, after which it gives up on a quorum of promises.
    step.out.push_back(protocols::SetTimer{TimerKind::Election, m_config.initTimeout});
    step.reportRule(RuleCase::MultiPaxosStartsBallot, m_ballot, m_learner.firstOpenSlot());
    step.emitEvent(trace::BallotStarted{m_ballot});

    m_acceptor.promise(m_ballot, step);
    m_proposer.emplace(m_config, m_ballot);
    m_proposer->prepare(m_learner.firstOpenSlot(), m_acceptor, step);
}

/// Phase 1b. Promises the ballot, and reports the votes that the candidate must respect. (Paxos Made Simple, 2.2)
void Peer::on(NodeId from, const Prepare& m, const Step& step) {
    if (!m_config.isVoter()) return;
    if (!joinOrReject(from, m.ballot, step))
        return step.reportRule(RuleCase::MultiPaxosRejectsPrepare, m.ballot, m_highestBallot);
    restartElectionTimer(step);
    m_acceptor.promise(m.ballot, step);

    // The votes in executed slots are gone. If the report included those slots, they would look empty. (P-01)
    Slot firstReported = std::max(m.firstOpen, m_learner.firstOpenSlot());
    if (QS_MUTANT(MultiPaxosTrimmedSlotsAreEmpty)) firstReported = m.firstOpen;
    Promise promise = m_acceptor.report(m.ballot, firstReported);
    step.reportRule(RuleCase::MultiPaxosPromises, m.ballot, firstReported);

    // The candidate repeats its PREPARE at each heartbeat. A slow link could not carry the votes that often.
    const bool candidateHasVotes = m_reportedBallot == m.ballot && !m.lacksVotes;
    m_reportedBallot = m.ballot;
    if (candidateHasVotes && !promise.votes.empty()) {
        step.send(from, PromiseKeepAlive{m.ballot, firstReported}, m_acceptor.lastPersistId());
        return;
    }

    if (QS_MUTANT(MultiPaxosPromisesEarly)) return step.send(from, std::move(promise));
    // The candidate relies on the promise, so it must survive a crash. (Paxos Made Simple, 2.5; P-03)
    step.send(from, std::move(promise), m_acceptor.lastPersistId());
}

/// Collects promises until a quorum has promised. advanceAsCandidate() then ends phase 1.
void Peer::on(NodeId from, const Promise& m, const Step& step) {
    if (!isCandidate() || m.ballot != m_ballot) return;
    if (m_proposer->hasQuorum()) return extendCatchUpTimeout(from, m.firstOpen, step);

    m_proposer->onPromise(from, m);
    // With a quorum, the timer limits the wait for the entries that this candidate lacks.
    if (m_proposer->hasQuorum()) step.out.push_back(protocols::SetTimer{TimerKind::Election, m_config.syncTimeout});
}

/// The sender has sent its PROMISE before. If that was lost, the candidate asks for the votes again.
void Peer::on(NodeId from, const PromiseKeepAlive& m, const Step& step) {
    if (!isCandidate() || m.ballot != m_ballot) return;
    if (m_proposer->hasQuorum()) return extendCatchUpTimeout(from, m.firstOpen, step);
    if (m_proposer->promisers().contains(from)) return;

    step.send(from, Prepare{.ballot = m_ballot, .firstOpen = m_learner.firstOpenSlot(), .lacksVotes = true});
}

/// A candidate with a quorum may have to catch up first. Each response of its source to the repeated PREPARE restarts
/// the election timer. The timer ends the ballot if the source stops responding, or has restarted and no longer knows
/// the slots that it reported as chosen. `firstOpen` is the first open slot of `from`.
void Peer::extendCatchUpTimeout(NodeId from, Slot firstOpen, const Step& step) const {
    if (from != m_proposer->catchUpSource()) return;

    const bool stillHasEntries = firstOpen >= m_proposer->firstReportedSlot();
    if (stillHasEntries) step.out.push_back(protocols::SetTimer{TimerKind::Election, m_config.syncTimeout});
}

/// Counts this peer's own promise. Ends phase 1 once a quorum has promised, and this peer has executed all slots that
/// the promises do not report. askForMissingEntries() fetches those slots.
void Peer::advanceAsCandidate(const Step& step) {
    // This peer's own promise counts only once it is durable, like any other. (P-03)
    const bool isOwnPromiseDurable = m_durablePersistId >= m_acceptor.lastPersistId();
    if (!isOwnPromiseDurable) return;

    // PREPARE has waited for the same disk write, so this peer's own promise is the first.
    const Slot firstOpen = m_learner.firstOpenSlot();
    if (m_proposer->promisers().empty()) on(m_config.self, m_acceptor.report(m_ballot, firstOpen), step);

    const bool hasCaughtUp = firstOpen >= m_proposer->firstReportedSlot();
    if (m_proposer->hasQuorum() && hasCaughtUp) becomeLeader(step);
}

/// Announces the new leader, and starts phase 2 for the slots that earlier ballots have left open. (Paxos Made
/// Simple, 3)
void Peer::becomeLeader(const Step& step) {
    step.out.push_back(protocols::CancelTimer{TimerKind::Election});
    m_lastContact = step.now;
    m_responsive = m_proposer->promisers();
    m_responsive.erase(m_config.self);

    sendHeartbeats(step);
    m_proposer->recover(m_learner.firstOpenSlot(), m_acceptor, step);
}

// --- Phase 2 -------------------------------------------------------------------------------------------------------

void Peer::propose(Entry::Command command, const Step& step) {
    if (isEstablishedLeader()) m_proposer->propose(std::move(command), m_acceptor, step);
}

/// Any node but an established leader drops the request, which its server forwards again to the next leader.
void Peer::on(NodeId, const Forward& m, const Step& step) {
    if (m_proposer) m_proposer->onForward(m.request, m_acceptor, step);
}

/// Phase 2b. Votes for the entry unless this peer has seen a higher ballot. (Paxos Made Simple, 2.2)
void Peer::on(NodeId from, const Accept& m, const Step& step) {
    bool mayAccept = joinOrReject(from, m.ballot, step);
    if (mayAccept) onLeaderMessage(step);
    if (QS_MUTANT(MultiPaxosAcceptsBelowPromise)) mayAccept = true;
    if (!mayAccept) return step.reportRule(RuleCase::MultiPaxosRejectsAccept, m.ballot, m_highestBallot);

    // An observer does not vote, but keeps the entry until it is chosen.
    if (!m_config.isVoter()) return m_acceptor.remember(m);

    step.reportRule(RuleCase::MultiPaxosAccepts, m.ballot, m.slot);
    m_acceptor.accept(m, step);
    const Accepted accepted{.ballot = m.ballot, .slot = m.slot};
    if (QS_MUTANT(MultiPaxosAcceptsEarly)) return step.send(from, accepted);
    // The vote may complete a quorum, so it must survive a crash. (Paxos Made Simple, 2.5; P-04)
    step.send(from, accepted, m_acceptor.lastPersistId());
}

/// An entry is chosen when a quorum has accepted it in the same ballot. Votes from different ballots do not add up,
/// because a ballot in between may have proposed another entry. (Paxos Made Simple, 2.2; P-01)
void Peer::on(NodeId from, const Accepted& m, const Step& step) {
    if (!isLeading() || m.ballot != m_ballot) return;

    onFollowerMessage(from, step);
    m_proposer->onAccepted(from, m.slot);  // advanceAsLeader() then executes what is chosen.
}

/// Executes the proposals that a quorum has accepted, and announces them. The leader is the distinguished learner, so
/// each vote takes one message instead of one for each learner. (Paxos Made Simple, 2.3)
void Peer::advanceAsLeader(const Step& step) {
    const Slot firstOpenBefore = m_learner.firstOpenSlot();
    m_proposer->onPersisted(m_durablePersistId);
    while (const auto chosen = m_proposer->takeChosen()) {
        QS_CHECK_PROTOCOL(chosen->slot == m_learner.firstOpenSlot());
        step.reportRule(RuleCase::MultiPaxosChooses, chosen->slot, chosen->acceptors.size(),
                        m_config.membership.voters.size());
        execute(chosen->entry, chosen->acceptors, step);
    }
    if (m_learner.firstOpenSlot() == firstOpenBefore) return;

    for (const NodeId member : m_config.otherMembers().nodes())
        step.send(member, progressFor(member, step.now));
    m_proposer->proposeWaiting(m_acceptor, step);

    // Only after its Leads entry does the leader know which requests its predecessors have had chosen. (P-11)
    const bool hasJustRecovered = m_proposer->phase() == Phase::Recovery && state().leader == m_ballot;
    if (hasJustRecovered) {
        m_proposer->establish(state());
        step.out.push_back(LeadershipChanged{.isLeader = true});
    }
}

/// Records how far the leader has come. executeChosenVotes() and askForMissingEntries() then catch up with it.
void Peer::on(NodeId from, const Chosen& m, const Step& step) {
    if (!joinOrReject(from, m.ballot, step)) return;
    onLeaderMessage(step);

    // Contact is a round trip on this peer's clock, to a leader that had a quorum. A peer that trusted the arrival of a
    // long-queued message would serve stale data. An echo from the future belongs to an earlier process.
    const bool hasValidEcho = m.echo && *m.echo <= step.now;
    if (hasValidEcho) {
        const VirtualTime contactAt = std::min(*m.echo, step.now - m.contactAge);
        if (!m_lastContact || contactAt > *m_lastContact) m_lastContact = contactAt;
    }

    // The announcements of one leader can arrive out of order.
    const bool isLatest = m.ballot != m_chosen.ballot || m.firstOpen > m_chosen.firstOpen;
    if (isLatest) m_chosen = m;
}

// --- Heartbeats ----------------------------------------------------------------------------------------------------
//
// Every message of the current ballot shows that its sender is alive. If only heartbeats counted, a busy link would
// look like a failure, because heartbeats wait behind the entries.

/// Records that the proposer of m_ballot has completed phase 1, and postpones the election because that leader is
/// alive. Requires: the message is from that proposer.
void Peer::onLeaderMessage(const Step& step) {
    m_hasLeader = true;

    // Restarting the timer for each of many thousand messages per second would be wasteful.
    constexpr std::int64_t MaxRestartsPerTimeout = 16;
    const VirtualTime minRestartInterval{m_config.electionTimeout().us / MaxRestartsPerTimeout};
    if (step.now - m_electionTimerSetAt >= minRestartInterval) restartElectionTimer(step);
}

/// Advances m_lastContact each time that a whole quorum has responded since the last advance. Without it, step() makes
/// the leader step down after Config::syncTimeout. Requires: this peer leads.
void Peer::onFollowerMessage(NodeId from, const Step& step) {
    if (m_lastContact == step.now) return;

    m_heardSinceQuorum.insert(from);
    m_heardSinceQuorum.insert(m_config.self);
    if (!m_config.membership.isQuorum(m_heardSinceQuorum)) return;

    m_heardSinceQuorum.clear();
    m_lastContact = step.now;
}

/// Each role repeats its periodic message, because any message may be lost.
void Peer::onHeartbeatTimer(const Step& step) {
    step.out.push_back(protocols::SetTimer{TimerKind::Heartbeat, m_config.heartbeatInterval()});
    if (!m_ballot) return sendPreVotes(step);

    // A follower stops serving unless the leader echoes a recent reply, so it must not wait for a queued heartbeat.
    const VirtualTime maxReplyInterval = m_config.heartbeatInterval() + m_config.reorderingMargin();
    const bool isReplyOverdue = m_hasLeader && step.now - m_lastReply.sentAt > maxReplyInterval;
    if (isReplyOverdue) sendHeartbeatReply(step);

    if (isCandidate()) m_proposer->prepare(m_learner.firstOpenSlot(), m_acceptor, step);

    if (isLeading()) {
        onFollowerMessage(m_config.self, step);  // This peer may be a quorum by itself.
        m_responsive = m_heardSinceHeartbeat;
        m_heardSinceHeartbeat.clear();
        sendHeartbeats(step);
    }
}

/// Returns this leader's announcement of the chosen slots, with the echo for the receiver. Requires: this peer leads,
/// so m_lastContact is set.
Chosen Peer::progressFor(NodeId to, VirtualTime now) const {
    Chosen out{.ballot = m_ballot, .firstOpen = m_learner.firstOpenSlot(), .contactAge = now - m_lastContact.value()};
    auto* echo = findValue(m_echoes, to);
    if (echo) out.echo = *echo;
    return out;
}

void Peer::sendHeartbeat(NodeId to, const Step& step) const {
    const Heartbeat heartbeat{
        .progress = progressFor(to, step.now), .sentAt = step.now, .lastReceived = m_proposer->lastReceived(to)};
    step.send(to, heartbeat);
}

void Peer::sendHeartbeats(const Step& step) const {
    for (const NodeId member : m_config.otherMembers().nodes())
        sendHeartbeat(member, step);
}

/// A heartbeat is a CHOSEN that also shows which forwarded requests were lost, and that gets a reply.
void Peer::on(NodeId from, const Heartbeat& m, const Step& step) {
    on(from, m.progress, step);
    const bool wasRejected = m_ballot != m.progress.ballot;
    if (wasRejected) return;

    if (m.progress.echo) {
        const VirtualTime lostBefore = *m.progress.echo - m_config.reorderingMargin();
        m_clients.forwarder().onReport(m.lastReceived, lostBefore);
    }

    m_lastReply.echo = m.sentAt;
    sendHeartbeatReply(step);
}

/// The reply stays behind the ACCEPTED messages that wait for the disk. The leader would otherwise take them for lost.
void Peer::sendHeartbeatReply(const Step& step) {
    m_lastReply.sentAt = step.now;
    step.send(m_ballot.proposer(), m_lastReply, m_acceptor.lastPersistId());
}

/// Counts the reply as contact, resends the proposals that its sender has lost, and stores its time as the next echo.
void Peer::on(NodeId from, const HeartbeatReply& m, const Step& step) {
    if (!isLeading() || m.ballot != m_ballot) return;
    onFollowerMessage(from, step);

    // A proposal is lost if a later heartbeat is answered first. Resending after a timeout instead would congest a slow
    // link further.
    const VirtualTime lostBefore = m.echo - m_config.reorderingMargin();
    if (m_config.membership.voters.contains(from)) m_proposer->resend(from, lostBefore, step);

    const bool wasInContact = m_echoes.contains(from) && m_responsive.contains(from);
    m_echoes.insert_or_assign(from, m.sentAt);
    m_responsive.insert(from);
    m_heardSinceHeartbeat.insert(from);
    // A replica that joins or returns needs this echo before it serves clients.
    if (!wasInContact) sendHeartbeat(from, step);
}

// --- Learning ------------------------------------------------------------------------------------------------------

/// Executes this peer's own votes, or an observer's remembered entries, as far as the leader has announced them as
/// chosen. Stops at the first slot without a vote of that leader's ballot, which askForMissingEntries() then fetches.
void Peer::executeChosenVotes(const Step& step) {
    while (m_learner.firstOpenSlot() < m_chosen.firstOpen) {
        const Vote* vote = m_acceptor.voteIn(m_learner.firstOpenSlot());
        if (!vote) return;

        // A vote from another ballot may have been overruled without this acceptor. (P-08)
        const bool isChosen = vote->ballot == m_chosen.ballot;
        if (!isChosen && !m_config.variant.isOff(Rule::MultiPaxosSameBallot)) return;

        step.reportRule(RuleCase::MultiPaxosExecutesOwnCopy, vote->ballot, m_chosen.ballot, m_learner.firstOpenSlot());
        execute(vote->entry, {}, step);
    }
}

/// Asks for the chosen entries that this peer's own votes do not provide. A candidate asks the promiser that has come
/// furthest, and a follower asks its leader.
void Peer::askForMissingEntries(const Step& step) {
    NodeId source;
    Slot firstOpenAtSource = 0;
    if (m_proposer && m_proposer->hasQuorum()) {
        source = m_proposer->catchUpSource();
        firstOpenAtSource = m_proposer->firstReportedSlot();
    } else if (m_hasLeader) {
        source = m_ballot.proposer();
        firstOpenAtSource = m_chosen.firstOpen;
    }

    const bool isBehind = m_learner.firstOpenSlot() < firstOpenAtSource;
    if (!isBehind) {
        m_askedAt.reset();
        return;
    }

    // The response can be a whole snapshot, so the request is repeated only after a timeout.
    const bool awaitsResponse = m_askedAt && step.now - *m_askedAt < m_config.electionTimeout();
    if (awaitsResponse) return;

    m_askedAt = step.now;
    step.reportRule(RuleCase::MultiPaxosFetches, m_learner.firstOpenSlot(), source);
    step.send(source, Ask{m_learner.firstOpenSlot()});
}

/// Executes the next chosen entry, and passes the result to the replica if it has clients. See Learner::execute().
void Peer::execute(const EntryPtr& entry, NodeSet acceptors, const Step& step) {
    Execution execution = m_learner.execute(entry, acceptors, step);
    if (m_clients.isServing()) step.out.push_back(Executed{entry, std::move(execution), state().tree});
}

/// Sends the chosen entries that the sender lacks, or a snapshot. Any peer may respond, whatever its ballot, because a
/// chosen entry never changes.
void Peer::on(NodeId from, const Ask& m, const Step& step) {
    const bool hasEntries = m.firstOpen < m_learner.firstOpenSlot();
    if (hasEntries) step.send(from, m_learner.respondTo(m));
}

/// Executes the chosen entries that this peer has asked for.
void Peer::on(NodeId from, const Entries& m, const Step& step) {
    if (m_hasLeader && from == m_ballot.proposer()) onLeaderMessage(step);

    // A leader learns only from its own quorums. If it executed an entry that a higher ballot has chosen, its next
    // CHOSEN would make others execute the entry that it had proposed in that slot. (P-08)
    if (isLeading()) return;

    // The response can be late or duplicated, and slots are executed only in order.
    const bool leavesGap = m.first > m_learner.firstOpenSlot();
    if (leavesGap) return;
    const Slot knownCount = m_learner.firstOpenSlot() - m.first;
    if (knownCount >= m.entries.size()) return;

    m_askedAt.reset();
    for (std::size_t i = knownCount; i < m.entries.size(); ++i)
        execute(m.entries[i], {}, step);
    m_acceptor.onFetched(m_learner.firstOpenSlot());
}

/// Continues from another replica's state, because that replica no longer has the entries that this peer asked for.
/// This disconnects the peer's clients. Nothing is written to the disk until the driver saves the next checkpoint().
void Peer::on(NodeId, const Snapshot& m, const Step& step) {
    if (isLeading()) return;  // A leader learns only from its own quorums, as with Entries.
    const bool isAhead = m.state->firstOpenSlot() > m_learner.firstOpenSlot();
    if (!isAhead) return;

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

/// Starts the disk write for which updateServing() waits. The boot number is not acceptor state, but the acceptor
/// numbers all disk writes.
void Peer::saveBootNumber(const Step& step) {
    m_bootPersistId = m_acceptor.persist(SaveBootNumber{lastRequestId().boot}, step);
}

/// Passes the requests of this peer's clients to the leader, which may be this peer. The requests stay queued until
/// this peer has executed the leader's Leads entry, after which updateServing() sets m_forwardedTo.
void Peer::forwardRequests(const Step& step) {
    if (!m_forwardedTo) return;

    while (const RequestPtr request = m_clients.forwarder().takeNext(step.now)) {
        if (m_proposer) {
            m_proposer->onForward(request, m_acceptor, step);
        } else {
            step.send(m_ballot.proposer(), Forward{request});
        }
    }
}

/// Forwards the pending requests, and starts or stops serving. See ClientGateway::updateServing().
void Peer::updateServing(const Step& step) {
    const bool hasNewBootNumber = m_clients.dropExecuted(state());
    if (hasNewBootNumber) saveBootNumber(step);

    // A leader accepts requests once its Leads entry has been executed.
    const bool isLeaderEstablished = m_ballot && state().leader == m_ballot;
    if (isLeaderEstablished) m_forwardedTo = m_ballot;
    forwardRequests(step);

    const bool hasCaughtUp = isLeaderEstablished && m_learner.firstOpenSlot() >= m_chosen.firstOpen;
    const bool isBootNumberDurable = m_durablePersistId >= m_bootPersistId;
    const bool isReady = hasCaughtUp && isBootNumberDurable;
    m_clients.updateServing(hasContact(step.now), isReady, state(), step);
}

}  // namespace qs::multipaxos
