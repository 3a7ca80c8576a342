// Access control: the identities of a connection, what an ACL permits them, and which ACLs a znode may be given.
// Source: ZooKeeper 3.8.6 ZooKeeperServer.checkACL, PrepRequestProcessor.fixupACL, DigestAuthenticationProvider,
// IPAuthenticationProvider; zookeeper-protocol.md 9.4. An ACL does not apply to children, and an empty ACL permits
// everything.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/password_hash.h"
#include "engine/zookeeper/tree/txn.h"

namespace qs::tree {

enum class Perm : std::int32_t { Read = 1, Write = 2, Create = 4, Delete = 8, Admin = 16 };

/// One identity of a connection. Every connection has ("ip", address). An `auth` request adds ("digest", "user:hash").
/// An `auth` request of the superuser, who may do everything, also adds ("super", "").
struct Identity {
    std::string scheme;
    std::string id;
    bool operator==(const Identity&) const = default;
};
using Identities = std::vector<Identity>;

/// The ACL that lets everyone read, and do nothing else.
const AclList& readOnlyAcl();

/// The ACL of a znode whose own ACL is not known yet. It permits nothing.
const AclList& unknownAcl();

inline constexpr std::string_view SuperScheme = "super";
/// Scheme of an `auth` request that holds "user:hash". ZooKeeper does not know it, and only a Lab takes it: whoever may
/// read an ACL there could be anybody whom it names.
inline constexpr std::string_view HashedScheme = "hashed";

bool permits(const AclList& acl, Perm perm, const Identities& identities);

/// Remembers the answers of permits() for one caller, whose identities stay the same. A long list is asked once,
/// although a request can name its znode thousands of times.
class PermissionCache {
public:
    /// Whether comparing each entry with each identity takes longer than remembering.
    static bool isWorthCaching(const AclList& acl, const Identities& identities) {
        return acl->size() * identities.size() >= 32;
    }
    bool permits(const AclList& acl, Perm perm, const Identities& identities);
    /// Number of entries of long lists that were looked at; a search in an index counts as one.
    std::size_t entriesExamined() const { return m_entriesExamined; }

private:
    struct CacheEntry {
        AclList acl;  ///< keeps the address of the entries taken
        bool permitted = false;
    };
    void index(const Identities& identities);
    bool matchesCaller(const Acl& entry, const Identities& identities) const;

    std::map<std::pair<const std::vector<Acl>*, Perm>, CacheEntry> m_cache;
    // These two are filled for the first long list.
    std::vector<std::size_t> m_byId;         ///< positions of the caller's identities, sorted by id and scheme
    std::vector<std::uint32_t> m_addresses;  ///< IPv4 addresses among these identities
    std::size_t m_entriesExamined = 0;
};

/// Bytes of all entries by which a transaction may replace `auth`: as many as a transaction of the usual size has.
inline constexpr std::size_t MaxAuthExpansionBytes = std::size_t{2} << 20U;
/// Bytes of the entries that stand for one `auth` entry of this caller; 0 without a digest identity.
std::size_t authExpansionSize(const Identities& identities);

/// The ACL as a znode stores it: without duplicates, and with `auth` replaced by the caller's digest identities.
/// Returns nullopt, for which ZooKeeper answers InvalidACL, if the list is empty or an entry is invalid: an unknown
/// scheme, an id that the scheme does not allow, or `auth` from a caller without a digest identity. Departs from 3.8.6:
/// also if the entries for `auth` take more than `room` bytes, from which they are taken.
std::optional<std::vector<Acl>> resolveAcl(const std::vector<Acl>& acl, const Identities& identities,
                                           std::size_t& budget);

/// "user:password" -> "user:base64(hash(user:password))", the id of the digest scheme. A text without a colon is a user
/// name. The hash has no salt, as the protocol wants it: good for telling users apart, not for keeping secrets.
std::string digestIdentity(std::string_view userAndPassword, PasswordHash hash = PasswordHash::Sha1);

/// The ACL as getACL shows it to a client without ADMIN on the znode: the hash in each digest id becomes "x".
std::vector<Acl> maskDigests(const std::vector<Acl>& acl);

}  // namespace qs::tree
