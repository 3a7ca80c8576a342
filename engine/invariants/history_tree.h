// Compares histories. Each transaction names the one before it (engine/trace/record/tables.h), so all histories form a
// tree, and a history is a prefix of another if its last transaction is an ancestor of the other's.
#pragma once

#include "engine/trace/record/tables.h"

namespace qs::check {

/// True if the history that ends with `a` is a prefix of the one that ends with `b`. Takes time linear in the number of
/// transactions between `a` and `b`.
bool isPrefix(trace::TxnRef a, trace::TxnRef b, const trace::Tables& tables);

}  // namespace qs::check
