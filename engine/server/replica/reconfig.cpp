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
constexpr std::size_t MaxConfigBytes = std::size_t{64} * 1024;

/// The requested configuration. If a joining server's ID exceeds NodeId::Max, that server is omitted from `list` and
/// `idOutOfRange` is set.
struct RequestedConfig {
    ServerList list;
    bool idOutOfRange = false;
};
using ConfigOrError = std::variant<RequestedConfig, ErrorCode>;

std::vector<std::string_view> splitAndTrim(std::string_view text, char separator) {
    std::vector<std::string_view> out;
    while (!text.empty()) {
        const std::size_t end = std::min(text.find(separator), text.size());
        std::string_view part = text.substr(0, end);
        text.remove_prefix(std::min(end + 1, text.size()));
        while (part.starts_with(' '))
            part.remove_prefix(1);
        while (part.ends_with(' '))
            part.remove_suffix(1);
        if (!part.empty()) out.push_back(part);
    }
    return out;
}

std::vector<config::HostPort> addressesOf(const ServerLine& line) {
    std::vector<config::HostPort> out{line.quorumAddress, line.electionAddress};
    if (line.clientAddress) out.push_back(*line.clientAddress);
    return out;
}

/// Returns true for loopback and wildcard addresses. Servers that share such an address may be on different machines.
bool isLocalAddress(const std::string& host) {
    return host == "localhost" || host == "0.0.0.0" || host.starts_with("127.") || host == "::" || host == "::1";
}

bool shareAddress(const ServerLine& a, const ServerLine& b) {
    const auto others = addressesOf(b);
    return std::ranges::any_of(addressesOf(a), [&](const config::HostPort& each) {
        return !isLocalAddress(each.host) && std::ranges::find(others, each) != others.end();
    });
}

ConfigOrError parseNewMembers(std::string_view text) {
    std::string lines(text);
    std::ranges::replace(lines, ',', '\n');
    auto list = config::parseServerList(lines);
    if (!list) return ErrorCode::BadArguments;
    return RequestedConfig{std::move(list).value(), false};
}

/// Adds the server from a "server.N=..." line to `out`. Returns an error code, or nullopt on success.
std::optional<ErrorCode> addJoiningServer(std::string_view joiner, RequestedConfig& out) {
    const auto halves = splitAndTrim(joiner, '=');
    if (halves.size() != 2) return ErrorCode::BadArguments;
    const std::string_view id = halves[0].substr(halves[0].rfind('.') + 1);
    if (!config::parseJavaInteger(id)) return ErrorCode::MarshallingError;
    const auto known = config::parseServerId(id);
    const auto line = config::parseServerLine(known ? *known : NodeId{}, halves[1]);
    if (!line || !line->clientAddress) return ErrorCode::BadArguments;
    if (!known) {
        out.idOutOfRange = true;
        return std::nullopt;
    }
    for (const auto& [other, its] : out.list.servers)
        if (other != *known && shareAddress(*line, its)) return ErrorCode::BadArguments;
    out.list.servers[*known] = *line;
    return std::nullopt;
}

ConfigOrError applyIncremental(const ServerList& now, const tree::ReconfigRequest& request) {
    if (!now.groups.empty() || !now.weights.empty()) return ErrorCode::BadArguments;
    RequestedConfig out{now, false};
    const auto listOf = [](const tree::Data& text) {
        return splitAndTrim(text ? std::string_view(*text) : std::string_view(), ',');
    };
    for (const std::string_view leaver : listOf(request.leaving)) {
        if (!config::parseJavaInteger(leaver)) return ErrorCode::MarshallingError;
        if (const auto id = config::parseServerId(leaver)) out.list.servers.erase(*id);
    }
    for (const std::string_view joiner : listOf(request.joining))
        if (const auto problem = addJoiningServer(joiner, out)) return *problem;
    return out;
}

}  // namespace

tree::TxnBody prepareReconfig(const tree::ReconfigRequest& request, const tree::Identities& identities,
                              const tree::Tree& speculative, const zab::Peer& peer, const ReplicaConfig& config) {
    const auto reject = [](ErrorCode code) { return tree::ErrorTxn{code}; };
    const zab::Core& core = peer.core();
    if (!core.ensemble()) return reject(ErrorCode::Unimplemented);  // a standalone server cannot be reconfigured
    if (core.proposedEnsemble()) return reject(ErrorCode::ReconfigInProgress);
    if (request.fromVersion != -1 && static_cast<std::uint64_t>(request.fromVersion) != core.ensemble()->version())
        return reject(ErrorCode::BadVersion);
    ConfigOrError result = request.newMembers ? parseNewMembers(*request.newMembers)
                                              : applyIncremental(core.ensemble()->serverList, request);
    if (const auto* problem = std::get_if<ErrorCode>(&result)) return reject(*problem);
    auto& wanted = std::get<RequestedConfig>(result);
    const Membership membership = wanted.list.membership();
    if (membership.voters.size() < config.minVoters) return reject(ErrorCode::BadArguments);
    NodeSet synced = peer.asLeader()->syncedFollowers();
    synced.insert(config.peer.self);
    if (!membership.isQuorum(synced)) return reject(ErrorCode::NewConfigNoQuorum);
    const tree::Znode* znode = speculative.find(tree::ConfigZnodePath);
    const bool permitted = config.validationOptions.skipAcl ||
                           (znode && tree::permits(znode->acl, tree::AclPermission::Write, identities));
    if (!permitted) return reject(ErrorCode::NoAuth);
    if (wanted.idOutOfRange) return reject(ErrorCode::BadArguments);
    wanted.list.version = peer.asLeader()->nextZxid().value;
    const std::string text = wanted.list.text();
    return text.size() <= MaxConfigBytes && zab::parseEnsemble(text)
               ? tree::TxnBody(tree::ReconfigTxn{tree::Data(text)})
               : tree::TxnBody(reject(ErrorCode::BadArguments));
}

}  // namespace qs::replica
