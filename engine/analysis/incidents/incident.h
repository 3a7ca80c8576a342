// An incident is something that went wrong, with its causes. Incidents are a function of the symptoms alone, and
// therefore the same wherever a recording is read.
#pragma once

#include <span>

#include "engine/analysis/incidents/error_kind.h"
#include "engine/analysis/incidents/symptom.h"
#include "engine/trace/record/ensemble_settings.h"

namespace qs::analysis {

enum class CauseKind : std::uint8_t {
    // Cause::node is a server.
    Crashed,     ///< Its process exited without a shutdown.
    Stopped,     ///< Its process was shut down gracefully.
    NotRunning,  ///< Its process was not running, and the trace does not show why.
    DiskFull,
    OutOfMemory,
    DamagedData,       ///< It could not load its snapshot, transaction log or epoch files.
    BadConfiguration,  ///< It refused to start with its configuration, or could not listen on its address.
    PeerUnreachable,   ///< The others could not connect to its election port. It may have been running.
    Stalled,
    SlowDisk,
    EpochExhausted,
    // The messages from Cause::node to Cause::peer.
    SlowLink,         ///< They were late.
    FailedLink,       ///< They did not arrive within half of syncLimit, after which the protocols may give up.
    ConnectionReset,  ///< Their connection broke. The direction is meaningless.
    Distance,         ///< The servers are in different sites. The direction is meaningless.
    // Why Cause::node kept failing to join Cause::peer. See FailedJoins.
    Unreachable,
    SyncTimeout,
    JoinRejected,
    // The cluster.
    MembersChanged,  ///< If Cause::node is set, that server was removed.
    Election,        ///< There was no leader. The causes of that outage follow.
    Queue,           ///< The servers were busy with earlier requests.
    LargeWrites,     ///< The servers were busy with the data of large requests.
    // The client of an expired session.
    ClientSilent,  ///< Its connection was open. The process was paused, or cut off.
    ClientLeft,    ///< It disconnected, and has not returned.
    ClientLate,    ///< It disconnected, and returned after the expiry.
    ForcedExpiry,
    // The client of a Disruption.
    ConnectionClosed,  ///< Its connection ended, and no fault of the servers explains that.
    SessionClosed,
    Resigned,
    ZnodeDeleted,  ///< Another process deleted its znode.
};

struct Cause {
    CauseKind kind = CauseKind::Stalled;
    NodeId node = {};
    NodeId peer = {};
    VirtualTime start = {};
    VirtualTime end = {};  ///< never() while the cause lasts.
    /// For a disk, a link or a stall, the longest delay. For a disk, also the time that an fsync usually takes, or 0.
    VirtualTime longest = {};
    VirtualTime usual = {};
    std::string error = {};          ///< See Downtime::error and FailedJoins::error.
    bool isCommanded = false;        ///< See Downtime::isCommanded.
    std::uint64_t attemptCount = 0;  ///< See FailedJoins::count and Downtime::attemptCount.
    bool isIntermittent = false;     ///< For a stall, whether the process did some work in between.

    /// If the records fit a second cause equally well, that cause. It is Stalled or Queue.
    std::optional<CauseKind> alternative = {};
    NodeId alternativeNode = {};
    bool mayBeCutOff = false;  ///< See Stall::mayBeCutOff.
    std::vector<Citation> citations = {};
    bool isFailedStart = false;  ///< The server has failed before it served.
    bool endsByRemoval = false;  ///< See Downtime::endsByRemoval.
    bool isEndKnown = true;      ///< See Symptom::knownUntil.

    ErrorKind errorKind() const { return errorKindOf(error); }
};

struct Effect {
    /// An Outage, the Downtime of a failed start, an Expiry, a Disruption, SlowRequests, Lag, DataLoss,
    /// Misconfiguration, Herd, Growth, Refusals, FailedRequests or Gap.
    Symptom symptom;
    /// All of these have contributed, the latest first. Empty if the cause is unknown, and for the last seven types,
    /// which need no further explanation.
    std::vector<Cause> causes = {};
    /// The cause is unknown, and the trace has a gap that may hide it, as well as the real start.
    bool isInGap = false;
    /// The causes had ended long before the effect did, and nothing shows why the servers did not recover.
    bool outlastsCauses = false;
    /// Identifies the effect across the runs of a cluster, such as "i3f9a1c".
    std::string id = {};
};

/// In the order of severity.
enum class IncidentKind : std::uint8_t {
    DataLoss,
    NoQuorum,
    LeaderChanged,
    NoLeader,  ///< The election has not ended, or the same server has won it.
    FailedStart,
    Misconfiguration,
    SessionExpired,
    Handover,   ///< A lock or a leadership has passed to another process.
    ZnodeLost,  ///< One of those was lost without a successor, or a registration has vanished.
    HolderDisconnected,
    SlowRequests,
    ServerBehind,
    Herd,
    Growth,
    Refusals,
    FailedRequests,
    Gap,  ///< Not a fault of the cluster. Other incidents may be missing during this time.
};

IncidentKind kindOf(const Effect& effect);
/// Returns the name in JSON output, such as "leader-changed" or "slow-disk".
std::string_view toString(IncidentKind kind);
std::string_view toString(CauseKind kind);

struct Incident {
    std::string id;  ///< The ID of the earliest effect. It does not change when later effects join the incident.
    VirtualTime start;
    VirtualTime end;  ///< never() while one of the effects lasts.
    /// The repetitions and consequences of one cause. The first is the most severe, and the others are in the order of
    /// their start. Never empty.
    std::vector<Effect> effects;
    /// The faults during the main effect that are no cause of any of the effects, the latest first.
    std::vector<Cause> alsoPresent = {};
    /// The FaultCommand symptoms of the same time, oldest first.
    std::vector<Symptom> injectedFaults = {};
    Disconnects disconnected = {};  ///< The clients that lost their connections in an outage or with a lagging server.
    bool isRollingRestart = false;  ///< All effects are the expected ones of restarting one server at a time.

    const Effect& mainEffect() const { return effects.front(); }
    IncidentKind kind() const { return kindOf(mainEffect()); }
    bool isOngoing() const { return end.isNever(); }
    /// Returns the effect for the expiry of this session, or null.
    const Effect* expiryOf(SessionId session) const;
    /// Returns the Disruption effects, the worst first.
    std::vector<const Effect*> disruptions() const;
    /// Returns the znodes and the locks that its effects concern.
    std::vector<std::string_view> paths() const;
    /// Returns the clients that its effects concern, or that it has disconnected.
    std::vector<const ClientProcess*> clients() const;
};

/// Whether ensembles of this protocol have incidents. They need a leader and sessions.
bool hasIncidents(Protocol protocol);

/// Returns the incidents of one run that reach into the period `covered`, oldest first. `symptoms` has the latest
/// report of each symptom up to the end of that period. `startUnixMs` is that of the recording's header, and only
/// affects the IDs.
std::vector<Incident> findIncidents(std::span<const Symptom> symptoms, const trace::EnsembleSettings& settings,
                                    Period covered, std::int64_t startUnixMs = 0);

}  // namespace qs::analysis
