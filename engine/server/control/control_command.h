// Orders to a replica from its supervisor, the process that started it: faults that the replica simulates on its own
// connections and disk, also on those with clients. Each order is a line:
//   order = "cut" SID ("in" | "out") | "heal" SID ("in" | "out") | "delay" SID MICROSECONDS | "reset" SID
//         | "expire" SESSION | "drop" SESSION | "client" SESSION ("open" | "cut") MICROSECONDS
//         | "disk" ("ok" | "full" | "nofiles" | "failing" | "slow" FACTOR)
// "in" is the direction from the peer SID to the replica. To cut a direction, both of its ends get the order.
#pragma once

#include <string>
#include <string_view>
#include <variant>

#include "engine/base/result.h"
#include "engine/trace/record/record.h"

namespace qs::control {

struct CutLink {
    NodeId peer;
    bool incoming = false;
    bool cut = false;  ///< true: the cut begins; false: the cut ends
    bool operator==(const CutLink&) const = default;
};
/// Delays everything that arrives from `peer`.
struct DelayLink {
    NodeId peer;
    VirtualTime delay;
    bool operator==(const DelayLink&) const = default;
};
/// Breaks the quorum connections with `peer`.
struct ResetLink {
    NodeId peer;
    bool operator==(const ResetLink&) const = default;
};
/// Ends a session, if the replica leads.
struct ExpireSession {
    SessionId session;
    bool operator==(const ExpireSession&) const = default;
};
/// Breaks the connection of the session, if the replica has it.
struct DropClient {
    SessionId session;
    bool operator==(const DropClient&) const = default;
};
/// Replaces the fault between the session's client and the replica, also for its later connections.
struct SetClientFault {
    SessionId session;
    bool cut = false;   ///< bytes wait in both directions, silently
    VirtualTime delay;  ///< delay of each direction
    bool operator==(const SetClientFault&) const = default;
};
/// Gives the disk one more fault, or ends all of them.
struct SetDiskFault {
    trace::DiskChanged change{};
    bool operator==(const SetDiskFault& other) const {
        return change.state == other.change.state && change.factor == other.change.factor;
    }
};
using ControlCommand =
    std::variant<CutLink, DelayLink, ResetLink, ExpireSession, DropClient, SetClientFault, SetDiskFault>;

/// Environment variable with the orders that a replica follows from its start, separated by ';'.
inline constexpr const char* CommandsVariable = "QUORUMSCOPE_ORDERS";

/// The line of an order, without its line end.
std::string toLine(const ControlCommand& command);
/// Parses the line of an order. Errors say what is wrong with it.
Result<ControlCommand> parseControlCommand(std::string_view line);

}  // namespace qs::control
