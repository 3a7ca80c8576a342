// The data of one AP store server: the versions of each znode, including tombstones, and the tree derived from them.
// The state does not depend on the order in which versions arrive. Copies share unchanged data.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/persistent_map.h"
#include "engine/protocols/eventual/version_set.h"
#include "engine/zookeeper/tree/tree.h"

namespace qs::eventual {

/// The data version of every znode. Servers apply different sequences of writes, so they cannot agree on a count.
inline constexpr std::int32_t FixedDataVersion = 0;

class Versions {
public:
    /// Merges versions of a znode (create, setData or delete transactions). Returns false and changes nothing if they
    /// are already present or superseded.
    bool merge(const VersionSet& versions);
    /// Purges the tombstones up to `upTo` and returns them in path order.
    std::vector<tree::TxnPtr> purgeTombstones(const Timestamp& upTo);

    /// Returns the versions of a znode, or null if there are none. The pointer is valid until the next change.
    const VersionSet* find(std::string_view path) const;
    /// Returns the revision of a znode, or Revision{} if it has no versions.
    Revision revisionAt(std::string_view path) const;
    /// Returns the timestamp of a znode's newest version, or Timestamp{} if it has none.
    Timestamp timestampAt(std::string_view path) const { return revisionAt(path).newestTimestamp; }
    /// Returns the tree of live znodes. A znode without a version exists as an empty placeholder as long as it has a
    /// descendant.
    const tree::Tree& tree() const { return m_tree; }
    /// Returns the Stat of a znode that exists in tree(). For a placeholder, only numChildren is set. Servers with the
    /// same versions return the same Stat.
    tree::Stat statOf(std::string_view path) const;

    /// Returns the number of znodes, including those that have only a tombstone.
    std::size_t size() const { return m_znodes.size(); }
    /// Returns the sum of the hashes of all versions in the subtree, or 0 if there are none.
    std::uint64_t digest(std::string_view path = "/") const;
    /// Returns what the root digest would be after purgeTombstones(upTo).
    std::uint64_t digestWithoutTombstones(const Timestamp& upTo) const;
    /// The name of a child and the digest of its subtree.
    struct ChildDigest {
        std::string name;
        std::uint64_t digest = 0;
    };
    /// Returns the children whose subtrees contain any version. Unlike tree(), this includes deleted children whose
    /// tombstones have not been purged.
    std::vector<ChildDigest> childDigests(std::string_view path) const;
    /// Returns the timestamp of the oldest tombstone, or Timestamp{} if there is none.
    Timestamp oldestTombstoneTimestamp() const;
    /// Calls `f` with the version set of each znode, in path order.
    template <class F>
    void forEach(F&& f) const {
        m_znodes.forEach([&](std::string_view, const VersionSetPtr& known) { f(*known); });
    }

private:
    struct Sum {
        std::uint64_t digest = 0;
        std::uint32_t count = 0;  ///< number of znodes with versions in the subtree; always positive
    };

    void updateSums(std::string_view path, std::uint64_t digestDelta, int countDelta);
    void indexTombstones(const std::string& path, const VersionSet& known);
    void removeTombstones(const std::string& path, const std::vector<tree::TxnPtr>& tombstones);
    void updateTree(const VersionSet& known, const std::string& path);
    void createWithAncestors(const tree::Txn& version, const std::string& path, tree::Data data);
    void removeUnused(const tree::Txn& version, std::string path);

    PersistentMap<std::string, VersionSetPtr, tree::PathLess> m_znodes;
    PersistentMap<std::string, Sum, tree::PathLess> m_sums;
    PersistentMap<std::string, bool, tree::PathLess> m_deleted;  ///< paths that have a tombstone
    tree::Tree m_tree;
};

}  // namespace qs::eventual
