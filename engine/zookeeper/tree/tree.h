// The znode tree and its sessions, as a pure state machine: apply(txn) -> outcome. It knows nothing about replication,
// encoding or watches. Copies share all unchanged data (PersistentMap), so a copy is a cheap checkpoint.
// Source: ZooKeeper 3.8.6 DataTree, DataNode, DigestCalculator; zookeeper-protocol.md 5.2, 5.3, 9.5, 9.12.
#pragma once

#include <cstdint>
#include <functional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/persistent_map.h"
#include "engine/base/result.h"
#include "engine/zookeeper/tree/quota.h"
#include "engine/zookeeper/tree/txn.h"

namespace qs::tree {

struct Znode {
    Data data;
    AclList acl;
    Zxid czxid;
    Zxid mzxid;
    Zxid pzxid;
    std::int64_t ctimeMs = 0;
    std::int64_t mtimeMs = 0;
    /// The persisted ephemeralOwner. It is the session ID for an ephemeral znode, ContainerEphemeralOwner for a
    /// container, and 0 for a persistent znode. For a TTL znode, it is the bitwise OR of TtlEphemeralOwnerMask and the
    /// TTL in ms.
    SessionId owner;
    std::int32_t version = 0;
    std::int32_t cversion = 0;  ///< The number of children ever created, as ZooKeeper persists it.
    std::int32_t aversion = 0;
    std::int32_t childCount = 0;
    /// The kind of znode, which always matches the kind encoded in `owner` (see kindOf()).
    ZnodeKind kind = ZnodeKind::Persistent;

    std::int64_t ttlMs() const;  ///< Returns the time to live. Requires: `kind` is ZnodeKind::Ttl.
};
inline constexpr std::uint64_t ContainerEphemeralOwner = 0x8000000000000000;
inline constexpr std::uint64_t TtlEphemeralOwnerMask = 0xff00000000000000;
/// Returns the znode kind that `owner` encodes. An owner whose high byte is 0xff denotes a TTL znode if `extendedTypes`
/// is enabled, and a session of server 255 otherwise. Server ID 255 is not allowed with extended types.
ZnodeKind kindOf(SessionId owner, bool extendedTypes);

/// A znode's Stat as clients see it. cversion counts both child creations and deletions, and ephemeralOwner is 0 for
/// containers and TTL znodes.
struct Stat {
    Zxid czxid;
    Zxid mzxid;
    std::int64_t ctimeMs = 0;
    std::int64_t mtimeMs = 0;
    std::int32_t version = 0;
    std::int32_t cversion = 0;
    std::int32_t aversion = 0;
    SessionId ephemeralOwner;
    std::int32_t dataLength = 0;
    std::int32_t numChildren = 0;
    Zxid pzxid;
};
Stat statOf(const Znode& node);
/// Returns a znode's contribution to the tree digest: the CRC-32 of its path, data and 60 bytes of stat
/// (zookeeper-protocol.md 5.2). Returns 0 for znodes under /zookeeper.
std::uint64_t digestOf(std::string_view path, const Znode& node);

enum class ChangeKind : std::uint8_t { Created, Deleted, DataChanged };
struct TreeChange {
    ChangeKind kind;
    std::string path;
    AclList acl;        ///< The znode's ACL. A watcher receives the event only if it has READ permission.
    AclList parentAcl;  ///< The parent's ACL, for child watches. Null for DataChanged.
};

/// The result of applying a transaction.
struct ApplyOutcome {
    ErrorCode code = ErrorCode::Ok;
    std::string path;                 ///< The affected path, or empty if there is not exactly one.
    Stat stat;                        ///< The Stat of `path` after a create, setData or setACL.
    std::vector<TreeChange> changes;  ///< The changes to the tree, in the order in which they trigger watches.
    /// One outcome per multi operation, including operations that were not applied. The `changes` of these outcomes are
    /// empty.
    std::vector<ApplyOutcome> partOutcomes;
};

/// Orders paths by (parent, name), so that siblings are adjacent. Supports transparent lookup with string_view.
struct PathLess {
    using is_transparent = void;
    /// Returns a negative value if a < b, 0 if they are equal, and a positive value otherwise.
    static int order(std::string_view a, std::string_view b);
    bool operator()(std::string_view a, std::string_view b) const { return order(a, b) < 0; }
};

/// Returns the parent path, such as "/a" for "/a/b". The parent of "/" is "/".
std::string_view parentPath(std::string_view path);
/// Returns the number of path components, such as 2 for "/a/b" and 0 for "/".
std::size_t pathDepth(std::string_view path);
/// Returns the ancestor at depth `levels`, or the path itself if it is not that deep.
std::string_view ancestorAtDepth(std::string_view path, std::size_t levels);
/// Returns the last path component, such as "b" for "/a/b". Returns an empty string for "/".
std::string_view baseName(std::string_view path);
/// Returns nullptr if the path starts with a slash and has no empty, . or .. components. Otherwise returns an error
/// message.
const char* validatePathStructure(std::string_view path);
/// Returns nullptr if the path is valid (zookeeper-protocol.md 9.10), or an error message otherwise.
const char* validatePath(std::string_view path);

/// Returns the cost of changing the znode at `path`, in work units. Changing a znode with a short path costs one unit.
inline std::size_t changeCost(std::string_view path) {
    return 1 + path.size() / 128;
}
/// Returns the cost of creating the znode at `path`, in work units. A quota stats znode has a high fixed cost, because
/// creating one requires scanning a subtree of unknown size.
inline std::size_t createCost(std::string_view path) {
    return isQuotaStatsPath(path) ? 1UZ << 20U : changeCost(path);
}

struct SessionInfo {
    std::int32_t timeoutMs = 0;
};

class Tree {
public:
    /// Creates the initial tree, with "/", /zookeeper, /zookeeper/quota and /zookeeper/config.
    Tree() : Tree(0) {}
    /// `firstSequence` is the number of the first sequential znode under "/", as if that many children had already been
    /// created.
    explicit Tree(std::int32_t firstSequence);
    /// Builds a tree from the contents of a snapshot.
    class Builder;
    /// Calls f(path, znode) for every znode, parents before their children.
    template <class F>
    void forEach(F&& f) const {
        m_nodes.forEach(f);
    }
    /// Like forEach(), but starts at the first znode not less than `path` and stops when f returns false.
    template <class F>
    void forEachFrom(std::string_view path, F&& f) const {
        m_nodes.forEachFrom(path, f);
    }

