#include "app/model/state/stored_versions.h"

#include <algorithm>
#include <utility>

#include "engine/base/overload.h"

namespace qs::model {

namespace {

std::string pathWrittenBy(trace::TxnRef txn, const trace::Tables& tables) {
    return std::string(tree::pathOf(tables.txn(txn)->body));
}

std::vector<StoredVersion> versionsAt(const std::string& path, const StoredVersions& disk) {
    const auto* versions = disk.find(path);
    return versions ? *versions : std::vector<StoredVersion>();
}

VersionVector knownWritesAt(const std::string& path, const StoredVersions& disk) {
    const auto* versions = disk.find(path);
    return versions ? versions->back().knownWrites : VersionVector();
}

}  // namespace

void storeVersion(StoredVersions& disk, const StoredVersions& origin, const trace::VersionStored& stored,
                  VirtualTime at, const trace::Tables& tables) {
    const std::string path = pathWrittenBy(stored.txn, tables);
    const Zxid zxid = tables.zxid(stored.txn);

    // The server learns of this write, and of all writes that its origin knows of.
    VersionVector known = knownWritesAt(path, disk);
    known[zxid.epoch()] = zxid;
    for (const auto& [server, write] : knownWritesAt(path, origin))
        known[server] = std::max(known[server], write);

    std::vector<StoredVersion> versions = versionsAt(path, disk);
    std::erase_if(versions, [&](const StoredVersion& each) {
        return each.txn == stored.txn || tables.zxid(each.txn) == stored.replaced;
    });
    versions.push_back({stored.txn, at, known});
    disk.insertOrAssign(path, std::move(versions));
}

void purgeTombstone(StoredVersions& disk, trace::TxnRef tombstone, const trace::Tables& tables) {
    const std::string path = pathWrittenBy(tombstone, tables);
    std::vector<StoredVersion> versions = versionsAt(path, disk);
    std::erase_if(versions, [&](const StoredVersion& each) { return each.txn == tombstone; });

    if (versions.empty()) {
        disk.erase(path);
    } else {
        disk.insertOrAssign(path, std::move(versions));
    }
}

trace::TxnRef concurrentWriteLostTo(const trace::VersionStored& winner, const StoredVersions& disk,
                                    const StoredVersions& origin, const trace::Tables& tables) {
    const std::string path = pathWrittenBy(winner.txn, tables);
    const auto* versions = disk.find(path);
    if (!versions) return {};

    const trace::TxnRef loser = versions->back().txn;
    const auto effectOf = [&](trace::TxnRef txn) {
        const tree::TxnBody& body = tables.txn(txn)->body;
        return std::pair(isOneOf<tree::DeleteTxn>(body), std::string(*tree::dataOf(body)));
    };
    if (effectOf(winner.txn) == effectOf(loser)) return {};

    const Zxid knownToWinner = knownWritesAt(path, origin)[winner.replaced.epoch()];
    return knownToWinner < winner.replaced ? loser : trace::TxnRef();
}

}  // namespace qs::model
