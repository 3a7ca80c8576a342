#include "engine/protocols/eventual/versions.h"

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
    const auto after = std::make_shared<const VersionSet>(
        before && !QS_MUTANT(LastArrivalWins) ? mergeVersionSets(*before, versions) : versions);
    if (before && revisionOf(*before) == revisionOf(*after)) return false;
    updateSums(path, digestOf(after->versions) - (before ? digestOf(before->versions) : 0), before ? 0 : 1);
    m_znodes.insertOrAssign(path, after);
    indexTombstones(path, *after);
    updateTree(*after, path);
    return true;
}

void Versions::indexTombstones(const std::string& path, const VersionSet& known) {
    m_deleted.erase(path);
    if (!tombstonesIn(known, Timestamp::farFuture()).empty()) m_deleted.insertOrAssign(path, true);
}

std::vector<tree::TxnPtr> Versions::purgeTombstones(const Timestamp& upTo) {
    std::vector<tree::TxnPtr> out;
    std::vector<std::string> paths;
    m_deleted.forEach([&](std::string_view path, bool) { paths.emplace_back(path); });
    for (const std::string& path : paths) {
        auto left = std::make_shared<VersionSet>(*find(path));
        const std::vector<tree::TxnPtr> gone = tombstonesIn(*left, upTo);
        if (gone.empty()) continue;
        out.insert(out.end(), gone.begin(), gone.end());
        std::erase_if(left->versions, [&](const tree::TxnPtr& version) { return contains(gone, *version); });
        const bool isEmpty = left->versions.empty();
        updateSums(path, 0 - digestOf(gone), isEmpty ? -1 : 0);
        m_deleted.erase(path);
        if (isEmpty) {
            m_znodes.erase(path);
        } else {
            indexTombstones(path, *left);
            m_znodes.insertOrAssign(path, left);
        }
    }
    return out;
}

// --- Digests -------------------------------------------------------------------------------------------------------

/// Updates the subtree digests and version counts of `path` and all its ancestors.
void Versions::updateSums(std::string_view path, std::uint64_t digest, int countDelta) {
    for (;; path = tree::parentPath(path)) {
        const Sum* known = m_sums.find(path);
        Sum sum = known ? *known : Sum{};
        sum.digest += digest;
        sum.count = static_cast<std::uint32_t>(static_cast<int>(sum.count) + countDelta);
        if (sum.count == 0) {
            m_sums.erase(path);
        } else {
            m_sums.insertOrAssign(path, sum);
        }
        if (path == "/") return;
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
    const std::string first = path == "/" ? "/" : std::string(path) + "/";
    m_sums.forEachFrom(first, [&](std::string_view key, const Sum& sum) {
        if (key == "/") return true;  // the root sorts before its own children
        if (tree::parentPath(key) != path) return false;
        out.push_back({std::string(tree::baseName(key)), sum.digest});
        return true;
    });
    return out;
}

Timestamp Versions::oldestTombstoneTimestamp() const {
    Timestamp out;
    m_deleted.forEach([&](std::string_view path, bool) {
        const Timestamp oldest = timestampOf(*tombstonesIn(*find(path), Timestamp::farFuture()).front());
        if (!out.node || oldest < out) out = oldest;
    });
    return out;
}

// --- The tree ------------------------------------------------------------------------------------------------------

tree::Stat Versions::statOf(std::string_view path) const {
    const tree::Znode& znode = *m_tree.find(path);
    tree::Stat out;
    out.numChildren = znode.childCount;
    const VersionSet* known = find(path);
    const tree::TxnPtr version = known ? known->newestLiveVersion() : nullptr;
    if (!version) return out;
    out.czxid = out.mzxid = out.pzxid = version->zxid;
    out.ctimeMs = out.mtimeMs = version->timeMs;
    out.dataLength = static_cast<std::int32_t>(znode.data.length());
    return out;
}

void Versions::updateTree(const VersionSet& known, const std::string& path) {
    const tree::Txn& version = *known.newest();
    if (!known.newestLiveVersion()) {
        if (!m_tree.find(path)) return;
        m_tree.apply(derivedTxn(version, tree::SetDataTxn{path, {}, 0}));
        return removeUnused(version, path);
    }
    if (m_tree.find(path)) {
        m_tree.apply(derivedTxn(version, tree::SetDataTxn{path, dataOf(known), 0}));
        return;
    }
    std::vector<std::string> missing;
    for (std::string_view ancestor = tree::parentPath(path); !m_tree.find(ancestor);
         ancestor = tree::parentPath(ancestor))
        missing.emplace_back(ancestor);
    const auto create = [&](const std::string& at, tree::Data data) {
        m_tree.apply(
            derivedTxn(version, tree::CreateTxn{at, std::move(data), tree::openAcl(), tree::ZnodeKind::Persistent,
                                                tree::CreateTxn::IncrementCversion}));
    };
    for (; !missing.empty(); missing.pop_back())
        create(missing.back(), {});
    create(path, dataOf(known));
}

/// Removes the znode and then its ancestors, stopping at the first one that has a live version or children.
void Versions::removeUnused(const tree::Txn& version, std::string path) {
    while (path != "/" && m_tree.find(path)->childCount == 0) {
        const VersionSet* own = find(path);
        if (own && own->newestLiveVersion()) return;
        m_tree.apply(derivedTxn(version, tree::DeleteTxn{path}));
        path = tree::parentPath(path);
    }
}

}  // namespace qs::eventual
