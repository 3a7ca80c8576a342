// Infers the state of a semaphore. Its holders own leases, and its waiters queue up at an inner lock, the gate.
#pragma once

#include "app/model/clients/semaphore_paths.h"
#include "app/model/recipes/lock_evidence.h"

namespace qs::model {

/// Lists the owners of the leases, followed by the queue at the gate.
LockState semaphoreAt(const SemaphorePaths& paths, const LockEvidence& evidence);

}  // namespace qs::model
