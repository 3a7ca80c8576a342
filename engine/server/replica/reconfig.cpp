#include "engine/server/replica/reconfig.h"

#include <algorithm>
#include <variant>
#include <vector>

#include "engine/zookeeper/config/server_list.h"
#include "engine/zookeeper/tree/acl.h"

namespace qs::replica {

using config::ServerLine;
using config::ServerList;
using tree::ErrorCode;

namespace {

/// Maximum size of a configuration text. It is carried by election notifications, whose size is limited.
constexpr std::size_t MaxConfigBytes = 64UZ * 1024;

/// The requested configuration. If a joining server's ID exceeds NodeId::Max, that server is omitted from `list` and
/// `idOutOfRange` is set.
struct RequestedConfig {
    ServerList list;
    bool idOutOfRange = false;
};
using ConfigOrError = std::variant<RequestedConfig, ErrorCode>;

/// The value of ReconfigRequest::fromVersion that matches every configuration.
constexpr std::int64_t AnyConfigVersion = -1;

std::string_view trimSpaces(std::string_view text) {
    while (text.starts_with(' '))
        text.remove_prefix(1);
    while (text.ends_with(' '))
        text.remove_suffix(1);
    return text;
}

/// Returns the parts of `text` without the spaces around them. Omits empty parts.
std::vector<std::string_view> splitAndTrim(std::string_view text, char separator) {
    std::vector<std::string_view> parts;
    while (!text.empty()) {
        const std::size_t end = std::min(text.find(separator), text.size());
        const std::string_view part = trimSpaces(text.substr(0, end));
        if (!part.empty()) parts.push_back(part);

        const std::size_t startOfNext = std::min(end + 1, text.size());
        text.remove_prefix(startOfNext);
    }
    return parts;
}

/// Returns the items of a comma-separated list, which may be null.
std::vector<std::string_view> itemsOf(const tree::Data& list) {
    if (!list) return {};
    return splitAndTrim(*list, ',');
}

std::vector<config::HostPort> addressesOf(const ServerLine& line) {
    std::vector<config::HostPort> out{line.quorumAddress, line.electionAddress};
    if (line.clientAddress) out.push_back(*line.clientAddress);
    return out;
}

/// Returns true for loopback and wildcard addresses. Servers that share such an address may be on different machines.
bool isLocalAddress(const std::string& host) {
    const bool isLoopback = host == "localhost" || host.starts_with("127.") || host == "::1";
    const bool isWildcard = host == "0.0.0.0" || host == "::";
    return isLoopback || isWildcard;
}

/// Returns true if the two servers would listen on the same port of the same machine.
bool shareAddress(const ServerLine& a, const ServerLine& b) {
    const std::vector<config::HostPort> addressesOfB = addressesOf(b);
    for (const config::HostPort& address : addressesOf(a)) {
        if (isLocalAddress(address.host)) continue;
        if (std::ranges::contains(addressesOfB, address)) return true;
    }
    return false;
}

/// Parses a complete configuration, whose lines are separated by commas.
ConfigOrError parseNewMembers(std::string_view text) {
    std::string lines(text);
    std::ranges::replace(lines, ',', '\n');

    auto list = config::parseServerList(lines);
    if (!list) return ErrorCode::BadArguments;
    return RequestedConfig{.list = std::move(list).value()};
}

/// Adds the server from a "server.N=..." line to `out`, or replaces the server with that ID. Returns an error code, or
/// nullopt on success.
std::optional<ErrorCode> addJoiningServer(std::string_view joiner, RequestedConfig& out) {
    const std::vector<std::string_view> keyAndValue = splitAndTrim(joiner, '=');
    if (keyAndValue.size() != 2) return ErrorCode::BadArguments;
    const std::string_view key = keyAndValue[0];
    const std::string_view value = keyAndValue[1];

    // ZooKeeper accepts any integer as an ID, whereas this server supports only small ones.
    const std::string_view idText = key.substr(key.rfind('.') + 1);
    if (!config::parseJavaInteger(idText)) return ErrorCode::MarshallingError;
    const auto id = config::parseServerId(idText);

    const auto line = config::parseServerLine(id ? *id : NodeId{}, value);
    if (!line || !line->clientAddress) return ErrorCode::BadArguments;

    // This error is reported last, so that a request which ZooKeeper rejects gets the same error here.
    if (!id) {
        out.idOutOfRange = true;
        return std::nullopt;
    }

    for (const auto& [otherId, otherLine] : out.list.servers) {
        if (otherId != *id && shareAddress(*line, otherLine)) return ErrorCode::BadArguments;
    }
    out.list.servers[*id] = *line;
    return std::nullopt;
}

/// Returns the current configuration without the leaving servers, and with the joining ones.
ConfigOrError applyIncremental(const ServerList& current, const tree::ReconfigRequest& request) {
    // The request could not say which group or weight a joining server gets.
    const bool hasHierarchicalQuorum = !current.groups.empty() || !current.weights.empty();
    if (hasHierarchicalQuorum) return ErrorCode::BadArguments;

    RequestedConfig out{.list = current};
    for (const std::string_view leaver : itemsOf(request.leaving)) {
        if (!config::parseJavaInteger(leaver)) return ErrorCode::MarshallingError;
        if (const auto id = config::parseServerId(leaver)) out.list.servers.erase(*id);
    }

    for (const std::string_view joiner : itemsOf(request.joining)) {
        const std::optional<ErrorCode> error = addJoiningServer(joiner, out);
        if (error) return *error;
    }
    return out;
}

/// Returns the configuration that the request asks for, if the ensemble can be reconfigured now.
ConfigOrError requestedConfig(const tree::ReconfigRequest& request, const zab::Core& core) {
    // A standalone server cannot be reconfigured.
    if (!core.ensemble()) return ErrorCode::Unimplemented;

    // ZooKeeper allows one change at a time, so that a leader needs the quorums of at most two configurations.
    if (core.proposedEnsemble()) return ErrorCode::ReconfigInProgress;

    // The version lets a client make sure that it does not overwrite a change that it has not seen.
    const bool isConditional = request.fromVersion != AnyConfigVersion;
    if (isConditional && static_cast<std::uint64_t>(request.fromVersion) != core.ensemble()->version())
        return ErrorCode::BadVersion;

    if (request.newMembers) return parseNewMembers(*request.newMembers);
    return applyIncremental(core.ensemble()->serverList, request);
}

/// Reconfiguring needs WRITE permission on /zookeeper/config.
bool mayReconfigure(const tree::Identities& identities, const tree::Tree& tree, const ReplicaConfig& config) {
    if (config.validationOptions.skipAcl) return true;

    const tree::Znode* znode = tree.find(tree::ConfigZnodePath);
    return znode && tree::permits(znode->acl, tree::AclPermission::Write, identities);
}

}  // namespace

tree::TxnBody prepareReconfig(const tree::ReconfigRequest& request, const tree::Identities& identities,
                              const tree::Tree& speculative, const zab::Peer& peer, const ReplicaConfig& config) {
    ConfigOrError result = requestedConfig(request, peer.core());
    if (const auto* error = std::get_if<ErrorCode>(&result)) return tree::ErrorTxn{*error};

    auto& requested = std::get<RequestedConfig>(result);
    const Membership membership = requested.list.membership();
    if (membership.voters.size() < config.minVoters) return tree::ErrorTxn{ErrorCode::BadArguments};

    // The change commits only with a quorum of the new configuration. Without one, it would block all later writes.
    NodeSet synced = peer.asLeader()->syncedFollowers();
    synced.insert(config.peer.self);
    if (!membership.isQuorum(synced)) return tree::ErrorTxn{ErrorCode::NewConfigNoQuorum};

    if (!mayReconfigure(identities, speculative, config)) return tree::ErrorTxn{ErrorCode::NoAuth};
    if (requested.idOutOfRange) return tree::ErrorTxn{ErrorCode::BadArguments};

    // The version of a configuration is the zxid of its transaction.
    requested.list.version = peer.asLeader()->nextZxid().value;
    const std::string text = requested.list.text();

    // Every server must be able to receive and parse the text.
    const bool isUsable = text.size() <= MaxConfigBytes && zab::parseEnsemble(text);
    if (!isUsable) return tree::ErrorTxn{ErrorCode::BadArguments};
    return tree::ReconfigTxn{tree::Data(text)};
}

}  // namespace qs::replica
