// The versions of one znode that a server holds. Normally this is only the newest version. With
// StoreRules::keepsSiblings, it is every version that no client has read and overwritten, plus a version vector.
// Source: Almeida et al., "Scalable and Accurate Causality Tracking for Eventually Consistent Stores" (DAIS'14), with
// one vector for all versions of a znode.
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

/// Maps each server to the counter of its latest observed write to a znode. All earlier writes by that server have been
/// observed too.
using VersionVector = std::map<NodeId, std::uint32_t>;

struct VersionSet {
    VersionSet() = default;
    /// Creates a set with a single version. The conversion is implicit because a set holds only one version unless
    /// siblings are enabled.
    VersionSet(tree::TxnPtr version) : versions{std::move(version)} {}

    /// The versions of one znode, sorted by timestamp with the newest last. Never empty.
    std::vector<tree::TxnPtr> versions;
    VersionVector versionVector;  ///< empty if siblings are disabled (last-writer-wins)

    const tree::TxnPtr& newest() const { return versions.back(); }
    /// Returns the newest version that is not a tombstone, or null if the znode is deleted.
    tree::TxnPtr newestLiveVersion() const;
};
using VersionSetPtr = std::shared_ptr<const VersionSet>;

/// A sort key that orders the version sets of a znode. Merging two sets yields either one of the inputs or a set with a
/// higher revision than both.
struct Revision {
    Timestamp newestTimestamp;     ///< timestamp of the newest version, or Timestamp{} if there is none
    std::uint64_t vectorRank = 0;  ///< increases as the version vector covers more writes; 0 if siblings are disabled
    auto operator<=>(const Revision&) const = default;
};
Revision revisionOf(const VersionSet& versionSet);

/// Returns true if the version vector covers `version`.
bool coversVersion(const VersionVector& seen, const tree::Txn& version);
/// Compares by zxid, which identifies a version.
bool contains(const std::vector<tree::TxnPtr>& versions, const tree::Txn& version);
/// Returns the union of two version sets, without superseded versions.
VersionSet mergeVersionSets(const VersionSet& one, const VersionSet& other);
/// Returns the version set after a client write, which supersedes the versions that the client has read. `before` is
/// null if the znode had no versions. The write must have a later timestamp than all existing versions.
VersionSet applyClientWrite(const VersionSet* before, const tree::TxnPtr& write, const VersionVector& read);
std::vector<tree::TxnPtr> tombstonesIn(const VersionSet& versionSet, const Timestamp& upTo);
/// Returns the sum of the version hashes.
std::uint64_t digestOf(const std::vector<tree::TxnPtr>& versions);
/// Returns the data that a client reads. Siblings are listed one per line, newest first. The znode must not be deleted.
tree::Data dataOf(const VersionSet& versionSet);

}  // namespace qs::eventual
