// Whether any order of the operations on all registers explains the reads, if it agrees with the order of each client
// but not with real time: sequential consistency. Source: Gibbons and Korach, "Testing Shared Memories" (SIAM J.
// Comput., 1997). Departs: that question is NP-complete, so some long histories are left undecided.
#pragma once

#include <optional>

#include "engine/simulation/compare/history.h"

namespace qs::compare {

/// true: no order does, for certain. false: there is one, or nobody knows.
bool violatesSequentialConsistency(const History& history);
/// Whether there is such an order, by a search of all. nullopt: the history has more than 12 operations.
std::optional<bool> isSequentiallyConsistent(const History& history);

}  // namespace qs::compare
