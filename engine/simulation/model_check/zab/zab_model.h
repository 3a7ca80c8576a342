// A model of a ZAB ensemble for the model checker. It runs the production ZAB state machines and storage code without
// clocks, clients or the simulator. Quorum connections are FIFO channels that break as a whole. The election channel
// keeps only the newest vote. Each fsync is an event, so a crash can occur between any two fsyncs. Any armed timer can
// fire.
//
// The model is coarser than the simulator:
// - Connection attempts complete immediately. A replica cannot observe how long they take.
// - A leader's tick never times out a learner, because there is no time. A broken connection has the same effect.
// - A crash preserves the page cache. There are no power failures.
//
// A state is an array of indices into intern tables (see InternTable). With CachingMode::Off, which is for tests, the
// model recomputes every step and fingerprint and reaches the same states.

#pragma once

#include <array>
#include <string>
#include <unordered_map>
#include <vector>

#include "engine/simulation/model_check/intern_table.h"
#include "engine/simulation/model_check/zab/ghost_state.h"
#include "engine/simulation/model_check/zab/model_event.h"

namespace qs::model_check {

enum class CachingMode : std::uint8_t { On, Off };

class ZabModel {
public:
    static constexpr std::size_t MaxVoters = 5;

    struct State {
        std::array<std::uint32_t, MaxVoters> nodes{};  ///< Indices into m_nodes.
        /// In-flight votes as indices into m_messages, or 0 for none. Indexed by linkOf().
        std::array<std::uint32_t, MaxVoters * MaxVoters> votes{};
        /// In-flight messages on quorum connections, as indices into m_queues. Indexed by linkOf().
        std::array<std::uint32_t, MaxVoters * MaxVoters> queues{};
        std::uint32_t ghostStateIndex = 0;  ///< An index into m_ghosts.
        std::uint32_t violationIndex = 0;   ///< Index into m_violations, or 0 if all invariants hold.
        ModelBounds eventCounts;
    };
    using Event = ModelEvent;

    /// Starts all processes on empty disks. `voters` must be between 1 and MaxVoters.
    explicit ZabModel(int voters, CachingMode caching = CachingMode::On);
    ZabModel(const ZabModel&) = delete;
    ZabModel& operator=(const ZabModel&) = delete;

    /// Sets the initial state of the search and the event limits from that state on.
    void setInitialState(const State& state, const ModelBounds& bounds);
    /// Appends all events that are possible in the state, ignoring the event limits (ModelBounds).
    void appendPossibleEvents(const State& state, std::vector<Event>& out) const;

    State initial() { return m_initial; }
    /// Appends the events that are possible in the state and within the event limits (ModelBounds).
    void enabled(const State& state, std::vector<Event>& out) const;
    /// Returns the state after `event`, which must be possible in `state`.
    State apply(const State& state, Event event);
    Fingerprint fingerprint(const State& state) const;
    std::optional<InvariantViolation> violated(const State& state) const;

    const Membership& membership() const { return m_membership; }
    const ModelNode& node(const State& state, NodeId id) const { return m_nodes[state.nodes[indexOf(id)]].value.node; }
    /// Returns the kind of the first in-flight message on the quorum connection from `from` to `to`, or
    /// MessageKind::End if the connection closes next. The queue must not be empty.
    trace::MessageKind nextMessageKind(const State& state, NodeId from, NodeId to) const;
    /// Describes all nodes in the format of the simulator's status().
    std::string status(const State& state) const;

private:
    /// Index in m_messages that marks the end of a connection.
    static constexpr std::uint32_t EndOfConnection = 1;

    /// A node with precomputed properties, for use in appendPossibleEvents() and apply().
    struct SharedNode {
        ModelNode node;
        std::uint64_t openEnds = 0;
        std::uint32_t timers = 0;
        bool alive = false;
        bool syncing = false;
        bool canPropose = false;
        bool acceptsLearners = false;
    };
    /// An output of a node. Messages are represented by their indices in m_messages.
    struct Output {
        enum class Kind : std::uint8_t { Vote, Packet, Closed, ClosedSilently, Dialed, Ghost };
        Kind kind = Kind::Ghost;
        NodeId peer;
        std::uint32_t index = 0;  ///< An index into m_messages or m_ghostOutputs.
    };
    struct Result {
        std::uint32_t node = 0;  ///< An index into m_nodes.
        std::uint32_t violation = 0;
        std::vector<Output> outputs;
    };
    using Queue = std::vector<std::uint32_t>;  ///< Indices into m_messages.

    static std::size_t indexOf(NodeId id) { return id.value - 1UZ; }
    static std::size_t linkOf(NodeId from, NodeId to) { return indexOf(from) * MaxVoters + indexOf(to); }

    const SharedNode& at(const State& state, NodeId id) const { return m_nodes[state.nodes[indexOf(id)]].value; }
    bool isOpen(const State& state, NodeId end, NodeId peer) const {
        return NodeSet{at(state, end).openEnds}.contains(peer);
    }
    bool allows(const State& state, const Event& event) const;

    void deliverPacket(State& state, NodeId from, NodeId to);
    void input(State& state, NodeId id, const NodeInput& input, std::uint32_t argument = 0);
    const Result& cachedStep(std::uint32_t node, const NodeInput& input, std::uint32_t argument);
    Result computeStep(std::uint32_t node, const NodeInput& input);
    Output internOutput(const NodeOutput& output);
    void execute(State& state, NodeId id, const Output& output, NodeId& dialed);
    void close(State& state, NodeId id, NodeId peer, bool silently);
    void dial(State& state, NodeId from, NodeId to);
    void updateGhost(State& state, NodeId id, const NodeOutput& what);

    std::uint32_t intern(ModelNode node);
    std::uint32_t intern(const zab::PeerMessage& message);
    std::uint32_t intern(Queue queue);
    std::uint32_t intern(const InvariantViolation& violation);
    std::uint32_t withAppended(std::uint32_t queue, std::uint32_t message);
    std::uint32_t withoutFirst(std::uint32_t queue);

    Fingerprint fingerprintOfNode(std::uint32_t node) const;
    Fingerprint fingerprintOfMessage(std::uint32_t message) const;
    Fingerprint fingerprintOfQueue(std::uint32_t queue) const;
    Fingerprint fingerprintOfMessages(const Queue& queue) const;
    Fingerprint fingerprintOfGhost(std::uint32_t ghost) const;

    Membership m_membership;
    std::vector<NodeId> m_ids;
    CachingMode m_caching;
    HistoryGraph m_histories;
    InternTable<SharedNode> m_nodes;
    InternTable<zab::PeerMessage> m_messages;  ///< Index 0 means no message, and index 1 is EndOfConnection.
    InternTable<Queue> m_queues;               ///< Index 0 is the empty queue.
    InternTable<GhostState> m_ghosts;
    std::vector<NodeOutput> m_ghostOutputs;
    std::vector<InvariantViolation> m_violations;         ///< Index 0 means no violation.
    std::unordered_map<std::uint64_t, Result> m_results;  ///< Cached step results, keyed by node and input.
    std::unordered_map<std::uint64_t, std::uint32_t> m_withAppended;
    std::unordered_map<std::uint32_t, std::uint32_t> m_withoutFirst;
    Result m_last;  ///< The result of the last step. Used only with CachingMode::Off.
    State m_initial;
    ModelBounds m_bounds;
};

}  // namespace qs::model_check
