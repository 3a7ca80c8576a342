// A coach for the game of PaxosGame: follows a run by its trace, and knows a shortest way from its present state to two
// chosen values.
#pragma once

#include <map>

#include "engine/simulation/model_check/paxos_game.h"
#include "engine/trace/record/tables.h"

namespace qs::explorer {

/// One thing that the player does.
struct PaxosMove {
    enum class Kind : std::uint8_t {
        Propose,  ///< hands `value` to the proposer `node`
        Deliver,  ///< lets the message arrive at `node`
        Repeat,   ///< fires the timer by which the proposer `node` sends its messages once more
        Crash,    ///< ends the process of `node`, which is to start again
        Start,    ///< starts the process of `node`
    };
    Kind kind = Kind::Propose;
    NodeId node;
    std::string value = {};    ///< Propose
    NodeId from = {};          ///< Deliver: sender of the message
    MessageKind message = {};  ///< Deliver
    Ballot ballot = {};        ///< Deliver: that of the message
    std::uint64_t sent = 0;    ///< Deliver: seq of the MessageSent record; 0: the message is not sent yet
    std::string command = {};  ///< the move as a command for the Lab
};

class PaxosCoach {
public:
    /// Requires: each node has one role. A proposer begins its next ballot as soon as one is rejected (backoff=none).
    explicit PaxosCoach(const PaxosRules& rules) : m_game(rules), m_state(m_game.start()) {}

    /// Takes in the next record of the run. Disks are assumed to be quick: what a node writes is durable before
    /// anything else happens to it.
    void follow(const trace::Record& r, const trace::Tables& tables);

    /// A shortest way from the present state to two chosen values. Empty: two are chosen, or the search has found no
    /// way among 100,000 states. That takes up to two seconds; `stop` ends it, and the way is then empty.
    std::vector<PaxosMove> solve(const std::stop_token& stop = {}) const;

private:
    void readVotes(NodeId node, const trace::VotesRead& e, const trace::Tables& tables);
    PaxosMove moveOf(const PaxosGame::State& state, const PaxosGame::Event& event) const;

    PaxosGame m_game;
    PaxosGame::State m_state;  ///< without letters
    /// Messages under way, by the seq of their MessageSent record.
    std::map<std::uint64_t, PaxosGame::Envelope> m_envelopes;
};

}  // namespace qs::explorer
