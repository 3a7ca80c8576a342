// The client requests that a server passes to the leader, in any protocol that replicates the znode tree.
#pragma once

#include <optional>
#include <variant>

#include "engine/zookeeper/codec/client_protocol.h"
#include "engine/zookeeper/codec/jute.h"

namespace qs::protocols {

/// The client operation `sync`, which changes no znode.
struct SyncRequest {};
using ForwardedOp = std::variant<tree::WriteRequest, SyncRequest>;
struct Request {
    SessionId session;
    std::int32_t cxid = 0;
    ForwardedOp op;
    tree::Identities identities;  ///< The identities authenticated on the client's connection.
};

/// Tells the leader that a session's client is alive.
struct SessionTouch {
    SessionId session;
    std::int32_t timeoutMs = 0;
};

/// Returns the operation to forward to the leader, or nullopt if the server handles the request locally.
std::optional<ForwardedOp> forwardedOp(const codec::DecodedRequest& frame);
/// Writes the type and body of an operation, in the layout of a client's frame.
void writeForwardedOp(codec::JuteWriter& w, const ForwardedOp& op);
/// Decodes the output of writeForwardedOp(). Fails if there is no type, or if the type is never forwarded. A malformed
/// write becomes a tree::RejectedRequest.
Result<ForwardedOp> decodeForwardedOp(std::string_view bytes);

}  // namespace qs::protocols
