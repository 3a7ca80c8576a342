// The state of the ensemble at one moment, folded from trace records alone, for the views that show a moment:
// processes, links, messages, clients and time. The state of each protocol is folded in a file of its own. Copies serve
// as keyframes; they are cheap, because trees share the znodes that did not change.
#pragma once

#include <map>
#include <set>
#include <vector>

#include "app/model/state/paxos_state.h"
#include "app/model/state/recipe_tracker.h"
#include "app/model/state/zab_state.h"
#include "app/model/store/projection.h"
#include "app/model/store/tree_histories.h"
#include "engine/trace/record/disk_faults.h"
#include "engine/trace/record/ensemble_settings.h"
#include "engine/zookeeper/tree/tree.h"

namespace qs::app {

/// A timer that was armed. The trace records neither re-arming nor cancelling, so the timer may fire later than `due`,
/// or never.
struct TimerState {
    VirtualTime setAt;
    VirtualTime due;
};

struct NodeState {
    NodeId id;
    bool voter = true;
    bool started = false;  ///< the replica has been started at least once
    bool alive = false;
    bool frozen = false;
    bool serving = false;
    ZabNodeState zab;  ///< state in ZAB; as at first for other protocols
    trace::DiskFaults disk;
    VirtualTime cost;                    ///< time that the node spends on each event; 0: normal speed
    VirtualTime clockOffset;             ///< time by which the node's wall clock is ahead; may be negative
    std::uint32_t clockPerMille = 1000;  ///< speed of the node's clocks; 1000 is the right speed
    bool timersHeld = false;             ///< timers fire only by command
    Zxid logged;                         ///< zxid of the last transaction in the log; 0 while the process is dead
    trace::TxnRef log;                   ///< last transaction in the log; kept while the process is dead
    Zxid applied;
    trace::TxnRef history;  ///< last transaction applied to `tree`
    std::map<trace::TimerKind, TimerState> timers;
    tree::Tree tree;
};

/// A message between its send and its receipt.
struct InFlightMessage {
    std::uint64_t sent = 0;  ///< seq of the message's MessageSent record
    trace::MessageSent message{};
    NodeId from;
    bool held = false;         ///< a cut, a hold or a missing connection keeps the message where it is
    double startFraction = 0;  ///< part of the way, 0 to 1, that is done at startAt or, while held, now
    VirtualTime startAt;
    VirtualTime endAt;
    /// The part of the way that the message has done at `now`: 0 at the sender, 1 at the receiver.
    double fraction(VirtualTime now) const;
};

/// A hold that is in force.
struct ActiveHold : trace::HoldChanged {
    /// A scenario ordered it, to show one message after the other: to the reader it is no fault.
    bool isStaged = false;
};

struct ClientConnectionState {
    ConnectionId connection;
    NodeId node;
    SessionId session;  ///< session of the client; none until the handshake has ended
    bool external = false;
    std::int32_t timeoutMs = 0;
    VirtualTime since;  ///< time at which the connection got its session
};

/// Whether the transaction opens a session. Nobody asks for that by itself, so it is no write to be told of.
bool opensSession(trace::TxnRef txn, const trace::Tables& tables);

class ClusterState final : public Projection {
public:
    /// `tables` and `histories` are used by apply() only. Copies of the picture share them.
    ClusterState(const trace::EnsembleSettings& setting, const trace::Tables& tables, TreeHistories& histories);

    void apply(const trace::Record& r) override;
    /// Moves on to `moment` without further records. Removes committed proposals after 1.5 s, and the newest of all
    /// only once its leader no longer leads.
    void advance(VirtualTime time);

    VirtualTime now() const { return m_now; }
    /// Seq of the last record folded; 0: none.
    std::uint64_t seq() const { return m_seq; }
    const std::map<NodeId, NodeState>& nodes() const { return m_nodes; }
    const NodeState& node(NodeId id) const { return m_nodes.at(id); }
    const std::set<std::pair<NodeId, NodeId>>& cuts() const { return m_cuts; }
    /// Time of the newest cut, which may have been healed since.
    VirtualTime cutAt() const { return m_cutAt; }
    const std::vector<ActiveHold>& holds() const { return m_holds; }
    const std::map<std::pair<NodeId, NodeId>, trace::LinkDelayed>& delays() const { return m_delays; }
    /// For each clogged link, the time until which nothing arrives; this time may have passed.
    const std::map<std::pair<NodeId, NodeId>, VirtualTime>& clogs() const { return m_clogs; }
    /// Clients between which and the nodes something is wrong, by name.
    const std::map<std::string, trace::ClientLinkChanged>& clientFaults() const { return m_clientFaults; }
    const std::map<std::uint64_t, InFlightMessage>& inFlightMessages() const { return m_inFlightMessages; }
    const std::map<ConnectionId, ClientConnectionState>& clients() const { return m_clients; }
    /// Whether nobody ever leads, and every node that runs takes writes: in an AP store.
    bool isLeaderless() const { return m_isLeaderless; }
    /// Rules of an AP store, such as how many nodes take part in a request.
    const StoreRules& store() const { return m_store; }
    /// State of a Paxos ensemble; without nodes for other protocols.
    const PaxosState& paxos() const { return m_paxos; }
    /// Proposals of a ZAB ensemble; none for other protocols.
    const ZabState& zab() const { return m_zab; }
    /// The clients of this program that run recipes.
    const RecipeTracker& recipes() const { return m_recipes; }
    /// Returns the voters that are neither dead nor frozen.
    NodeSet runningVoters() const;
    /// The leader that serves; see leaderOf().
    NodeId leader() const { return leaderOf(m_nodes); }

private:
    void endProcess(NodeState& node);
    void loseDisk(NodeState& node);
    void onMessageReceived(NodeState& node, const trace::MessageReceived& e);
    void hold(std::uint64_t sent, VirtualTime at);
    void release(const trace::MessageReleased& e, VirtualTime at);
    void onHold(const trace::HoldChanged& e, bool isStaged);

    const trace::Tables* m_tables;
    TreeHistories* m_histories;
    VirtualTime m_now;
    std::uint64_t m_seq = 0;
    std::map<NodeId, NodeState> m_nodes;
    NodeState m_nullNode;  ///< stands in for the node of records that name none
    std::set<std::pair<NodeId, NodeId>> m_cuts;
    VirtualTime m_cutAt;
    std::vector<ActiveHold> m_holds;
    std::uint64_t m_staged = 0;  ///< seq of the last command, if a scenario gave it; else 0
    std::map<std::pair<NodeId, NodeId>, trace::LinkDelayed> m_delays;
    std::map<std::pair<NodeId, NodeId>, VirtualTime> m_clogs;
    std::map<std::string, trace::ClientLinkChanged> m_clientFaults;
    std::map<std::uint64_t, InFlightMessage> m_inFlightMessages;
    std::map<ConnectionId, ClientConnectionState> m_clients;
    PaxosState m_paxos;
    ZabState m_zab;
    RecipeTracker m_recipes;
    bool m_isLeaderless;
    StoreRules m_store;
};

}  // namespace qs::app
