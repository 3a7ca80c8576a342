#include "engine/invariants/identities.h"

#include <algorithm>

#include "engine/zookeeper/tree/content_hash.h"

namespace qs::check {

void ConnectionIdentities::fold(const trace::Record& record) {
    if (const auto* e = trace::as<trace::Authenticated>(record)) m_proved[e->connection].push_back(e->identity);
    if (const auto* e = trace::as<trace::ClientDisconnected>(record)) m_proved.erase(e->connection);
}

const Proved& ConnectionIdentities::of(ConnectionId connection) const {
    static const Proved nobody;
    const auto it = m_proved.find(connection);
    return it == m_proved.end() ? nobody : it->second;
}

std::optional<bool> permits(const tree::AclList& acl, tree::Perm perm, const Proved& who) {
    if (acl->empty()) return true;
    const auto proved = [&](std::uint64_t identity) { return std::ranges::find(who, identity) != who.end(); };
    bool byAddress = false;
    for (const tree::Acl& a : *acl) {
        if ((a.perms & static_cast<std::int32_t>(perm)) == 0) continue;
        if (a.scheme == "world" || proved(tree::identityHash(a.scheme, a.id))) return true;
        byAddress = byAddress || a.scheme == "ip";
    }
    if (proved(tree::superuserHash())) return true;
    return byAddress ? std::nullopt : std::optional(false);
}

}  // namespace qs::check
