// One replica in the model checker: the production zab::Peer state machine with a ModelDisk. The replica takes one
// input at a time and returns a list of outputs, with no notion of time. Unlike a real server, it has no clients, so
// PING replies list no sessions and proposals have no originating request.
#pragma once

#include <map>
#include <variant>
#include <vector>

#include "engine/protocols/zab/peer.h"
#include "engine/simulation/model_check/zab/model_disk.h"

namespace qs::model_check {

// --- Inputs --------------------------------------------------------------------------------------------------------

/// Starts the process, which must be down.
struct StartProcess {};
/// Kills the process, which must be running. All other inputs except StartProcess and BreakConnection also require a
/// running process.
struct KillProcess {};
struct ReceiveMessage {
    NodeId from;
    zab::PeerMessage message;
};
/// The peer has closed its end of the connection, and all of the peer's earlier messages have arrived.
struct ReceiveClose {
    NodeId from;
};
/// Breaks the connection to the peer. Both ends receive this input. A node ignores it if its own end is already closed.
struct BreakConnection {
    NodeId peer;
};
/// Reports that a new connection to the peer is open. Both ends receive this input.
struct ConnectionOpened {
    NodeId peer;
};
struct ConnectionRefused {
    NodeId peer;
};
/// Fires a timer. Requires hasTimer(timer).
struct FireTimer {
    TimerKind timer;
};
/// Completes the fsync in progress. The node must have started an fsync.
struct FinishSync {};
/// Proposes transaction `number` of this execution. Requires canPropose().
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
/// The node closed its end of the connection. Unless `isSilentClose` is set, the peer is notified after it has received
/// all earlier messages.
struct ClosedConnection {
    NodeId peer;
    bool isSilentClose = false;
};
struct DialedPeer {
    NodeId peer;
};
// The following outputs are used only by GhostState to check invariants.
struct EpochStarted {
    Epoch epoch;
    TxnHash historyHash = 0;
};
struct TxnCommitted {
    TxnHash txn = 0;
};
struct StartedServing {
    Epoch epoch;
    TxnHash historyHash = 0;
};
/// All transactions that the node has delivered, in order.
struct TxnsDelivered {
    std::vector<TxnHash> txns;
};
/// The node sent TRUNC or SNAP to the learner.
struct TruncationSent {
    NodeId learner;
};
struct TxnRemovedFromDisk {
    TxnHash txn = 0;
};
using NodeOutput = std::variant<SentMessage, ClosedConnection, DialedPeer, EpochStarted, TxnCommitted, StartedServing,
                                TxnsDelivered, TruncationSent, TxnRemovedFromDisk>;
using NodeOutputs = std::vector<NodeOutput>;

class ModelNode {
public:
    /// Creates a stopped node with an empty disk. `histories` must outlive the node and its copies.
    ModelNode(const zab::Config& config, HistoryGraph& histories);

    void step(const NodeInput& input, NodeOutputs& out);

    bool isAlive() const { return m_peer.has_value(); }
    /// Returns null while the process is down.
    const zab::Peer* peer() const { return m_peer ? &*m_peer : nullptr; }
    bool hasTimer(TimerKind timer) const { return (m_timers & bit(timer)) != 0; }
    /// Returns the armed timers as a bit mask indexed by TimerKind.
    std::uint32_t armedTimerMask() const { return m_timers; }
    bool isSyncing() const { return isAlive() && m_disk.isSyncing(); }
    /// Returns true if the node is a serving leader.
    bool canPropose() const { return isAlive() && m_peer->leading() && m_peer->serving(); }
    bool acceptsLearners() const { return isAlive() && m_peer->acceptsLearners(); }
    /// Returns the peers to which this node's end of the connection is open.
    NodeSet connectedPeers() const;
    const DurableLog& durableLog() const { return m_disk.durableLog(); }
    /// Returns the node's first local violation, if any: a violation of the disk invariants Z-12 or Z-13, a failed
    /// assertion, or an unreadable disk.
    const std::optional<InvariantViolation>& violation() const { return m_violation; }

    /// Appends the node's state to `out`. Connection numbers are omitted because there is at most one open connection
    /// per peer.
    void encodeState(StateEncoding& out) const;

private:
    struct ConnectionEnd {
        std::uint32_t number = 0;        ///< The connection number in zab::Peer: 1 or 2.
        std::vector<zab::Send> waiting;  ///< Messages waiting for a disk write, and those queued behind them.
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
    HistoryGraph* m_histories;
    std::optional<zab::Peer> m_peer;  ///< Empty while the process is down.
    ModelDisk m_disk;
    std::uint64_t m_persisted = 0;
    std::uint32_t m_timers = 0;              ///< A bit mask of the armed timers, indexed by TimerKind.
    std::map<NodeId, ConnectionEnd> m_ends;  ///< The open connections, keyed by peer.
    std::vector<TxnHash> m_applied;          ///< The applied transactions, in order.
    bool m_serving = false;
    bool m_deliveredMore = false;  ///< The current step applied transactions or started serving.
    std::optional<InvariantViolation> m_violation;
};

}  // namespace qs::model_check
