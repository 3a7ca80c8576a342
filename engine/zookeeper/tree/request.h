// Write requests, and the leader's validation that turns a request into a transaction.
// Source: ZooKeeper 3.8.6 PrepRequestProcessor; see zookeeper-protocol.md 9.3 for the order of checks. Here, only the
// flags determine the kind of a new znode, whereas in 3.8 a `create` with the container flag makes a regular znode.
// MaxPathBytes and MaxNewQuotasPerMulti are additional limits.
#pragma once

#include <cstdint>
#include <string>
#include <variant>

#include "engine/base/special_members.h"
#include "engine/zookeeper/tree/acl.h"
#include "engine/zookeeper/tree/tree.h"

namespace qs::tree {

/// The flags of a create request, with their wire values.
enum class CreateMode : std::int32_t {
    Persistent = 0,
    Ephemeral = 1,
    PersistentSequential = 2,
    EphemeralSequential = 3,
    Container = 4,
    PersistentTtl = 5,
    PersistentSequentialTtl = 6,
};

/// The opcode of a create request. It determines the request and reply layout, but not the kind of znode.
enum class CreateOpcode : std::uint8_t { Create, Create2, CreateContainer, CreateTtl };

struct CreateRequest {
    std::string path;
    Data data;
    std::vector<Acl> acl;    ///< An empty list is rejected with InvalidAcl.
    std::int32_t flags = 0;  ///< A CreateMode. Other values are rejected with BadArguments.
    CreateOpcode createOpcode = CreateOpcode::Create;
    std::int64_t ttlMs = -1;  ///< From 1 to MaxTtlMs for a TTL znode, and -1 otherwise.
};
struct DeleteRequest {
    std::string path;
    std::int32_t version = -1;  ///< The expected version, or -1 for any.
};
struct SetDataRequest {
    std::string path;
    Data data;
    std::int32_t version = -1;
};
struct SetAclRequest {
    std::string path;
    std::vector<Acl> acl;
    std::int32_t version = -1;  ///< The expected ACL version, or -1 for any.
};
/// A version check. Valid only inside a multi.
struct CheckRequest {
    std::string path;
    std::int32_t version = -1;
};
struct MultiRequest {
    using Part = std::variant<CreateRequest, DeleteRequest, SetDataRequest, CheckRequest>;
    std::vector<Part> parts;  ///< The operations of the multi. The list may be empty.
};
/// The leader's internal request to delete an empty container or an expired TTL znode. The request is rejected if the
/// znode has children or is neither a container nor a TTL znode. The TTL is not rechecked.
struct DeleteContainerRequest {
    std::string path;
};
struct CreateSessionRequest {
    std::int32_t timeoutMs = 0;
};
struct CloseSessionRequest {};
/// A membership change, either incremental (`joining` and `leaving`) or complete (`newMembers`). `joining` and
/// `newMembers` contain server lines (zookeeper-protocol.md 4.4), and `leaving` contains server IDs. Entries are
/// separated by commas, or in `newMembers` also by newlines.
struct ReconfigRequest {
    Data joining;
    Data leaving;
    Data newMembers;                ///< If not null, overrides `joining` and `leaving`.
    std::int64_t fromVersion = -1;  ///< The expected configuration version, or -1 for any.
};
/// A write that was rejected before validation, because it is malformed (MarshallingError) or is a deleteContainer from
/// a client (BadArguments). As in ZooKeeper, it still becomes an error transaction (zookeeper-protocol.md 9.2).
struct RejectedRequest {
    ErrorCode code = ErrorCode::MarshallingError;
};
struct WriteRequest
    : std::variant<CreateRequest, DeleteRequest, SetDataRequest, SetAclRequest, MultiRequest, DeleteContainerRequest,
                   CreateSessionRequest, CloseSessionRequest, RejectedRequest, ReconfigRequest> {
    using variant::variant;
    QS_DECLARE_SPECIAL_MEMBERS(WriteRequest);
};

/// The maximum path length of a new znode, in bytes. Long paths are expensive, because every lookup compares paths and
/// every write copies them.
inline constexpr std::size_t MaxPathBytes = 16UZ << 10U;
/// The maximum number of quota stats znodes that one multi may create. Each new stats znode makes every server scan a
/// subtree.
inline constexpr std::size_t MaxNewQuotasPerMulti = 16;

/// The sender of a request.
struct Caller {
    SessionId session;  ///< 0 for the leader's internal requests.
    Identities identities;
};
/// Server settings that affect validation.
struct ValidationOptions {
    bool extendedTypes = true;  ///< Allow TTL znodes (extendedTypesEnabled, which ZooKeeper disables by default).
    bool enforceQuota = false;  ///< Reject writes that exceed a hard quota limit (enforceQuota).
    bool skipAcl = false;       ///< Skip all ACL checks (skipACL).
    bool operator==(const ValidationOptions&) const = default;
};

/// Validates a write and converts it to a transaction, resolving the sequence suffix, new versions, expanded ACL and
/// ephemerals to delete. `tree` is the committed tree with all outstanding transactions applied.
///
/// A rejected write becomes an ErrorTxn, and a rejected multi becomes a MultiTxn that contains ErrorTxns. A znode write
/// from an unknown session fails with SessionExpired. A ReconfigRequest always fails with ReconfigDisabled; when
/// reconfiguration is enabled, replica::prepareReconfig() handles it instead.
TxnBody prepareTxn(const Tree& tree, const Caller& caller, const WriteRequest& request,
                   const ValidationOptions& rules = {});

/// An incremental version of prepareTxn() for a multi.
class IncrementalMultiPreparer {
public:
    /// State shared by all operations of a multi.
    struct SharedState {
        PermissionCache permissions;
        std::size_t authExpansionBudget = MaxAuthExpansionBytes;
        std::size_t newQuotaCount = 0;  ///< The number of quota stats znodes created so far.
    };

    explicit IncrementalMultiPreparer(const Tree& tree) : m_scratch(tree.scratchCopy()) {}
    /// Validates more operations, spending about `budget` units of work (see changeCost()). Returns the transaction
    /// after the last operation, and nullopt before that. Requires: the other arguments are the same in every call.
    std::optional<TxnBody> advance(const Caller& caller, const MultiRequest& request, const ValidationOptions& rules,
                                   std::size_t budget);

private:
    Tree m_scratch;  ///< The tree with the validated operations applied.
    SharedState m_shared;
    MultiTxn m_txn;
    bool m_failed = false;
};

/// Estimates the cost of a write beyond its encoded size, in bytes. The estimate covers multi operations, the expansion
/// of `auth` ACL entries and the subtree scan for a new quota. It does not depend on the tree, so any server can
/// compute it.
std::size_t estimateExtraCost(const WriteRequest& request, const Identities& identities);

}  // namespace qs::tree
