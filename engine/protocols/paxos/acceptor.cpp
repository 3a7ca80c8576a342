#include "engine/protocols/paxos/acceptor.h"

#include "engine/base/mutant.h"

namespace qs::paxos {

Acceptor::Acceptor(const PaxosDurableState& disk)
    : m_promised(disk.promisedBallot),
      m_accepted(disk.acceptedProposal),
      m_isFaulty(disk.isAcceptedProposalCorrupt),
      m_chosen(disk.chosenProposal) {
    if (QS_MUTANT(PromiseForgotten)) m_promised = m_accepted ? m_accepted->ballot : Ballot{};
    if (QS_MUTANT(AcceptorForgotten)) m_promised = {};
    if (QS_MUTANT(VoteForgotten) || QS_MUTANT(AcceptorForgotten)) m_accepted.reset();
}

/// Phase 1(b). A duplicate PREPARE gets the same response again, because the first one may have been lost.
void Acceptor::onPrepare(Core& core, NodeId proposer, const Prepare& m, Effects& out) {
    const bool isStale = m.ballot < m_promised && !QS_MUTANT(PromisesEveryBallot);
    if (isStale) return core.send(proposer, 0, Reject{m.ballot, m_promised}, out);
    if (m_accepted && m_accepted->ballot == m.ballot) return sendAccepted(core, proposer, out);
    const ProtocolVariant variant = core.rules().variant;
    if (m.ballot > m_promised || QS_MUTANT(PromisesEveryBallot)) {
        m_promised = m.ballot;
        if (variant == ProtocolVariant::VolatilePromises)
            core.emitEvent(trace::BallotPromised{m.ballot}, out);
        else
            m_saved = core.save(SavePromise{m.ballot}, out);
    }
    const bool hides = variant == ProtocolVariant::IgnoreAccepted || QS_MUTANT(PromiseHidesVote);
    const bool isFaulty = m_isFaulty && !QS_MUTANT(RottenVoteIsNone);
    const std::uint64_t saved = QS_MUTANT(PromiseToldEarly) ? 0 : m_saved;
    core.send(proposer, saved, Promise{m.ballot, hides ? std::nullopt : m_accepted, isFaulty}, out);
}

/// Phase 2(b).
void Acceptor::onAccept(Core& core, NodeId proposer, const Accept& m, Effects& out) {
    const Ballot ballot = m.proposal.ballot;
    if (ballot < m_promised && !QS_MUTANT(AcceptsBelowPromise))
        return core.send(proposer, 0, Reject{ballot, m_promised}, out);
    if (!m_accepted || m_accepted->ballot != ballot) {
        if (!QS_MUTANT(AcceptanceIsNoPromise)) m_promised = ballot;
        m_accepted = m.proposal;
        m_isFaulty = false;  // the newly accepted proposal supersedes any proposal lost to disk corruption
        m_saved = core.save(SaveAccepted{m.proposal}, out);
    }
    sendAccepted(core, proposer, out);
}

void Acceptor::sendAccepted(Core& core, NodeId proposer, Effects& out) {
    NodeSet listeners = core.rules().learners;
    listeners.insert(proposer);
    core.send(listeners, QS_MUTANT(VoteToldEarly) ? 0 : m_saved, Accepted{m_accepted}, out);
}

void Acceptor::onAsk(Core& core, NodeId learner, Effects& out) {
    if (m_chosen) return core.send(learner, m_saved, Chosen{*m_chosen, true}, out);
    if (!m_isFaulty) core.send(learner, m_saved, Accepted{m_accepted}, out);
}

void Acceptor::onChosen(Core& core, const Chosen& m, Effects& out) {
    if (m_chosen) return;
    m_chosen = m.proposal;
    m_saved = core.save(SaveChosen{m.proposal}, out);
    start(core, out);
}

void Acceptor::start(Core& core, Effects& out) const {
    // If this node is also a learner, the learner emits the trace event for the chosen value.
    const bool learns = core.rules().learners.contains(core.config().self);
    if (m_chosen && !learns) core.emitEvent(trace::ValueLearned{m_chosen->ballot, {}}, out, m_chosen->value);
}

void Acceptor::appendState(StateEncoding& out) const {
    out.add(m_promised);
    paxos::appendState(m_accepted, out);
    out.add(m_isFaulty);
    paxos::appendState(m_chosen, out);
}

}  // namespace qs::paxos
