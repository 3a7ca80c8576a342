// Selects the client requests that a server does not answer itself but forwards to the leader: writes and syncs.
#pragma once

#include <optional>

#include "engine/protocols/zab/messages.h"
#include "engine/zookeeper/codec/client_protocol.h"

namespace qs::node {

/// The operation to forward; nullopt for a request that the server answers itself.
std::optional<zab::ForwardedOp> forwardedOp(const codec::ClientFrame& frame);

}  // namespace qs::node
