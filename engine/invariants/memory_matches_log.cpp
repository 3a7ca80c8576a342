#include <deque>
#include <map>
#include <optional>

#include "engine/base/phrases.h"
#include "engine/invariants/log_checker.h"
#include "engine/invariants/properties.h"
#include "engine/zookeeper/tree/tree.h"

namespace qs::invariants {

namespace {

/// Compares the in-memory tree with a replay of the node's log. The replay includes transactions that are still waiting
/// for fsync, because a commit can arrive before the node's own fsync completes. No tree is built: each transaction
/// refers to its predecessor and carries the digest of the resulting tree, so the replay's result is the digest of its
/// last transaction.
class MemoryMatchesLog : public LogChecker {
public:
    MemoryMatchesLog()
        : LogChecker("Z-18", "Memory matches log",
                     "When a node starts serving, its in-memory tree equals the result of replaying its log.",
                     trace::EventTypeSet::of<trace::Persisted, trace::TxnLogged, trace::NodeKilled,
                                             trace::ServingStarted, trace::DiskLost>()) {}

    void observe(const trace::Record& r, const trace::Tables& tables) override {
        m_disks->observe(r, tables);
        if (const auto* persisted = trace::as<trace::Persisted>(r)) {
            auto& waiting = m_waiting[r.node];
            const bool txn = persisted->what == trace::PersistedKind::Txn;
            if (txn && !waiting.empty() && waiting.front() == persisted->txn) waiting.pop_front();
        } else if (const auto* logged = trace::as<trace::TxnLogged>(r)) {
            m_waiting[r.node].push_back(logged->txn);
        } else if (trace::as<trace::NodeKilled>(r)) {
            m_waiting.erase(r.node);
        } else if (const auto* serving = trace::as<trace::ServingStarted>(r)) {
            onServing(r, *serving, tables);
        }
    }

private:
    void onServing(const trace::Record& r, const trace::ServingStarted& e, const trace::Tables& tables) {
        recordEvaluation(static_cast<bool>(e.txn));
        if (!e.txn) return;
        if (!replayReaches(r.node, e.txn, tables)) {
            reportViolation(r, makeText<Phrase::ServesBeyondLog>(r.node, e.zxid));
        } else if (const auto digest = digestAt(e.txn, tables); digest && *digest != e.digest) {
            reportViolation(r, makeText<Phrase::TreeDiffersFromLog>(r.node, e.zxid));
        }
    }

    /// Returns the tree digest after `at`, skipping error transactions, which change nothing and have no digest.
    /// Returns nullopt if the transaction has been evicted from the tables.
    static std::optional<std::uint64_t> digestAt(trace::TxnRef at, const trace::Tables& tables) {
        for (; at; at = tables.previous(at)) {
            const tree::TxnPtr& txn = tables.txn(at);
            if (!txn) return std::nullopt;
            if (const trace::TreePtr& snapshot = tables.treeAfter(at)) return snapshot->digest();
            if (!std::holds_alternative<tree::ErrorTxn>(txn->body)) return txn->treeDigest;
        }
        return tree::Tree().digest();
    }

    bool replayReaches(NodeId node, trace::TxnRef end, const trace::Tables& tables) {
        if (m_disks->contains(node, end, tables)) return true;
        const DurableLogs::Log& log = m_disks->logOf(node);
        if (log.validLength != log.txns.size()) return false;
        trace::TxnRef at = log.txns.empty() ? trace::TxnRef{} : log.txns.back();
        for (const trace::TxnRef next : m_waiting[node]) {
            if (tables.previous(next) != at) return false;
            at = next;
            if (at == end) return true;
        }
        return false;
    }

    std::map<NodeId, std::deque<trace::TxnRef>> m_waiting;  ///< transactions that are logged but not yet durable
};

}  // namespace

std::unique_ptr<Checker> makeMemoryMatchesLogChecker() {
    return makeChecker<MemoryMatchesLog>();
}

}  // namespace qs::invariants
