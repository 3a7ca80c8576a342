// One replica in the explorer: the production state machine zab::Peer on a disk of storage/. The class takes one input
// at a time and returns a list of outputs; there is no time. Departs from node/: there are no clients, the answer to a
// PING names no sessions, and proposals come without a request.
#pragma once

#include <array>
#include <map>
#include <variant>
#include <vector>

#include "engine/protocols/zab/peer.h"
#include "engine/simulation/model_check/model_disk.h"

namespace qs::explorer {

// --- Inputs --------------------------------------------------------------------------------------------------------

/// Requires: the process is dead.
struct StartProcess {};
/// Requires: the process runs, as for all inputs below but BreakConnection.
struct KillProcess {};
struct ReceiveMessage {
    NodeId from;
    zab::PeerMessage message;
};
/// The peer has closed its end of the connection, and everything that it sent before has arrived.
struct ReceiveClose {
    NodeId from;
};
/// The connection to the peer breaks. The peer gets the same input. A node without an open end ignores it.
struct BreakConnection {
    NodeId peer;
};
/// A new connection to the peer is open. The peer gets the same input.
struct ConnectionOpened {
    NodeId peer;
};
struct ConnectionRefused {
    NodeId peer;
};
/// Requires: hasTimer(timer).
struct FireTimer {
    TimerKind timer;
};
/// Requires: syncing().
struct FinishSync {};
/// Proposes transaction `number` of this future. Requires: canPropose().
struct ProposeTxn {
    std::uint32_t number = 1;
};
using NodeInput = std::variant<StartProcess, KillProcess, ReceiveMessage, ReceiveClose, BreakConnection,
                               ConnectionOpened, ConnectionRefused, FireTimer, FinishSync, ProposeTxn>;

// --- Outputs -------------------------------------------------------------------------------------------------------

struct SentMessage {
    NodeId to;
    zab::PeerMessage message;
};
/// The node closed its end of the connection. Unless `silently`, the peer learns of this after it has received all
/// messages sent before.
struct ClosedEnd {
    NodeId peer;
    bool silently = false;
};
struct Dialed {
    NodeId peer;
};
// The outputs below are for GhostState.
struct EpochStarted {
    Epoch epoch;
    TxnHash history = 0;
};
struct TxnCommitted {
    TxnHash txn = 0;
};
struct StartedServing {
    Epoch epoch;
    TxnHash history = 0;
};
/// All transactions that the node has delivered, in order.
struct TxnsDelivered {
    std::vector<TxnHash> txns;
};
/// The node told the learner to truncate or replace its log.
struct TruncationSent {
    NodeId learner;
};
struct RemovedFromDisk {
    TxnHash txn = 0;
};
using NodeOutput = std::variant<SentMessage, ClosedEnd, Dialed, EpochStarted, TxnCommitted, StartedServing,
                                TxnsDelivered, TruncationSent, RemovedFromDisk>;
using NodeOutputs = std::vector<NodeOutput>;

class ModelNode {
public:
    /// Creates a dead node with an empty disk. `histories` must outlive the node and its copies.
    ModelNode(const zab::Config& config, Histories& histories);

    void step(const NodeInput& input, NodeOutputs& out);

    bool alive() const { return m_peer.has_value(); }
    /// Null while the process is dead.
    const zab::Peer* peer() const { return m_peer ? &*m_peer : nullptr; }
    bool hasTimer(TimerKind timer) const { return (m_timers & bit(timer)) != 0; }
    /// Armed timers: bit k stands for the timer of kind k.
    std::uint32_t timers() const { return m_timers; }
    bool syncing() const { return alive() && m_disk.syncing(); }
    /// Whether the node is a leader that serves.
    bool canPropose() const { return alive() && m_peer->leading() && m_peer->serving(); }
    bool acceptsLearners() const { return alive() && m_peer->acceptsLearners(); }
    /// Peers to which this node has an open end of a connection.
    NodeSet openEnds() const;
    const DurableLog& durable() const { return m_disk.durable(); }
    /// The first property that this node broke by itself: Z-12, Z-13, an assertion, or a disk that cannot be read.
    const std::optional<InvariantViolation>& violation() const { return m_violation; }

    /// Adds the state of the node to `out`. Omits the numbers of connections, since there is at most one open end to
    /// each peer.
    void appendState(StateEncoding& out) const;

private:
    struct End {
        std::uint32_t number = 0;        ///< number of the connection in zab::Peer: 1 or 2
        std::vector<zab::Send> waiting;  ///< messages that wait for a persist, or behind a message that does
    };

    static std::uint32_t bit(TimerKind timer) { return 1U << static_cast<unsigned>(timer); }
    void handle(const NodeInput& input, NodeOutputs& out);
    void startProcess(NodeOutputs& out);
    void killProcess(NodeOutputs& out);
    void feed(const zab::Input& input, NodeOutputs& out);
    void execute(zab::Effects& effects, NodeOutputs& out);
    void send(zab::Send& send, NodeOutputs& out);
    void flush(NodeOutputs& out);
    void transmit(const zab::Send& send, NodeOutputs& out);
    void close(NodeId peer, bool silently, NodeOutputs& out);
    void observe(const trace::EmittedEvent& emitted, NodeOutputs& out);
    void checkAck(Zxid zxid);
    void reportViolation(InvariantViolation violation);

    zab::Config m_config;
    Histories* m_histories;
    std::optional<zab::Peer> m_peer;  ///< none: the process is dead
    ModelDisk m_disk;
    std::uint64_t m_persisted = 0;
    std::uint32_t m_timers = 0;      ///< armed timers, see timers()
    std::map<NodeId, End> m_ends;    ///< open ends by peer
    std::vector<TxnHash> m_applied;  ///< applied transactions, in order
    bool m_serving = false;
    bool m_deliveredMore = false;  ///< the current step has applied transactions or begun to serve
    std::optional<InvariantViolation> m_violation;
};

}  // namespace qs::explorer
