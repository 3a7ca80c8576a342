// What is known of each znode, and the tree that follows from it: the data of one server of the AP store. It depends on
// the versions alone, not on the order in which they came. A deletion is a version, too. Copies share what did not
// change.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/persistent_map.h"
#include "engine/protocols/eventual/version_set.h"
#include "engine/zookeeper/tree/tree.h"

namespace qs::eventual {

class Versions {
public:
    /// Takes in versions of a znode: creates, setDatas and deletes. Returns false, and changes nothing, if they are
    /// known, or newer ones are.
    bool merge(const VersionSet& versions);
    /// Forgets the deletions up to the stamp, and returns them in the order of their paths.
    std::vector<tree::TxnPtr> purgeTombstones(const Timestamp& upTo);

    /// What is known of the znode; null: nothing. Valid until the next change.
    const VersionSet* find(std::string_view path) const;
    /// Mark of that; Mark{}: nothing is known.
    Revision revisionAt(std::string_view path) const;
    /// Stamp of the newest version of the znode; Stamp{}: none is known.
    Timestamp timestampAt(std::string_view path) const { return revisionAt(path).newest; }
    /// The znodes that exist. One that has no version itself exists, without data, as long as another below it does.
    const tree::Tree& tree() const { return m_tree; }
    /// Stat of a znode, which is the same on all servers with the same versions; all zero if the znode has no version.
    /// Requires: the znode exists.
    tree::Stat statOf(std::string_view path) const;

    /// Number of znodes, those included of which only the deletion is known.
    std::size_t size() const { return m_znodes.size(); }
    /// Sum of the hashes of all versions at and below the path; 0: there is none.
    std::uint64_t digest(std::string_view path = "/") const;
    /// digest() of the whole, as it would be after purgeTombstones(upTo).
    std::uint64_t digestWithoutTombstones(const Timestamp& upTo) const;
    /// A name below a path, with the digest() there.
    struct ChildDigest {
        std::string name;
        std::uint64_t digest = 0;
    };
    std::vector<ChildDigest> childDigests(std::string_view path) const;
    /// Stamp of the oldest deletion; Stamp{}: there is none.
    Timestamp oldestTombstone() const;
    /// Calls f(known) for each znode, in the order of paths.
    template <class F>
    void forEach(F&& f) const {
        m_znodes.forEach([&](std::string_view, const VersionSetPtr& known) { f(*known); });
    }

private:
    struct Sum {
        std::uint64_t digest = 0;
        std::uint32_t count = 0;  ///< number of versions at and below the path. Invariant: above 0
    };

    void updateSums(std::string_view path, std::uint64_t digest, int countDelta);
    void indexTombstones(const std::string& path, const VersionSet& known);
    void updateTree(const VersionSet& known, const std::string& path);
    void removeUnused(const tree::Txn& version, std::string path);

    PersistentMap<std::string, VersionSetPtr, tree::PathLess> m_znodes;
    PersistentMap<std::string, Sum, tree::PathLess> m_sums;
    PersistentMap<std::string, bool, tree::PathLess> m_deleted;  ///< paths with a deletion among the versions
    tree::Tree m_tree;
};

}  // namespace qs::eventual
