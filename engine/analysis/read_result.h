// Reconstructs the data that a client read from a znode. The trace does not contain response data, so it is looked up
// in the responding node's transaction history or, for an AP store, on its disk.
#pragma once

#include <optional>
#include <string>

#include "engine/invariants/durable_versions.h"
#include "engine/trace/record/tables.h"

namespace qs::analysis {

struct ReadResult {
    /// The maximum number of bytes kept from each value. Without a limit, repeated reads of a large znode would exhaust
    /// memory.
    static constexpr std::size_t MaxValueBytes = 1200;

    /// The data that was read, or nullopt if it was not found within the search limit. Conflicting versions in an AP
    /// store are on separate lines, newest first.
    std::optional<std::string> data;
    int unappliedWriteCount = 0;  ///< Committed writes to the znode that the node had not applied yet.
    bool operator==(const ReadResult&) const = default;
};

/// Returns the result of reading `path`. `lastApplied` is the node's last applied transaction, and `committed` is the
/// ensemble's last committed transaction.
ReadResult reconstructRead(const std::string& path, trace::TxnRef lastApplied, trace::TxnRef committed,
                           const trace::Tables& tables);
/// Returns the result of a read from an AP store. `versions` are the versions of the value on the node's disk.
ReadResult reconstructRead(const invariants::DurableVersions::Versions& versions, const trace::Tables& tables);

}  // namespace qs::analysis
