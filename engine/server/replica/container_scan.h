// Finds the znodes that a leader deletes by itself: containers that have lost their last child, and expired TTL znodes.
// Source: ZooKeeper 3.8.6 ContainerManager; zookeeper-protocol.md 9.7 and 9.8.
#pragma once

#include <string>
#include <vector>

#include "engine/base/virtual_time.h"
#include "engine/zookeeper/tree/tree.h"

namespace qs::replica {

/// Returns true if `znode` has a TTL, and the leader has not led for longer than that. Unlike in ZooKeeper, such a
/// znode is not deleted. Its mtime may come from a previous leader whose clock was behind, so it may only seem expired.
bool isProtectedByNewLeader(const tree::Znode& znode, VirtualTime leadingFor);

/// One pass over the tree, which can be spread over several time slices.
class ContainerScan {
public:
    /// The scan ends early once it has found `maxZnodes` znodes.
    explicit ContainerScan(std::size_t maxZnodes) : m_znodesLeft(maxZnodes) {}

    /// Examines up to `maxCandidates` further containers and TTL znodes, and returns the paths of the expired ones.
    std::vector<std::string> advance(const tree::Tree& tree, std::int64_t wallMs, std::size_t maxCandidates);
    bool isDone() const { return m_isDone; }

private:
    std::string m_nextPath;
    std::size_t m_znodesLeft;
    bool m_isDone = false;
};

}  // namespace qs::replica
