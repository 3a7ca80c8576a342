// Parses a ZooKeeper connect string: "host:port,host:port/chroot". IPv6 addresses are enclosed in brackets. Source:
// ZooKeeper 3.8.6 ConnectStringParser, PathUtils.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/result.h"

namespace qs::client {

struct ServerAddress {
    std::string host;
    std::uint16_t port = 2181;
    bool operator==(const ServerAddress&) const = default;
};
struct ConnectString {
    std::vector<ServerAddress> servers;  ///< in the given order; never empty
    std::string chroot;                  ///< optional root for the client's paths, without a trailing slash
};
/// Whitespace around a server is ignored. Returns an error for a missing server or host, servers separated by spaces or
/// semicolons, a scheme such as http://, an unclosed bracket, an invalid port or an invalid chroot.
Result<ConnectString> parseConnectString(std::string_view text);

/// Converts a client path to a server path by prepending the chroot. "/" becomes the chroot itself. A string that does
/// not start with "/" is returned unchanged, so that the server rejects it.
std::string withChroot(std::string_view chroot, std::string_view path);
/// Converts a server path to a client path by removing the chroot. A path outside the chroot is returned unchanged.
std::string withoutChroot(std::string_view chroot, std::string_view path);

}  // namespace qs::client
