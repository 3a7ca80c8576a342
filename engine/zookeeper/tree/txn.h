// Transactions as prepared by the leader. Replicas apply them without revalidation.
// Source: ZooKeeper 3.8 zookeeper.jute (TxnHeader, CreateTxn and others); zookeeper-protocol.md 5.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "engine/base/ids.h"
#include "engine/base/shared.h"
#include "engine/base/special_members.h"
#include "engine/zookeeper/tree/data.h"

namespace qs::tree {

/// Error codes as clients receive them (KeeperException.Code).
enum class ErrorCode : std::int32_t {
    Ok = 0,
    SystemError = -1,
    RuntimeInconsistency = -2,  ///< Reported for the operations of a multi that follow the failed operation.
    DataInconsistency = -3,
    MarshallingError = -5,
    Unimplemented = -6,
    BadArguments = -8,
    UnknownSession = -12,
    NewConfigNoQuorum = -13,
    ReconfigInProgress = -14,
    ApiError = -100,
    NoNode = -101,
    NoAuth = -102,
    BadVersion = -103,
    NoChildrenForEphemerals = -108,
    NodeExists = -110,
    NotEmpty = -111,
    SessionExpired = -112,
    InvalidCallback = -113,
    InvalidAcl = -114,
    AuthFailed = -115,
    SessionMoved = -118,
    NotReadOnly = -119,  ///< a write or a sync was sent to a read-only server
    EphemeralOnLocalSession = -120,
    NoWatcher = -121,
    RequestTimeout = -122,
    ReconfigDisabled = -123,
    SessionClosedRequireSaslAuth = -124,
    QuotaExceeded = -125,
    Throttled = -127,
};
/// Returns a name such as "NoNode", or "error -77" for an unknown code.
std::string toString(ErrorCode code);
/// The inverse of toString() for named codes. "ok" maps to ErrorCode::Ok.
std::optional<ErrorCode> parseErrorCode(std::string_view name);

struct Acl {
    std::int32_t perms = 0;  ///< A bit mask of AclPermission values (acl.h).
    std::string scheme;
    std::string id;
    bool operator==(const Acl&) const = default;
};
inline constexpr std::int32_t AllPermissions = 31;
/// The entries of an ACL. Long ACLs are indexed, so that a permission check need not scan every entry (acl.cpp).
struct AclEntries : std::vector<Acl> {
    explicit AclEntries(std::vector<Acl> entries);
    /// A sorted lookup index with one element per non-redundant ACL entry. The high 32 bits hold a hash of the entry's
    /// identity or network, and the low 32 bits hold the entry's position. Empty for a short ACL.
    std::vector<std::uint64_t> index;
};
using AclList = Shared<AclEntries>;     ///< shared between znodes; never null in a znode
const AclList& openAcl();               ///< Returns the ACL that grants all permissions to world:anyone.
AclList makeAcl(std::vector<Acl> acl);  ///< Returns the shared openAcl() if the entries match it.

enum class ZnodeKind : std::uint8_t { Persistent, Ephemeral, Container, Ttl };

struct CreateTxn {
    std::string path;  ///< Includes the sequence suffix of a sequential znode.
    Data data;
    AclList acl;  ///< `auth` entries are already expanded to the client's identities.
    ZnodeKind kind = ZnodeKind::Persistent;
    /// The parent's persisted cversion after this create. The sentinel IncrementCversion means the parent's current
    /// cversion plus 1.
    std::int32_t parentCversion = 0;
    static constexpr std::int32_t IncrementCversion = -1;
    std::int64_t ttlMs = 0;  ///< From 1 to MaxTtlMs for a TTL znode, and 0 otherwise.
};
inline constexpr std::int64_t MaxTtlMs = (std::int64_t{1} << 40) - 1;
struct DeleteTxn {
    std::string path;
    bool isAutomaticCleanup = false;  ///< True if the leader is deleting an empty container or an expired TTL znode.
};
struct SetDataTxn {
    std::string path;
    Data data;
    std::int32_t version = 0;  ///< the new version
};
struct SetAclTxn {
    std::string path;
    AclList acl;
    std::int32_t version = 0;  ///< The znode's new ACL version (aversion).
};
/// A version check inside a multi. The leader has already verified it, so applying it has no effect.
struct CheckTxn {
    std::string path;
    std::int32_t version = 0;  ///< The matched version plus 1, as in ZooKeeper.
};
struct CreateSessionTxn {
    std::int32_t timeoutMs = 0;
};
struct CloseSessionTxn {
    /// The ephemerals to delete. Tree::apply() also deletes any others that the session owns.
    std::vector<std::string> paths;
};
/// Replaces the ensemble configuration. It is encoded like a SetDataTxn on ConfigZnodePath, but with a distinct type.
struct ReconfigTxn {
    Data configText;  ///< configuration text (zookeeper-protocol.md 4.4); its version is this transaction's zxid
    SetDataTxn asSetData() const;
};
inline constexpr std::string_view ConfigZnodePath = "/zookeeper/config";
/// A write that failed validation; it consumes a zxid and changes nothing.
struct ErrorTxn {
    ErrorCode code = ErrorCode::Ok;
};
using TxnPart = std::variant<CreateTxn, DeleteTxn, SetDataTxn, CheckTxn, ErrorTxn>;
/// Several operations that are applied atomically under one zxid. If any part is an ErrorTxn, no part is applied. In
/// that case, the parts before the failed one keep their type, the failed part holds its error code, and later parts
/// hold RuntimeInconsistency.
struct MultiTxn {
    std::vector<TxnPart> parts;
    bool hasFailed() const;
};
struct TxnBody : std::variant<CreateTxn, DeleteTxn, SetDataTxn, SetAclTxn, MultiTxn, CreateSessionTxn, CloseSessionTxn,
                              ErrorTxn, ReconfigTxn> {
    using variant::variant;
    QS_DECLARE_SPECIAL_MEMBERS(TxnBody);
};
/// Converts a multi operation to a transaction body. Requires: `part` is not a CheckTxn.
TxnBody bodyOf(TxnPart part);

struct Txn {
    SessionId session;
    /// The client request's xid, or 0 for createSession and the leader's internal requests.
    std::int32_t cxid = 0;
    Zxid zxid;
    std::int64_t timeMs = 0;  ///< Unix time according to the leader's clock.
    TxnBody body;
    /// The leader's tree digest after this transaction, or 0 if absent, as in an ErrorTxn.
    std::uint64_t treeDigest = 0;
};
using TxnPtr = std::shared_ptr<const Txn>;

/// Hashes all fields. This distinguishes two transactions that were given the same zxid in a faulty run.
std::uint64_t contentHash(const Txn& txn);
/// Returns the heap memory that the body uses, in bytes.
std::size_t heapSize(const TxnBody& body);

/// Returns the type name: "create", "delete", "setData", "setACL", "multi", "createSession", "closeSession", "error" or
/// "reconfig".
std::string_view txnTypeName(const TxnBody& body);
/// Returns the path that the transaction changes, or an empty string for multi, error and session transactions.
std::string_view pathOf(const TxnBody& body);
/// Returns the data that a create or setData writes, or null for other transactions.
Data dataOf(const TxnBody& body);
/// Returns all paths that the transaction changes, including those of multi operations and of ephemerals deleted with
/// their session.
std::vector<std::string_view> pathsOf(const TxnBody& body);
/// Whether the transaction changes a znode that matches `pattern` (path_pattern.h).
bool affectsPath(const TxnBody& body, std::string_view pattern);

}  // namespace qs::tree
