// Extracts the few operations that violate a consistency level, to explain why a history does not meet that level.
#pragma once

#include "engine/simulation/compare/history.h"
#include "engine/simulation/compare/lineage.h"

namespace qs::compare {

/// Returns two to four operations on one register that are not linearizable, in invocation order, or an empty history
/// if there are none. If there are stale reads, the result ends with the first stale read, preceded by the write that
/// it missed. Otherwise it contains the operations of the earliest conflict.
History findLinearizabilityAnomaly(const History& history);
/// Returns the first case of a client going back to an older version of a register: the operation that saw the newer
/// version, then the one that saw the older version. Returns an empty history if no client went back.
History findMonotonicityAnomaly(const History& history, const Lineage& lineage);

}  // namespace qs::compare
