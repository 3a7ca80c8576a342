#include "engine/protocols/eventual/versions.h"

#include <optional>

namespace qs::eventual {

namespace {

/// Returns a transaction with the given body and the timestamp of `version`.
tree::Txn derivedTxn(const tree::Txn& version, tree::TxnBody body) {
    return {version.session, version.cxid, version.zxid, version.timeMs, std::move(body)};
}

}  // namespace

const VersionSet* Versions::find(std::string_view path) const {
    const VersionSetPtr* found = m_znodes.find(path);
    return found ? found->get() : nullptr;
}

Revision Versions::revisionAt(std::string_view path) const {
    const VersionSet* known = find(path);
    return known ? revisionOf(*known) : Revision{};
}

bool Versions::merge(const VersionSet& versions) {
    const std::string path(tree::pathOf(versions.newest()->body));
    const VersionSet* before = find(path);

    // The result must not depend on the order of arrival, or servers that received the same writes could differ.
    const bool mustMerge = before && !QS_MUTANT(LastArrivalWins);
    const auto after = std::make_shared<const VersionSet>(mustMerge ? mergeVersionSets(*before, versions) : versions);
    const bool isUnchanged = before && revisionOf(*before) == revisionOf(*after);
    if (isUnchanged) return false;

    const std::uint64_t digestBefore = before ? digestOf(before->versions) : 0;
    const int addedZnodes = before ? 0 : 1;
    updateSums(path, digestOf(after->versions) - digestBefore, addedZnodes);
    m_znodes.insertOrAssign(path, after);
    indexTombstones(path, *after);
    updateTree(*after, path);
    return true;
}

/// Records in m_deleted whether `known`, the versions of `path`, include a tombstone.
void Versions::indexTombstones(const std::string& path, const VersionSet& known) {
    const bool hasTombstone = !tombstonesIn(known, Timestamp::farFuture()).empty();
    if (hasTombstone) {
        m_deleted.insertOrAssign(path, true);
    } else {
        m_deleted.erase(path);
    }
}

std::vector<tree::TxnPtr> Versions::purgeTombstones(const Timestamp& upTo) {
    // The loop below changes m_deleted, so it iterates over a copy of the paths.
    std::vector<std::string> paths;
    m_deleted.forEach([&](std::string_view path, bool) { paths.emplace_back(path); });

    std::vector<tree::TxnPtr> purged;
    for (const std::string& path : paths) {
        const std::vector<tree::TxnPtr> tombstones = tombstonesIn(*find(path), upTo);
        if (tombstones.empty()) continue;

        removeTombstones(path, tombstones);
        purged.append_range(tombstones);
    }
    return purged;
}

/// Removes `tombstones` from the versions of `path`, and forgets the znode if no version remains. The tree needs no
/// update, because it shows only live versions.
void Versions::removeTombstones(const std::string& path, const std::vector<tree::TxnPtr>& tombstones) {
    auto remaining = std::make_shared<VersionSet>(*find(path));
    std::erase_if(remaining->versions, [&](const tree::TxnPtr& version) { return contains(tombstones, *version); });
    indexTombstones(path, *remaining);

    const std::uint64_t digestDelta = 0 - digestOf(tombstones);
    if (remaining->versions.empty()) {
        updateSums(path, digestDelta, /*countDelta=*/-1);
        m_znodes.erase(path);
    } else {
        updateSums(path, digestDelta, /*countDelta=*/0);
        m_znodes.insertOrAssign(path, remaining);
    }
}

// --- Digests -------------------------------------------------------------------------------------------------------

/// Updates the subtree digests and znode counts of `path` and all its ancestors. Digests are sums modulo 2^64, so
/// `digestDelta` can also subtract.
void Versions::updateSums(std::string_view path, std::uint64_t digestDelta, int countDelta) {
    while (true) {
        const Sum* known = m_sums.find(path);
        Sum sum = known ? *known : Sum{};
        sum.digest += digestDelta;
        sum.count = static_cast<std::uint32_t>(static_cast<int>(sum.count) + countDelta);
        if (sum.count == 0) {
            m_sums.erase(path);
        } else {
            m_sums.insertOrAssign(path, sum);
        }

        if (path == "/") return;
        path = tree::parentPath(path);
    }
}

std::uint64_t Versions::digest(std::string_view path) const {
    const Sum* sum = m_sums.find(path);
    return sum ? sum->digest : 0;
}

std::uint64_t Versions::digestWithoutTombstones(const Timestamp& upTo) const {
    std::uint64_t out = digest();
    m_deleted.forEach([&](std::string_view path, bool) { out -= digestOf(tombstonesIn(*find(path), upTo)); });
    return out;
}

std::vector<Versions::ChildDigest> Versions::childDigests(std::string_view path) const {
    std::vector<ChildDigest> out;
    const std::string prefix = path == "/" ? "/" : std::string(path) + "/";

    // The children of a znode are adjacent in m_sums. Returning false ends the iteration.
    m_sums.forEachFrom(prefix, [&](std::string_view key, const Sum& sum) {
        if (key == "/") return true;  // the root sorts before its own children
        if (tree::parentPath(key) != path) return false;
        out.push_back({std::string(tree::baseName(key)), sum.digest});
        return true;
    });
    return out;
}

Timestamp Versions::oldestTombstoneTimestamp() const {
    std::optional<Timestamp> oldest;
    m_deleted.forEach([&](std::string_view path, bool) {
        const std::vector<tree::TxnPtr> tombstones = tombstonesIn(*find(path), Timestamp::farFuture());
        const Timestamp stamp = timestampOf(*tombstones.front());
        if (!oldest || stamp < *oldest) oldest = stamp;
    });
    return oldest.value_or(Timestamp{});
}

// --- The tree ------------------------------------------------------------------------------------------------------

tree::Stat Versions::statOf(std::string_view path) const {
    const tree::Znode& znode = *m_tree.find(path);
    tree::Stat stat;
    stat.numChildren = znode.childCount;

    const VersionSet* known = find(path);
    const tree::TxnPtr version = known ? known->newestLiveVersion() : nullptr;
    if (!version) return stat;

    // Servers may have seen different earlier versions, so every zxid and time comes from the newest one.
    stat.czxid = stat.mzxid = stat.pzxid = version->zxid;
    stat.ctimeMs = stat.mtimeMs = version->timeMs;
    stat.dataLength = static_cast<std::int32_t>(znode.data.length());
    return stat;
}

/// Makes the tree show `known`, the new versions of `path`.
void Versions::updateTree(const VersionSet& known, const std::string& path) {
    const tree::Txn& version = *known.newest();
    const bool exists = known.newestLiveVersion() != nullptr;
    const bool isInTree = m_tree.find(path) != nullptr;

    if (exists && isInTree) {
        m_tree.apply(derivedTxn(version, tree::SetDataTxn{path, dataOf(known), FixedDataVersion}));
    } else if (exists) {
        createWithAncestors(version, path, dataOf(known));
    } else if (isInTree) {
        // A deleted znode remains as an empty placeholder for as long as it has children.
        m_tree.apply(derivedTxn(version, tree::SetDataTxn{path, {}, FixedDataVersion}));
        removeUnused(version, path);
    }
}

/// Creates the znode, and an empty placeholder for each missing ancestor. Versions arrive in any order, so a child can
/// arrive before its parent.
void Versions::createWithAncestors(const tree::Txn& version, const std::string& path, tree::Data data) {
    const auto create = [&](std::string_view at, tree::Data content) {
        m_tree.apply(
            derivedTxn(version, tree::CreateTxn{std::string(at), std::move(content), tree::openAcl(),
                                                tree::ZnodeKind::Persistent, tree::CreateTxn::IncrementCversion}));
    };

    std::vector<std::string_view> missing;  // deepest first
    for (std::string_view at = tree::parentPath(path); !m_tree.find(at); at = tree::parentPath(at))
        missing.push_back(at);

    for (auto ancestor = missing.rbegin(); ancestor != missing.rend(); ++ancestor)
        create(*ancestor, {});
    create(path, std::move(data));
}

/// Removes the znode and then its ancestors from the tree, stopping at the first one that has a live version or
/// children. Their tombstones are kept.
void Versions::removeUnused(const tree::Txn& version, std::string path) {
    while (path != "/" && m_tree.find(path)->childCount == 0) {
        const VersionSet* own = find(path);
        if (own && own->newestLiveVersion()) return;
        m_tree.apply(derivedTxn(version, tree::DeleteTxn{path}));
        path = tree::parentPath(path);
    }
}

}  // namespace qs::eventual
