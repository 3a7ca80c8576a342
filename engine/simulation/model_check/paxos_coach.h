// Provides hints for PaxosGame. Follows a run's trace and finds a shortest sequence of moves that causes two different
// values to be chosen.
#pragma once

#include <map>

#include "engine/simulation/model_check/paxos_game.h"
#include "engine/trace/record/tables.h"

namespace qs::model_check {

/// One player move in the Paxos game.
struct PaxosMove {
    enum class Kind : std::uint8_t {
        Propose,     ///< Submit `value` to the proposer `node`.
        Deliver,     ///< Deliver the message to `node`.
        Retransmit,  ///< Fire the retransmission timer of the proposer `node`.
        Crash,       ///< Crash `node` so that it can be restarted.
        Start,       ///< Start `node`.
    };
    Kind kind = Kind::Propose;
    NodeId node;
    std::string value = {};        ///< For Kind::Propose: the value to submit.
    NodeId from = {};              ///< For Deliver: the sender.
    MessageKind messageKind = {};  ///< For Kind::Deliver: the kind of the message.
    Ballot ballot = {};            ///< For Deliver: the message's ballot.
    /// For Deliver: the sequence number of the MessageSent record, or 0 if the message has not been sent yet.
    std::uint64_t sentSeq = 0;
    std::string command = {};  ///< The move as a simulator command.
};

class PaxosCoach {
public:
    /// Each node in `rules` must have a single Paxos role, and proposers must retry immediately after a rejection
    /// (backoff=none).
    explicit PaxosCoach(const PaxosRules& rules) : m_game(rules), m_state(m_game.makeStartState()) {}

    /// Processes the next trace record. Assumes that a node's writes are durable before its next event.
    void onRecord(const trace::Record& r, const trace::Tables& tables);

    /// Returns a shortest sequence of moves from the current state that causes two different values to be chosen. The
    /// result is empty if two values are already chosen, if no solution is found within 100,000 states, or if `stop`
    /// cancels the search. The search takes up to two seconds.
    std::vector<PaxosMove> solve(const std::stop_token& stop = {}) const;

private:
    void readVotes(NodeId node, const trace::VotesRead& e, const trace::Tables& tables);
    PaxosMove moveOf(const PaxosGame::State& state, const PaxosGame::Event& event) const;

    PaxosGame m_game;
    PaxosGame::State m_state;  ///< The game state, excluding the in-flight messages in m_envelopes.
    /// In-flight messages, keyed by the seq of their MessageSent record.
    std::map<std::uint64_t, PaxosGame::Envelope> m_envelopes;
};

}  // namespace qs::model_check
