#include "engine/invariants/identities.h"

#include <algorithm>

#include "engine/base/containers.h"
#include "engine/zookeeper/tree/content_hash.h"

namespace qs::invariants {

void ConnectionIdentities::update(const trace::Record& record) {
    if (const auto* e = trace::as<trace::Authenticated>(record)) m_hashes[e->connection].push_back(e->identity);
    if (const auto* e = trace::as<trace::ClientDisconnected>(record)) m_hashes.erase(e->connection);
}

const IdentityHashes& ConnectionIdentities::identitiesOf(ConnectionId connection) const {
    static const IdentityHashes nobody;
    auto* found = findValue(m_hashes, connection);
    return found ? *found : nobody;
}

std::optional<bool> aclPermits(const tree::AclList& acl, tree::AclPermission perm, const IdentityHashes& identities) {
    if (acl->empty()) return true;
    const auto hasIdentity = [&](std::uint64_t identity) { return std::ranges::contains(identities, identity); };
    bool byAddress = false;
    for (const tree::Acl& a : *acl) {
        if ((a.perms & static_cast<std::int32_t>(perm)) == 0) continue;
        if (a.scheme == "world" || hasIdentity(tree::identityHash(a.scheme, a.id))) return true;
        byAddress = byAddress || a.scheme == "ip";
    }
    if (hasIdentity(tree::superuserHash())) return true;
    return byAddress ? std::nullopt : std::optional(false);
}

}  // namespace qs::invariants
