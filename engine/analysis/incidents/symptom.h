// A symptom is something unusual that the servers' records show, such as a slow fsync or a server that has stopped
// responding. It is an observation and names no cause. A trace has millions of records but few symptoms, so recordings
// store them (symptom_codec.h). Raise SymptomFormat there when you change a type in this file.
#pragma once

#include <algorithm>
#include <string>
#include <variant>
#include <vector>

#include "engine/analysis/history/critical_path.h"
#include "engine/analysis/lock_queue.h"

namespace qs::analysis {

/// A request that takes at least this long is slow. A healthy local cluster needs a few milliseconds, and one that
/// spans a continent about 100 ms.
inline constexpr VirtualTime SlowRequestTime = VirtualTime::ofMs(200);
/// An fsync or a message that takes at least this long is slow.
inline constexpr VirtualTime SlowStepTime = VirtualTime::ofMs(100);
/// A change that notifies at least this many sessions wakes a herd.
inline constexpr std::uint64_t MinHerdSize = 20;

/// A symptom that is logged again and again cites only this many lines.
inline constexpr std::size_t MaxCitations = 3;

/// A closed range of time. `other` is anything with a start and an end.
struct Period {
    VirtualTime start = {};
    VirtualTime end = {};

    bool overlaps(const auto& other) const { return other.start <= end && start <= other.end; }

    // The following functions require that this period has an end.

    VirtualTime length() const { return end - start; }
    /// Returns the length of the common part, or 0.
    VirtualTime overlapWith(const auto& other) const {
        return std::max(std::min(end, other.end) - std::max(start, other.start), VirtualTime{});
    }
    /// Whether `other` covers at least half of this period.
    bool isMostlyWithin(const auto& other) const { return overlaps(other) && 2 * overlapWith(other).us >= length().us; }
};

/// A line of a server's log that shows a symptom.
struct Citation {
    std::string file = {};
    std::uint64_t line = 0;  ///< Counts from 1.
    std::string text = {};   ///< The start of the message, and the root cause of its exception. It is untrusted.
    NodeId server = {};
    VirtualTime at = {};
    bool reportsTrouble = false;  ///< Otherwise, the line only shows a state, as "LOOKING" does.

    bool operator==(const Citation&) const = default;
};

// --- Servers and links. These symptoms can be the causes of incidents. -----------------------------------------------

/// The process was not running. A log may only show that the other servers could not reach it.
struct Downtime {
    enum class Exit : std::uint8_t { Unknown, Crash, Shutdown, DiskFull, Unreachable, FailedStart };
    Exit exit = Exit::Unknown;
    std::string error = {};          ///< What the process reported before it exited, or why it was unreachable.
    bool isCommanded = false;        ///< The exit is the result of a command, such as `kill`.
    bool endsByRemoval = false;      ///< The server was not restarted, but removed from the ensemble.
    bool mayRetry = false;           ///< For FailedStart, the log ends before it shows whether the server gave up.
    std::uint64_t attemptCount = 1;  ///< For FailedStart, the consecutive starts that have failed in this way.
};
/// The process was running, but one of its timers was overdue.
struct Stall {
    /// If 0, the process did nothing at all, and the symptom starts at its last sign of life. Otherwise, the process
    /// was too slow to keep up, and its heartbeat timer was late by up to this time.
    VirtualTime lateness = {};
    bool mayBeCutOff = false;  ///< Only the other servers have noticed it, so that the network may have failed instead.
};
/// Fsyncs took at least SlowStepTime.
struct SlowDisk {
    VirtualTime longest = {};
    VirtualTime usual = {};  ///< The average of the server's earlier fsyncs, or 0 if there were none.
    /// True if the server did nothing else meanwhile, so that its process may have stalled instead.
    bool mayBeStall = true;
};
/// Messages from the node to `receiver` took at least SlowStepTime longer than their Distance requires.
struct SlowLink {
    NodeId receiver = {};
    VirtualTime longest = {};  ///< 0 if a log only shows that one of the servers has given up on the other.
    /// One of the two servers, if it did nothing else meanwhile and may have stalled instead. Otherwise None.
    NodeId suspect = {};
    bool isReceiverBusy = false;  ///< The receiver was processing so many messages that they may have been its backlog.
    std::string error = {};       ///< Why a server could not connect to the other, if a log says so.
};
/// The connection between the node and `peer` broke, although neither of them had closed it.
struct ConnectionReset {
    NodeId peer = {};
};
/// The node and `peer`, whose ID is higher, were in different sites.
struct Distance {
    NodeId peer = {};
    VirtualTime oneWayTime = {};
};
/// The node kept failing to join `peer`. In ZAB, `peer` is the leader that the node had elected.
struct FailedJoins {
    enum class Reason : std::uint8_t {
        Unreachable,  ///< No connection was established.
        SyncTimeout,  ///< The synchronization outlasted initLimit.
        Rejected,     ///< The node refused to follow, and gave `error` as its reason.
    };
    NodeId peer = {};
    Reason reason = Reason::Unreachable;
    std::uint64_t count = 0;  ///< 0 if the single attempts are not recorded.
    std::string error = {};
};
/// The voters or observers changed.
struct Reconfiguration {
    NodeSet removed = {};  ///< The servers that are no longer members.
};

// --- What users notice. These symptoms are the effects of incidents. -------------------------------------------------

/// No leader was serving. The node is the previous leader, or None if the first election has not succeeded.
struct Outage {
    NodeId nextLeader = {};  ///< None while the outage lasts.
    NodeSet voters = {};
    bool isEpochExhausted = false;  ///< The leader stepped down because it had used the last zxid of its epoch.
    bool lacksQuorum = false;       ///< Set by findIncidents() if too few voters could reach each other.
};
/// The leader expired a session. The node is the session's last server, or None if it is unknown. The symptom covers
/// the session's timeout.
struct Expiry {
    static constexpr std::size_t MaxEphemerals = 200;

