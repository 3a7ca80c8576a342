// Access control: connection identities, permission checks and ACL validation. ACLs are not inherited by children, and
// an empty ACL permits everything.
// Source: ZooKeeper 3.8.6 ZooKeeperServer.checkACL, PrepRequestProcessor.fixupACL, DigestAuthenticationProvider,
// IPAuthenticationProvider; zookeeper-protocol.md 9.4.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/password_hash.h"
#include "engine/zookeeper/tree/txn.h"

namespace qs::tree {

enum class AclPermission : std::int32_t { Read = 1, Write = 2, Create = 4, Delete = 8, Admin = 16 };

/// An identity of a connection. Every connection has ("ip", address), and an `auth` request adds ("digest",
/// "user:hash"). Authenticating as the superuser also adds ("super", ""), which bypasses all ACLs.
struct Identity {
    std::string scheme;
    std::string id;
    bool operator==(const Identity&) const = default;
};
using Identities = std::vector<Identity>;

/// Returns the ACL that grants everyone read-only access.
const AclList& readOnlyAcl();

/// Returns the placeholder for an ACL that is not yet known. It permits nothing.
const AclList& unknownAcl();

inline constexpr std::string_view SuperuserScheme = "super";
/// The scheme of an `auth` request that contains "user:hash". This scheme is a Quorumscope extension. Only the
/// simulator accepts it, because anyone who can read an ACL could otherwise impersonate the listed users.
inline constexpr std::string_view HashedAuthScheme = "hashed";

bool permits(const AclList& acl, AclPermission perm, const Identities& identities);

/// Caches the results of permits() for one caller whose identities do not change. A long ACL is evaluated only once,
/// even if a request refers to its znode thousands of times.
class PermissionCache {
public:
    /// Whether evaluating the ACL directly costs more than caching the result.
    static bool isWorthCaching(const AclList& acl, const Identities& identities) {
        return acl->size() * identities.size() >= 32;
    }
    bool permits(const AclList& acl, AclPermission perm, const Identities& identities);
    /// Returns the number of entries examined so far in ACLs that are long enough to be cached. An index lookup counts
    /// as one entry.
    std::size_t entriesExamined() const { return m_entriesExamined; }

private:
    struct CacheEntry {
        AclList acl;  ///< Keeps the ACL alive, so that its address cannot be reused while it serves as a cache key.
        bool permitted = false;
    };
    void index(const Identities& identities);
    bool matchesCaller(const Acl& entry, const Identities& identities) const;

    std::map<std::pair<const std::vector<Acl>*, AclPermission>, CacheEntry> m_cache;
    // m_byId and m_addresses are built when the first long ACL is checked.
    std::vector<std::size_t> m_byId;         ///< indices of the caller's identities, sorted by ID and scheme
    std::vector<std::uint32_t> m_addresses;  ///< The IPv4 addresses among the caller's identities.
    std::size_t m_entriesExamined = 0;
};

/// The maximum number of bytes that expanding `auth` ACL entries into digest identities may produce in one transaction.
/// It equals the default transaction size limit.
inline constexpr std::size_t MaxAuthExpansionBytes = 2UZ << 20U;
/// Returns the size in bytes of the entries that one `auth` entry expands to, or 0 if there is no digest identity.
std::size_t authExpansionSize(const Identities& identities);

/// Returns the ACL to store, with duplicates removed and `auth` expanded to the caller's digest identities. Returns
/// nullopt (InvalidACL) if the list is empty, has an unknown scheme or an invalid ID, or uses `auth` without a digest
/// identity. The size of the expansion is deducted from `budget`. Exceeding the budget also returns nullopt; ZooKeeper
/// 3.8.6 has no such limit.
std::optional<std::vector<Acl>> resolveAcl(const std::vector<Acl>& acl, const Identities& identities,
                                           std::size_t& budget);

/// Converts "user:password" to the digest scheme ID "user:base64(hash(user:password))". Text without a colon is treated
/// as a user name. The protocol requires an unsalted hash, which identifies users but does not protect passwords well.
std::string digestIdentity(std::string_view userAndPassword, PasswordHashAlgorithm hash = PasswordHashAlgorithm::Sha1);

/// Returns the ACL as getACL shows it to a client without ADMIN permission, with each digest hash replaced by "x".
std::vector<Acl> maskDigests(const std::vector<Acl>& acl);

}  // namespace qs::tree
