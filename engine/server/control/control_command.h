// Control commands that a supervisor (the parent process) sends to a replica to inject faults into its peer
// connections, client connections and disk. Each command is one line:
//   order = "cut" SID ("in" | "out") | "heal" SID ("in" | "out") | "delay" SID MICROSECONDS | "reset" SID
//         | "expire" SESSION | "drop" SESSION | "client" SESSION ("open" | "cut") MICROSECONDS
//         | "disk" ("ok" | "full" | "nofiles" | "failing" | "slow" MICROSECONDS) | "trace" ("protocol" | "full")
//         | "trigger" (EVENTS | "-") (KIND | "-") (HEX_PATH | "-") ("before" | "after") | "resume"
//         | "reconfig" VERSION MEMBERS | "drop-response" SESSION | "require-admission" | "admit" CONNECTION LOST
//         | "hold" (OPERATION | "-") (HEX_PATH | "-") | "barrier"
// "in" is the direction from peer SID to the replica. To cut one direction, send the command to both ends.
#pragma once

#include <string>
#include <string_view>
#include <variant>

#include "engine/base/request_fault.h"
#include "engine/base/result.h"
#include "engine/base/special_members.h"
#include "engine/trace/record/record.h"

namespace qs::control {

struct CutLink {
    NodeId peer;
    bool isIncoming = false;
    bool isCut = false;  ///< true to cut the link, false to heal it
    bool operator==(const CutLink&) const = default;
};
inline constexpr VirtualTime MaxDelay = VirtualTime::ofMs(3'600'000);
/// Delays everything that arrives from `peer`.
struct DelayLink {
    NodeId peer;
    VirtualTime delay;
    bool operator==(const DelayLink&) const = default;
};
/// Resets the quorum connections to `peer`.
struct ResetLink {
    NodeId peer;
    bool operator==(const ResetLink&) const = default;
};
/// Expires a session. Only the leader acts on this command.
struct ExpireSession {
    SessionId session;
    bool operator==(const ExpireSession&) const = default;
};
/// Drops the session's connection if it is on this replica.
struct DropClient {
    SessionId session;
    bool operator==(const DropClient&) const = default;
};
/// See replica::DropResponse.
struct DropResponse {
    SessionId session;
    bool operator==(const DropResponse&) const = default;
};
/// Sets a fault on the link between a session's client and the replica. The fault also applies to the session's later
/// connections.
struct SetClientFault {
    SessionId session;
    bool isCut = false;  ///< silently hold all data in both directions
    VirtualTime delay;   ///< applied to each direction
    bool operator==(const SetClientFault&) const = default;
};
/// See trace::DiskFaults::apply().
struct SetDiskFault {
    FaultKind kind = FaultKind::Disk;
    VirtualTime syncDelay = {};
    bool operator==(const SetDiskFault&) const = default;
};
/// Sets whether reads without a watch are traced. Has no effect on a replica that sends no trace.
struct SetReadTracing {
    bool isOn = false;
    bool operator==(const SetReadTracing&) const = default;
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
struct Resume {
    bool operator==(const Resume&) const = default;
};
/// See replica::Reconfigure. `members` must not contain whitespace.
struct Reconfigure {
    std::uint64_t fromVersion = 0;
    std::string members;
    bool operator==(const Reconfigure&) const = default;
};
/// Makes the replica report each request for a new session (see channel.h), and hold it until AdmitClient arrives. The
/// supervisor can thus identify a client before that client has done anything.
struct RequireAdmission {
    bool operator==(const RequireAdmission&) const = default;
};
/// Makes the matching requests wait for AdmitClient too. See replica::RequestGate.
struct HoldRequests {
    RequestPattern pattern;
    bool operator==(const HoldRequests&) const = default;
};
/// If a request for a new session is to be lost, the replica closes the connection.
struct AdmitClient {
    ConnectionId connection;
    LostMessage lost = LostMessage::None;
    bool operator==(const AdmitClient&) const = default;
};
/// Does nothing. Its acknowledgment shows that the replica's trace is up to date. See channel.h.
struct Barrier {
    bool operator==(const Barrier&) const = default;
};
struct ControlCommand : std::variant<CutLink, DelayLink, ResetLink, ExpireSession, DropClient, SetClientFault,
                                     SetDiskFault, SetReadTracing, SetTrigger, Resume, Reconfigure, DropResponse,
                                     RequireAdmission, HoldRequests, AdmitClient, Barrier> {
    using variant::variant;
    QS_DECLARE_SPECIAL_MEMBERS(ControlCommand);
};

/// Environment variable with the commands that a replica applies at startup, separated by ';'.
inline constexpr const char* CommandsEnvVar = "QUORUMSCOPE_ORDERS";

/// Formats a command as a line without a trailing newline.
std::string toLine(const ControlCommand& command);
/// Parses one line as a command. Returns an error if it is malformed.
Result<ControlCommand> parseControlCommand(std::string_view line);

}  // namespace qs::control
