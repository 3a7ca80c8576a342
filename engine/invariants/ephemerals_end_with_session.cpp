#include <map>
#include <set>

#include "engine/base/phrases.h"
#include "engine/invariants/properties.h"
#include "engine/invariants/replica_digest_comparator.h"
#include "engine/invariants/tree_checker.h"

namespace qs::invariants {

namespace {

/// Derives each session's ephemeral znodes from the committed transactions, independently of the engine's tree.
class EphemeralsEndWithSession : public TreeChecker {
public:
    EphemeralsEndWithSession()
        : TreeChecker("S-09", "Ephemeral cleanup",
                      "Closing a session deletes exactly that session's ephemeral znodes, in one transaction, on every "
                      "replica.",
                      ReplicaDigestComparator::eventTypes()) {}

    void check(const trace::Record& r, const trace::Tables& tables) override {
        forEachNewCommit(r, [&](const CommittedTree::CommittedTxn& step) {
            const tree::Txn& txn = *tables.txn(step.txn);
            if (const trace::TreePtr& snapshot = tables.treeAfter(step.txn)) {
                load(*snapshot);
            } else if (const auto* close = std::get_if<tree::CloseSessionTxn>(&txn.body)) {
                verify(r, txn, *close);
            } else {
                trackEphemerals(txn);
            }
        });
        const CommittedTree::CommittedTxn* step = nullptr;
        const auto found = m_digests.update(r, tables, *m_tree, step);
        if (found != ReplicaDigestComparator::Comparison::Diverged || !tables.txn(step->txn)) return;
        const tree::Txn& txn = *tables.txn(step->txn);
        if (!std::holds_alternative<tree::CloseSessionTxn>(txn.body)) return;
        reportViolation(r, makeText<Phrase::WrongTreeAfterClose>(txn.session, txn.zxid, r.node));
    }

private:
    using Paths = std::set<std::string>;

    void load(const tree::Tree& snapshot) {
        m_owned.clear();
        snapshot.forEach([this](std::string_view path, const tree::Znode& znode) {
            if (znode.kind == tree::ZnodeKind::Ephemeral) m_owned[znode.owner].emplace(path);
        });
    }
    void onCreated(const tree::Txn& txn, const tree::CreateTxn& b) {
        if (b.kind == tree::ZnodeKind::Ephemeral) m_owned[txn.session].insert(b.path);
    }
    void onDeleted(const std::string& path) {
        for (auto& [session, paths] : m_owned)
            paths.erase(path);
    }
    void trackEphemerals(const tree::Txn& txn) {
        if (const auto* create = std::get_if<tree::CreateTxn>(&txn.body)) onCreated(txn, *create);
        if (const auto* remove = std::get_if<tree::DeleteTxn>(&txn.body)) onDeleted(remove->path);
        const auto* multi = std::get_if<tree::MultiTxn>(&txn.body);
        if (!multi || multi->hasFailed()) return;
        for (const tree::TxnPart& part : multi->parts) {
            if (const auto* create = std::get_if<tree::CreateTxn>(&part)) onCreated(txn, *create);
            if (const auto* remove = std::get_if<tree::DeleteTxn>(&part)) onDeleted(remove->path);
        }
    }

    void verify(const trace::Record& r, const tree::Txn& txn, const tree::CloseSessionTxn& close) {
        const Paths own = std::move(m_owned[txn.session]);
        m_owned.erase(txn.session);
        const Paths named(close.paths.begin(), close.paths.end());
        recordEvaluation(!own.empty());
        for (const std::string& path : own) {
            if (!named.contains(path))
                reportViolation(r, makeText<Phrase::CloseLeavesEphemeral>(txn.session, txn.zxid, path));
        }
        for (const std::string& path : named) {
            if (!own.contains(path))
                reportViolation(r, makeText<Phrase::CloseDeletesUnownedZnode>(txn.session, txn.zxid, path));
        }
    }

    ReplicaDigestComparator m_digests;
    std::map<SessionId, Paths> m_owned;
};

}  // namespace

std::unique_ptr<Checker> makeEphemeralCleanupChecker() {
    return makeChecker<EphemeralsEndWithSession>();
}

}  // namespace qs::invariants
