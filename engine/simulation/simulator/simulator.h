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
#include "engine/trace/command/client_fault.h"
#include "engine/trace/command/command.h"
#include "engine/trace/record/batch.h"
#include "engine/trace/record/ensemble_settings.h"

namespace qs::sim {

/// Settings of `ensemble paxos`.
struct PaxosSettings {
    PaxosRules rules = PaxosRules::withSeparateRoles(2, 3, 1);
    Backoff backoff = Backoff::Random;
    /// The retransmission interval, and the mean time that a proposer waits after a REJECT.
    VirtualTime retry = VirtualTime::ofMs(200);
    bool operator==(const PaxosSettings&) const = default;
};

/// Settings of `ensemble eventual`, the AP store. The quorum sizes in `rules` must not exceed the number of servers.
struct EventualSettings {
    VirtualTime antiEntropy = VirtualTime::ofMs(1000);  ///< The interval at which a server sends digests to its peers.
    /// How long a server keeps a tombstone, by its own clock. If 0, it is kept until every server has it.
    VirtualTime grace;
    bool handoff = true;  ///< Enables hinted handoff for unreachable servers.
    StoreRules rules = {};
    bool operator==(const EventualSettings&) const = default;
};

struct SimulatorConfig {
    Protocol protocol = Protocol::Zab;
    ProtocolVariant variant = ProtocolVariant::None;
    /// Used only by Protocol::Paxos, along with seed, latency and fsync. paxos.rules.variant must equal `variant`.
    PaxosSettings paxos;
    EventualSettings eventual;  ///< Used only by Protocol::Eventual, along with voters, seed, latency and fsync.
    int voters = 3;             ///< number of voting replicas, 1..9
    int observers = 0;          ///< number of observers, 0..9
    std::map<NodeId, std::uint32_t> weights;  ///< Unlisted voters have weight 1.
    std::vector<NodeSet> groups;              ///< Disjoint groups of voters for a hierarchical quorum. May be empty.
    std::uint64_t seed = 1;
    VirtualTime latency = VirtualTime::ofMs(10);  ///< Mean one-way latency. Each message takes 80% to 120% of it.
    VirtualTime fsync = VirtualTime::ofMs(2);     ///< Mean fsync time. Each fsync takes 80% to 120% of it.
    VirtualTime tick = VirtualTime::ofMs(500);    ///< tickTime, the unit of initLimit and syncLimit
    int initLimit = 10;                           ///< limit for discovery and synchronization, in ticks
    int syncLimit = 4;                            ///< Timeout for a silent leader or learner, in ticks.
    /// How long an election waits for a better vote. May be zero.
    VirtualTime finalizeWait = VirtualTime::ofMs(200);
    std::size_t snapCount = 1000;       ///< transactions between two snapshots of a replica
    std::size_t committedWindow = 500;  ///< committed proposals that a leader keeps in memory for DIFF
    /// The initial zxid counter of each epoch. Use a value near 2^32 - 1 to test counter exhaustion.
    std::uint32_t startCounter = 0;
    /// The first sequence number under "/". Use a value near 2^31 - 1 to test overflow.
    std::int32_t firstSequence = 0;
    bool readOnly = false;  ///< Enables read-only mode on replicas that have no leader.
    /// Wall clock at virtual time 0, in milliseconds since 1970: 2026-01-01T00:00:00Z. It determines ctime and mtime.
    std::int64_t clockOriginMs = 1767225600000;

    Membership membership() const;
};

/// Bytes that a replica sent to an external client, that is, one that is not simulated.
struct ClientOutput {
    ConnectionId connection;
    std::string bytes;
    bool closed = false;  ///< The replica closed or refused the connection, or crashed.
};

/// The protocol work in progress. Heartbeats, resent votes, held messages and session creation do not count.
struct Activity {
    enum class Kind : std::uint8_t {
        None,
        ClientRequests,  ///< Only traffic between replicas and simulated clients.
        Storing,         ///< No messages between replicas, but a running replica is in an fsync.
        Writing,         ///< Replication messages.
        Electing,        ///< Election, discovery or sync messages, possibly among others.
    };
    Kind kind = Kind::None;
    /// Incremented whenever a message between replicas starts or stops counting, because it was sent, released,
    /// delivered, held or dropped.
    std::uint64_t changes = 0;
    std::uint64_t delivered = 0;  ///< Messages received by replicas, including resent votes.
    bool any() const { return kind != Kind::None; }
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
    const Membership& membership() const;
    /// Returns the election and sync time limits that the checkers use.
    TimeLimits timeLimits() const;
    /// Returns the ensemble parameters that the checkers need in addition to the trace.
    trace::EnsembleSettings setting() const;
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
    std::uint64_t eventsHandled() const;

    Activity activity() const;
    /// The number of messages between replicas that have not been received yet, including held ones.
    std::size_t messagesInFlight() const;
    /// Returns the serving leader, even if it is frozen, or an invalid ID if there is none. If there are several,
    /// returns the one with the highest epoch.
    NodeId leader() const;
    bool alive(NodeId node) const;
    trace::Role role(NodeId node) const;  ///< Down if the node is not running.
    bool frozen(NodeId node) const;
    bool poweredOff(NodeId node) const;
    /// Returns true if the replica is running, not frozen, and serving clients. Read-only mode does not count.
    bool serving(NodeId node) const;
    /// Returns true if the node is running or can start from its files. Ignores disk faults such as `full`, which can
    /// also prevent a start.
    bool canStart(NodeId node) const;
    /// Returns true if all running nodes are serving the same data and, if the protocol has leaders, a leader is
    /// serving.
    bool converged() const;
    bool linkCut(NodeId from, NodeId to) const;
    /// Returns true if the external client on this connection is partitioned from its node.
    bool isCutOff(ConnectionId connection) const;
    /// Returns true if a simulated or external client with this name is connected and has a session.
    bool hasClient(const std::string& name) const;
    /// Returns the names of all such clients: the simulated ones in ascending order, then the external ones.
    std::vector<std::string> clients() const;
    command::ClientNameStatus nameUsage(const std::string& name) const;
    /// Returns true if the session has a name, which a connection inherits when it resumes the session.
    bool isSessionNamed(SessionId session) const;
    /// Returns the built-in client that holds the lock, or an empty string if there is none.
    std::string lockHolder() const;
    /// Returns the nodes that the selection currently matches, in ascending order. Ignores Selection::any.
    std::vector<NodeId> nodes(const command::Selection& selection) const;
    /// Describes every node for the `status` command, as in "1 following epoch 2 zxid 2:17 serving; 2 down".
    std::string status() const;

    /// Returns the output to external clients since the last call, in order.
    std::vector<ClientOutput> takeClientOutput();
    /// Returns the responses to simulated clients since the last call.
    std::vector<client::NamedResponse> takeClientResponses();
    /// Returns the number of pending requests from simulated clients.
    int pendingClientRequests() const;

    /// Returns the trace records since the last call, with the table entries that they need. The batch has no
    /// violations or check statuses.
    trace::Batch takeBatch();
    /// Returns the strings and transactions that the last batch and newer records refer to. Older entries may be
    /// evicted.
    const trace::Tables& tables() const;

    /// Returns the replica's in-memory znode tree, or null if it is down. The GUI must not use this; it derives its
    /// trees from the trace.
    const tree::Tree* treeOf(NodeId node) const;

private:
    std::unique_ptr<Simulation> m_simulation;
};

}  // namespace qs::sim
