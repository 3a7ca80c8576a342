// The part of Raft's presenter that the log also uses: it finds the committed entries that were overwritten.
#pragma once

#include "app/model/index/trace_index.h"

namespace qs::model {

/// Whether an invariant was violated before the cursor. A correct run also overwrites copies of a committed entry, if a
/// deposed leader still reaches a minority.
bool canLoseRaftEntries(const TraceIndex& index);

/// Returns the committed entry at `logIndex` if a node has overwritten its copy of it, or else null.
const SlotProposal* lostEntryAt(std::uint64_t logIndex, const TraceIndex& index);

}  // namespace qs::model
