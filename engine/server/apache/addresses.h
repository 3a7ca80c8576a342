// The addresses behind the proxies. Source: zookeeper-protocol.md 10.3.
//
// All servers have the same zoo.cfg entries, such as server.2=zk2:2283:2284, and the Java runtime of server i resolves
// zkJ to privateAddress(i, j). Server i itself listens on privateAddress(i, i), and its proxy listens on the other
// private addresses. Clients and the proxies of other servers reach the proxy on PublicAddress, with the same ports:
//
//   server i -> 127.81.i.j -> proxy i -> 127.0.0.1 -> proxy j -> 127.81.j.j -> server j
#pragma once

#include <string>

#include "engine/base/format.h"
#include "engine/base/ids.h"

namespace qs::apache {

inline constexpr const char* PublicAddress = "127.0.0.1";

inline std::string privateAddress(NodeId from, NodeId to) {
    return fmt::format("127.81.{}.{}", from.value, to.value);
}

/// The proxy of `server` listens on this address, with its election port, until the server has started to vote.
inline std::string startupAddress(NodeId server) {
    return fmt::format("127.81.0.{}", server.value);
}

}  // namespace qs::apache
