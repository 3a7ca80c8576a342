// The Lab: a whole simulated ensemble in one value, driven by commands, virtual time and one seed. The same
// configuration with the same commands at the same virtual times gives the same trace, byte for byte. A copy of a Lab
// is a checkpoint.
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
    /// Time after which a node repeats what nobody has answered; mean time that a proposer waits after a REJECT.
    VirtualTime retry = VirtualTime::ofMs(200);
    bool operator==(const PaxosSettings&) const = default;
};

/// Settings of `ensemble eventual`, the AP store. Invariant: no number in `rules` is above that of the servers.
struct EventualSettings {
    VirtualTime antiEntropy = VirtualTime::ofMs(1000);  ///< time between two digests that a server sends to the others
    /// Time after which a server forgets a deletion, by its own clock. 0: once every server has it.
    VirtualTime grace;
    bool handoff = true;  ///< servers keep writes for those that do not answer
    StoreRules rules = {};
    bool operator==(const EventualSettings&) const = default;
};

struct SimulatorConfig {
    Protocol protocol = Protocol::Zab;
    ProtocolVariant variant = ProtocolVariant::None;
    /// Only for Protocol::Paxos, which takes seed, latency and fsync besides. Invariant: paxos.rules.variant ==
    /// variant.
    PaxosSettings paxos;
    EventualSettings eventual;                ///< only for Protocol::Eventual, with voters, seed, latency and fsync
    int voters = 3;                           ///< number of voting replicas, 1..9
    int observers = 0;                        ///< number of observers, 0..9
    std::map<NodeId, std::uint32_t> weights;  ///< weights of voters; a voter not listed has weight 1
    std::vector<NodeSet> groups;              ///< disjoint groups of voters for a hierarchical quorum; empty: none
    std::uint64_t seed = 1;
    VirtualTime latency = VirtualTime::ofMs(10);        ///< mean travel time of a message; each takes 80..120 % of it
    VirtualTime fsync = VirtualTime::ofMs(2);           ///< mean time of a sync; each takes 80..120 % of it
    VirtualTime tick = VirtualTime::ofMs(500);          ///< tickTime, the unit of initLimit and syncLimit
    int initLimit = 10;                                 ///< limit for discovery and synchronization, in ticks
    int syncLimit = 4;                                  ///< longest silence of a leader or learner, in ticks
    VirtualTime finalizeWait = VirtualTime::ofMs(200);  ///< time that an election waits for a better vote; may be zero
    std::size_t snapCount = 1000;                       ///< transactions between two snapshots of a replica
    std::size_t committedWindow = 500;                  ///< committed proposals that a leader keeps in memory for DIFF
    /// Zxid counter before the first transaction of each epoch. A value near 2^32 - 1 makes the counter run out soon.
    std::uint32_t startCounter = 0;
    /// Number of the first sequential znode under "/". A value near 2^31 - 1 makes the numbers overflow soon.
    std::int32_t firstSequence = 0;
    bool readOnly = false;  ///< a replica without a leader serves reads to clients that accept a read-only server
    /// Wall clock at virtual time 0, in milliseconds since 1970: 2026-01-01T00:00:00Z. It determines ctime and mtime.
    std::int64_t clockOriginMs = 1767225600000;

    Membership membership() const;
};

/// Bytes that a replica sent to an outside client. Outside clients are those that the Lab does not simulate.
struct ClientOutput {
    ConnectionId connection;
    std::string bytes;
    bool closed = false;  ///< the connection is over: the replica closed or refused it, or died
};

/// The work of the protocol that is under way. Heartbeats, repeated votes and held messages do not count, nor does the
/// opening of a session.
struct Activity {
    enum class Kind : std::uint8_t {
        None,
        ClientRequests,  ///< only requests and answers between replicas and simulated clients
        Storing,         ///< no message between replicas, but a running replica syncs its disk
        Writing,         ///< messages of writes
        Electing,        ///< messages of elections, discovery or synchronization, and perhaps others
    };
    Kind kind = Kind::None;
    /// Number of times that a message between replicas began to count or ceased to: it was sent or released, or it
    /// arrived, was held or was lost.
    std::uint64_t changes = 0;
    std::uint64_t delivered = 0;  ///< number of messages that replicas have received, with repeated votes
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
    /// Time limits of elections and synchronization in this ensemble, for the checks.
    TimeLimits timeLimits() const;
    /// Facts about the ensemble that the checks need beside the trace.
    trace::EnsembleSettings setting() const;
    VirtualTime now() const;

