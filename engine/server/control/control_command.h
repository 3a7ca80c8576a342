// Control commands that a supervisor (the parent process) sends to a replica to inject faults into its peer
// connections, client connections and disk. Each command is one frame of engine/trace/stream/member_codec.h.
#pragma once

#include <string>
#include <string_view>
#include <variant>

#include "engine/base/request_fault.h"
#include "engine/base/result.h"
#include "engine/base/special_members.h"
#include "engine/trace/stream/member_codec.h"

namespace qs::control {

/// To cut one direction, send the command to both ends.
struct CutLink {
    NodeId peer;
    bool isIncoming = false;  ///< The direction from the peer to the replica.
    bool isCut = false;       ///< true to cut the link, false to heal it
};
inline constexpr VirtualTime MaxDelay = VirtualTime::ofMs(3'600'000);
/// Delays everything that arrives from `peer`.
struct DelayLink {
    NodeId peer;
    VirtualTime delay;
};
/// Resets the quorum connections to `peer`.
struct ResetLink {
    NodeId peer;
};
/// Expires a session. Only the leader acts on this command.
struct ExpireSession {
    SessionId session;
};
/// Drops the session's connection if it is on this replica.
struct DropClient {
    SessionId session;
};
/// See replica::DropResponse.
struct DropResponse {
    SessionId session;
};
/// Sets a fault on the link between a session's client and the replica. The fault also applies to the session's later
/// connections.
struct SetClientFault {
    SessionId session;
    bool isCut = false;  ///< silently hold all data in both directions
    VirtualTime delay;   ///< applied to each direction
};
/// See trace::DiskFaults::apply().
struct SetDiskFault {
    FaultKind kind = FaultKind::Disk;
    VirtualTime syncDelay = {};
};
/// Sets whether reads without a watch are traced. Has no effect on a replica that sends no trace.
struct SetReadTracing {
    bool isOn = false;
};
/// Makes the replica pause each time it has traced a matching record, before it sends anything else. A paused replica
/// executes only control commands. The filter may match too much, so the supervisor examines the trace and then sends
/// Resume. A trigger without events disarms the replica and resumes it.
struct SetTrigger {
    static constexpr std::size_t MaxPathBytes = 400;

    std::string events;       ///< comma-separated record types, as named by trace::eventName()
    std::string messageKind;  ///< the kind of a sent or received message, or empty for any
    std::string path;         ///< a pattern (tree::matchesPattern()) for the transaction's path, or empty for any
    bool sendsToPeersFirst = false;  ///< messages to other servers are sent before the pause
    bool operator==(const SetTrigger&) const = default;
};
struct Resume {};
/// See replica::Reconfigure.
struct Reconfigure {
    std::uint64_t fromVersion = 0;
    std::string members;
};
/// Makes the replica report each request for a new session (see channel.h), and hold it until AdmitClient arrives. The
/// supervisor can thus identify a client before that client has done anything.
struct RequireAdmission {};
/// Makes the matching requests wait for AdmitClient too. See replica::RequestGate.
struct HoldRequests {
    RequestPattern pattern;
};
/// If a request for a new session is to be lost, the replica closes the connection.
struct AdmitClient {
    ConnectionId connection;
    LostMessage lost = LostMessage::None;
};
/// Does nothing. Its acknowledgment shows that the replica's trace is up to date. See channel.h.
struct Barrier {};
struct ControlCommand : std::variant<CutLink, DelayLink, ResetLink, ExpireSession, DropClient, SetClientFault,
                                     SetDiskFault, SetReadTracing, SetTrigger, Resume, Reconfigure, DropResponse,
                                     RequireAdmission, HoldRequests, AdmitClient, Barrier> {
    using variant::variant;
    QS_DECLARE_SPECIAL_MEMBERS(ControlCommand);
};

using CommandCodec = trace::FrameCodec<ControlCommand>;

/// Environment variable with the commands that a replica applies at startup, as frames in hexadecimal.
inline constexpr const char* CommandsEnvVar = "QUORUMSCOPE_ORDERS";

}  // namespace qs::control

extern template class qs::trace::FrameCodec<qs::control::ControlCommand>;
