// The znode tree that results from the committed transactions, with its state at every zxid. Ghost state for the
// checks: it applies transactions with code of its own, not with tree::Tree::apply(). From the engine's tree it takes
// only values and functions of values, such as Znode, statOf() and digestOf(). It counts versions itself and compares
// them with those that the transactions carry. Source: verification.md 4d, zxid witness; ZooKeeper 3.8.6 DataTree for
// the rules of the versions.
#pragma once

#include <algorithm>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/persistent_map.h"
#include "engine/base/persistent_vector.h"
#include "engine/invariants/committed_order.h"
#include "engine/zookeeper/tree/tree.h"

namespace qs::check {

class CommittedTree {
public:
    struct Node {
        bool exists = false;
        tree::Znode znode;
        std::uint64_t childNames = 0;  ///< sum of the hashes of the children's names
    };
    /// One committed transaction.
    struct Step {
        trace::TxnRef txn;
        Zxid zxid;
        std::uint64_t record = 0;   ///< seq of the record that committed the transaction
        std::uint64_t digest = 0;   ///< digest of the tree after the transaction
        std::uint64_t results = 0;  ///< hash of the results of a multi's parts; 0: no multi
        bool versionsValid = true;  ///< each version that the transaction carries is one above the znode's last version
    };

    static trace::EventTypeSet kinds() { return CommittedOrder::kinds(); }

    /// `firstSequence`: number of the first sequential znode under "/".
    explicit CommittedTree(std::int32_t firstSequence);
    /// Applies the transactions that `record` commits. A second call with the same record does nothing, so several
    /// checks may share one tree.
    void advance(const trace::Record& record, const trace::Tables& tables);

    /// Forgets states that no server can show any more: those before the transaction `served`, unless one of the newest
    /// MinSteps transactions led to them. `served`: the lowest zxid at which a server stands that has clients.
    void pruneBefore(Zxid served);
    static constexpr std::size_t MinSteps = 4'096;

    /// Calls f(step) for each committed transaction from number `from` on, in their order, until f returns false.
    /// Returns the number of the one at which it stopped. The first transaction of all has the number 0; those that are
    /// forgotten are left out.
    template <class F>
    std::size_t forEachFrom(std::size_t from, F&& f) const {
        for (from = std::max(from, m_prunedSteps); from < m_prunedSteps + m_steps.size(); ++from)
            if (!f(m_steps[from - m_prunedSteps])) break;
        return from;
    }
    /// The step with exactly that zxid; null: no transaction with that zxid is committed.
    const Step* step(Zxid zxid) const;
    /// The step of that transaction; null: it is not committed.
    const Step* step(trace::TxnRef txn, const trace::Tables& tables) const;
    /// The znode after all transactions up to `zxid`; null: it did not exist.
    const Node* find(std::string_view path, Zxid zxid) const;
    /// The states that transactions above `from` and up to `to` gave the znode, oldest first. A deletion gives a state
    /// whose `exists` is false.
    std::vector<const Node*> between(std::string_view path, Zxid from, Zxid to) const;

    static Zxid before(Zxid zxid) { return Zxid{zxid.value == 0 ? 0 : zxid.value - 1}; }

private:
    struct Version {
        Zxid zxid;
        Node node;
    };
    using Versions = PersistentVector<Version>;

    void commit(trace::TxnRef ref, const tree::Txn& txn, std::uint64_t record);
    void apply(const tree::Txn& txn, const tree::TxnBody& body, Step& step);
    void create(const tree::Txn& txn, const tree::CreateTxn& b, Step& step);
    void remove(const tree::Txn& txn, const std::string& path);
    void setData(const tree::Txn& txn, const tree::SetDataTxn& b, Step& step);
    void setAcl(const tree::Txn& txn, const tree::SetAclTxn& b, Step& step);
    void multi(const tree::Txn& txn, const tree::MultiTxn& b, Step& step);
    void closeSession(const tree::Txn& txn, const tree::CloseSessionTxn& b);
    const Node* current(std::string_view path) const;
    void put(const std::string& path, Zxid zxid, Node node);
    void storeVersion(const std::string& path, Zxid zxid, Node node);
    static std::size_t countUpTo(const Versions& versions, Zxid zxid);
    std::size_t stepsBefore(Zxid zxid) const;

    CommittedOrder m_order;
    std::uint64_t m_seen = 0;  ///< seq of the last record passed to advance()
    PersistentVector<Step> m_steps;
    std::size_t m_prunedSteps = 0;  ///< number of transactions that pruneBefore() has forgotten
    Zxid m_oldest;                  ///< the last of them; states from there on are known
    /// Deleted znodes whose versions are still known, each with the zxid of its deletion.
    PersistentVector<std::pair<Zxid, std::string>> m_removed;
    PersistentMap<std::string, Versions> m_paths;
    PersistentMap<std::pair<SessionId, std::string>, bool> m_ephemerals;
    std::uint64_t m_digest = 0;
};

using SharedTree = std::shared_ptr<CommittedTree>;
inline SharedTree makeCommittedTree(std::int32_t firstSequence = 0) {
    return std::make_shared<CommittedTree>(firstSequence);
}

}  // namespace qs::check
