#include "engine/simulation/model_check/paxos_coach.h"

#include "engine/base/overload.h"

namespace qs::explorer {

namespace {

constexpr std::uint32_t MaxGameStates = 100'000;

}  // namespace

void PaxosCoach::follow(const trace::Record& r, const trace::Tables& tables) {
    // A learner takes no part, but proposers and acceptors get messages from it.
    const bool isPart = r.node && (m_game.has(r.node) || trace::as<trace::MessageSent>(r));
    if (!isPart) return;
    std::visit(overload{
                   [&](const trace::NodeStarted&) {
                       m_game.restart(m_now, r.node, m_now.members[PaxosGame::indexOf(r.node)]->disk);
                   },
                   [&](const trace::NodeKilled&) { m_game.stop(m_now, r.node); },
                   [&](const trace::VotesRead& e) { readVotes(r.node, e, tables); },
                   [&](const trace::ValueOffered& e) {
                       m_now.offered.push_back(tables.text(e.value));
                       m_game.step(m_now, r.node, paxos::Propose{tables.text(e.value)});
                   },
                   [&](const trace::TimerFired& e) { m_game.step(m_now, r.node, paxos::TimerFired{e.timer}); },
                   [&](const trace::MessageSent& e) {
                       const std::string& value = tables.text(std::get<trace::SentBallot>(e.content).value);
                       if (m_game.has(e.to)) m_letters[r.seq] = {r.node, e.to, paxos::messageOf(e, value), r.seq};
                   },
                   [&](const trace::MessageReceived& e) {
                       const auto letter = m_letters.extract(e.sent);
                       if (!letter.empty())
                           m_game.step(m_now, r.node, paxos::Received{e.from, 0, letter.mapped().message});
                   },
                   [&](const trace::MessageDropped& e) { m_letters.erase(e.sent); },
                   [](const auto&) {},
               },
               r.event);
}

/// A starting acceptor has read its disk, which may hold less than it wrote.
void PaxosCoach::readVotes(NodeId node, const trace::VotesRead& e, const trace::Tables& tables) {
    paxos::Durable disk = m_now.members[PaxosGame::indexOf(node)]->disk;
    disk.promised = e.promised;
    disk.accepted.reset();
    if (e.accepted) disk.accepted = paxos::Proposal{e.accepted, tables.text(e.value)};
    disk.isFaulty = e.isFaulty;
    m_game.restart(m_now, node, disk);
}

std::vector<PaxosMove> PaxosCoach::way(const std::stop_token& stop) const {
    PaxosGame game = m_game;
    PaxosGame::State state = m_now;
    for (const auto& [sent, letter] : m_letters)
        state.letters.push_back(PaxosGame::sealed(letter));
    game.beginAt(std::move(state));
    state = game.initial();
    SearchResult<PaxosGame::Event> found;
    std::uint32_t states = 0;
    // A search that allows few moves is quick, for it leaves out all states from which more are needed.
    for (std::uint32_t moves = game.minStepsToViolation(state); !found.violation && !found.complete; ++moves) {
        if (states >= MaxGameStates || stop.stop_requested()) break;
        found = Search<PaxosGame>(game, {moves, MaxGameStates - states, stop}).run();
        states += static_cast<std::uint32_t>(found.states);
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
        const PaxosGame::Letter& letter = *state.letters[event.index];
        PaxosMove out{PaxosMove::Kind::Deliver, letter.to};
        const trace::Emitted said = describe(letter.message);
        const auto& sent = std::get<trace::MessageSent>(said.event);
        out.from = letter.from;
        out.message = sent.kind;
        out.ballot = sent.ballot()->ballot;
        out.sent = letter.sent;
        out.command = "deliver " + std::string(toString(sent.kind)) + " " + name(letter.from) + "->" + name(letter.to);
        if (letter.sent != 0) out.command += " sent=" + std::to_string(letter.sent);
        return out;
    }
    const PaxosGame::Member& member = *state.members[event.index];
    PaxosMove out;
    out.node = member.node.config().self;
    if (event.kind == PaxosGame::Event::Kind::Propose) {
        out.value = PaxosGame::nextValue(state);
        out.command = "propose " + name(out.node) + " " + out.value;
    } else if (event.kind == PaxosGame::Event::Kind::Repeat) {
        out.kind = PaxosMove::Kind::Repeat;
        out.command = "fire repeat " + name(out.node);
    } else {
        out.kind = member.isRunning ? PaxosMove::Kind::Crash : PaxosMove::Kind::Start;
        out.command = (member.isRunning ? "kill " : "restart ") + name(out.node);
    }
    return out;
}

}  // namespace qs::explorer
