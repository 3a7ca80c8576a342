// The znode tree with its sessions: a pure state machine, apply(txn) -> outcome. No protocol, no encoding, no
// watches. Copies share everything that did not change (PersistentMap), so a copy is a cheap checkpoint.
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
    /// Ephemeral owner in its persisted form: the session of an ephemeral, ContainerOwner for a container, TtlOwner |
    /// ttl in ms for a TTL znode, 0 for a plain znode.
    SessionId owner;
    std::int32_t version = 0;
    std::int32_t cversion = 0;  ///< number of children that transactions created, as ZooKeeper persists it
    std::int32_t aversion = 0;
    std::int32_t childCount = 0;
    ZnodeKind kind = ZnodeKind::Persistent;  ///< Invariant: fits `owner`, see kindOf()

    std::int64_t ttlMs() const;  ///< Requires: `kind` is Ttl
};
inline constexpr std::uint64_t ContainerOwner = 0x8000000000000000;
inline constexpr std::uint64_t TtlOwner = 0xff00000000000000;
/// Kind of a znode with this owner. An owner that begins with 0xff is that of a TTL znode if the ensemble has
/// `extendedTypes`. Else it is a session of server 255, which an ensemble with TTL znodes cannot have.
ZnodeKind kindOf(SessionId owner, bool extendedTypes);

/// Stat of a znode as clients see it: cversion counts creations and deletions of children, and ephemeralOwner is 0 for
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
/// Share of a znode in the tree digest: CRC-32 over path, data and 60 bytes of stat (zookeeper-protocol.md 5.2); 0
/// below /zookeeper.
std::uint64_t digestOf(std::string_view path, const Znode& node);

enum class ChangeKind : std::uint8_t { Created, Deleted, DataChanged };
struct Change {
    ChangeKind kind;
    std::string path;
    AclList acl;        ///< ACL of the znode; a watcher gets the event only if the ACL grants it READ
    AclList parentAcl;  ///< ACL of the parent, for watches on its children; null for DataChanged
};

/// Result of applying a transaction.
struct Outcome {
    ErrorCode code = ErrorCode::Ok;
    std::string path;             ///< path that the transaction concerns; empty: none or several
    Stat stat;                    ///< stat of `path` after a create, setData or setACL
    std::vector<Change> changes;  ///< changes to znodes, in the order in which they fire watches
    std::vector<Outcome> parts;   ///< one per part of a multi, applied or not, with empty `changes`
};

/// Orders paths by (parent, name), so that the children of one znode are neighbours. Transparent for string_view.
struct PathLess {
    using is_transparent = void;
    /// Negative when a comes before b, 0 when they are equal.
    static int order(std::string_view a, std::string_view b);
    bool operator()(std::string_view a, std::string_view b) const { return order(a, b) < 0; }
};

/// "/a/b" -> "/a"; "/a" -> "/"; "/" -> "/".
std::string_view parentPath(std::string_view path);
/// "/a/b" -> 2; "/" -> 0.
std::size_t pathDepth(std::string_view path);
/// The ancestor with this many levels, or the path itself if it has no more.
std::string_view ancestorAtDepth(std::string_view path, std::size_t levels);
/// "/a/b" -> "b"; "/" -> "".
std::string_view baseName(std::string_view path);
/// nullptr when the path begins with a slash and consists of names that are neither empty nor . or .., else a text that
/// says what is wrong with it.
const char* validatePathStructure(std::string_view path);
/// nullptr when the path is well formed (zookeeper-protocol.md 9.10), else a text that says what is wrong with it.
const char* validatePath(std::string_view path);

/// Work for changing the znode at this path, as a number of changes to znodes with short paths.
inline std::size_t changeCost(std::string_view path) {
    return 1 + path.size() / 128;
}
/// The same for creating it. The stats znode of a quota makes the server count a subtree of any size.
inline std::size_t createCost(std::string_view path) {
    return isQuotaStats(path) ? std::size_t{1} << 20U : changeCost(path);
}

struct SessionInfo {
    std::int32_t timeoutMs = 0;
};

class Tree {
public:
    /// The tree of a brand-new ensemble: "/", /zookeeper, /zookeeper/quota, /zookeeper/config.
    Tree() : Tree(0) {}
    /// `firstSequence`: number of the first sequential znode under "/", as if that many children had been created
    /// before.
    explicit Tree(std::int32_t firstSequence);
    /// Builds a tree from the contents of a snapshot.
    class Builder;
    /// Calls f(path, znode) for every znode, parents before their children.
    template <class F>
    void forEach(F&& f) const {
        m_nodes.forEach(f);
    }
    /// Calls f(path, znode) in the order of forEach() from the first znode that is not before `path`, until f returns
    /// false.
    template <class F>
    void forEachFrom(std::string_view path, F&& f) const {
        m_nodes.forEachFrom(path, f);
    }

