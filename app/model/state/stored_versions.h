// The versions of the znodes on the disk of one AP store server, derived only from trace records. The trace has no
// version vectors, so they are reconstructed from the order in which the servers store the writes.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "engine/base/persistent_map.h"
#include "engine/trace/record/record.h"
#include "engine/trace/record/tables.h"

namespace qs::model {

/// For each server, its latest write to one znode. A server is identified by the epoch field of its writes' zxids.
using VersionVector = std::map<Epoch, Zxid>;

struct StoredVersion {
    trace::TxnRef txn;
    VirtualTime storedAt;
    VersionVector knownWrites = {};  ///< The writes that the server knows of, even indirectly.
};

/// The versions by path, in order of arrival. No list is empty. Several versions of one znode are siblings.
using StoredVersions = PersistentMap<std::string, std::vector<StoredVersion>>;

/// Adds a version to `disk`, and removes the version that it replaces. `origin` is the disk of the server that accepted
/// the write from a client.
void storeVersion(StoredVersions& disk, const StoredVersions& origin, const trace::VersionStored& stored,
                  VirtualTime at, const trace::Tables& tables);
void purgeTombstone(StoredVersions& disk, trace::TxnRef tombstone, const trace::Tables& tables);

/// Returns the write that last-writer-wins would discard in storeVersion(), or 0. A write that the winner's origin knew
/// of is merely overwritten, and does not count. Neither does a write with the same effect as the winner.
trace::TxnRef concurrentWriteLostTo(const trace::VersionStored& winner, const StoredVersions& disk,
                                    const StoredVersions& origin, const trace::Tables& tables);

}  // namespace qs::model
