#include "app/workspaces/explore/challenge_evaluator.h"

namespace qs::app {

ChallengeEvaluator::ChallengeEvaluator(const TraceIndex& index, Challenge::Kind kind)
    : m_index(index), m_kind(kind), m_coach(index.setting().paxos) {}

bool ChallengeEvaluator::update() {
    const std::uint64_t before = m_processedRecords;
    while (m_processedRecords < m_index.records().size())
        apply(m_index.records().at(++m_processedRecords));
    if (m_processedRecords == before) return false;
    m_verdict = evaluate();
    return true;
}

void ChallengeEvaluator::apply(const trace::Record& r) {
    m_coach.follow(r, m_index.tables());
    if (trace::as<trace::NodeKilled>(r) || trace::as<trace::NodeFrozen>(r)) m_down.insert(r.node);
    if (trace::as<trace::NodeStarted>(r) || trace::as<trace::NodeThawed>(r)) m_down.erase(r.node);
    const auto* issued = trace::as<trace::CommandIssued>(r);
    if (issued && issued->source == trace::CommandSource::User) ++m_moveCount;
    if (!m_isValueChosen) m_hadTooManyDown = m_hadTooManyDown || m_down.size() > 1;
    const auto* dropped = trace::as<trace::MessageDropped>(r);
    if (dropped && dropped->reason == trace::DropReason::Lost && !m_isValueChosen) m_hasLostMessage = true;
    if (trace::as<trace::ValueChosen>(r)) m_isValueChosen = true;
    if (trace::as<trace::MessageReceived>(r) && !m_isValueChosen) ++m_deliveredCount;
}

ChallengeEvaluator::Verdict ChallengeEvaluator::evaluate() {
    const PaxosState& paxos = m_index.live().paxos();
    const bool isCorrectPaxos = m_index.setting().variant == ProtocolVariant::None;
    if (m_kind == Challenge::Kind::StallIt) {
        // Either one could stall Paxos forever on its own.
        if (m_hadTooManyDown || m_hasLostMessage) return Verdict::Invalid;
        return m_isValueChosen ? Verdict::Lost : Verdict::Open;
    }
    if (isCorrectPaxos && paxos.hasLostVotes()) return Verdict::Invalid;
    if (paxos.chosen().size() > 1) return Verdict::Won;
    m_failure = currentFailure();
    if (m_failure.value.empty()) return Verdict::Open;
    // An acceptor that loses state creates another chance, which the outlook does not account for.
    return isCorrectPaxos ? Verdict::Lost : Verdict::Undetermined;
}

/// A second value cannot be chosen once only one value remains possible.
Challenge::Defeat ChallengeEvaluator::currentFailure() const {
    const PaxosState& paxos = m_index.live().paxos();
    const ChoosableValues outlook = paxos.choosableValues(m_index.tables());
    if (!outlook.isKnown || outlook.any || outlook.values.size() != 1) return {};
    const trace::TextRef value = outlook.values.front();
    Challenge::Defeat out{m_index.tables().text(value), {}, {}, {}};
    for (const NodeId acceptor : paxos.rules().acceptors.nodes())
        if (paxos.node(acceptor).accepted == value) out.holders.insert(acceptor);
    if (paxos.forced().value != value) return out;
    out.adopter = paxos.forced().proposer;
    out.reporter = paxos.forced().reporter;
    return out;
}

}  // namespace qs::app
