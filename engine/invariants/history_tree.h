// Compares histories. Each transaction refers to its predecessor (engine/trace/record/tables.h), so all histories form
// a tree. One history is a prefix of another if its last transaction is an ancestor of the other's.
#pragma once

#include "engine/trace/record/tables.h"

namespace qs::invariants {

/// Returns true if the history that ends at `a` is a prefix of the one that ends at `b`. Runs in time linear in the
/// distance between them.
bool isHistoryPrefix(trace::TxnRef a, trace::TxnRef b, const trace::Tables& tables);

}  // namespace qs::invariants
