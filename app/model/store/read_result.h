// The data that a client has read from a znode. A trace holds no data of answers, so the data are found in the history
// of the node that answered, or on its disk in a store without one.
#pragma once

#include <optional>
#include <string>

#include "engine/invariants/durable_versions.h"
#include "engine/trace/record/tables.h"

namespace qs::app {

struct ReadResult {
    /// Only the start of each value is kept. Many reads of one large znode would otherwise exhaust memory.
    static constexpr std::size_t MaxValueBytes = 1200;

    /// None: not found in the part of the history that was searched. Siblings stand on a line each, the newest first.
    std::optional<std::string> data;
    int missedWrites = 0;  ///< committed writes to the znode that the node did not have yet
    bool operator==(const ReadResult&) const = default;
};

/// `seen`: last transaction that the node had applied; `committed`: newest committed one of the ensemble.
ReadResult readResult(const std::string& path, trace::TxnRef seen, trace::TxnRef committed,
                      const trace::Tables& tables);
/// `versions`: those that the node of an AP store had on disk.
ReadResult readResult(const check::DurableVersions::Versions& versions, const trace::Tables& tables);

}  // namespace qs::app
