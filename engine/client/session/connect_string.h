// The connect string of ZooKeeper's clients: "host:port,host:port/chroot". Source: ZooKeeper 3.8.6 ConnectStringParser,
// PathUtils. An IPv6 address stands in brackets.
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
    std::vector<ServerAddress> servers;  ///< servers in the order given; at least one
    std::string chroot;                  ///< root of the client's paths, with no slash at its end; empty: none
};
/// Errors: no server, an empty host, blanks or a semicolon between servers in place of a comma, a scheme like http://,
/// a bracket that is not closed, an invalid port, or an invalid path as chroot. Blanks around a server are skipped.
Result<ConnectString> parseConnectString(std::string_view text);

/// Converts a path of the client to the path at the server: adds the chroot in front. "/" becomes the chroot itself. A
/// text that does not begin with "/" is no path, and stays as it is, so that the server refuses it.
std::string withChroot(std::string_view chroot, std::string_view path);
/// Converts a path at the server to the path of the client: removes the chroot. A path outside the chroot stays as it
/// is.
std::string withoutChroot(std::string_view chroot, std::string_view path);

}  // namespace qs::client