    /// Calls f(path, oldZnode, newZnode) for every znode that may differ from `before`. See
    /// PersistentMap::forEachDifference().
    template <class F>
    void forEachDifference(const Tree& before, F&& f) const {
        m_nodes.forEachDifference(before.m_nodes, f);
    }

    const Znode* find(std::string_view path) const { return m_nodes.find(path); }
    /// Returns the child names in path order, or an empty list if the znode does not exist.
    std::vector<std::string> children(std::string_view path) const;
    /// Calls f(name, znode) for each child in path order, starting at `from`, until f returns false.
    void forEachChild(std::string_view path, const std::function<bool(std::string_view, const Znode&)>& f,
                      std::string_view from = {}) const;
    /// Returns the number of znodes, including "/".
    std::size_t size() const { return m_nodes.size(); }
    /// Returns the total size of all paths and data, as reported by mntr's zk_approximate_data_size.
    std::int64_t approximateDataSize() const { return m_dataSize; }

    const PersistentMap<SessionId, SessionInfo>& sessions() const { return m_sessions; }
    /// Returns the paths of up to `limit` of the session's ephemeral znodes, in byte order.
    std::vector<std::string> ephemeralsOf(SessionId session, std::size_t limit = SIZE_MAX) const;
    /// Calls f(path) for the session's ephemeral znodes in byte order, starting at `from`, until f returns false.
    void forEachEphemeral(SessionId session, const std::string& from,
                          const std::function<bool(const std::string&)>& f) const;
    std::size_t ephemeralCount() const { return m_ephemerals.size(); }
    struct ExpiredZnodes {
        std::vector<std::string> paths;  ///< The paths of the expired znodes, sorted bytewise.
        std::string resumePath;          ///< Where to resume the scan, or empty if it is complete.
    };
    /// Returns the znodes that the leader should delete at Unix time `nowMs`: empty containers that once had a child,
    /// and childless TTL znodes whose TTL has elapsed since their mtime. Examines at most `limit` candidates, starting
    /// at `from`.
    ExpiredZnodes findExpired(std::int64_t nowMs, std::string_view from = {}, std::size_t limit = SIZE_MAX) const;
    /// Returns the number of descendants of `path`, or 0 if the znode does not exist.
    std::int32_t descendantCount(std::string_view path) const;
    struct PartialDescendantCount {
        std::int32_t znodeCount = 0;
        std::string resumePath;  ///< Where to resume counting, or empty if the count is complete.
    };
    /// An incremental version of descendantCount(). `from` is the previous result's `resumePath`, or empty to start.
    /// Calls shouldContinue(path) for each znode examined, and stops within a few znodes after that call returns false.
    PartialDescendantCount countDescendants(std::string_view path, std::string from,
                                            const std::function<bool(std::string_view)>& shouldContinue) const;