    /// Executes a command now. Returns an answer for the user ("killed 3"). The trace gets the command and its effects.
    /// Errors: the command is impossible ("3 is already dead"); nothing was changed or written to the trace.
    Result<Text> execute(const command::Command& command, trace::CommandSource source);

    /// Handles all events up to and including `until`; afterwards now() == until. Requires: until >= now().
    void runUntil(VirtualTime until);
    /// Advances the clock to the next event and handles it. Returns false if no event is planned.
    bool step();
    std::optional<VirtualTime> nextEventAt() const;
    /// Lets disks, heartbeats, connections, clients and the opening of sessions finish now what they are at. No time
    /// passes, no other message between replicas arrives, and no timer runs out. Returns false if nothing was to be
    /// finished.
    bool settle();
    /// Number of events handled since the start. Together with the commands so far it identifies a point of the run.
    std::uint64_t eventsHandled() const;

    Activity activity() const;
    /// The number of messages between replicas that have not been received yet, including held ones.
    std::size_t messagesInFlight() const;
    /// The leader that serves, even if it is frozen; of several, the one with the highest epoch. No node if none
    /// serves.
    NodeId leader() const;
    bool alive(NodeId node) const;
    trace::Role role(NodeId node) const;  ///< Down while the node is dead
    bool frozen(NodeId node) const;
    bool poweredOff(NodeId node) const;
    /// Whether the replica is alive, not frozen, and serves clients. Read-only mode does not count.
    bool serving(NodeId node) const;
    /// Whether the node is alive, or its files allow a start. Ignores disk faults such as `full`, which can also
    /// prevent one.
    bool canStart(NodeId node) const;
    /// Whether every living node serves, and all serve the same data. Where the protocol has leaders, one must serve.
    bool converged() const;
    bool linkCut(NodeId from, NodeId to) const;
    /// Whether the client of this connection, an outside one, is cut off from its node.
    bool isCutOff(ConnectionId connection) const;
    /// Whether a client with this name, simulated or outside, is connected and has a session.
    bool hasClient(const std::string& name) const;
    /// The names of all such clients: the simulated ones in ascending order, then the outside ones.
    std::vector<std::string> clients() const;
    command::ClientNameStatus nameUsage(const std::string& name) const;
    /// Whether a connection that resumes this session gets its name from the session.
    bool isSessionNamed(SessionId session) const;
    /// The client of this program that holds the shared lock; empty: nobody does.
    std::string lockHolder() const;
    /// The nodes that a selection means at this moment, in ascending order; empty if it means none. Ignores
    /// Selection::any.
    std::vector<NodeId> nodes(const command::Selection& selection) const;
    /// The state of every node, for the command `status`: "1 following epoch 2 zxid 2:17 serving; 2 down; 3 leading
    /// epoch 2 zxid 2:17 serving".
    std::string status() const;

    /// Output to outside clients since the last call, in order.
    std::vector<ClientOutput> takeClientOutput();
    /// Answers of simulated clients since the last call.
    std::vector<client::NamedResponse> takeClientResponses();
    /// Number of requests of simulated clients that are not answered yet.
    int pendingClientRequests() const;

    /// Trace records since the last call, with the table entries they need. The batch's findings and checks are empty.
    trace::Batch takeBatch();
    /// The texts and transactions that the records of the last batch name, and newer ones. Older ones may be forgotten.
    const trace::Tables& tables() const;

    /// The znode tree in the memory of replica `node`; null while it is down. Not for the user interface, which derives
    /// its trees from the trace.
    const tree::Tree* treeOf(NodeId node) const;

private:
    std::unique_ptr<Simulation> m_simulation;
};

}  // namespace qs::sim
