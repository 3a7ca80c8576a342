// The simulator: a complete ensemble held in one value and driven by commands, virtual time and a seed. The same
// configuration and the same commands at the same virtual times produce a byte-identical trace. Copying a Simulator
// creates a checkpoint.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "engine/base/membership.h"
#include "engine/base/paxos_rules.h"
#include "engine/base/protocol.h"
#include "engine/base/result.h"
#include "engine/base/time_limits.h"
#include "engine/base/virtual_time.h"
#include "engine/client/session/command_adapter.h"
#include "engine/trace/command/client_name_status.h"
#include "engine/trace/command/command.h"
#include "engine/trace/command/select.h"
#include "engine/trace/record/batch.h"
#include "engine/trace/record/ensemble_settings.h"

namespace qs::simulator {

/// Settings of `ensemble paxos`.
struct PaxosSettings {
    PaxosRules rules = PaxosRules::withSeparateRoles(2, 3, 1);
    BackoffPolicy backoff = BackoffPolicy::Random;
    /// The retransmission interval, and the mean time that a proposer waits after a REJECT.
    VirtualTime retryInterval = VirtualTime::ofMs(200);
    bool operator==(const PaxosSettings&) const = default;
};

/// Settings of `ensemble eventual`, the AP store. The quorum sizes in `rules` must not exceed the number of servers.
struct EventualStoreSettings {
    /// The interval at which a server sends digests to its peers.
    VirtualTime antiEntropyInterval = VirtualTime::ofMs(1000);
    /// How long a server keeps a tombstone, measured on the server's own clock. If 0, a tombstone is kept until every
    /// server has received it.
    VirtualTime tombstoneGracePeriod;
    bool hintedHandoff = true;  ///< Enables hinted handoff for unreachable servers.
    StoreRules rules = {};
    bool operator==(const EventualStoreSettings&) const = default;
};

/// For each node, the fields of its `given` line as they were written. See given_state.h.
using GivenState = std::map<NodeId, std::map<std::string, std::string>>;

struct SimulatorConfig {
    Protocol protocol = DefaultProtocol;
    ProtocolVariant variant = {};
    /// Used only by Protocol::Paxos, which also uses `seed`, `latency` and `fsyncTime`. `paxosSettings.rules.variant`
    /// must equal `variant`.
    PaxosSettings paxosSettings = {};
    /// Used only by Protocol::Eventual, which also uses `voterCount`, `seed`, `latency` and `fsyncTime`.
    EventualStoreSettings eventualSettings = {};
    int voterCount = 3;                            ///< The number of voting replicas, 1 to 9.
    int observerCount = 0;                         ///< The number of observers, 0 to 9.
    std::map<NodeId, std::uint32_t> weights = {};  ///< Unlisted voters have weight 1.
    std::vector<NodeSet> groups = {};              ///< Disjoint groups of voters for a hierarchical quorum, or none.
    std::uint64_t seed = 1;
    /// The mean one-way latency. Each message takes 80% to 120% of this time.
    VirtualTime latency = VirtualTime::ofMs(10);
    /// The bytes per second that each direction of a link between replicas with a leader carries. 0 is unlimited.
    std::uint32_t bandwidth = 0;
    VirtualTime fsyncTime = VirtualTime::ofMs(2);   ///< The mean fsync time. Each fsync takes 80% to 120% of this time.
    VirtualTime tickTime = VirtualTime::ofMs(500);  ///< ZooKeeper's tickTime, the unit of initLimit and syncLimit.
    int initLimit = 10;                             ///< The time limit for discovery and synchronization, in ticks.
    int syncLimit = 4;                              ///< Timeout for a silent leader or learner, in ticks.
    /// How long an election waits for a better vote. May be zero.
    VirtualTime finalizeWait = VirtualTime::ofMs(200);
    std::size_t snapCount = 1000;  ///< The number of transactions between snapshots.
    /// The number of committed proposals that a leader keeps in memory for DIFF syncs.
    std::size_t commitLogCount = 500;
    /// The initial zxid counter of each epoch. Use a value near 2^32 - 1 to test counter exhaustion.
    std::uint32_t zxidCounterAtEpochStart = 0;
    /// The first sequence number under "/". Use a value near 2^31 - 1 to test overflow.
    std::int32_t initialSequenceNumber = 0;
    bool isReadOnlyModeEnabled = false;  ///< Enables read-only mode on replicas that have no leader.
    /// See replica::ReplicaConfig::sliceBudget. A lower value lets a small workload reach the limits of a server.
    std::size_t sliceBudget = 128UZ * 1024;
    /// Enables the parts of a ZAB server that are not in the protocol's paper: the ensemble ID, /zookeeper/config, the
    /// backoff after failed elections, and elections that do not wait for a crashed peer. Raft uses the last of these.
    bool isProduction = false;
    bool isReconfigEnabled = true;  ///< ZooKeeper's reconfigEnabled, which add-server and remove-server require.
    /// Wall clock at virtual time 0, in milliseconds since 1970: 2026-01-01T00:00:00Z. It determines ctime and mtime.
    std::int64_t clockOriginMs = 1767225600000;
    GivenState given = {};  ///< resolveGivenState() must accept it.

