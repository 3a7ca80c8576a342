// An ensemble's servers and their addresses. The text form is used in messages between servers, in /zookeeper/config
// and in configuration files.
// Source: ZooKeeper 3.8 QuorumPeer.QuorumServer, QuorumMaj, QuorumHierarchical; zookeeper-protocol.md 4.4.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/membership.h"
#include "engine/base/result.h"

namespace qs::config {

/// A network address. The host is stored as written, except that an IPv6 address has no brackets.
struct HostPort {
    std::string host;
    std::uint16_t port = 0;
    bool operator==(const HostPort&) const = default;
};

/// One server entry, in the form server.N=HOST:QUORUM:ELECTION[:participant|:observer][;[CLIENTHOST:]CLIENTPORT]
struct ServerLine {
    NodeId id;
    HostPort quorumAddress;
    HostPort electionAddress;
    bool isObserver = false;
    std::optional<HostPort> clientAddress;  ///< The address after the `;`. The host defaults to 0.0.0.0.
    bool operator==(const ServerLine&) const = default;
};

struct ServerList {
    std::map<NodeId, ServerLine> servers;
    std::map<NodeId, std::uint32_t> weights;
    std::vector<NodeSet> groups;
    std::uint64_t version = 0;  ///< The zxid at which the list was committed, or 0 if it never was.

    Membership membership() const;
    /// Returns the text form: servers in ID order, then groups, weights and the version in hex.
    std::string text() const;
    /// Returns the text form without the version, as it appears in a configuration file.
    std::string lines() const;
    bool operator==(const ServerList&) const = default;

    /// Whether `key` begins with "server.", "weight." or "group.".
    static bool isServerListKey(std::string_view key);
    /// Adds one line to the list. Requires:
    /// isServerListKey(key).
    Result<void> addEntry(std::string_view key, std::string_view value);
};

/// Parses the text form. An error names the line, unless it concerns the list as a whole.
Result<ServerList> parseServerList(std::string_view text);
/// Returns the text of a zoo.cfg without its server list and its `dynamicConfigFile` entry. If `withoutClientPort` is
/// true, also removes `clientPort` and `clientPortAddress`.
std::string withoutServerList(std::string_view zooCfg, bool withoutClientPort = false);
/// Parses a server line. `value` is the part after the `=`.
Result<ServerLine> parseServerLine(NodeId id, std::string_view value);
/// Parses a port from 1 to 65535.
Result<std::uint16_t> parsePort(std::string_view text);
/// Parses HOST:PORT.
Result<HostPort> parseHostPort(std::string_view text);
/// Parses a server ID from 0 to NodeId::Max.
Result<NodeId> parseServerId(std::string_view text);

/// Returns "HOST:PORT", with an IPv6 address in brackets.
std::string formatHostPort(const HostPort& at);
/// Encloses an IPv6 address in brackets. Returns other hosts unchanged.
std::string withIpv6Brackets(const std::string& host);
std::string_view withoutIpv6Brackets(std::string_view host);
/// Removes leading and trailing whitespace and control characters, like Java's String.trim().
std::string_view trimmed(std::string_view text);
/// Converts ASCII letters to lowercase.
std::string toLowerAscii(std::string_view text);
/// Parses a decimal number with an optional sign, like Java's Integer.parseInt().
std::optional<std::int64_t> parseJavaInteger(std::string_view text);

}  // namespace qs::config
