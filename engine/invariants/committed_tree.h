// Ghost state: the znode tree that results from the committed transactions, with its state at every zxid. It applies
// transactions independently of tree::Tree::apply(), and reuses only value types and pure functions such as Znode,
// statOf() and digestOf(). It computes versions itself and compares them with those in the transactions. Source:
// verification.md 4d, zxid witness; ZooKeeper 3.8.6 DataTree for the version rules.
#pragma once

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/persistent_map.h"
#include "engine/base/persistent_vector.h"
#include "engine/invariants/committed_order.h"
#include "engine/zookeeper/tree/content_hash.h"
#include "engine/zookeeper/tree/tree.h"

namespace qs::invariants {

class CommittedTree {
public:
    struct CommittedZnodeState {
        bool exists = false;
        tree::Znode znode;                 ///< has no data if `largeData` is set
        std::uint64_t childNamesHash = 0;  ///< sum of the hashes of the children's names
        std::uint64_t digest = 0;          ///< see tree::digestOf()
        /// What the checkers need to know about data that is too large to keep for every version.
        struct DataSummary {
            std::int32_t length = 0;
            tree::ContentHash hash;
        };
        std::optional<DataSummary> largeData;

        tree::Stat stat() const;
        /// Returns a hash to which only the data has been added.
        tree::ContentHash dataHash() const;
    };
    /// One committed transaction.
    struct CommittedTxn {
        trace::TxnRef txn;
        Zxid zxid;
        std::uint64_t recordSeq = 0;         ///< sequence number of the record that committed the transaction
        std::uint64_t treeDigest = 0;        ///< digest of the tree after the transaction
        std::uint64_t multiResultsHash = 0;  ///< hash of a multi's results, or 0 for other transactions
        bool versionsValid = true;  ///< each version in the transaction is the znode's previous version plus one
    };

    static trace::EventTypeSet eventTypes() { return CommittedOrder::eventTypes(); }

    /// `firstSequence` is the number of the first sequential znode under "/".
    explicit CommittedTree(std::int32_t firstSequence);
    /// Applies the transactions that `record` commits. Repeated calls with the same record do nothing, so several
    /// checkers can share one tree.
    void advance(const trace::Record& record, const trace::Tables& tables);

    /// Discards the znode states that are older than `oldestServed`, the lowest last-applied zxid of any serving
    /// server. Keeps at least the latest MinRetainedTxns transactions. A frozen server can hold back at most
    /// MaxRetainedTxns.
    void pruneBefore(Zxid oldestServed);
    static constexpr std::size_t MinRetainedTxns = 4'096;
    static constexpr std::size_t MaxRetainedTxns = 65'536;
    /// Returns false if the state as of `zxid` has been discarded or precedes the trace, so that it cannot be checked.
    bool knows(Zxid zxid) const { return zxid > m_oldest || m_oldest == Zxid{}; }

    /// Calls f(step) for each committed transaction in order, starting at index `from`, until f returns false. Returns
    /// the index at which it stopped. Indices start at 0 with the very first transaction, and pruned transactions are
    /// skipped.
    template <class F>
    std::size_t forEachFrom(std::size_t from, F&& f) const {
        for (from = std::max(from, m_prunedSteps); from < m_prunedSteps + m_steps.size(); ++from)
            if (!f(m_steps[from - m_prunedSteps])) break;
        return from;
    }
    /// Returns the committed transaction with this zxid, or null if there is none.
    const CommittedTxn* findTxn(Zxid zxid) const;
    /// Returns the entry for this transaction, or null if it is not committed.
    const CommittedTxn* findTxn(trace::TxnRef txn, const trace::Tables& tables) const;
    /// Returns the znode's state as of `zxid`, or null if it did not exist.
    const CommittedZnodeState* findZnode(std::string_view path, Zxid zxid) const;
    /// Returns the znode's states after each change in the range (from, to], oldest first. A deletion yields a state
    /// with `exists` set to false.
    std::vector<const CommittedZnodeState*> statesBetween(std::string_view path, Zxid from, Zxid to) const;

    static Zxid precedingZxid(Zxid zxid) { return Zxid{zxid.value == 0 ? 0 : zxid.value - 1}; }

private:
    struct Version {
        Zxid zxid;
        CommittedZnodeState node;
    };
    using Versions = PersistentVector<Version>;

    void commit(trace::TxnRef ref, const trace::Tables& tables, std::uint64_t record, bool isRecovered);
    void load(const tree::Tree& snapshot, Zxid zxid);
    void apply(const tree::Txn& txn, const tree::TxnBody& body, CommittedTxn& step);
    void create(const tree::Txn& txn, const tree::CreateTxn& b, CommittedTxn& step);
    void remove(const tree::Txn& txn, const std::string& path);
    void setData(const tree::Txn& txn, const tree::SetDataTxn& b, CommittedTxn& step);
    void setAcl(const tree::Txn& txn, const tree::SetAclTxn& b, CommittedTxn& step);
    void multi(const tree::Txn& txn, const tree::MultiTxn& b, CommittedTxn& step);
    void closeSession(const tree::Txn& txn, const tree::CloseSessionTxn& b);
    const CommittedZnodeState* current(std::string_view path) const;
    void put(const std::string& path, Zxid zxid, CommittedZnodeState node);
    void pruneVersions(const std::string& path);
    static std::size_t countUpTo(const Versions& versions, Zxid zxid);
    std::size_t stepsBefore(Zxid zxid) const;

    CommittedOrder m_order;
    std::uint64_t m_seen = 0;  ///< sequence number of the last record passed to advance()
    PersistentVector<CommittedTxn> m_steps;
    std::size_t m_prunedSteps = 0;
    Zxid m_oldest;  ///< zxid of the last pruned transaction; all later states are known
    /// Each znode that has a version to discard, with a zxid by which it had one.
    PersistentVector<std::pair<Zxid, std::string>> m_changed;
    PersistentMap<std::string, Versions> m_paths;
    PersistentMap<std::string, tree::Data> m_largeData;  ///< the current data that m_paths omits
    PersistentMap<std::pair<SessionId, std::string>, bool> m_ephemerals;
    std::uint64_t m_digest = 0;
};

}  // namespace qs::invariants