    SessionId session = {};
    ClientProcess client = {};
    VirtualTime timeout = {};           ///< 0 if it is unknown.
    VirtualTime requestedTimeout = {};  ///< See TracedSession::requestedTimeout.
    NodeId leader = {};
    bool isForced = false;  ///< The leader did not wait for the timeout.
    /// When the session lost its last connection, or never() if that was open until the timeout.
    VirtualTime disconnectedAt = VirtualTime::never();
    bool wasDisconnectedByServer = false;  ///< Otherwise, the client closed the connection, or the network broke it.
    /// The time at the end of that connection in which the server received nothing. It is empty if it is unknown.
    Period silence = {};
    /// For how long the client had been waiting for a response when the connection closed.
    VirtualTime waitingTime = {};
    /// The servers on which the client has tried to resume the session in time, and its last attempt.
    NodeSet triedServers = {};
    VirtualTime lastAttemptAt = {};
    bool knowsOtherServers = false;  ///< The client has also connected to a server other than its last, at any time.
    VirtualTime returnedAt = VirtualTime::never();  ///< When the client learned that the session had expired.
    std::uint64_t ephemeralCount = 0;
    std::vector<std::string> ephemerals = {};  ///< The first MaxEphemerals of them.
    /// False if logs might have missed a fault of the servers that would explain the expiry.
    bool areServersObserved = true;
    std::uint64_t count = 1;  ///< More than 1 if it stands for the following expiries of a flood in a log.
};
/// Something that a client had through an ephemeral znode, and what became of it.
struct Holding {
    enum class Role : std::uint8_t { Leadership, Lock, Registration };

    Role role = Role::Registration;
    std::string path = {};  ///< The path of the lock or election, or else `znode`.
    std::string znode = {};
    VirtualTime since = {};
    Claim::End end = Claim::End::None;
    VirtualTime lostAt = VirtualTime::never();
    ClientProcess deleter = {};    ///< For Claim::End::Deleted.
    bool wasKnownToClient = true;  ///< False if the client had already disconnected when it got the lock.
    bool wasWatched = false;       ///< Another process was notified of the loss.
    ClientProcess successor = {};  ///< It can be the same process again.
    VirtualTime takenOverAt = VirtualTime::never();
};

/// A session was disconnected while it held a lock or a leadership, or it lost one of those or a registration. The node
/// is the server from which it was disconnected, or None.
struct Disruption {
    static constexpr std::size_t MaxHoldings = 50;
    /// A process that shuts down closes its session within this time after it has resigned.
    static constexpr VirtualTime MaxShutdownTime = VirtualTime::ofMs(5000);

    SessionId session = {};
    ClientProcess client = {};
    std::vector<Holding> holdings = {};  ///< In the order of their roles. Never empty.

