// What a server of the store knows of one znode. Usually that is the newest version alone. Where
// StoreRules::keepsSiblings holds, it is every version that no client has replaced after reading it, and the writes
// that the server has seen. Source: Almeida et al., "Scalable and Accurate Causality Tracking for Eventually Consistent
// Stores" (DAIS'14), with one vector for all versions of a znode.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <utility>
#include <vector>

#include "engine/protocols/eventual/timestamp.h"

namespace qs::eventual {

inline bool isTombstone(const tree::Txn& version) {
    return std::holds_alternative<tree::DeleteTxn>(version.body);
}

/// By server: counter of its last write of a znode that was seen. Every earlier one of that server was seen, too.
using VersionVector = std::map<NodeId, std::uint32_t>;

struct VersionSet {
    VersionSet() = default;
    /// Implicit: without siblings a version is all there is to know.
    VersionSet(tree::TxnPtr version) : versions{std::move(version)} {}

    /// By stamp, the newest last. Invariant: not empty, and all are of the same znode.
    std::vector<tree::TxnPtr> versions;
    VersionVector seen;  ///< empty: there are no siblings, and the newest version wins

    const tree::TxnPtr& newest() const { return versions.back(); }
    /// The newest version that is no deletion; null: the znode is deleted.
    tree::TxnPtr newestLive() const;
};
using VersionSetPtr = std::shared_ptr<const VersionSet>;

/// The order in which knowledge of a znode grows: what is merged from two parts has a later mark than both, unless one
/// of them is all of it.
struct Revision {
    Timestamp newest;          ///< stamp of the newest version; Stamp{}: nothing is known
    std::uint64_t extent = 0;  ///< grows with the writes that were seen; 0: there are no siblings
    auto operator<=>(const Revision&) const = default;
};
Revision revisionOf(const VersionSet& versionSet);

/// Whether the version is among the writes that were seen.
bool hasSeen(const VersionVector& seen, const tree::Txn& version);
bool contains(const std::vector<tree::TxnPtr>& versions, const tree::Txn& version);
/// All that one of the two knows.
VersionSet merged(const VersionSet& one, const VersionSet& other);
/// Knowledge after a write of a client, which replaces the versions that the client has read. `before`: null: nothing
/// was known. Requires: the write has a later stamp than all that is known.
VersionSet afterWrite(const VersionSet* before, const tree::TxnPtr& write, const VersionVector& read);
std::vector<tree::TxnPtr> tombstonesIn(const VersionSet& versionSet, const Timestamp& upTo);
/// Sum of the hashes of the versions.
std::uint64_t digestOf(const std::vector<tree::TxnPtr>& versions);
/// What a client reads: the data or, of siblings, those of all, the newest first and each on a line of its own.
/// Requires: the znode is not deleted.
tree::Data dataOf(const VersionSet& versionSet);

}  // namespace qs::eventual
