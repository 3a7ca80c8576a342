// A model of single-decree Paxos for Search. It runs the nodes in engine/protocols/paxos. Sent messages form a set that
// only grows, and each may be delivered at any time, any number of times, or never. Loss, duplication and reordering
// therefore need no separate events. Each proposer has one ballot and picks its value only after a quorum has promised.
// Source: Lamport's TLA+ specification of Paxos, without symmetry reduction. Its state count is known (verification.md
// 5) when REJECT, ASK, CHOSEN and timers are omitted.
//
// An acceptor handles a message and writes to disk in one event. A crash between the two would be equivalent to a lost
// message, because a reply is sent only after its content is durable.
//
// An acceptor may restart at any time. In the correct protocol, a restart does not change the state.
#pragma once

#include <array>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

#include "engine/protocols/paxos/candidates.h"
#include "engine/protocols/paxos/node.h"
#include "engine/simulation/model_check/intern_table.h"
#include "engine/simulation/model_check/state_search.h"

namespace qs::model_check {

class PaxosModel {
public:
    static constexpr std::size_t MaxAcceptors = 9;
    static constexpr std::size_t MaxMessages = 256;

    /// A set of messages, by their indices in m_messages.
    struct MessageSet {
        std::array<std::uint64_t, MaxMessages / 64> words{};
        bool contains(std::uint32_t n) const { return (words[n / 64] >> (n % 64) & 1U) != 0; }
        void insert(std::uint32_t n) { words[n / 64] |= std::uint64_t{1} << (n % 64); }
        bool containsAll(const MessageSet& other) const;
        void insertAll(const MessageSet& other);
        int intersectionSize(const MessageSet& other) const;
        std::vector<std::uint32_t> intersection(const MessageSet& other) const;
    };
    struct State {
        std::array<std::uint16_t, MaxAcceptors> acceptors{};  ///< Indices into m_acceptors.
        MessageSet sentMessages;
    };
    struct Event {
        enum class Kind : std::uint8_t {
            Begin,    ///< The proposer sends PREPARE.
            Prepare,  ///< The proposer's PREPARE reaches the acceptor.
            /// The PROMISE messages selected by `promiseMask` reach the proposer, which then sends ACCEPT. `value` is
            /// the value that the proposer uses if no promise reports one.
            Propose,
            Accept,   ///< The proposer's ACCEPT reaches the acceptor.
            Restart,  ///< The acceptor restarts from its disk.
        };
        Kind kind = Kind::Begin;
        std::uint8_t proposer = 0;  ///< The zero-based index of the proposer.
        std::uint8_t acceptor = 0;  ///< The zero-based index of the acceptor.
        std::uint8_t value = 0;     ///< An index into Values.
        /// Selects which of the PROMISE messages sent to the proposer are delivered, one bit per message.
        std::uint16_t promiseMask = 0;
        /// Rotates the delivery order of the PROMISE messages: this many move from the end to the front.
        std::uint8_t promiseRotation = 0;
    };

    static constexpr std::array<std::string_view, 4> ProposalValues{"tea", "coffee", "cocoa", "milk"};

    /// Proposers choose among the first `values` entries of Values. Requires fitsStateLimits().
    PaxosModel(const PaxosRules& rules, std::size_t values);
    /// Returns true if the acceptors and all their messages fit in the model's fixed-size state.
    static bool fitsStateLimits(const PaxosRules& rules, std::size_t values);

    State initial() const { return m_initial; }
    /// Appends the events that change the state. If several quorums lead to the same proposal, only one is included.
    void enabled(const State& state, std::vector<Event>& out);
    State apply(const State& state, const Event& event);
    Fingerprint fingerprint(const State& state) const;
    /// Checks P-01: at most one value is chosen.
    std::optional<InvariantViolation> violated(const State& state) const;

    /// Returns the chosen values: those accepted by a quorum in a single ballot.
    std::set<paxos::Value> chosenValues(const State& state) const;
    /// Returns the values that can still be chosen in this state. See paxos::candidateValues().
    paxos::CandidateValueSet candidateValues(const State& state) const;
    /// Returns simulator commands that reproduce `path`, which must start at the initial state.
    std::vector<std::string> commandsForPath(const std::vector<Event>& path);

private:
    struct SentMessage {
        NodeId from;
        paxos::Message message;
    };
    struct Acceptor {
        paxos::Node node;
        paxos::PaxosDurableState disk;
    };
    struct Reaction {
        bool isKnown = false;
        std::uint16_t acceptor = 0;  ///< The index of the acceptor's state after it handles the message.
        MessageSet responses;        ///< The acceptor's responses, excluding REJECT messages.
    };

    std::uint8_t proposerCount() const { return static_cast<std::uint8_t>(m_proposers.size()); }
    std::uint8_t acceptorCount() const { return static_cast<std::uint8_t>(m_acceptorIds.size()); }
    /// Number of different messages that proposers can send.
    std::size_t requestCount() const { return proposerCount() + std::size_t{proposerCount()} * m_values; }
    static std::size_t indexOf(Ballot ballot) { return ballot.proposer().value - 1UZ; }
    /// Returns the index of the proposer's PREPARE message.
    static std::uint32_t prepareOf(std::size_t proposer) { return static_cast<std::uint32_t>(proposer); }
    /// Returns the index of the proposer's ACCEPT message for this value.
    std::uint32_t acceptOf(std::size_t proposer, std::size_t value) const {
        return static_cast<std::uint32_t>(proposerCount() + proposer * m_values + value);
    }
    std::uint32_t intern(SentMessage message);
    std::uint16_t intern(paxos::Node node, const paxos::PaxosDurableState& disk);
    paxos::Config configOf(NodeId self) const;
    const Reaction& reaction(std::uint16_t acceptor, std::uint32_t message);
    void addDelivery(const State& state, std::uint32_t message, Event event, std::vector<Event>& out);
    void addProposals(const State& state, std::size_t proposer, std::vector<Event>& out);
    /// Returns the PROMISE messages that `event` delivers to the proposer, as indices into m_messages.
    std::vector<std::uint32_t> promisesIn(const State& state, const Event& event) const;
    bool reportMultipleProposals(const std::vector<std::uint32_t>& promises) const;
    /// Returns the index of the ACCEPT that the proposer sends in the event. The promises must come from a quorum.
    std::uint32_t proposedIn(const State& state, const Event& event);

    PaxosRules m_rules;
    std::uint8_t m_values;
    int m_quorum;  ///< The number of acceptors in the smallest quorum.
    std::vector<NodeId> m_acceptorIds;
    std::vector<paxos::Node> m_proposers;  ///< The state of each proposer after it has sent PREPARE.
    /// All PREPAREs, then all ACCEPTs, then the replies in order of discovery.
    InternTable<SentMessage> m_messages;
    InternTable<Acceptor> m_acceptors;
    std::vector<std::uint16_t> m_restarted;  ///< For each acceptor state, the index of its state after a restart.
    std::vector<MessageSet> m_promises;      ///< The PROMISE messages for each proposer.
    std::vector<MessageSet> m_votes;         ///< The ACCEPTED messages for each ACCEPT.
    std::vector<Reaction> m_reactions;       ///< Indexed by acceptor state and proposer message.
    /// Cached results of proposedIn().
    std::unordered_map<Fingerprint, std::uint32_t, FingerprintHash> m_proposed;
    State m_initial;
};

}  // namespace qs::model_check
