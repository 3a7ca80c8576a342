// Ghost state: the authenticated identities of each client connection, and ACL evaluation for them. The trace contains
// only a hash of each identity.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "engine/trace/record/event_type_set.h"
#include "engine/trace/record/tables.h"
#include "engine/zookeeper/tree/acl.h"

namespace qs::invariants {

using IdentityHashes = std::vector<std::uint64_t>;  ///< values of tree::identityHash()

class ConnectionIdentities {
public:
    static trace::EventTypeSet eventTypes() {
        return trace::EventTypeSet::of<trace::Authenticated, trace::ClientDisconnected>();
    }
    void update(const trace::Record& record);
    const IdentityHashes& identitiesOf(ConnectionId connection) const;

private:
    std::map<ConnectionId, IdentityHashes> m_hashes;
};

/// Returns whether `acl` grants `perm` to a client with these identities, or nullopt if that depends on the client's
/// address, which is not in the trace. An empty ACL grants everything.
std::optional<bool> aclPermits(const tree::AclList& acl, tree::AclPermission perm, const IdentityHashes& identities);
/// Returns true unless `acl` is the open ACL, which grants everything to everyone.
inline bool isRestrictedAcl(const tree::AclList& acl) {
    return acl != tree::openAcl() && *acl != *tree::openAcl();
}

}  // namespace qs::invariants