    VirtualTime disconnectedAt = VirtualTime::never();
    VirtualTime timeout = {};  ///< Set with `disconnectedAt`, like the next two fields.
    bool wasDisconnectedByServer = false;
    Text closeReason = {};  ///< Empty if the server died, or had not noticed anything when the client resumed.
    VirtualTime resumedAt = VirtualTime::never();
    VirtualTime closedAt = VirtualTime::never();  ///< When the client closed the session.
    /// When the client could know of its expiry, or showed that it knew of the deletion of its znode.
    VirtualTime awareAt = VirtualTime::never();
    /// When the same program was started again. That shows that the process had exited.
    VirtualTime restartedAt = VirtualTime::never();

    /// Returns the most important lock or leadership that was lost, or else the most important holding.
    const Holding& mainHolding() const {
        const auto lost = std::ranges::find_if(holdings, [](const Holding& each) { return !each.lostAt.isNever(); });
        return lost == holdings.end() || lost->role == Holding::Role::Registration ? holdings.front() : *lost;
    }
    /// Whether the client has closed its session soon after it had lost the holding.
    bool hasShutDownAfter(const Holding& holding) const {
        return !closedAt.isNever() && closedAt - MaxShutdownTime <= holding.lostAt;
    }
    bool hasChangedHands(const Holding& holding) const {
        // Clients without a name may or may not be the same.
        return !holding.takenOverAt.isNever() &&
               (client.handle().empty() || holding.successor.handle() != client.handle());
    }
    /// Returns the time in which both the client and its successor may have acted as the holder of mainHolding(). It
    /// has no end until the client is aware of its loss. Returns nullopt if there is no such time.
    std::optional<Period> overlap() const {
        const Holding& holding = mainHolding();
        const bool isUnexpected = holding.end == Claim::End::Expired || holding.end == Claim::End::Deleted;
        const Period both{holding.takenOverAt, std::min({awareAt, restartedAt, closedAt})};
        const bool wasExclusive = holding.role != Holding::Role::Registration && holding.wasKnownToClient;
        return wasExclusive && isUnexpected && hasChangedHands(holding) && both.start < both.end ? std::optional(both)
                                                                                                 : std::nullopt;
    }
};

/// Requests took at least SlowRequestTime. The symptom has no node.
struct SlowRequests {
    std::uint64_t writeCount = 0;
    std::uint64_t otherCount = 0;
    TracedRequest slowest = {};
    /// The longest step of a request that took about as long as the slowest.
    PathStep bottleneck = {};
    NodeId leader = {};
    /// What the servers committed during the bottleneck's request, per second.
    std::uint64_t commitRate = 0;
    std::uint64_t byteRate = 0;
};
/// How a server got the transactions that it had missed.
enum class CatchUp : std::uint8_t {
    None,     ///< It has not caught up.
    Backlog,  ///< It never left the ensemble, and processed the delayed messages.
    Diff,
    Trunc,
    Snapshot,
    Entries,  ///< It rejoined, and received the missing entries of a request log.
};
/// A member was not serving, or its data was more than a second old.
struct Lag {
    /// None if findIncidents() has derived the lag from a slow disk, so that only the log is behind.
    NodeId leader = {};
    CatchUp catchUp = CatchUp::None;
    std::uint64_t missedTxns = 0;  ///< For Diff, Trunc and Entries.
};
/// Changes of a znode each notified at least MinHerdSize sessions. The symptom has no node.
struct Herd {
    std::string path = {};
    tree::WatchEventType event = tree::WatchEventType::NodeDataChanged;
    std::uint64_t sessionCount = 0;  ///< For the change that notified the most.
    std::uint64_t changeCount = 0;
    ClientProcess writer = {};   ///< Who made that change.
    ClientProcess watcher = {};  ///< Unknown unless all of its sessions belong to one process.
};
enum class Resource : std::uint8_t { Sessions, Watches, Znodes };
/// A process kept adding to a resource. The symptom has no node.
struct Growth {
    ClientProcess client = {};
    Resource resource = Resource::Sessions;
    std::uint64_t added = 0;
    std::uint64_t total = 0;  ///< What the process had at the end. Equals `added` for znodes, which have no owner.
};
enum class RefusalReason : std::uint8_t {
    Sasl,
    Tls,
    Authentication,
    ConnectionLimit,
    WatchLimit,
    ForeignZxid,  ///< The client has seen a zxid that this cluster has not reached.
    OversizedRequest,
    MalformedRequest,
};
/// Servers refused a client. The node is the first of them.
struct Refusals {
    RefusalReason reason = RefusalReason::Sasl;
    ClientProcess client = {};  ///< Only the address is known if the client had no session.
    std::uint64_t count = 0;
    std::string message = {};  ///< The server's reason for the last refusal, in English.
    /// For OversizedRequest, the size of the last request in bytes. For MalformedRequest, its first bytes, or 0.
    std::uint64_t size = 0;
    std::uint64_t limit = 0;    ///< The value of jute.maxbuffer or maxClientCnxns, if that was the reason.
    bool isAtPeerPort = false;  ///< It has connected to the election port instead of the client port.
};
/// A client's requests kept failing. The fields describe the last of them, and the node is the server of the first.
struct FailedRequests {
    ClientProcess client = {};
    std::uint64_t count = 0;
    std::int32_t opcode = 0;
    std::string path = {};
    /// Ok if the client dropped its connection instead of reading a response of `oversizedBytes`.
    tree::ErrorCode error = tree::ErrorCode::Ok;
    std::uint32_t oversizedBytes = 0;
};
/// The node has met a server that its configuration does not allow.
struct Misconfiguration {
    NodeId peer = {};  ///< The server that is not in the node's list, or the node itself if another one has its ID.
};
/// The trace lacks the node's messages and requests. See trace::TraceGap.
struct Gap {};
/// The node became the first leader of a run, but lacked a write of the cluster's earlier runs.
struct DataLoss {
    Zxid lastWrite = {};  ///< The newest of the lost writes.
};

// --- Context ---------------------------------------------------------------------------------------------------------

/// A command injected a fault. It is mentioned with an incident, but never used to find the cause.
struct FaultCommand {
    std::string command = {};
    bool targetsClient = false;
};
/// The node had this role. A node without a role was not running, or its log does not show the role.
struct HeldRole {
    trace::Role role = trace::Role::Looking;  ///< Looking until the node serves clients.
    NodeId leader = {};                       ///< None while it is Looking, and if it is unknown.