    Membership membership() const;
    /// Returns a name such as "A2" if the nodes have separate roles, or else the number.
    std::string nameOf(NodeId node) const;
};

/// Bytes that a replica sent to an external (not simulated) client.
struct ExternalClientOutput {
    ConnectionId connection;
    std::string bytes;
    bool isConnectionClosed = false;  ///< The replica closed or refused the connection, or crashed.
};

/// The protocol work in progress. Heartbeats, resent votes, held messages and session creation do not count.
struct SimulatorActivity {
    enum class Kind : std::uint8_t {
        None,
        ClientRequests,  ///< Only traffic between replicas and simulated clients.
        Persisting,      ///< No messages are in flight between replicas, but a running replica is performing an fsync.
        Replicating,     ///< Replication messages.
        Electing,        ///< Election, discovery or sync messages, possibly among others.
    };
    Kind kind = Kind::None;
    /// Incremented whenever the set of in-flight messages between replicas changes because a message is sent, released,
    /// delivered, held or dropped.
    std::uint64_t changeCount = 0;
    std::uint64_t deliveredCount = 0;  ///< Messages received by replicas, including resent votes.
    bool isActive() const { return kind != Kind::None; }
};

struct Simulation;

class Simulator {
public:
    explicit Simulator(const SimulatorConfig& config);
    Simulator(const Simulator& other);
    Simulator& operator=(const Simulator& other);
    Simulator(Simulator&&) noexcept;
    Simulator& operator=(Simulator&&) noexcept;
    ~Simulator();

    const SimulatorConfig& config() const;
    /// Returns the nodes that exist now. See trace::MembershipTracker::servers().
    const Membership& membership() const;
    /// Returns the election and sync time limits that the checkers use.
    TimeLimits timeLimits() const;
    /// Returns the ensemble parameters that the checkers need in addition to the trace.
    trace::EnsembleSettings ensembleSettings() const;
    VirtualTime now() const;

    /// Executes a command now, traces it with its effects, and returns a confirmation for the user. If the command is
    /// not possible in the current state, returns an error and changes nothing.
    Result<Text> execute(const command::Command& command, trace::CommandSource source);

    /// Processes all events up to and including `until`, then sets the clock to `until`. `until` must not be in the
    /// past.
    void runUntil(VirtualTime until);
    /// Advances the clock to the next event and processes it. Returns false if no event is scheduled.
    bool step();
    std::optional<VirtualTime> nextEventAt() const;
    /// Immediately completes pending disk operations, heartbeats, connection events, client traffic and session
    /// creation. Time does not advance, no other peer message is delivered, and no timer fires. Returns false if
    /// nothing was pending.
    bool settle();
    /// Returns the number of events processed so far. Together with the executed commands, it identifies a point in the
    /// run.
    std::uint64_t handledEventCount() const;

    SimulatorActivity activity() const;
    /// The number of messages between replicas that have not been received yet, including held ones.
    std::size_t inFlightMessageCount() const;
    /// Returns the serving leader, even if it is frozen, or an invalid ID if there is none. If there are several,
    /// returns the one with the highest epoch.
    NodeId leader() const;
    bool isAlive(NodeId node) const;
    trace::Role role(NodeId node) const;  ///< Down if the node is not running.
    bool isFrozen(NodeId node) const;
    bool isPoweredOff(NodeId node) const;
    /// Returns true if the replica is running, not frozen, and serving clients. Read-only mode does not count.
    bool isServing(NodeId node) const;
    /// Returns true if the node is running or can start from its files. Ignores disk faults such as `full`, which can
    /// also prevent a start.
    bool canStart(NodeId node) const;
    /// Returns true if all running nodes are serving the same data and, if the protocol has leaders, a leader is
    /// serving.
    bool hasConverged() const;
    bool isLinkCut(NodeId from, NodeId to) const;
    const Sites& sites() const;
    /// Returns the active faults of nodes and links. Crashes are not among them.
    std::vector<Fault> faults() const;
    /// Returns true if the last `inject` command has injected its fault.
    bool hasInjected() const;
    /// Returns true if the external client on this connection is partitioned from its node.
    bool isClientPartitioned(ConnectionId connection) const;
    /// Returns true if a simulated or external client with this name is connected and has a session.
    bool hasClient(const std::string& name) const;
    /// Returns the names of all connected clients that have a session: simulated clients in ascending order, then
    /// external clients.
    std::vector<std::string> clientNames() const;
    command::ClientNameStatus clientNameStatus(const std::string& name) const;
    /// Returns true if a client name is associated with the session. A connection that resumes the session inherits
    /// that name.
    bool hasSessionName(SessionId session) const;
    /// Returns the built-in client that holds the lock, or an empty string if there is none.
    std::string lockHolder() const;
    /// Returns the nodes that the selection currently matches, in ascending order. Ignores
    /// NodeSelection::firstEligibleOnly.
    std::vector<NodeId> selectNodes(const command::NodeSelection& selection) const;
    /// Describes every node for the `status` command, as in "1 following epoch 2 zxid 2:17 serving; 2 down".
    std::string status() const;

    /// Returns the output to external clients since the last call, in order.
    std::vector<ExternalClientOutput> takeClientOutput();
    /// Returns the responses to simulated clients since the last call.
    std::vector<client::ResponseWithClientName> takeClientResponses();
    /// Returns the number of pending requests from simulated clients.
    int pendingClientRequestCount() const;

    /// Returns the trace records since the last call, with the table entries that they need. The batch has no
    /// violations or check statuses.
    trace::Batch takeBatch();
    /// Returns the strings and transactions that the last batch and newer records refer to. Older entries may be
    /// evicted.
    const trace::Tables& tables() const;

    /// Returns the replica's in-memory znode tree, or null if the replica is down. The GUI must derive its trees from
    /// the trace instead of calling this.
    const tree::Tree* treeOf(NodeId node) const;

private:
    std::unique_ptr<Simulation> m_simulation;
};

}  // namespace qs::simulator
