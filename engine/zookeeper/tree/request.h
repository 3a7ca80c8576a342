// Write requests, and the leader's validation that turns a request into a transaction.
// Source: ZooKeeper 3.8.6 PrepRequestProcessor; order of checks in zookeeper-protocol.md 9.3. Departs: the flags alone
// decide the kind of a new znode (in 3.8, a `create` with the container flag makes a plain znode); MaxPathBytes and
// MaxNewQuotas are limits that 3.8 does not have.
#pragma once

#include <cstdint>
#include <string>
#include <variant>

#include "engine/zookeeper/tree/acl.h"
#include "engine/zookeeper/tree/tree.h"

namespace qs::tree {

/// Flags of a create request, as clients send them.
enum class CreateMode : std::int32_t {
    Persistent = 0,
    Ephemeral = 1,
    PersistentSequential = 2,
    EphemeralSequential = 3,
    Container = 4,
    PersistentTtl = 5,
    PersistentSequentialTtl = 6,
};

/// Opcode of a create request. It decides the layout of request and reply, but not the kind of znode.
enum class CreateForm : std::uint8_t { Create, Create2, CreateContainer, CreateTtl };

struct CreateRequest {
    std::string path;
    Data data;
    std::vector<Acl> acl;    ///< an empty list is refused with InvalidAcl
    std::int32_t flags = 0;  ///< a CreateMode; any other value is refused with BadArguments
    CreateForm form = CreateForm::Create;
    std::int64_t ttlMs = -1;  ///< 1 to MaxTtlMs for a TTL znode, -1 for any other
};
struct DeleteRequest {
    std::string path;
    std::int32_t version = -1;  ///< required version; -1: any
};
struct SetDataRequest {
    std::string path;
    Data data;
    std::int32_t version = -1;
};
struct SetAclRequest {
    std::string path;
    std::vector<Acl> acl;
    std::int32_t version = -1;  ///< required aversion; -1: any
};
/// Version check, a part of a multi only.
struct CheckRequest {
    std::string path;
    std::int32_t version = -1;
};
struct MultiRequest {
    using Part = std::variant<CreateRequest, DeleteRequest, SetDataRequest, CheckRequest>;
    std::vector<Part> parts;  ///< may be empty
};
/// The leader's own request to remove an empty container or an expired TTL znode. It is refused for a znode that has
/// children or is of another kind; the ttl is not checked again.
struct DeleteContainerRequest {
    std::string path;
};
struct CreateSessionRequest {
    std::int32_t timeoutMs = 0;
};
struct CloseSessionRequest {};
/// Change of the ensemble's servers: `joining` and `leaving` name the servers that change, or `newMembers` names all
/// servers. `joining` and `newMembers` contain server lines (zookeeper-protocol.md 4.4), `leaving` contains server ids.
/// Commas separate the entries; in `newMembers`, newlines do so too.
struct ReconfigRequest {
    Data joining;
    Data leaving;
    Data newMembers;                ///< unless null, it replaces `joining` and `leaving`
    std::int64_t fromVersion = -1;  ///< required version of the present configuration; -1: any
};
/// A write that was refused before validation: its bytes cannot be read (MarshallingError), or it is a client's
/// deleteContainer (BadArguments). It still becomes an error transaction, as in ZooKeeper (zookeeper-protocol.md 9.2).
struct RejectedRequest {
    ErrorCode code = ErrorCode::MarshallingError;
};
using WriteRequest =
    std::variant<CreateRequest, DeleteRequest, SetDataRequest, SetAclRequest, MultiRequest, DeleteContainerRequest,
                 CreateSessionRequest, CloseSessionRequest, RejectedRequest, ReconfigRequest>;

/// Limit for the path of a new znode, in bytes. Every lookup that passes a znode reads its path, and a write copies it.
inline constexpr std::size_t MaxPathBytes = std::size_t{16} << 10U;
/// Limit for the stats znodes of quotas that one multi creates. Every server counts a whole subtree for each.
inline constexpr std::size_t MaxNewQuotas = 16;

/// Sender of a request.
struct Caller {
    SessionId session;  ///< no session: the leader itself
    Identities identities;
};
/// Settings of the server that affect validation.
struct ValidationOptions {
    bool extendedTypes = true;  ///< TTL znodes are allowed (ZooKeeper's extendedTypesEnabled, off by default there)
    bool enforceQuota = false;  ///< hard quota limits refuse writes (enforceQuota)
    bool skipAcl = false;       ///< no ACL refuses an access (skipACL)
};

/// Validates a write and resolves it to a transaction: sequence suffix, new versions, expanded ACL, ephemerals to
/// delete. `tree` is the committed tree plus all outstanding transactions. A refused write becomes an ErrorTxn, a
/// refused multi a MultiTxn with ErrorTxns. A write to a znode by a session that `tree` does not know is refused with
/// SessionExpired. A ReconfigRequest is always refused with ReconfigDisabled: if reconfiguration is enabled,
/// node::prepareReconfig() handles it instead.
TxnBody prepare(const Tree& tree, const Caller& caller, const WriteRequest& request,
                const ValidationOptions& rules = {});

/// Does the same as prepare() for a multi, in several calls.
class MultiPreparation {
public:
    /// State that the parts of a multi share.
    struct SharedState {
        PermissionCache permissions;
        std::size_t authBudget = MaxAuthExpansionBytes;
        std::size_t newQuotas = 0;  ///< number of stats znodes that the parts create
    };

    explicit MultiPreparation(const Tree& tree) : m_scratch(tree.scratchCopy()) {}
    /// Validates more parts, for about `changes` changes (see changeCost()). Returns the transaction after the last
    /// one. Requires: all other arguments are the same in each call.
    std::optional<TxnBody> advance(const Caller& caller, const MultiRequest& request, const ValidationOptions& rules,
                                   std::size_t budget);

private:
    Tree m_scratch;  ///< the tree with the parts so far applied
    SharedState m_shared;
    MultiTxn m_txn;
    bool m_failed = false;
};

/// Estimates in bytes what a write costs the servers besides its own length: the parts of a multi, the entries that
/// `auth` stands for, and the counting for a new quota. Any server can tell, because it needs no tree.
std::size_t estimateExtraCost(const WriteRequest& request, const Identities& identities);

}  // namespace qs::tree