    bool operator==(const HeldRole&) const = default;
};
/// The node closed the connections of these clients, or they left it for another server before it noticed.
struct Disconnects {
    static constexpr std::size_t MaxClients = 50;

    std::vector<ClientProcess> clients = {};  ///< One entry for each process.
    bool hasMore = false;
};

/// The supervisor stopped the cluster. Nothing after this moment is a symptom.
struct Shutdown {};
/// See trace::WallClockChanged.
struct ClockJump {
    std::int64_t startUnixMs = 0;
};

struct Symptom {
    using Detail =
        std::variant<Downtime, Stall, SlowDisk, SlowLink, ConnectionReset, Distance, FailedJoins, Reconfiguration,
                     Outage, Expiry, SlowRequests, Lag, Herd, Growth, Refusals, FailedRequests, Gap, FaultCommand,
                     Shutdown, ClockJump, Misconfiguration, HeldRole, DataLoss, Disruption, Disconnects>;

    /// A detector reports a symptom again with the same ID when it changes. 0 until the first report.
    std::uint64_t id = 0;
    NodeId node = {};
    VirtualTime start = {};
    VirtualTime end = VirtualTime::never();  ///< never() while the symptom lasts.
    Detail detail = {};
    std::vector<Citation> citations = {};  ///< Empty unless the symptom was found in logs.
    /// Set if logs show that the symptom lasted from `start` until this time, but not whether it lasted longer.
    VirtualTime knownUntil = VirtualTime::never();

    bool isOngoing() const { return end.isNever(); }
    /// Returns the time until which the symptom has certainly lasted, or never() if it still does.
    VirtualTime certainEnd() const { return std::min(end, knownUntil); }
    /// Returns the detail if it has type T, or null.
    template <class T>
    const T* as() const {
        return std::get_if<T>(&detail);
    }
};

/// The activity of the cluster in one second. Seconds without any change have no sample.
struct Sample {
    static constexpr VirtualTime Interval = VirtualTime::ofMs(1000);
    struct Fsync {
        NodeId node = {};
        VirtualTime longest = {};
    };

    VirtualTime at = {};  ///< The end of the interval.
    std::uint64_t requestCount = 0;
    /// The latencies of the requests that have ended, with or without a response. They are 0 if `requestCount` is.
    VirtualTime medianLatency = {};
    VirtualTime p99Latency = {};
    VirtualTime maxLatency = {};
    std::vector<Fsync> fsyncs = {};  ///< One entry for each server that has completed an fsync, in the order of IDs.
    std::uint64_t sessionCount = 0;
    std::uint64_t watchCount = 0;
};

/// What a detector has found in a part of a trace.
struct Observations {
    std::vector<Symptom> symptoms = {};
    std::vector<Sample> samples = {};  ///< Oldest first.
};

}  // namespace qs::analysis
