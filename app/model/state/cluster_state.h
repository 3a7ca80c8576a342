// The state of the ensemble at one point in time, derived only from trace records: processes, links, messages and
// clients. Protocol-specific state is in separate files. Copies are used as keyframes and are cheap because trees
// share unchanged znodes.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <vector>

#include "app/model/state/paxos_state.h"
#include "app/model/state/raft_state.h"
#include "app/model/state/recipe_tracker.h"
#include "app/model/state/slot_state.h"
#include "app/model/state/stored_versions.h"
#include "app/model/state/zab_state.h"
#include "app/model/store/data_tree_cache.h"
#include "engine/analysis/commit_tracker.h"
#include "engine/analysis/leadership.h"
#include "engine/analysis/projection.h"
#include "engine/base/sites.h"
#include "engine/trace/record/active_faults.h"
#include "engine/trace/record/diverged_trees.h"
#include "engine/trace/record/ensemble_settings.h"
#include "engine/trace/record/membership_tracker.h"
#include "engine/zookeeper/tree/tree.h"

namespace qs::model {

/// An armed timer. The trace does not record rearming or cancellation, so the timer may fire after `dueAt` or not at
/// all.
struct TimerState {
    VirtualTime setAt;
    VirtualTime dueAt;
};

/// A server without a leader, as in the AP store, has the role of a follower.
struct NodeState : trace::LogPosition, analysis::NodeRole {
    NodeId id;
    bool isVoter = true;
    /// Whether the node is in the committed configuration. Otherwise, it has not joined yet or has left.
    enum class Standing : std::uint8_t { Member, Joining, Removed } standing = Standing::Member;
    std::optional<trace::ExitKind> exitKind;  ///< How the node went down. Nullopt while it is running.
    bool hasStarted = false;                  ///< Whether the replica has ever been started.
    bool isDiskWiped = false;                 ///< Whether its disk has been wiped since it last ran.
    NodeId leader;            ///< The node itself if it is leading or a candidate, or null if it has no leader.
    bool isReadOnly = false;  ///< Whether the node is serving reads without a leader.
    ZabNodeState zab;         ///< The ZAB state. It keeps its default value if the node runs another protocol.
    StoredVersions versions;  ///< The disk of an AP store server.
    std::map<trace::TimerKind, TimerState> timers;
    tree::Tree tree;

    bool isRunning() const { return isAlive && !isFrozen; }
    trace::LogPosition& logPosition() { return *this; }
};

/// Returns the Multi-Paxos ballot that the node runs, follows or has promised, or its Raft term with the leader. Unset
/// if there is none.
inline Ballot ballotOf(const NodeState& node) {
    const ProtocolTraits& traits = traitsOf(node.phase);
    const bool isBetweenBallots = traits.hasBallots && typeOf(node.phase).purpose == PhasePurpose::PreVote;
    return traits.hasRequestLog && !isBetweenBallots ? Ballot::of(node.term, node.leader) : Ballot{};
}

/// A message that has been sent but not yet received.
struct InFlightMessage {
    std::uint64_t sentSeq = 0;  ///< Sequence number of the MessageSent record.
    trace::MessageSent message{};
    NodeId from;
    /// Whether the message is blocked by a cut link, a rule that holds messages, or a missing connection.
    bool isBlocked = false;
    /// The fraction of the link (0 to 1) that the message had traveled at `startAt`. A blocked message stays at this
    /// position.
    double startFraction = 0;
    VirtualTime startAt;
    VirtualTime endAt;
    /// Returns the message's progress at `now`, from 0 at the sender to 1 at the receiver.
    double progressAt(VirtualTime now) const;
};

/// Returns whether a scenario holds the messages only to show them one at a time. The GUI does not display that as a
/// fault.
inline bool isForPresentation(const trace::ActiveFault& fault) {
    return fault.kind == FaultKind::Hold && fault.isFromScenario;
}

struct ClientConnectionState {
    ConnectionId connection;
    NodeId node;
    SessionId session = {};  ///< Null until the handshake completes.
    bool isExternal = false;
    std::int32_t timeoutMs = 0;
    VirtualTime connectedSince = {};   ///< When the session was established on this connection.
    bool hasResponseInFlight = false;  ///< Whether a built-in client has yet to receive the last response.
};

/// Returns whether the transaction creates a session. Session creation is implicit, so it is not reported as a write.
bool opensSession(trace::TxnRef txn, const trace::Tables& tables);
/// Returns whether the transaction only records a failed request.
bool isErrorTxn(trace::TxnRef txn, const trace::Tables& tables);

class ClusterState final : public analysis::Projection {
public:
    /// `tables` and `treeCache` are used only by apply() and are shared between copies.
    ClusterState(const trace::EnsembleSettings& settings, const trace::Tables& tables, DataTreeCache& treeCache);

    void apply(const trace::Record& r) override;
    void restore(const trace::Checkpoint& checkpoint) override;
    /// Advances the state to `time` when there are no new records. Committed proposals are removed after 1.5 s, or
    /// earlier under load. The latest committed proposal is kept until its leader steps down.
    void advance(VirtualTime time);

