// The list of an ensemble's servers with their addresses, and its text form. The text occurs in messages between
// servers, in /zookeeper/config and in configuration files. Source: ZooKeeper 3.8 QuorumPeer.QuorumServer, QuorumMaj,
// QuorumHierarchical; zookeeper-protocol.md 4.4.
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

/// An address. The host is kept as it is written, but an IPv6 address without its brackets.
struct HostPort {
    std::string host;
    std::uint16_t port = 0;
    bool operator==(const HostPort&) const = default;
};

/// One line server.N=HOST:QUORUM:ELECTION[:participant|:observer][;[CLIENTHOST:]CLIENTPORT]
struct ServerLine {
    NodeId id;
    HostPort quorum;
    HostPort election;
    bool observer = false;
    std::optional<HostPort> client;  ///< address after the `;`; without CLIENTHOST the host is 0.0.0.0
    bool operator==(const ServerLine&) const = default;
};

struct ServerList {
    std::map<NodeId, ServerLine> servers;
    std::map<NodeId, std::uint32_t> weights;
    std::vector<NodeSet> groups;
    std::uint64_t version = 0;  ///< zxid at which the ensemble agreed on the list; 0: it never did

    Membership membership() const;
    /// The text form: server lines in ascending order of their ids, groups, weights, and the version in hex.
    std::string text() const;
    bool operator==(const ServerList&) const = default;

    /// Whether `key` begins with "server.", "weight." or "group.".
    static bool isServerListKey(std::string_view key);
    /// Adds one line to the list. Returns an error message; empty: success. Requires: isServerListKey(key).
    std::string addEntry(std::string_view key, std::string_view value);
};

/// Parses the text form. Errors say what is wrong, and name the line unless the list as a whole is invalid.
Result<ServerList> parseServerList(std::string_view text);
/// Parses a line of the list. `value`: the part after the `=`. Errors say what was expected.
Result<ServerLine> parseServerLine(NodeId id, std::string_view value);
/// Parses a port from 1 to 65535. Errors say what was expected.
Result<std::uint16_t> parsePort(std::string_view text);
/// Parses HOST:PORT. Errors say what was expected.
Result<HostPort> parseHostPort(std::string_view text);
/// Parses a server id, from 0 to NodeId::Max. Errors say what was expected.
Result<NodeId> parseServerId(std::string_view text);

/// The host as it is written before a port: an IPv6 address gets brackets.
std::string withBrackets(const std::string& host);
std::string_view withoutBrackets(std::string_view host);
/// The text without the white space and control characters around it, as Java's String.trim().
std::string_view trimmed(std::string_view text);
/// The text with its letters from A to Z in lower case.
std::string toLowerAscii(std::string_view text);
/// A decimal number, as Java's Integer.parseInt() reads it: a sign may stand before it.
std::optional<std::int64_t> parseJavaInteger(std::string_view text);

}  // namespace qs::config
