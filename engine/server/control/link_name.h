// Identifiers for connections and messages in server traces. Both ends of a connection derive the same names
// independently from the dialing server's ID, its port and a per-direction message count. A name can recur when a port
// is reused.
#pragma once

#include <cstdint>

#include "engine/base/ids.h"

namespace qs::control {

/// Name of a quorum or election connection between two servers.
struct LinkName {
    std::uint32_t packedValue = 0;
    auto operator<=>(const LinkName&) const = default;
    static LinkName of(NodeId dialer, std::uint16_t port) {
        return {std::uint32_t{dialer.value} << 16U | std::uint32_t{port}};
    }
};

/// Identifies a message within one direction of a connection. `messageNumber` starts at 1.
struct WireMessageId {
    LinkName link;
    std::uint32_t messageNumber = 0;
    std::uint64_t packedValue() const { return std::uint64_t{link.packedValue} << 32U | messageNumber; }
    static WireMessageId unpack(std::uint64_t value) {
        return {{static_cast<std::uint32_t>(value >> 32U)}, static_cast<std::uint32_t>(value)};
    }
};

/// Returns the ID of a client connection, made from the client's port and the low 16 bits of the server's connection
/// number.
inline ConnectionId makeClientConnectionId(std::uint16_t port, std::uint32_t number) {
    return {number << 16U | std::uint32_t{port}};
}
inline std::uint16_t portOf(ConnectionId client) {
    return static_cast<std::uint16_t>(client.value);
}

}  // namespace qs::control