    VirtualTime now() const { return m_now; }
    /// Returns the sequence number of the last applied record, or 0.
    std::uint64_t seq() const { return m_seq; }
    /// Returns the nodes that exist.
    const std::map<NodeId, NodeState>& nodes() const { return m_nodes; }
    /// Returns a node that is down and has no ID if `id` has been deleted or has not been added yet.
    const NodeState& node(NodeId id) const;
    /// Returns the nodes that exist. See trace::MembershipTracker::servers().
    const Membership& membership() const { return m_membership.servers(); }
    const trace::MembershipTracker& membershipTracker() const { return m_membership; }
    /// Returns the sites with the nodes that exist. The result is empty if the ensemble has no sites.
    Sites sites() const { return m_sites.forMembers(membership().allMembers()); }
    const trace::ActiveFaults& faults() const { return m_faults; }
    const std::set<std::pair<NodeId, NodeId>>& cutLinks() const { return m_faults.cutLinks(); }
    /// Returns the time of the most recent link cut, even if it has since been healed.
    VirtualTime lastCutTime() const { return m_cutAt; }
    const std::map<std::uint64_t, InFlightMessage>& inFlightMessages() const { return m_inFlightMessages; }
    const std::map<ConnectionId, ClientConnectionState>& clients() const { return m_clients; }
    /// Returns the path of the znode that the most recent write changes, or an empty string. The write may be
    /// uncommitted.
    const std::string& lastWrittenPath() const { return m_lastWrittenPath; }

    Protocol protocol() const { return m_protocol; }
    /// Returns whether this is an AP store, which has no leader and accepts writes on every running node.
    bool isLeaderless() const { return traitsOf(m_protocol).isLeaderless(); }
    /// Returns the AP store's configuration, such as how many nodes take part in a request.
    const StoreRules& storeRules() const { return m_store; }
    /// Returns the write that a node discards when it applies `stored`, or 0. See concurrentWriteLostTo().
    trace::TxnRef writeLostBy(NodeId id, const trace::VersionStored& stored) const;
    /// Returns the Paxos state. It contains no nodes if the ensemble runs another protocol.
    const PaxosState& paxos() const { return m_paxos; }
    /// Returns the ZAB state. It contains no proposals if the ensemble runs another protocol.
    const ZabState& zab() const { return m_zab; }
    /// Returns the Raft state. It contains no nodes if the ensemble runs another protocol.
    const RaftState& raft() const { return m_raft; }
    /// Returns the entries of the request log, or null if the protocol has none.
    const SlotState* slotLog() const { return m_slotLog ? &*m_slotLog : nullptr; }
    /// Returns the number of proposals that `leader` has made and not committed, or 0 if it does not lead.
    int uncommittedProposalCount(NodeId leader) const;
    /// Describes a node for the `status` command.
    std::string statusLine(NodeId id) const;
    /// Returns the built-in clients that run recipes.
    const RecipeTracker& recipes() const { return m_recipes; }
    /// Returns the voters that are neither dead nor frozen.
    NodeSet runningVoters() const;
    /// Returns the serving leader, or a null ID if there is none. engine/analysis/leadership.h defines both leaders.
    NodeId leader() const;
    /// Returns the acting leader among `nodes`, or a null ID if there is none.
    NodeId actingLeader(NodeSet nodes) const;

private:
    void applyEvent(const trace::Record& r, NodeState& node);
    void updateTree(const trace::Record& r, NodeState& node);
    void changeMembership(const trace::Record& r);
    void startProcess(NodeState& node);
    void endProcess(NodeState& node, trace::ExitKind how);
    void loseDisk(NodeState& node);
    const StoredVersions& diskAtOriginOf(trace::TxnRef txn) const;
    void noteWrite(trace::TxnRef txn);
    void findLastWrite(trace::TxnRef newest);
    void noteRequest(const trace::ClientCall& call, const NodeState& node);

    void send(const trace::Record& r, const trace::MessageSent& e);
    void hold(std::uint64_t sent, VirtualTime at);
    void release(const trace::MessageReleased& e, VirtualTime at);
    void receive(const trace::Record& r, const trace::MessageReceived& e, NodeState& node);
    void trackClients(const trace::Record& r);

    const trace::Tables* m_tables;
    DataTreeCache* m_treeCache;
    VirtualTime m_now;
    std::uint64_t m_seq = 0;
    trace::MembershipTracker m_membership;
    std::map<NodeId, NodeState> m_nodes;
    NodeState m_nullNode;  ///< A placeholder for records that have no node.
    Sites m_sites;
    trace::ActiveFaults m_faults;
    VirtualTime m_cutAt;
    std::map<std::uint64_t, InFlightMessage> m_inFlightMessages;
    std::map<ConnectionId, ClientConnectionState> m_clients;
    std::string m_lastWrittenPath;
    PaxosState m_paxos;
    ZabState m_zab;
    std::optional<SlotState> m_slotLog;
    RaftState m_raft;
    analysis::CommitTracker m_commits;
    RecipeTracker m_recipes;
    Protocol m_protocol;
    StoreRules m_store;
    std::optional<trace::DivergedTrees> m_divergedTrees;  ///< Set only if trace::canDiverge().
};

}  // namespace qs::model
