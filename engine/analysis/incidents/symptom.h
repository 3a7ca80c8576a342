// A symptom is something unusual that the servers' records show, such as a slow fsync or a server that has stopped
// responding. It is an observation and names no cause. A trace has millions of records but few symptoms, so recordings
// store them (symptom_codec.h). Raise SymptomFormat there when you change a type in this file.
#pragma once

#include <string>
#include <variant>
#include <vector>

#include "engine/analysis/history/critical_path.h"

namespace qs::analysis {

/// A request that takes at least this long is slow. A healthy local cluster needs a few milliseconds, and one that
/// spans a continent about 100 ms.
inline constexpr VirtualTime SlowRequestTime = VirtualTime::ofMs(200);
/// An fsync or a message that takes at least this long is slow.
inline constexpr VirtualTime SlowStepTime = VirtualTime::ofMs(100);
/// A change that notifies at least this many sessions wakes a herd.
inline constexpr std::uint64_t MinHerdSize = 20;

// --- Servers and links. These symptoms can be the causes of incidents. -----------------------------------------------

/// The process was not running.
struct Downtime {
    enum class Exit : std::uint8_t { Unknown, Crash, Shutdown, DiskFull };
    Exit exit = Exit::Unknown;
    std::string error = {};  ///< The error that the process reported before it exited, or empty.
};
/// The process was running, but one of its timers was overdue.
struct Stall {
    /// If 0, the process did nothing at all, and the symptom starts at its last sign of life. Otherwise, the process
    /// was too slow to keep up, and its heartbeat timer was late by up to this time.
    VirtualTime lateness = {};
};
/// Fsyncs took at least SlowStepTime.
struct SlowDisk {
    VirtualTime longest = {};
    VirtualTime usual = {};  ///< The average of the server's earlier fsyncs, or 0 if there were none.
    /// True if the server did nothing else meanwhile, so that its process may have stalled instead.
    bool mayBeStall = true;
};
/// Messages from the node to `receiver` took at least SlowStepTime.
struct SlowLink {
    NodeId receiver = {};
    VirtualTime longest = {};
    /// One of the two servers, if it did nothing else meanwhile and may have stalled instead. Otherwise None.
    NodeId suspect = {};
    bool isReceiverBusy = false;  ///< The receiver was processing so many messages that they may have been its backlog.
};
/// The connection between the node and `peer` broke, although neither of them had closed it.
struct ConnectionReset {
    NodeId peer = {};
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
    SessionId session = {};
    ClientProcess client = {};
    VirtualTime timeout = {};  ///< 0 if it is unknown.
    NodeId leader = {};
    bool isForced = false;  ///< The leader did not wait for the timeout.
    /// When the session lost its last connection, or never() if that was open until the timeout.
    VirtualTime disconnectedAt = VirtualTime::never();
    bool wasDisconnectedByServer = false;           ///< The server died or stopped serving.
    VirtualTime returnedAt = VirtualTime::never();  ///< When the client tried to resume the expired session.
    std::uint64_t ephemeralCount = 0;
    std::string firstEphemeral = {};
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
    MalformedRequest,
};
/// Servers refused a client. The node is the first of them.
struct Refusals {
    RefusalReason reason = RefusalReason::Sasl;
    ClientProcess client = {};  ///< Unknown if the client had no session.
    std::uint64_t count = 0;
    std::string message = {};  ///< The server's reason for the last refusal, in English.
};
/// The trace lacks the node's messages and requests. See trace::TraceGap.
struct Gap {};

// --- Context ---------------------------------------------------------------------------------------------------------

/// A command injected a fault. It is mentioned with an incident, but never used to find the cause.
struct FaultCommand {
    std::string command = {};
    bool targetsClient = false;
};
/// See trace::WallClockChanged.
struct ClockJump {
    std::int64_t startUnixMs = 0;
};

struct Symptom {
    using Detail = std::variant<Downtime, Stall, SlowDisk, SlowLink, ConnectionReset, Reconfiguration, Outage, Expiry,
                                SlowRequests, Lag, Herd, Growth, Refusals, Gap, FaultCommand, ClockJump>;

    /// A detector reports a symptom again with the same ID when it changes. 0 until the first report.
    std::uint64_t id = 0;
    NodeId node = {};
    VirtualTime start = {};
    VirtualTime end = VirtualTime::never();  ///< never() while the symptom lasts.
    Detail detail = {};

    bool isOngoing() const { return end.isNever(); }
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
