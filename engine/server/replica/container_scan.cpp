#include "engine/server/replica/container_scan.h"

#include <utility>

namespace qs::replica {

bool isProtectedByNewLeader(const tree::Znode& znode, VirtualTime leadingFor) {
    return znode.kind == tree::ZnodeKind::Ttl && leadingFor.ms() <= znode.ttlMs();
}

std::vector<std::string> ContainerScan::advance(const tree::Tree& tree, std::int64_t wallMs,
                                                std::size_t maxCandidates) {
    tree::Tree::ExpiredZnodes found = tree.findExpired(wallMs, m_nextPath, maxCandidates);
    if (found.paths.size() > m_znodesLeft) found.paths.resize(m_znodesLeft);

    m_znodesLeft -= found.paths.size();
    m_nextPath = std::move(found.resumePath);
    m_isDone = m_nextPath.empty() || m_znodesLeft == 0;
    return std::move(found.paths);
}

}  // namespace qs::replica
