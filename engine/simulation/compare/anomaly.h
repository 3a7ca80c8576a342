// Extracts the few operations that violate a consistency level, to explain why a history does not meet that level.
#pragma once

#include "engine/simulation/compare/operation_history.h"
#include "engine/simulation/compare/write_lineage.h"

namespace qs::compare {

/// Returns two to four operations on one register that violate linearizability, in invocation order. Returns an empty
/// history if the history is linearizable.
///
/// If any read is stale, the result ends with the first stale read, preceded by the write that the read missed.
/// Otherwise the result contains the operations of the earliest conflict.
OperationHistory findLinearizabilityAnomaly(const OperationHistory& history);
/// Finds the first time that a client saw an older version of a register after a newer one. Returns those two
/// operations in that order, or an empty history if this never happened.
OperationHistory findMonotonicityAnomaly(const OperationHistory& history, const WriteLineage& lineage);

}  // namespace qs::compare
