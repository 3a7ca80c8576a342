// A model of the manual Paxos game. The player submits values to proposers, delivers messages one at a time and
// restarts nodes, trying to get two values chosen. Search finds a shortest solution from any state. Like PaxosModel,
// the game runs the nodes in engine/protocols/paxos. Unlike PaxosModel, it delivers each message at most once and can
// start from any state.
//
// Acceptors write to disk immediately (paxos_step.h). Learners are omitted because they do not affect what is chosen.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

#include "engine/protocols/paxos/node.h"
#include "engine/simulation/model_check/intern_table.h"
#include "engine/simulation/model_check/state_search.h"

namespace qs::model_check {

class PaxosGame {
public:
    struct Envelope {
        NodeId from;
        NodeId to;
        paxos::Message message;
        /// The sequence number of the MessageSent record, or 0 if the message exists only in the search.
        std::uint64_t sentSeq = 0;
        Fingerprint fingerprint = {};  ///< A hash of the message. Set by withFingerprint().
    };
    struct MemberState {
        paxos::Node node;
        paxos::PaxosDurableState disk;
        bool isRunning = true;
        /// A hash of the member's state, excluding its node ID and the set of acceptors that responded to it.
        Fingerprint fingerprint = {};
        Fingerprint fullFingerprint = {};  ///< A hash of the member's entire state. Set by withFingerprint().
    };
    /// The acceptors that have ever persisted a vote in one ballot.
    struct BallotVotes {
        paxos::Proposal proposal;
        NodeSet acceptors;
    };
    struct State {
        /// The proposers, then the acceptors, in node ID order.
        std::vector<std::shared_ptr<const MemberState>> members;
        std::vector<std::shared_ptr<const Envelope>> envelopes;  ///< In-flight messages.
        std::vector<BallotVotes> votes;                          ///< Sorted by ballot, lowest first.
        std::vector<paxos::Value> submittedValues;               ///< Values submitted to proposers.
    };
    struct Event {
        enum class Kind : std::uint8_t {
            Deliver,     ///< Deliver the message at `index`.
            Propose,     ///< Submit the next value to the member at `index`.
            Retransmit,  ///< A proposer retransmits its messages.
            Restart,     ///< A member restarts from its disk.
        };
        Kind kind = Kind::Deliver;
        std::uint8_t index = 0;
    };

    /// Each node in `rules` must have a single Paxos role.
    explicit PaxosGame(const PaxosRules& rules);

    const PaxosRules& rules() const { return m_rules; }
    /// Returns the state in which all nodes are running and nothing has happened.
    State makeStartState() const;
    void setInitialState(State state);

    State initial() const { return m_initial; }
    void enabled(const State& state, std::vector<Event>& out) const;
    State apply(const State& state, const Event& event);
    /// Acceptors are symmetric, so states that differ only by a permutation of acceptors have the same fingerprint.
    Fingerprint fingerprint(const State& state) const;
    /// Returns a lower bound on the number of moves needed to get two values chosen. The bound counts the deliveries
    /// still required by the ballots that are closest to a quorum.
    std::uint32_t minStepsToViolation(const State& state) const;
    /// Checks P-01. The game ends when two values are chosen.
    std::optional<InvariantViolation> violated(const State& state) const;

    /// Whether the node is a proposer or an acceptor.
    bool isMember(NodeId node) const { return m_rules.proposers.contains(node) || m_rules.acceptors.contains(node); }
    static std::size_t indexOf(NodeId node) { return node.value - std::size_t{1}; }
    /// Passes the input to the node and discards the messages that it sends. Requires isMember(node).
    void step(State& state, NodeId node, const paxos::Input& input) const;
    /// Restarts the node from the durable state in `disk`.
    void restart(State& state, NodeId node, const paxos::PaxosDurableState& disk) const;
    void stop(State& state, NodeId node) const;
    /// Returns a value that has not been submitted before, for the next proposal.
    static paxos::Value nextUnusedValue(const State& state);
    static std::shared_ptr<const Envelope> withFingerprint(Envelope envelope);

private:
    /// A member's state after an input, and the messages that it sends to other members.
    struct Outcome {
        std::shared_ptr<const MemberState> member;
        std::vector<std::shared_ptr<const Envelope>> envelopes;
    };

    static std::shared_ptr<const MemberState> withFingerprint(MemberState member);
    Outcome outcomeOf(const MemberState& member, const paxos::Input& input) const;
    const Outcome& deliveryOutcome(const MemberState& member, const Envelope& envelope);
    void setMember(State& state, const std::shared_ptr<const MemberState>& member) const;
    /// Returns the ballot's proposer, or null if the proposer is down or has moved on to a later ballot.
    static const paxos::Proposer* proposerOf(Ballot ballot, const State& state);
    static bool canAffectOutcome(const Envelope& envelope, const State& state);
    static bool isStuck(const State& state);
    static bool hasMessagesInFlight(NodeId proposer, const State& state);
    static void normalize(State& state);

    PaxosRules m_rules;
    std::uint32_t m_quorum = 0;  ///< The number of acceptors in the smallest quorum.
    State m_initial;
    std::unordered_map<Fingerprint, Outcome, FingerprintHash> m_outcomes;  ///< Cached results of deliveryOutcome().
};

}  // namespace qs::model_check
