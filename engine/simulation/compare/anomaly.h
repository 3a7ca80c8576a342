// Extracts the few operations that violate a consistency level, to explain why a history does not meet that level.
#pragma once

#include "engine/simulation/compare/history.h"
#include "engine/simulation/compare/lineage.h"

namespace qs::compare {

/// Returns two to four operations on one register that are not linearizable, in invocation order, or an empty history
/// if there are none. If there are stale reads, the result ends with the first stale read, preceded by the write that
/// it missed. Otherwise it contains the operations of the earliest conflict.
History findLinearizabilityAnomaly(const History& history);
/// Finds the first time that a client saw an older version of a register after a newer one. Returns those two
/// operations in that order, or an empty history if this never happened.
History findMonotonicityAnomaly(const History& history, const Lineage& lineage);

}  // namespace qs::compare
