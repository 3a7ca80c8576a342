#include "app/workspaces/explore/challenge_evaluator.h"

namespace qs::app {

ChallengeEvaluator::ChallengeEvaluator(const TraceIndex& index, Challenge::Kind kind)
    : m_index(index), m_kind(kind), m_coach(index.setting().paxos) {}

bool ChallengeEvaluator::follow() {
    const std::uint64_t before = m_read;
    while (m_read < m_index.records().size())
        apply(m_index.records().at(++m_read));
    if (m_read == before) return false;
    m_verdict = evaluate();
    return true;
}

void ChallengeEvaluator::apply(const trace::Record& r) {
    m_coach.follow(r, m_index.tables());
    if (trace::as<trace::NodeKilled>(r) || trace::as<trace::NodeFrozen>(r)) m_down.insert(r.node);
    if (trace::as<trace::NodeStarted>(r) || trace::as<trace::NodeThawed>(r)) m_down.erase(r.node);
    const auto* issued = trace::as<trace::CommandIssued>(r);
    if (issued && issued->source == trace::CommandSource::User) ++m_moves;
    if (!m_isChosen) m_wasTooMuchDown = m_wasTooMuchDown || m_down.size() > 1;
    const auto* dropped = trace::as<trace::MessageDropped>(r);
    if (dropped && dropped->reason == trace::DropReason::Lost && !m_isChosen) m_hasLostMessage = true;
    if (trace::as<trace::ValueChosen>(r)) m_isChosen = true;
    if (trace::as<trace::MessageReceived>(r) && !m_isChosen) ++m_messages;
}

ChallengeEvaluator::Verdict ChallengeEvaluator::evaluate() {
    const PaxosState& paxos = m_index.live().paxos();
    const bool isSound = m_index.setting().variant == ProtocolVariant::None;
    if (m_kind == Challenge::Kind::StallIt) {
        if (m_wasTooMuchDown || m_hasLostMessage) return Verdict::Void;  // each alone could go on for ever
        return m_isChosen ? Verdict::Lost : Verdict::Open;
    }
    if (isSound && paxos.hasLostVotes()) return Verdict::Void;
    if (paxos.chosen().size() > 1) return Verdict::Won;
    m_defeat = defeatNow();
    if (m_defeat.value.empty()) return Verdict::Open;
    // An acceptor that has forgotten something gives another chance, of which the outlook knows nothing.
    return isSound ? Verdict::Lost : Verdict::Doubtful;
}

/// No second value can be chosen as soon as a single one can still win.
Challenge::Defeat ChallengeEvaluator::defeatNow() const {
    const PaxosState& paxos = m_index.live().paxos();
    const PaxosOutlook outlook = paxos.outlook(m_index.tables());
    if (!outlook.isKnown || outlook.any || outlook.values.size() != 1) return {};
    const trace::TextRef value = outlook.values.front();
    Challenge::Defeat out{m_index.tables().text(value), {}, {}, {}};
    for (const NodeId acceptor : paxos.rules().acceptors.nodes())
        if (paxos.node(acceptor).accepted == value) out.holders.insert(acceptor);
    if (paxos.forced().value != value) return out;
    out.told = paxos.forced().proposer;
    out.teller = paxos.forced().teller;
    return out;
}

}  // namespace qs::app