    /// Calls f(path, then, now) for every znode that may differ from the one in `before`; see
    /// PersistentMap::forEachDifference.
    template <class F>
    void forEachDifference(const Tree& before, F&& f) const {
        m_nodes.forEachDifference(before.m_nodes, f);
    }

    const Znode* find(std::string_view path) const { return m_nodes.find(path); }
    /// Names of the children in path order; empty when the znode is missing or has none.
    std::vector<std::string> children(std::string_view path) const;
    /// Calls f(name, znode) per child in path order, from the name `from` on, until f returns false.
    void forEachChild(std::string_view path, const std::function<bool(std::string_view, const Znode&)>& f,
                      std::string_view from = {}) const;
    /// Number of znodes, "/" included.
    std::size_t size() const { return m_nodes.size(); }
    /// Bytes of all paths and data, as mntr's zk_approximate_data_size counts them.
    std::int64_t approximateDataSize() const { return m_dataSize; }

    const PersistentMap<SessionId, SessionInfo>& sessions() const { return m_sessions; }
    /// Paths of the session's ephemerals in path order; the first `most` of them.
    std::vector<std::string> ephemeralsOf(SessionId session, std::size_t limit = SIZE_MAX) const;
    /// Calls f(path) for the session's ephemerals in the order of their bytes, from `from` on, until f returns false.
    void forEachEphemeral(SessionId session, const std::string& from,
                          const std::function<bool(const std::string&)>& f) const;
    std::size_t ephemeralCount() const { return m_ephemerals.size(); }
    struct ExpiredZnodes {
        std::vector<std::string> paths;  ///< sorted by their bytes
        std::string next;                ///< path at which the scan goes on; empty: it is complete
    };
    /// The znodes that the leader removes in a scan at `nowMs` (ms since 1970): empty containers that once had a child,
    /// and childless TTL znodes whose ttl has passed since their mtime. Looks at no more than `most` containers and TTL
    /// znodes, from the path `from` on.
    ExpiredZnodes findExpired(std::int64_t nowMs, std::string_view from = {}, std::size_t limit = SIZE_MAX) const;
    /// Number of znodes below `path`, at any depth; 0 when there is no znode at `path`.
    std::int32_t descendantCount(std::string_view path) const;
    struct PartialCount {
        std::int32_t znodes = 0;
        std::string next;  ///< path at which the count goes on; empty: it is complete
    };
    /// A share of descendantCount(). `from`: PartialCount::next of the share before; empty: this is the first one.
    /// Calls shouldContinue(path) for each znode that it looks at, and ends within a few znodes once that returns
    /// false.
    PartialCount countDescendants(std::string_view path, std::string from,
                                  const std::function<bool(std::string_view)>& shouldContinue) const;

    /// The nearest path with a quota, from `path` upwards; empty when there is none.
    std::string findQuotaRoot(std::string_view path) const;
    QuotaValues quotaLimits(std::string_view path) const;
    QuotaValues quotaUsage(std::string_view path) const;
    /// A copy to try requests on. It keeps no digest and no data size, and a new quota in it does not learn what the
    /// tree holds already, because all this takes time.
    Tree scratchCopy() const;

    /// zxid of the last transaction applied; zero at the start.
    Zxid lastZxid() const { return m_lastZxid; }
    /// ZooKeeper's tree digest, version 2: sum of CRC-32 over the znodes outside /zookeeper/*. 1371985504 for Tree().
    std::uint64_t digest() const { return m_digest; }

    /// Writes the ensemble's configuration into /zookeeper/config, with `version` as its mzxid and `nowMs` as its
    /// mtime. This is no transaction: each server writes a text of its own (zookeeper-protocol.md 9.17).
    void setConfigZnode(std::string text, Zxid version, std::int64_t nowMs);

    /// Applies a transaction as the leader has prepared it, whether committed or not. Idempotent, as a fuzzy snapshot
    /// requires (zookeeper-protocol.md 9.12): creating a znode that exists or deleting one that is missing changes at
    /// most cversion and pzxid of the parent, and the ACL of the znode.
    Outcome apply(const Txn& txn);
    /// Whether apply() has work for more than `changes` changes (see changeCost()), which it can do in several calls:
    /// the parts of a multi, the ephemerals of a session, the usage of a new quota.
    bool exceedsBudget(const Txn& txn, std::size_t budget) const;
    /// Does the same as apply() in several calls.
    class IncrementalApply;

private:
    using Nodes = PersistentMap<std::string, Znode, PathLess>;
    struct Empty {};
    explicit Tree(Empty) {}

