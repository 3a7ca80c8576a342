#include "engine/protocols/paxos/proposer.h"

#include <algorithm>

#include "engine/base/mutant.h"
#include "engine/base/rng.h"

namespace qs::paxos {

void Proposer::propose(Core& core, Value value, Effects& out) {
    core.emitEvent(trace::ValueSubmitted{}, out, value);
    m_ownValue = std::move(value);
    if (m_phase == Phase::Idle) return startBallot(core, out);
    if (m_phase == Phase::Prepare) sendAcceptIfReady(core, out);
}

void Proposer::onAsk(Core& core, Effects& out) {
    // The ballot cannot proceed if the proposer has no value and a quorum's promises reported none. The promises for a
    // new ballot may report a value.
    const bool hasNoValue = m_phase == Phase::Prepare && core.rules().isQuorum(m_responders);
    if (m_phase == Phase::Idle || hasNoValue) startBallot(core, out);
}

/// Phase 1(a).
void Proposer::startBallot(Core& core, Effects& out) {
    m_phase = Phase::Prepare;
    m_ballot = Ballot::of(++m_round, core.config().self);
    core.emitEvent(trace::BallotStarted{m_ballot}, out);
    m_saved = core.save(SaveRound{m_round}, out);
    m_highest.reset();
    m_reporter = {};
    m_responders.clear();
    send(core, out);
}

void Proposer::onPromise(Core& core, NodeId acceptor, const Promise& m, Effects& out) {
    if (m_phase != Phase::Prepare || m.isAcceptedProposalCorrupt) return;
    if (m.ballot != m_ballot && !QS_MUTANT(OldPromisesCount)) return;
    m_responders.insert(acceptor);
    if (m.acceptedProposal &&
        (!m_highest || m.acceptedProposal->ballot > m_highest->ballot || QS_MUTANT(AnyReportWins))) {
        m_highest = m.acceptedProposal;
        m_reporter = acceptor;
    }
    sendAcceptIfReady(core, out);
}

/// Phase 2(a). Proposes the value of the highest-numbered proposal in the promises. The proposer can use its own value
/// only if they report none.
void Proposer::sendAcceptIfReady(Core& core, Effects& out) {
    if (!core.rules().isQuorum(m_responders)) return;
    if (!m_highest && !m_ownValue) {
        out.push_back(CancelTimer{TimerKind::Retransmit});
        return;
    }
    m_phase = Phase::Accept;
    if (QS_MUTANT(ReportsIgnored) && m_ownValue) m_highest.reset();
    m_value = m_highest ? m_highest->value : *m_ownValue;
    if (QS_MUTANT(ValueAltered)) m_value = m_value.substr(0, 1);
    m_responders.clear();
    core.emitEvent(trace::ValueProposed{m_ballot, {}, m_highest ? m_highest->ballot : Ballot{}, m_reporter}, out,
                   m_value);
    send(core, out);
}

/// Abandons the current ballot because the acceptor has promised a higher one, and retries with an even higher ballot.
/// The proposer does not retry if the chosen value is known. Nor does it retry if it started the ballot only at a
/// learner's request, because the competing ballot will reveal the value.
void Proposer::onReject(Core& core, NodeId acceptor, const Reject& m, Effects& out) {
    if ((m_phase != Phase::Prepare && m_phase != Phase::Accept) || m.ballot != m_ballot) return;
    core.emitEvent(trace::BallotAbandoned{m_ballot, m.promisedBallot, acceptor}, out);
    m_round = std::max(m_round, m.promisedBallot.round());
    if (!m_ownValue || m_hasLearned) return becomeIdle(core, out);
    const Config& config = core.config();
    if (config.backoff == BackoffPolicy::None && !QS_MUTANT(RejectEndsAll)) return startBallot(core, out);
    m_phase = Phase::Backoff;
    VirtualTime wait = config.retryInterval;
    if (config.backoff == BackoffPolicy::Random) {
        Rng rng(mixHash(mixHash(config.seed, config.self.value), m_round));
        wait.us = rng.uniformBetween(0, 2 * config.retryInterval.us);
    }
    out.push_back(CancelTimer{TimerKind::Retransmit});
    if (!QS_MUTANT(RejectEndsAll)) out.push_back(SetTimer{TimerKind::Backoff, wait});
}

void Proposer::onAccepted(Core& core, NodeId acceptor, const Accepted& m, Effects& out) {
    if (m_phase != Phase::Accept || !m.proposal || m.proposal->ballot != m_ballot) return;
    m_responders.insert(acceptor);
    if (!core.rules().isQuorum(m_responders)) return;
    m_hasLearned = true;
    // If this node is also a learner, the learner traces and announces the chosen value.
    if (!core.rules().learners.contains(core.config().self)) {
        core.emitEvent(trace::ValueLearned{m_ballot, {}}, out, m_value);
        m_announcer.startAnnouncing(core, {m_ballot, m_value}, core.rules().learners, out);
    }
    becomeIdle(core, out);
}

/// Acknowledgments of CHOSEN are ignored while a ballot is active, because the ballot and the announcer share a timer.
/// Their senders receive CHOSEN again after the ballot.
void Proposer::onNodeLearnedValue(NodeId node, Effects& out) {
    if (m_phase == Phase::Idle) m_announcer.onNodeInformed(node, out);
}

void Proposer::stop(Core& core, Effects& out) {
    m_hasLearned = true;
    if (m_phase == Phase::Backoff) out.push_back(CancelTimer{TimerKind::Backoff});
    if (m_phase != Phase::Idle) becomeIdle(core, out);
}

/// Ends the ballot. The retry timer is then used to announce the chosen value.
void Proposer::becomeIdle(const Core& core, Effects& out) {
    m_phase = Phase::Idle;
    m_ownValue.reset();
    m_announcer.updateTimer(core, out);
}

void Proposer::onRetryTimer(Core& core, Effects& out) {
    if (m_phase == Phase::Idle) return m_announcer.onTimer(core, out);
    if (m_phase == Phase::Prepare || m_phase == Phase::Accept) send(core, out);
}

void Proposer::send(Core& core, Effects& out) {
    const Message message =
        m_phase == Phase::Prepare ? Message(Prepare{m_ballot}) : Message(Accept{{m_ballot, m_value}});
    core.send(core.rules().acceptors.without(m_responders), m_saved, message, out);
    out.push_back(SetTimer{TimerKind::Retransmit, core.config().retryInterval});
}

void Proposer::appendState(StateEncoding& out) const {
    out.add(m_phase, m_round, m_ballot);
    out.addText(m_ownValue.value_or(Value()));
    out.add(m_hasLearned);
    paxos::appendState(m_highest, out);
    out.addText(intendedValue());
}

}  // namespace qs::paxos
