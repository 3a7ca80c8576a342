// The identities that each client connection has proved, and what an ACL permits them. Ghost state for the checks,
// built from the trace, which holds a hash of each identity and not the identity itself.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "engine/trace/record/event_type_set.h"
#include "engine/trace/record/tables.h"
#include "engine/zookeeper/tree/acl.h"

namespace qs::check {

using IdentityHashes = std::vector<std::uint64_t>;  ///< tree::identityHash of each proved identity

class ConnectionIdentities {
public:
    static trace::EventTypeSet kinds() {
        return trace::EventTypeSet::of<trace::Authenticated, trace::ClientDisconnected>();
    }
    void update(const trace::Record& record);
    const IdentityHashes& of(ConnectionId connection) const;

private:
    std::map<ConnectionId, IdentityHashes> m_hashes;
};

/// Whether `acl` grants `perm` to a client with the identities `who`. nullopt: that depends on the address of the
/// client, which the trace does not hold. An empty ACL grants everything.
std::optional<bool> permits(const tree::AclList& acl, tree::Perm perm, const IdentityHashes& identities);
/// True if a client may lack a permission: `acl` is not the open ACL, which grants everything to everyone.
inline bool isRestricted(const tree::AclList& acl) {
    return acl != tree::openAcl() && *acl != *tree::openAcl();
}

}  // namespace qs::check