    /// The state of a transaction between the calls that apply it.
    struct Progress {
        std::size_t budgetLeft = SIZE_MAX;  ///< of the present call; see changeCost()
        std::size_t applied = 0;            ///< number of parts of a multi, or of listed ephemerals
        bool failed = false;                ///< MultiTxn::failed(), which the first call finds out
        bool isApplied = false;             ///< only `usage` is left
        struct Usage {
            std::set<std::string_view> stats;  ///< new stats znodes without their usage; the transaction owns the paths
            std::string next;                  ///< path at which the count for the first one goes on; empty: not begun
            std::int64_t znodes = 0;           ///< below its quota's path, so far
            std::int64_t bytes = 0;            ///< of their data
        } usage;

        void spend(std::string_view path) { budgetLeft -= std::min(budgetLeft, changeCost(path)); }
    };
    /// This function, multi(), closeSession() and countUsages() return whether they have come to the end.
    bool apply(const Txn& txn, Progress& progress, Outcome& out);
    /// Share of a znode in approximateDataSize().
    static std::int64_t sizeOf(std::string_view path, const Znode& node);
    /// Adds a znode. Requires: there is none at `path`.
    void put(std::string_view path, Znode node);
    void index(std::string_view path, const Znode& node);
    void unindex(std::string_view path, const Znode& node);
    void updateQuotaUsage(std::string_view path, std::int64_t znodes, std::int64_t bytes);
    void updateQuotaIndex(std::string_view path);
    bool countUsages(Progress& progress);
    /// Calls f(path, znode) for the znodes below `path`, at any depth, beginning with `from` unless that is empty.
    /// Returns the path for which f has returned false; empty: none.
    std::string forEachDescendant(std::string_view path, const std::string& from,
                                  const std::function<bool(std::string_view, const Znode&)>& f) const;
    /// Lets f(Znode&) change the znode at `path`, and updates digest and data size. Returns false when there is no
    /// znode at `path`.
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
    void create(const Txn& txn, const CreateTxn& body, Outcome& out);
    void remove(const Txn& txn, const std::string& path, Outcome& out);
    void setData(const Txn& txn, const SetDataTxn& body, Outcome& out);
    void setAcl(const SetAclTxn& body, Outcome& out);
    bool multi(const Txn& txn, const MultiTxn& body, Progress& progress, Outcome& out);
    bool closeSession(const Txn& txn, const CloseSessionTxn& body, Progress& progress, Outcome& out);

    Nodes m_nodes;
    PersistentMap<SessionId, SessionInfo> m_sessions;
    PersistentMap<std::pair<SessionId, std::string>, bool> m_ephemerals;  ///< every ephemeral, by owner
    PersistentMap<std::string, bool> m_expirable;                         ///< every container and TTL znode
    PersistentMap<std::string, bool> m_quotas;                            ///< paths that have a quota
    std::size_t m_quotaLevels = 0;  ///< Invariant: no path in m_quotas has more levels
    bool m_isScratch = false;       ///< see scratchCopy()
    Zxid m_lastZxid;
    std::uint64_t m_digest = 0;
    std::int64_t m_dataSize = 0;
};

/// Works on a tree of its own, so that nobody sees a part of the transaction.
class Tree::IncrementalApply {
public:
    IncrementalApply(Tree before, TxnPtr txn) : m_tree(std::move(before)), m_txn(std::move(txn)) {}
    /// Goes on for about `changes` changes, see changeCost(). Returns isDone().
    bool advance(std::size_t budget);
    bool isDone() const { return m_isDone; }
    const TxnPtr& txn() const { return m_txn; }
    /// Does the rest, replaces `tree` by the tree after the transaction, and returns the outcome.
    Outcome finish(Tree& tree) &&;

private:
    Tree m_tree;
    TxnPtr m_txn;
    Outcome m_outcome;
    Progress m_progress;
    bool m_isDone = false;
};

class Tree::Builder {
public:
    /// Adds a znode and ignores its childCount. Znodes in the order of Tree::forEach are cheapest.
    void add(std::string_view path, Znode node);
    void addSession(SessionId id, SessionInfo info) { m_tree.m_sessions.insertOrAssign(id, info); }
    /// Errors: a path was added twice; the root or the parent of a znode is missing.
    Result<Tree> build(Zxid lastZxid) &&;

private:
    Tree m_tree{Empty{}};
    Nodes::Builder m_nodes;
    std::vector<std::string> m_limits;  ///< paths that end with LimitsName
};

}  // namespace qs::tree