    /// Returns the nearest path at or above `path` that has a quota, or an empty string if there is none.
    std::string findQuotaRoot(std::string_view path) const;
    QuotaValues quotaLimits(std::string_view path) const;
    QuotaValues quotaUsage(std::string_view path) const;
    /// Returns a scratch copy for validating requests. For speed, the copy does not maintain the digest or data size,
    /// and does not compute the initial usage of new quotas.
    Tree scratchCopy() const;

    /// Returns the zxid of the last applied transaction, initially zero.
    Zxid lastZxid() const { return m_lastZxid; }
    /// Returns ZooKeeper's version 2 tree digest: the sum of the CRC-32s of all znodes not under /zookeeper. It is
    /// 1371985504 for Tree().
    std::uint64_t digest() const { return m_digest; }

    /// Stores the ensemble configuration in /zookeeper/config, with `version` as its mzxid and `nowMs` as its mtime.
    /// This is not a transaction; each server writes its own copy (zookeeper-protocol.md 9.17).
    void setConfigZnode(std::string text, Zxid version, std::int64_t nowMs);

    /// Applies a prepared transaction, whether or not it is committed. This is idempotent, as fuzzy snapshots require
    /// (zookeeper-protocol.md 9.12). Creating an existing znode or deleting a missing one changes at most the parent's
    /// cversion and pzxid and the znode's ACL.
    ApplyOutcome apply(const Txn& txn);
    /// Whether applying `txn` involves more than `budget` units of work that can be done incrementally (see
    /// changeCost()). Such work consists of applying multi operations, deleting a session's ephemeral znodes and
    /// computing the usage of a new quota.
    bool exceedsBudget(const Txn& txn, std::size_t budget) const;
    /// An incremental version of apply().
    class IncrementalApplier;

private:
    using Nodes = PersistentMap<std::string, Znode, PathLess>;
    struct Empty {};
    explicit Tree(Empty) {}

    /// The state of a partially applied transaction.
    struct Progress {
        std::size_t budgetLeft = SIZE_MAX;  ///< The work units that remain for the current call (see changeCost()).
        std::size_t applied = 0;  ///< The number of multi operations applied, or ephemeral znodes deleted, so far.
        bool failed = false;      ///< The result of MultiTxn::hasFailed(), cached when the multi starts to be applied.
        /// True once all changes are applied and only the usage of new quotas remains to be computed.
        bool isApplied = false;
        struct Usage {
            /// The paths of new quota stats znodes whose subtrees remain to be scanned. The transaction owns the
            /// strings.
            std::set<std::string_view> stats;
            /// The path at which the current subtree scan resumes, or empty if the scan has not started.
            std::string next;
            std::int64_t znodes = 0;  ///< descendants counted so far
            std::int64_t bytes = 0;   ///< total data size of the descendants counted so far
        } usage;

