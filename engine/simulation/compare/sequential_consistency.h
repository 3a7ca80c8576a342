// Checks sequential consistency: whether some total order of all operations respects each client's program order and is
// consistent with every read. The order need not respect real time. Source: Gibbons and Korach, "Testing Shared
// Memories" (SIAM J. Comput., 1997). The problem is NP-complete, so the check is inconclusive for some long histories.
#pragma once

#include <optional>

#include "engine/simulation/compare/operation_history.h"

namespace qs::compare {

/// Returns true if the history is provably not sequentially consistent. A false result is inconclusive.
bool violatesSequentialConsistency(const OperationHistory& history);
/// Decides sequential consistency by exhaustive search. Returns nullopt if the history has more than 12 operations.
std::optional<bool> isSequentiallyConsistent(const OperationHistory& history);

}  // namespace qs::compare
