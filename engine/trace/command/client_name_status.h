// The use of a client name, for both the simulator and the local cluster.
#pragma once

#include "engine/base/fault.h"

namespace qs::command {

/// Describes which clients, if any, currently use a given client name.
struct ClientNameStatus {
    bool isBuiltIn = false;   ///< A built-in client has this name.
    bool isExternal = false;  ///< An external client has a session or connection with this name.
    ClientFault fault;        ///< The network fault applied to this client name. It persists across sessions.
};

}  // namespace qs::command
