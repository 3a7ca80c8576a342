#include "engine/server/replica/access_control.h"

#include <algorithm>

#include "engine/server/replica/client_connections.h"
#include "engine/zookeeper/tree/content_hash.h"

namespace qs::replica {

bool AccessControl::authenticate(ClientConnection& c, const codec::AuthRequest& request, StepContext& ctx) {
    constexpr std::size_t MaxBytes = std::size_t{64} * 1024;  // maximum total size of a connection's identities
    constexpr std::size_t Overhead = 512;                     // bytes counted per identity in addition to its length
    const bool hashed = ctx.config.acceptsHashedAuth && request.scheme == tree::HashedAuthScheme;
    if (!hashed && request.scheme != "digest") return true;
    const std::string_view proof = request.credentials ? std::string_view(*request.credentials) : std::string_view();
    std::size_t capacity = MaxBytes;
    if (hashed) {
        const std::vector<tree::Acl> acl{{0, "digest", std::string(proof)}};
        if (!tree::resolveAcl(acl, {}, capacity)) return false;
    }
    const tree::Identity newIdentity{
        "digest", hashed ? std::string(proof) : tree::digestIdentity(proof, ctx.config.passwordHashAlgorithm)};
    if (std::find(c.identities.begin(), c.identities.end(), newIdentity) != c.identities.end()) return true;
    std::size_t bytes = Overhead + newIdentity.id.size();
    for (const tree::Identity& each : c.identities)
        bytes += Overhead + each.id.size();
    if (bytes > MaxBytes) return false;
    c.identities.push_back(newIdentity);
    m_cache.erase(c.id);
    const bool super = newIdentity.id == ctx.config.superDigest;
    if (super) c.identities.push_back({std::string(tree::SuperuserScheme), {}});
    const std::uint64_t identity =
        super ? tree::superuserHash() : tree::identityHash(newIdentity.scheme, newIdentity.id);
    ctx.emitEvent(trace::Authenticated{c.id, c.session, identity});
    return true;
}

bool AccessControl::permits(const ClientConnection& c, const tree::AclList& acl, tree::AclPermission perm,
                            StepContext& ctx) {
    constexpr std::size_t EntryCost = 16;
    if (ctx.config.validationOptions.skipAcl) return true;
    if (!tree::PermissionCache::isWorthCaching(acl, c.identities)) return tree::permits(acl, perm, c.identities);
    tree::PermissionCache& cached = m_cache[c.id];
    const std::size_t before = cached.entriesExamined();
    const bool permitted = cached.permits(acl, perm, c.identities);
    ctx.budget.charge((cached.entriesExamined() - before) * EntryCost);
    return permitted;
}

}  // namespace qs::replica
