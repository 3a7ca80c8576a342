// Faults between a client and the nodes, for both the simulator and the local cluster.
#pragma once

#include "engine/trace/command/select.h"

namespace qs::command {

struct ClientFault {
    NodeSet cutFrom;    ///< nodes from which the client is cut off: bytes wait, in order, until it is healed
    VirtualTime delay;  ///< added to the latency of each direction
    bool any() const { return !cutFrom.empty() || delay.us != 0; }
    bool operator==(const ClientFault&) const = default;
};

/// How an ensemble uses the name of a client at one moment.
struct ClientNameStatus {
    bool isBuiltIn = false;   ///< a client of this program has the name
    bool isExternal = false;  ///< a program outside has a session or a connection by this name
    ClientFault fault;        ///< the fault in force, which outlasts sessions
};

}  // namespace qs::command
