// The znodes of the counting semaphores of Curator and kazoo. Both libraries use an inner lock, the gate, to let one
// client at a time try for a lease. A client that holds the gate is therefore waiting, and does not hold the semaphore.
//
//   Curator  PATH/locks/...-lock-N   PATH/leases/...-lease-N   The client at the gate creates its lease and then waits.
//   kazoo    PATH-__lock__/...       PATH/ID                   The client at the gate waits and then creates its lease.
//
// Source: InterProcessSemaphoreV2 in Curator 5.4, and recipe/lock.py in kazoo 2.8.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "engine/zookeeper/tree/tree.h"

namespace qs::analysis {

struct SemaphorePaths {
    std::string path;    ///< The path that the program passed to the library.
    std::string gate;    ///< The parent of the inner lock's znodes.
    std::string leases;  ///< The parent of the leases.

    bool createsLeaseBeforeWaiting() const { return leases != path; }
};

/// Returns the semaphore of kazoo whose gate has this path, if it has the name of one.
std::optional<SemaphorePaths> kazooSemaphoreOfGate(const std::string& path);

/// Returns the semaphore that the ephemeral znode at `znode` would be a lease of. Its gate may not exist.
SemaphorePaths semaphoreOfLease(const std::string& znode);
/// Returns the semaphore of which `path` is the path, the gate or the parent of the leases.
std::optional<SemaphorePaths> findSemaphore(const tree::Tree& tree, const std::string& path);

}  // namespace qs::analysis
