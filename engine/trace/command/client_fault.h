// Faults between a client and the nodes, for both the simulator and the local cluster.
#pragma once

#include "engine/trace/command/select.h"

namespace qs::command {

struct ClientFault {
    NodeSet
        unreachableNodes;  ///< Nodes that the client cannot reach. Data is buffered in order until the link is healed.
    VirtualTime delay;     ///< Extra latency in each direction.
    bool isActive() const { return !unreachableNodes.empty() || delay.us != 0; }
    bool operator==(const ClientFault&) const = default;
};

/// Describes which clients, if any, currently use a given client name.
struct ClientNameStatus {
    bool isBuiltIn = false;   ///< A built-in client has this name.
    bool isExternal = false;  ///< An external client has a session or connection with this name.
    ClientFault fault;        ///< The network fault applied to this client name. It persists across sessions.
};

}  // namespace qs::command
