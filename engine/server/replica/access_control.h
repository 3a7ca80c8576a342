// Authenticates connections and checks the ACLs of reads and watch events. The leader checks writes in tree::prepare().
#pragma once

#include <map>

#include "engine/server/replica/step_context.h"
#include "engine/zookeeper/tree/acl.h"

namespace qs::replica {

class AccessControl {
public:
    void beginStep() {
        if (!m_cache.empty()) m_cache.clear();
    }
    /// Adds a digest identity to the connection, and ignores other schemes. Returns false if a hashed identity is
    /// malformed or the identities would exceed the size limit. The limit exists because every write carries all
    /// identities to the leader.
    bool authenticate(ClientConnection& c, const codec::AuthRequest& request, StepContext& ctx);
    bool permits(const ClientConnection& c, const tree::AclList& acl, tree::AclPermission perm, StepContext& ctx);

private:
    void addIdentity(ClientConnection& c, const tree::Identity& identity, StepContext& ctx);

    /// Cached results of expensive ACL checks in the current step.
    std::map<ConnectionId, tree::PermissionCache> m_cache;
};

}  // namespace qs::replica
