// A Paxos ensemble that somebody plays by hand: hands values to proposers, delivers messages one by one, restarts
// nodes, and tries to get two values chosen. Search finds a shortest way there, from any state. The game runs the nodes
// of engine/protocols/paxos. PaxosModel, too, does that; but its messages arrive any number of times, and it begins at
// the start.
//
// An acceptor writes its disk at once (paxos_step.h). Learners take no part, because they do not change what is chosen.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

#include "engine/protocols/paxos/node.h"
#include "engine/simulation/model_check/intern_table.h"
#include "engine/simulation/model_check/state_search.h"

namespace qs::explorer {

class PaxosGame {
public:
    struct Envelope {
        NodeId from;
        NodeId to;
        paxos::Message message;
        std::uint64_t sent = 0;        ///< seq of the MessageSent record; 0: the message is sent in the search alone
        Fingerprint fingerprint = {};  ///< of the message; fingerprinted() sets it
    };
    struct Member {
        paxos::Node node;
        paxos::Durable disk;
        bool isRunning = true;
        Fingerprint fingerprint = {};  ///< of all the above, but for the node's number and Proposer::answered()
        Fingerprint identity = {};     ///< of all the above; fingerprinted() sets both
    };
    /// The votes that acceptors have ever had on disk in one ballot.
    struct Vote {
        paxos::Proposal proposal;
        NodeSet acceptors;
    };
    struct State {
        std::vector<std::shared_ptr<const Member>> members;      ///< the proposers, then the acceptors, by number
        std::vector<std::shared_ptr<const Envelope>> envelopes;  ///< messages under way
        std::vector<Vote> votes;                                 ///< lowest ballot first
        std::vector<paxos::Value> offered;                       ///< values that proposers were handed
    };
    struct Event {
        enum class Kind : std::uint8_t {
            Deliver,  ///< the letter with the index `place` arrives
            Propose,  ///< the member with the index `place` is handed the next value
            Repeat,   ///< a proposer sends its messages once more
            Restart,  ///< a member starts again from its disk
        };
        Kind kind = Kind::Deliver;
        std::uint8_t index = 0;
    };

    /// Requires: each node has one role.
    explicit PaxosGame(const PaxosRules& rules);

    const PaxosRules& rules() const { return m_rules; }
    /// All nodes run, and nothing has happened.
    State start() const;
    /// The search begins at this state.
    void setInitialState(State state);

    State initial() const { return m_initial; }
    void enabled(const State& state, std::vector<Event>& out) const;
    State apply(const State& state, const Event& event);
    /// Acceptors are alike: states in which they have only changed places have the same fingerprint.
    Fingerprint fingerprint(const State& state) const;
    /// Least number of moves to two chosen values: the deliveries that the ballots closest to it still need.
    std::uint32_t minStepsToViolation(const State& state) const;
    /// P-01: two values are chosen. That ends the game.
    std::optional<InvariantViolation> violated(const State& state) const;

    /// Whether the node is a proposer or an acceptor.
    bool has(NodeId node) const { return m_rules.proposers.contains(node) || m_rules.acceptors.contains(node); }
    static std::size_t indexOf(NodeId node) { return node.value - std::size_t{1}; }
    /// Hands the input to the node. What the node sends is not put under way. Requires: has(node).
    void step(State& state, NodeId node, const paxos::Input& input) const;
    /// Starts the node with this disk.
    void restart(State& state, NodeId node, const paxos::Durable& disk) const;
    void stop(State& state, NodeId node) const;
    /// The value that the next proposer is handed: one that nobody had before, as long as there are such.
    static paxos::Value nextValue(const State& state);
    static std::shared_ptr<const Envelope> fingerprinted(Envelope envelope);

private:
    /// The member after an input, and what it sends to other members.
    struct Outcome {
        std::shared_ptr<const Member> member;
        std::vector<std::shared_ptr<const Envelope>> envelopes;
    };

    static std::shared_ptr<const Member> fingerprinted(Member member);
    Outcome outcomeOf(const Member& member, const paxos::Input& input) const;
    const Outcome& delivered(const Member& member, const Envelope& envelope);
    void setMember(State& state, const std::shared_ptr<const Member>& member) const;
    /// The proposer of the ballot, if it runs and has begun no later one; else null.
    static const paxos::Proposer* proposerOf(Ballot ballot, const State& state);
    static bool canMatter(const Envelope& envelope, const State& state);
    static bool isStuck(const State& state);
    static bool hasMessagesInFlight(NodeId proposer, const State& state);
    static void normalize(State& state);

    PaxosRules m_rules;
    std::uint32_t m_quorum = 0;  ///< number of acceptors in a smallest quorum
    State m_initial;
    std::unordered_map<Fingerprint, Outcome, FingerprintHash> m_outcomes;  ///< results of delivered()
};

}  // namespace qs::explorer
