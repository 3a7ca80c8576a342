#include "engine/server/replica/access_control.h"

#include <algorithm>

#include "engine/server/replica/client_connections.h"
#include "engine/zookeeper/tree/content_hash.h"

namespace qs::replica {

namespace {

/// The limit on the total size of a connection's identities, and the bytes that each counts in addition to its length
/// (zookeeper-protocol.md 9.22).
constexpr std::size_t MaxIdentityBytes = 64UZ * 1024;
constexpr std::size_t IdentityOverheadBytes = 512;

/// Returns true if `id` could appear in an ACL entry of the digest scheme.
bool isValidDigestId(std::string_view id) {
    const std::vector<tree::Acl> acl{{.perms = 0, .scheme = "digest", .id = std::string(id)}};
    std::size_t capacity = MaxIdentityBytes;
    return tree::resolveAcl(acl, {}, capacity).has_value();
}

bool hasCapacityFor(const tree::Identity& added, const tree::Identities& identities) {
    std::size_t bytes = IdentityOverheadBytes + added.id.size();
    for (const tree::Identity& each : identities)
        bytes += IdentityOverheadBytes + each.id.size();
    return bytes <= MaxIdentityBytes;
}

}  // namespace

/// The server knows no passwords, so a wrong one is not an error. It yields an identity that matches no ACL
/// (zookeeper-protocol.md 9.4).
bool AccessControl::authenticate(ClientConnection& c, const codec::AuthRequest& request, StepContext& ctx) {
    const bool isHashed = ctx.config.acceptsHashedAuth && request.scheme == tree::HashedAuthScheme;
    if (!isHashed && request.scheme != "digest") return true;

    const std::string_view credentials =
        request.credentials ? std::string_view(*request.credentials) : std::string_view();
    if (isHashed && !isValidDigestId(credentials)) return false;

    std::string id =
        isHashed ? std::string(credentials) : tree::digestIdentity(credentials, ctx.config.passwordHashAlgorithm);
    const tree::Identity identity{"digest", std::move(id)};

    const bool isKnown = std::ranges::contains(c.identities, identity);
    if (isKnown) return true;
    if (!hasCapacityFor(identity, c.identities)) return false;

    addIdentity(c, identity, ctx);
    return true;
}

void AccessControl::addIdentity(ClientConnection& c, const tree::Identity& identity, StepContext& ctx) {
    c.identities.push_back(identity);
    m_cache.erase(c.id);  // The new identity may be permitted what the others were denied.

    // The superuser bypasses all ACLs (zookeeper-protocol.md 9.4).
    const bool isSuperuser = identity.id == ctx.config.superDigest;
    if (isSuperuser) c.identities.push_back({std::string(tree::SuperuserScheme), {}});

    const std::uint64_t hash = isSuperuser ? tree::superuserHash() : tree::identityHash(identity.scheme, identity.id);
    ctx.emitEvent(trace::Authenticated{c.id, c.session, hash});
}

bool AccessControl::permits(const ClientConnection& c, const tree::AclList& acl, tree::AclPermission perm,
                            StepContext& ctx) {
    if (ctx.config.validationOptions.skipAcl) return true;
    if (!tree::PermissionCache::isWorthCaching(acl, c.identities)) return tree::permits(acl, perm, c.identities);

    // One step can check the same long ACL thousands of times, for example in a multiRead.
    tree::PermissionCache& cache = m_cache[c.id];
    const std::size_t examinedBefore = cache.entriesExamined();
    const bool isPermitted = cache.permits(acl, perm, c.identities);

    constexpr std::size_t EntryCost = 16;  // Work units per examined ACL entry.
    ctx.budget.charge((cache.entriesExamined() - examinedBefore) * EntryCost);
    return isPermitted;
}

}  // namespace qs::replica
