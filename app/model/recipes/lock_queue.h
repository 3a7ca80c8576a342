// Infers the state of a lock whose clients queue up with ephemeral sequential znodes, as in ZooKeeper's lock recipe.
// The servers do not know who holds such a lock. The order of the znodes suggests the holders, and the clients' watches
// show who is really waiting.
#pragma once

#include "app/model/recipes/lock_evidence.h"

namespace qs::model {

/// Returns the queue under `path`. It is empty if there are no ephemeral sequential znodes.
LockState lockQueueAt(const std::string& path, const LockEvidence& evidence);

}  // namespace qs::model