        void spend(std::string_view path) { budgetLeft -= std::min(budgetLeft, changeCost(path)); }
    };
    /// Applies part of `txn`, within the budget in `progress`. Returns true when it has finished, as do multi(),
    /// closeSession() and countUsages().
    bool apply(const Txn& txn, Progress& progress, ApplyOutcome& out);
    /// Returns a znode's contribution to approximateDataSize().
    static std::int64_t sizeOf(std::string_view path, const Znode& node);
    /// Adds a znode. Requires: `path` does not exist.
    void put(std::string_view path, Znode node);
    void index(std::string_view path, const Znode& node);
    void unindex(std::string_view path, const Znode& node);
    void updateQuotaUsage(std::string_view path, std::int64_t znodes, std::int64_t bytes);
    void updateQuotaIndex(std::string_view path);
    bool countUsages(Progress& progress);
    /// Calls f(path, znode) for the descendants of `path`, starting at `from` if it is not empty. Returns the path for
    /// which f returned false, or an empty string if the traversal completed.
    std::string forEachDescendant(std::string_view path, const std::string& from,
                                  const std::function<bool(std::string_view, const Znode&)>& f) const;
    /// Calls f(Znode&) to modify the znode at `path`, and updates the digest and data size. Returns false if the znode
    /// does not exist.
    template <class F>
    bool change(std::string_view path, F&& f) {
        Znode* node = m_nodes.findForWrite(path);
        if (!node) return false;
        account(path, *node, -1);
        f(*node);
        account(path, *node, +1);
        return true;
    }
    /// Adds the znode to the digest and data size if `sign` is +1, or subtracts it if `sign` is -1.
    void account(std::string_view path, const Znode& node, int sign);
    void create(const Txn& txn, const CreateTxn& body, ApplyOutcome& out);
    void remove(const Txn& txn, const std::string& path, ApplyOutcome& out);
    void setData(const Txn& txn, const SetDataTxn& body, ApplyOutcome& out);
    void setAcl(const SetAclTxn& body, ApplyOutcome& out);
    bool multi(const Txn& txn, const MultiTxn& body, Progress& progress, ApplyOutcome& out);
    bool closeSession(const Txn& txn, const CloseSessionTxn& body, Progress& progress, ApplyOutcome& out);

    Nodes m_nodes;
    PersistentMap<SessionId, SessionInfo> m_sessions;
    PersistentMap<std::pair<SessionId, std::string>, bool> m_ephemerals;  ///< every ephemeral, by owner
    PersistentMap<std::string, bool> m_expirable;                         ///< every container and TTL znode
    PersistentMap<std::string, bool> m_quotas;                            ///< paths that have a quota
    std::size_t m_quotaLevels = 0;  ///< an upper bound on the depth of the paths in m_quotas
    /// True for a copy made by scratchCopy(), which does not maintain the digest or data size.
    bool m_isScratch = false;
    Zxid m_lastZxid;
    std::uint64_t m_digest = 0;
    std::int64_t m_dataSize = 0;
};

/// Applies a transaction in steps to a private copy of the tree, so that a partially applied transaction is never
/// visible.
class Tree::IncrementalApplier {
public:
    IncrementalApplier(Tree before, TxnPtr txn) : m_tree(std::move(before)), m_txn(std::move(txn)) {}
    /// Performs about `budget` units of work (see changeCost()). Returns isDone().
    bool advance(std::size_t budget);
    bool isDone() const { return m_isDone; }
    const TxnPtr& txn() const { return m_txn; }
    /// Completes the remaining work, replaces `tree` with the result, and returns the outcome.
    ApplyOutcome finish(Tree& tree) &&;

private:
    Tree m_tree;
    TxnPtr m_txn;
    ApplyOutcome m_outcome;
    Progress m_progress;
    bool m_isDone = false;
};

class Tree::Builder {
public:
    /// Adds a znode, ignoring its childCount. Adding znodes in Tree::forEach() order is fastest.
    void add(std::string_view path, Znode node);
    void addSession(SessionId id, SessionInfo info) { m_tree.m_sessions.insertOrAssign(id, info); }
    /// Fails if a path was added twice, or if the root or a znode's parent is missing.
    Result<Tree> build(Zxid lastZxid) &&;

private:
    Tree m_tree{Empty{}};
    Nodes::Builder m_nodes;
    std::vector<std::string> m_limits;  ///< paths that end with QuotaLimitsSuffix
};

}  // namespace qs::tree
