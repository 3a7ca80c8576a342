// All futures of one Paxos decision, as a model for Search. It runs the nodes of engine/protocols/paxos. The messages
// form a set that only grows: each may arrive at any time, any number of times, or never. So loss, repetition and
// overtaking need no events of their own. Each proposer has one ballot, and chooses its value only when a quorum has
// promised. Source: Lamport's TLA+ specification of Paxos, without symmetry. The number of its states is known
// (verification.md 5), with REJECT, ASK, CHOSEN and timers left out.
//
// An acceptor handles a message and writes its disk in one event. A crash between the two would have the effect of a
// lost message: no answer leaves before the disk has what it tells.
//
// An acceptor may restart at any time. With the right protocol this leads to no other state.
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

namespace qs::explorer {

class PaxosModel {
public:
    static constexpr std::size_t MaxAcceptors = 9;
    static constexpr std::size_t MaxMessages = 256;

    /// A set of messages, by their indices in m_messages.
    struct Messages {
        std::array<std::uint64_t, MaxMessages / 64> words{};
        bool contains(std::uint32_t n) const { return (words[n / 64] >> (n % 64) & 1U) != 0; }
        void insert(std::uint32_t n) { words[n / 64] |= std::uint64_t{1} << (n % 64); }
        bool containsAll(const Messages& other) const;
        void insertAll(const Messages& other);
        int countCommon(const Messages& other) const;
        std::vector<std::uint32_t> common(const Messages& other) const;
    };
    struct State {
        std::array<std::uint16_t, MaxAcceptors> acceptors{};  ///< indices in m_acceptors
        Messages sent;
    };
    struct Event {
        enum class Kind : std::uint8_t {
            Begin,    ///< the proposer sends PREPARE
            Prepare,  ///< PREPARE of the proposer reaches the acceptor
            Propose,  ///< `promises` reach the proposer, and it sends ACCEPT; `value` is its own
            Accept,   ///< ACCEPT of the proposer reaches the acceptor
            Restart,  ///< the acceptor starts again from its disk
        };
        Kind kind = Kind::Begin;
        std::uint8_t proposer = 0;   ///< from 0
        std::uint8_t acceptor = 0;   ///< from 0
        std::uint8_t value = 0;      ///< index in Values
        std::uint16_t promises = 0;  ///< bit n stands for the promise number n of all those for the proposer
        std::uint8_t ahead = 0;      ///< so many of these promises, from the end, arrive before the others
    };

    static constexpr std::array<std::string_view, 4> Values{"tea", "coffee", "cocoa", "milk"};

    /// Proposers choose from the first `values` of Values. Requires: fits().
    PaxosModel(const PaxosRules& rules, std::size_t values);
    /// Whether the model has room for the acceptors and for all their messages.
    static bool fits(const PaxosRules& rules, std::size_t values);

    State initial() const { return m_initial; }
    /// Adds the events that change the state. Of several quorums that make a proposer propose the same it adds one.
    void enabled(const State& state, std::vector<Event>& out);
    State apply(const State& state, const Event& event);
    Fingerprint fingerprint(const State& state) const;
    /// P-01: two values are chosen.
    std::optional<InvariantViolation> violated(const State& state) const;

    /// The values that are chosen: a quorum has accepted one in the same ballot.
    std::set<paxos::Value> chosen(const State& state) const;
    /// Result of paxos::canStillWin() in this state.
    paxos::Candidates canStillWin(const State& state) const;
    /// Commands for the Lab that do the events in the same order. Requires: a path from the initial state.
    std::vector<std::string> commands(const std::vector<Event>& path);

private:
    struct SentMessage {
        NodeId from;
        paxos::Message message;
    };
    struct Acceptor {
        paxos::Node node;
        paxos::Durable disk;
    };
    struct Reaction {
        bool isKnown = false;
        std::uint16_t acceptor = 0;  ///< index of the acceptor after the message
        Messages responses;          ///< without REJECT
    };

    std::uint8_t proposers() const { return static_cast<std::uint8_t>(m_proposers.size()); }
    std::uint8_t acceptors() const { return static_cast<std::uint8_t>(m_acceptorIds.size()); }
    /// Number of different messages that proposers can send.
    std::size_t requestCount() const { return proposers() + std::size_t{proposers()} * m_values; }
    static std::size_t indexOf(Ballot ballot) { return ballot.proposer().value - std::size_t{1}; }
    /// Index of the PREPARE of a proposer.
    static std::uint32_t prepareOf(std::size_t proposer) { return static_cast<std::uint32_t>(proposer); }
    /// Index of the ACCEPT of a proposer with that value.
    std::uint32_t acceptOf(std::size_t proposer, std::size_t value) const {
        return static_cast<std::uint32_t>(proposers() + proposer * m_values + value);
    }
    std::uint32_t intern(SentMessage message);
    std::uint16_t intern(paxos::Node node, const paxos::Durable& disk);
    paxos::Config configOf(NodeId self) const;
    const Reaction& reaction(std::uint16_t acceptor, std::uint32_t message);
    void addDelivery(const State& state, std::uint32_t message, Event event, std::vector<Event>& out);
    void addProposals(const State& state, std::size_t proposer, std::vector<Event>& out);
    /// The promises that reach the proposer in the event, as indices in m_messages.
    std::vector<std::uint32_t> promisesIn(const State& state, const Event& event) const;
    bool reportMultipleProposals(const std::vector<std::uint32_t>& promises) const;
    /// Index of the ACCEPT that the proposer sends in the event. Requires: the promises are of a quorum.
    std::uint32_t proposedIn(const State& state, const Event& event);

    PaxosRules m_rules;
    std::uint8_t m_values;
    int m_quorum;  ///< number of acceptors in the smallest quorum
    std::vector<NodeId> m_acceptorIds;
    std::vector<paxos::Node> m_proposers;  ///< the proposers, each after it has sent PREPARE
    InternTable<SentMessage> m_messages;   ///< first each PREPARE, then each ACCEPT, then the answers as they are found
    InternTable<Acceptor> m_acceptors;
    std::vector<std::uint16_t> m_restarted;  ///< for each acceptor, the index of the same one after a restart
    std::vector<Messages> m_promises;        ///< the promises for each proposer
    std::vector<Messages> m_votes;           ///< the ACCEPTED for each ACCEPT, by its index
    std::vector<Reaction> m_reactions;       ///< by acceptor and by message, of those that proposers send
    std::unordered_map<Fingerprint, std::uint32_t, FingerprintHash> m_proposed;  ///< results of proposedIn()
    State m_initial;
};

}  // namespace qs::explorer
