// Transactions as the leader has prepared them; replicas apply them without validating them again.
// Source: ZooKeeper 3.8 zookeeper.jute (TxnHeader, CreateTxn ...); zookeeper-protocol.md 5.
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
#include "engine/zookeeper/tree/data.h"

namespace qs::tree {

/// Error codes as clients receive them (KeeperException.Code).
enum class ErrorCode : std::int32_t {
    Ok = 0,
    SystemError = -1,
    RuntimeInconsistency = -2,  ///< code of the parts of a multi after the failed part
    MarshallingError = -5,
    Unimplemented = -6,
    BadArguments = -8,
    NewConfigNoQuorum = -13,
    ReconfigInProgress = -14,
    NoNode = -101,
    NoAuth = -102,
    BadVersion = -103,
    NoChildrenForEphemerals = -108,
    NodeExists = -110,
    NotEmpty = -111,
    SessionExpired = -112,
    InvalidAcl = -114,
    AuthFailed = -115,
    SessionMoved = -118,
    NotReadOnly = -119,  ///< a write or a sync was sent to a read-only server
    NoWatcher = -121,
    ReconfigDisabled = -123,
    QuotaExceeded = -125,
};
/// "NoNode" and so on; "error -77" for a code this build does not name.
std::string toString(ErrorCode code);
/// Inverse of toString() for codes with a name; "ok" is ErrorCode::Ok.
std::optional<ErrorCode> parseErrorCode(std::string_view name);

struct Acl {
    std::int32_t perms = 0;  ///< bits of Perm, acl.h
    std::string scheme;
    std::string id;
    bool operator==(const Acl&) const = default;
};
inline constexpr std::int32_t AllPerms = 31;
/// The entries of an ACL. A long list has an index, so that a check need not look at all of them (acl.cpp).
struct AclEntries : std::vector<Acl> {
    explicit AclEntries(std::vector<Acl> entries);
    /// For each entry that matters a hash of the identity or network that it names in the upper 32 bits, and its
    /// position in the lower ones. Sorted. A short list has none.
    std::vector<std::uint64_t> index;
};
using AclList = Shared<AclEntries>;     ///< shared between znodes; never null in a znode
const AclList& openAcl();               ///< world:anyone, all permissions
AclList makeAcl(std::vector<Acl> acl);  ///< list of these entries; for those of openAcl(), openAcl() itself

enum class ZnodeKind : std::uint8_t { Persistent, Ephemeral, Container, Ttl };

struct CreateTxn {
    std::string path;  ///< with the sequence suffix of a sequential znode
    Data data;
    AclList acl;  ///< entries of the scheme `auth` are already replaced by the client's identities
    ZnodeKind kind = ZnodeKind::Persistent;
    /// Parent's persisted cversion after this create; IncrementCversion: one more than before.
    std::int32_t parentCversion = 0;
    static constexpr std::int32_t IncrementCversion = -1;
    std::int64_t ttlMs = 0;  ///< ttl of a TTL znode, 1 to MaxTtlMs; 0 for other kinds
};
inline constexpr std::int64_t MaxTtlMs = (std::int64_t{1} << 40) - 1;
struct DeleteTxn {
    std::string path;
    bool container = false;  ///< true: the leader removes an empty container or an expired TTL znode
};
struct SetDataTxn {
    std::string path;
    Data data;
    std::int32_t version = 0;  ///< the new version
};
struct SetAclTxn {
    std::string path;
    AclList acl;
    std::int32_t version = 0;  ///< the new aversion
};
/// Version check, a part of a multi only. The leader found it true, so applying it changes nothing.
struct CheckTxn {
    std::string path;
    std::int32_t version = 0;  ///< the version found plus 1, as ZooKeeper writes it
};
struct CreateSessionTxn {
    std::int32_t timeoutMs = 0;
};
struct CloseSessionTxn {
    std::vector<std::string> paths;  ///< ephemerals to delete; Tree::apply() also deletes any others of the session
};
/// Replaces the configuration of the ensemble. On the wire and on disk it has the layout of a SetDataTxn on ConfigPath,
/// with a type of its own.
struct ReconfigTxn {
    Data text;  ///< configuration text (zookeeper-protocol.md 4.4); its version is this transaction's zxid
    SetDataTxn asSetData() const;
};
inline constexpr std::string_view ConfigPath = "/zookeeper/config";
/// A write that failed validation; it consumes a zxid and changes nothing.
struct ErrorTxn {
    ErrorCode code = ErrorCode::Ok;
};
using TxnPart = std::variant<CreateTxn, DeleteTxn, SetDataTxn, CheckTxn, ErrorTxn>;
/// Several operations under one zxid: all are applied or none. An ErrorTxn among the parts means that none is applied;
/// then the parts before the failed one keep their kind, the failed one has its own code, and those after it have
/// RuntimeInconsistency.
struct MultiTxn {
    std::vector<TxnPart> parts;
    bool failed() const;
};
using TxnBody = std::variant<CreateTxn, DeleteTxn, SetDataTxn, SetAclTxn, MultiTxn, CreateSessionTxn, CloseSessionTxn,
                             ErrorTxn, ReconfigTxn>;
TxnBody bodyOf(TxnPart part);  ///< Requires: not a CheckTxn

struct Txn {
    SessionId session;
    std::int32_t cxid = 0;  ///< xid of the client's request; 0 for createSession and if the leader itself began it
    Zxid zxid;
    std::int64_t timeMs = 0;  ///< milliseconds since 1970 by the leader's clock
    TxnBody body;
    std::uint64_t treeDigest = 0;  ///< digest of the leader's tree after this transaction; 0: none, as in an ErrorTxn
};
using TxnPtr = std::shared_ptr<const Txn>;

/// Hash over every field. It tells apart two transactions that got the same zxid in a faulty run.
std::uint64_t contentHash(const Txn& txn);
/// Bytes of memory that the body holds outside its own fields.
std::size_t heapSize(const TxnBody& body);

/// Name of the kind: "create", "delete", "setData", "setACL", "multi", "createSession", "closeSession", "error",
/// "reconfig".
std::string_view kindName(const TxnBody& body);
/// Path of the znode that the transaction changes; empty for a multi, an error, and the start or end of a session.
std::string_view pathOf(const TxnBody& body);
/// Data that a create or a setData gives the znode; null for any other transaction.
Data dataOf(const TxnBody& body);
/// Paths of all znodes that the transaction changes, also by the parts of a multi, and the ephemerals that end with
/// their session. Empty if it changes none.
std::vector<std::string_view> pathsOf(const TxnBody& body);
/// Whether the transaction changes a znode that the pattern names (path_pattern.h).
bool affectsPath(const TxnBody& body, std::string_view pattern);

}  // namespace qs::tree
