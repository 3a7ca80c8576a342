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

#include "engine/protocols/eventual/stamp.h"

namespace qs::eventual {

inline bool isDeletion(const tree::Txn& version) {
    return std::holds_alternative<tree::DeleteTxn>(version.body);
}

/// By server: counter of its last write of a znode that was seen. Every earlier one of that server was seen, too.
using Seen = std::map<NodeId, std::uint32_t>;

struct Known {
    Known() = default;
    /// Implicit: without siblings a version is all there is to know.
    Known(tree::TxnPtr version) : versions{std::move(version)} {}

    /// By stamp, the newest last. Invariant: not empty, and all are of the same znode.
    std::vector<tree::TxnPtr> versions;
    Seen seen;  ///< empty: there are no siblings, and the newest version wins

    const tree::TxnPtr& newest() const { return versions.back(); }
    /// The newest version that is no deletion; null: the znode is deleted.
    tree::TxnPtr shown() const;
};
using KnownPtr = std::shared_ptr<const Known>;

/// The order in which knowledge of a znode grows: what is merged from two parts has a later mark than both, unless one
/// of them is all of it.
struct Mark {
    Stamp newest;              ///< stamp of the newest version; Stamp{}: nothing is known
    std::uint64_t extent = 0;  ///< grows with the writes that were seen; 0: there are no siblings
    auto operator<=>(const Mark&) const = default;
};
Mark markOf(const Known& known);

/// Whether the version is among the writes that were seen.
bool hasSeen(const Seen& seen, const tree::Txn& version);
bool contains(const std::vector<tree::TxnPtr>& versions, const tree::Txn& version);
/// All that one of the two knows.
Known merged(const Known& one, const Known& other);
/// Knowledge after a write of a client, which replaces the versions that the client has read. `before`: null: nothing
/// was known. Requires: the write has a later stamp than all that is known.
Known afterWrite(const Known* before, const tree::TxnPtr& write, const Seen& read);
std::vector<tree::TxnPtr> deletionsIn(const Known& known, const Stamp& upTo);
/// Sum of the hashes of the versions.
std::uint64_t digestOf(const std::vector<tree::TxnPtr>& versions);
/// What a client reads: the data or, of siblings, those of all, the newest first and each on a line of its own.
/// Requires: the znode is not deleted.
tree::Data dataOf(const Known& known);

}  // namespace qs::eventual
