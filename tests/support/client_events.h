// Builds the events of a client's request and its response.
#pragma once

#include "engine/trace/record/record.h"
#include "engine/zookeeper/codec/client_protocol.h"

namespace qs::test {

/// `xid` is the number of the request on its connection.
inline trace::ClientCall requestEvent(codec::Opcode opcode, ConnectionId connection = ConnectionId{1},
                                      std::int32_t xid = 1, SessionId session = {}, trace::TextRef path = {}) {
    return {connection, session, xid, static_cast<std::int32_t>(opcode), path};
}

inline trace::ClientReturn responseEvent(const trace::ClientCall& request,
                                         tree::ErrorCode error = tree::ErrorCode::Ok) {
    return {request.connection, request.session, request.xid, request.opcode, error, Zxid{}};
}

}  // namespace qs::test
