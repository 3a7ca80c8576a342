#include "engine/protocols/paxos/node.h"

#include "engine/base/overload.h"

namespace qs::paxos {

Node::Node(const Config& config, const PaxosDurableState& disk) : m_core(config) {
    if (config.rules.proposers.contains(config.self)) m_proposer.emplace(disk);
    if (config.rules.acceptors.contains(config.self)) m_acceptor.emplace(disk);
    if (config.rules.learners.contains(config.self)) m_learner.emplace();
}

void Node::start(bool isRestart, Effects& out) {
    if (m_acceptor) m_acceptor->traceChosenValue(m_core, out);
    if (m_learner) m_learner->start(m_core, isRestart, out);
    drainLoopback(out);
}

void Node::step(const Input& input, Effects& out) {
    std::visit(overload{
                   [&](const Received& i) { dispatch(i.from, i.message, out); },
                   [&](const TimerFired& i) { onTimer(i.timer, out); },
                   [&](const Persisted& i) { m_core.onPersisted(i.id); },
                   [&](const Propose& i) {
                       QS_CHECK(m_proposer);
                       m_proposer->propose(m_core, i.value, out);
                   },
               },
               input);
    drainLoopback(out);
}

/// Delivers the messages that the roles of this node have sent to each other, including the responses to them.
void Node::drainLoopback(Effects& out) {
    while (const auto message = m_core.takeLoopbackMessage())
        dispatch(m_core.config().self, *message, out);
}

/// Dispatches a message to the roles that handle it. Messages for roles that this node lacks are ignored. Stops the
/// proposer if the message makes the learner learn the chosen value.
void Node::dispatch(NodeId from, const Message& message, Effects& out) {
    const bool hadLearned = hasLearned();

    std::visit(overload{
                   [&](const Prepare& m) {
                       if (m_acceptor) m_acceptor->onPrepare(m_core, from, m, out);
                   },
                   [&](const Promise& m) {
                       if (m_proposer) m_proposer->onPromise(m_core, from, m, out);
                   },
                   [&](const Reject& m) {
                       if (m_proposer) m_proposer->onReject(m_core, from, m, out);
                   },
                   [&](const Accept& m) {
                       if (m_acceptor) m_acceptor->onAccept(m_core, from, m, out);
                   },
                   [&](const Accepted& m) {
                       if (m_proposer) m_proposer->onAccepted(m_core, from, m, out);
                       if (m_learner) m_learner->onAccepted(m_core, from, m, out);
                   },
                   [&](const Chosen& m) { onChosen(from, m, out); },
                   [&](const Ask& m) { onAsk(from, m, out); },
               },
               message);

    // A further ballot could only choose the same value again.
    const bool hasJustLearned = hasLearned() && !hadLearned;
    if (hasJustLearned && m_proposer) m_proposer->stop(m_core, out);
}

/// Passes the chosen proposal to every role, and acknowledges an announcement.
void Node::onChosen(NodeId from, const Chosen& m, Effects& out) {
    if (m_acceptor) m_acceptor->onChosen(m_core, m, out);
    if (m_learner) m_learner->onChosen(m_core, from, m, out);
    if (m_proposer) m_proposer->onNodeLearnedValue(from, out);

    // Two nodes that acknowledged acknowledgments would never stop.
    if (m.isResponse) return;

    // The acknowledgment ends the announcements, so it waits until the acceptor has stored the proposal.
    m_core.send(from, m_core.lastPersistId(), Chosen{.proposal = m.proposal, .isResponse = true}, out);
}

/// A learner asks a proposer for a new ballot, or an acceptor for its vote.
void Node::onAsk(NodeId from, const Ask& m, Effects& out) {
    if (m.isNewBallotRequested) {
        if (m_proposer) m_proposer->onAsk(m_core, out);
    } else {
        if (m_acceptor) m_acceptor->onAsk(m_core, from, out);
    }
}

void Node::onTimer(TimerKind timer, Effects& out) {
    if (timer == TimerKind::Retransmit && m_proposer) m_proposer->onRetryTimer(m_core, out);
    if (timer == TimerKind::Backoff && m_proposer) m_proposer->startBallot(m_core, out);
    if (timer == TimerKind::Ask && m_learner) m_learner->onAskTimer(m_core, out);
}

}  // namespace qs::paxos
