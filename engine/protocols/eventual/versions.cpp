#include "engine/protocols/eventual/versions.h"

namespace qs::eventual {

namespace {

/// A change of the tree with the stamp of `version`.
tree::Txn with(const tree::Txn& version, tree::TxnBody body) {
    return {version.session, version.cxid, version.zxid, version.timeMs, std::move(body)};
}

}  // namespace

const Known* Versions::find(std::string_view path) const {
    const KnownPtr* found = m_znodes.find(path);
    return found ? found->get() : nullptr;
}

Mark Versions::markAt(std::string_view path) const {
    const Known* known = find(path);
    return known ? markOf(*known) : Mark{};
}

bool Versions::keep(const Known& versions) {
    const std::string path(tree::pathOf(versions.newest()->body));
    const Known* before = find(path);
    const auto after =
        std::make_shared<const Known>(before && !QS_MUTANT(LastArrivalWins) ? merged(*before, versions) : versions);
    if (before && markOf(*before) == markOf(*after)) return false;
    count(path, digestOf(after->versions) - (before ? digestOf(before->versions) : 0), before ? 0 : 1);
    m_znodes.insertOrAssign(path, after);
    noteDeletions(path, *after);
    show(*after, path);
    return true;
}

void Versions::noteDeletions(const std::string& path, const Known& known) {
    m_deleted.erase(path);
    if (!deletionsIn(known, Stamp::last()).empty()) m_deleted.insertOrAssign(path, true);
}

std::vector<tree::TxnPtr> Versions::forgetDeletions(const Stamp& upTo) {
    std::vector<tree::TxnPtr> out;
    std::vector<std::string> paths;
    m_deleted.forEach([&](std::string_view path, bool) { paths.emplace_back(path); });
    for (const std::string& path : paths) {
        auto left = std::make_shared<Known>(*find(path));
        const std::vector<tree::TxnPtr> gone = deletionsIn(*left, upTo);
        if (gone.empty()) continue;
        out.insert(out.end(), gone.begin(), gone.end());
        std::erase_if(left->versions, [&](const tree::TxnPtr& version) { return contains(gone, *version); });
        const bool isOver = left->versions.empty();
        count(path, 0 - digestOf(gone), isOver ? -1 : 0);
        m_deleted.erase(path);
        if (isOver) {
            m_znodes.erase(path);
        } else {
            noteDeletions(path, *left);
            m_znodes.insertOrAssign(path, left);
        }
    }
    return out;
}

// --- Digests -------------------------------------------------------------------------------------------------------

/// Adds to the sums of the path and of all paths above it.
void Versions::count(std::string_view path, std::uint64_t digest, int more) {
    for (;; path = tree::parentPath(path)) {
        const Sum* known = m_sums.find(path);
        Sum sum = known ? *known : Sum{};
        sum.digest += digest;
        sum.count = static_cast<std::uint32_t>(static_cast<int>(sum.count) + more);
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

std::uint64_t Versions::digestWithoutDeletions(const Stamp& upTo) const {
    std::uint64_t out = digest();
    m_deleted.forEach([&](std::string_view path, bool) { out -= digestOf(deletionsIn(*find(path), upTo)); });
    return out;
}

std::vector<Versions::Part> Versions::partsOf(std::string_view path) const {
    std::vector<Part> out;
    const std::string first = path == "/" ? "/" : std::string(path) + "/";
    m_sums.forEachFrom(first, [&](std::string_view key, const Sum& sum) {
        if (key == "/") return true;  // the root sorts before its own children
        if (tree::parentPath(key) != path) return false;
        out.push_back({std::string(tree::baseName(key)), sum.digest});
        return true;
    });
    return out;
}

Stamp Versions::oldestDeletion() const {
    Stamp out;
    m_deleted.forEach([&](std::string_view path, bool) {
        const Stamp oldest = stampOf(*deletionsIn(*find(path), Stamp::last()).front());
        if (!out.node || oldest < out) out = oldest;
    });
    return out;
}

// --- The tree ------------------------------------------------------------------------------------------------------

tree::Stat Versions::statOf(std::string_view path) const {
    const tree::Znode& znode = *m_tree.find(path);
    tree::Stat out;
    out.numChildren = znode.childCount;
    const Known* known = find(path);
    const tree::TxnPtr version = known ? known->shown() : nullptr;
    if (!version) return out;
    out.czxid = out.mzxid = out.pzxid = version->zxid;
    out.ctimeMs = out.mtimeMs = version->timeMs;
    out.dataLength = static_cast<std::int32_t>(znode.data.length());
    return out;
}

void Versions::show(const Known& known, const std::string& path) {
    const tree::Txn& version = *known.newest();
    if (!known.shown()) {
        if (!m_tree.find(path)) return;
        m_tree.apply(with(version, tree::SetDataTxn{path, {}, 0}));
        return removeUnused(version, path);
    }
    if (m_tree.find(path)) {
        m_tree.apply(with(version, tree::SetDataTxn{path, dataOf(known), 0}));
        return;
    }
    std::vector<std::string> missing;
    for (std::string_view above = tree::parentPath(path); !m_tree.find(above); above = tree::parentPath(above))
        missing.emplace_back(above);
    const auto create = [&](const std::string& at, tree::Data data) {
        m_tree.apply(with(version, tree::CreateTxn{at, std::move(data), tree::openAcl(), tree::ZnodeKind::Persistent,
                                                   tree::CreateTxn::OneMore}));
    };
    for (; !missing.empty(); missing.pop_back())
        create(missing.back(), {});
    create(path, dataOf(known));
}

/// Removes the znode, and then those above it, as far as they have neither a version of their own nor children.
void Versions::removeUnused(const tree::Txn& version, std::string path) {
    while (path != "/" && m_tree.find(path)->childCount == 0) {
        const Known* own = find(path);
        if (own && own->shown()) return;
        m_tree.apply(with(version, tree::DeleteTxn{path}));
        path = tree::parentPath(path);
    }
}

}  // namespace qs::eventual
