#include "engine/invariants/durable_versions.h"

#include <algorithm>

#include "engine/base/containers.h"

namespace qs::invariants {

DurableVersions::Version DurableVersions::versionOf(trace::TxnRef txn, const trace::Tables& tables) {
    const tree::Txn& content = *tables.txn(txn);
    return {txn, content.timeMs, content.zxid, tree::contentHash(content),
            std::holds_alternative<tree::DeleteTxn>(content.body)};
}

void DurableVersions::erase(DurableServerState& server, const std::string& path, Zxid version) {
    const auto znode = server.znodes.find(path);
    if (znode == server.znodes.end()) return;
    std::erase_if(znode->second, [&](const Version& each) {
        if (each.zxid != version) return false;
        server.digest -= each.hash;
        if (!each.isDeletion) server.liveDigest -= each.hash;
        return true;
    });
    if (znode->second.empty()) server.znodes.erase(znode);
}

void DurableVersions::insert(DurableServerState& server, const std::string& path, const Version& version) {
    Versions& versions = server.znodes[path];
    if (std::ranges::contains(versions, version.zxid, &Version::zxid)) return;
    const auto later = std::ranges::find_if(versions, [&](const Version& each) { return version.isBefore(each); });
    versions.insert(later, version);
    server.digest += version.hash;
    if (!version.isDeletion) server.liveDigest += version.hash;
}

void DurableVersions::observe(const trace::Record& r, const trace::Tables& tables) {
    if (trace::as<trace::DiskLost>(r)) m_servers.erase(r.node);
    const auto* kept = trace::as<trace::VersionStored>(r);
    const auto* purges = trace::as<trace::TombstonePurged>(r);
    if (!kept && !purges) return;
    const trace::TxnRef txn = kept ? kept->txn : purges->txn;
    const std::string path(tree::pathOf(tables.txn(txn)->body));
    const Version version = versionOf(txn, tables);
    DurableServerState& server = m_servers[r.node];
    if (kept) {
        erase(server, path, kept->replaced);
        insert(server, path, version);
        return;
    }
    erase(server, path, version.zxid);
    const auto [purged, isNew] = server.purgedTombstones.try_emplace(path, version);
    if (!isNew && purged->second.isBefore(version)) purged->second = version;
}

const DurableVersions::DurableServerState& DurableVersions::serverState(NodeId node) const {
    static const DurableServerState none;
    auto* found = findValue(m_servers, node);
    return found ? *found : none;
}

const DurableVersions::Versions& DurableVersions::versions(NodeId node, std::string_view path) const {
    static const Versions none;
    const auto& znodes = serverState(node).znodes;
    auto* found = findValue(znodes, path);
    return found ? *found : none;
}

const DurableVersions::Version* DurableVersions::newestVersion(NodeId node, std::string_view path) const {
    const Versions& all = versions(node, path);
    return all.empty() ? nullptr : &all.back();
}

const DurableVersions::Version* DurableVersions::purgedTombstone(NodeId node, std::string_view path) const {
    const auto& purged = serverState(node).purgedTombstones;
    return findValue(purged, path);
}

bool DurableVersions::isOnAnyServer(std::string_view path, Zxid version) const {
    return std::ranges::any_of(m_servers, [&](const auto& server) {
        auto* found = findValue(server.second.znodes, path);
        return found && std::ranges::contains(*found, version, &Version::zxid);
    });
}

}  // namespace qs::invariants
