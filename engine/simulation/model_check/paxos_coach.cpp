#include "engine/simulation/model_check/paxos_coach.h"

#include "engine/base/overload.h"

namespace qs::model_check {

namespace {

constexpr std::uint32_t MaxGameStates = 100'000;

}  // namespace

void PaxosCoach::onRecord(const trace::Record& r, const trace::Tables& tables) {
    // Learners are not modeled, but their messages to proposers and acceptors are.
    const bool isRelevant = r.node && (m_game.isMember(r.node) || trace::as<trace::MessageSent>(r));
    if (!isRelevant) return;
    std::visit(overload{
                   [&](const trace::NodeStarted&) {
                       m_game.restart(m_state, r.node, m_state.members[PaxosGame::indexOf(r.node)]->disk);
                   },
                   [&](const trace::NodeKilled&) { m_game.stop(m_state, r.node); },
                   [&](const trace::VotesRead& e) { readVotes(r.node, e, tables); },
                   [&](const trace::ValueSubmitted& e) {
                       m_state.submittedValues.push_back(tables.text(e.value));
                       m_game.step(m_state, r.node, paxos::Propose{tables.text(e.value)});
                   },
                   [&](const trace::TimerFired& e) { m_game.step(m_state, r.node, paxos::TimerFired{e.timer}); },
                   [&](const trace::MessageSent& e) {
                       const std::string& value = tables.text(std::get<trace::SentBallot>(e.content).value);
                       if (m_game.isMember(e.to))
                           m_envelopes[r.seq] = {r.node, e.to, paxos::messageOf(e, value), r.seq};
                   },
                   [&](const trace::MessageReceived& e) {
                       const auto envelope = m_envelopes.extract(e.sent);
                       if (!envelope.empty())
                           m_game.step(m_state, r.node, paxos::Received{e.from, 0, envelope.mapped().message});
                   },
                   [&](const trace::MessageDropped& e) { m_envelopes.erase(e.sent); },
                   [](const auto&) {},
               },
               r.event);
}

/// Handles a restarted acceptor reading its disk. The disk may have lost some writes.
void PaxosCoach::readVotes(NodeId node, const trace::VotesRead& e, const trace::Tables& tables) {
    paxos::PaxosDurableState disk = m_state.members[PaxosGame::indexOf(node)]->disk;
    disk.promisedBallot = e.promised;
    disk.acceptedProposal.reset();
    if (e.accepted) disk.acceptedProposal = paxos::Proposal{e.accepted, tables.text(e.value)};
    disk.isAcceptedProposalCorrupt = e.isFaulty;
    m_game.restart(m_state, node, disk);
}

std::vector<PaxosMove> PaxosCoach::solve(const std::stop_token& stop) const {
    PaxosGame game = m_game;
    PaxosGame::State state = m_state;
    for (const auto& [sent, envelope] : m_envelopes)
        state.envelopes.push_back(PaxosGame::withFingerprint(envelope));
    game.setInitialState(std::move(state));
    state = game.initial();
    SearchResult<PaxosGame::Event> found;
    std::uint32_t states = 0;
    // Use iterative deepening. A search with a low move limit is fast because it prunes every state that needs more
    // moves.
    for (std::uint32_t moves = game.minStepsToViolation(state); !found.violation && !found.isComplete; ++moves) {
        if (states >= MaxGameStates || stop.stop_requested()) break;
        found = Search<PaxosGame>(game, {moves, MaxGameStates - states, stop}).run();
        states += static_cast<std::uint32_t>(found.stateCount);
    }
    std::vector<PaxosMove> out;
    for (const PaxosGame::Event& event : found.path) {
        out.push_back(moveOf(state, event));
        state = game.apply(state, event);
    }
    return out;
}

PaxosMove PaxosCoach::moveOf(const PaxosGame::State& state, const PaxosGame::Event& event) const {
    const auto name = [this](NodeId node) { return m_game.rules().nameOf(node); };
    if (event.kind == PaxosGame::Event::Kind::Deliver) {
        const PaxosGame::Envelope& envelope = *state.envelopes[event.index];
        PaxosMove out{PaxosMove::Kind::Deliver, envelope.to};
        const trace::EmittedEvent emitted = describe(envelope.message);
        const auto& sent = std::get<trace::MessageSent>(emitted.event);
        out.from = envelope.from;
        out.messageKind = sent.kind;
        out.ballot = sent.ballot()->ballot;
        out.sentSeq = envelope.sentSeq;
        out.command =
            "deliver " + std::string(toString(sent.kind)) + " " + name(envelope.from) + "->" + name(envelope.to);
        if (envelope.sentSeq != 0) out.command += " sent=" + std::to_string(envelope.sentSeq);
        return out;
    }
    const PaxosGame::MemberState& member = *state.members[event.index];
    PaxosMove out;
    out.node = member.node.config().self;
    if (event.kind == PaxosGame::Event::Kind::Propose) {
        out.value = PaxosGame::nextUnusedValue(state);
        out.command = "propose " + name(out.node) + " " + out.value;
    } else if (event.kind == PaxosGame::Event::Kind::Retransmit) {
        out.kind = PaxosMove::Kind::Retransmit;
        out.command = "fire repeat " + name(out.node);
    } else {
        out.kind = member.isRunning ? PaxosMove::Kind::Crash : PaxosMove::Kind::Start;
        out.command = (member.isRunning ? "kill " : "restart ") + name(out.node);
    }
    return out;
}

}  // namespace qs::model_check
