#include "engine/base/phrases.h"
#include "engine/invariants/log_checker.h"
#include "engine/invariants/properties.h"

namespace qs::check {

namespace {

class CommitIsQuorumDurable : public LogChecker {
public:
    explicit CommitIsQuorumDurable(const Membership& membership)
        : LogChecker("Z-11", "Quorum durability",
                     "A transaction is committed only after a quorum of voters has written it to disk.",
                     trace::EventTypeSet::of<trace::Committed, trace::EpochEstablished>()),
          m_membership(membership) {}

    void observe(const trace::Record& r, const trace::Tables& tables) override {
        if (m_disks->observe(r, tables)) return;
        if (const auto* committed = trace::as<trace::Committed>(r)) {
            verify(r, committed->txn, tables);
        } else if (const auto* established = trace::as<trace::EpochEstablished>(r)) {
            verify(r, established->txn, tables);
        }
    }

private:
    void verify(const trace::Record& r, trace::TxnRef txn, const trace::Tables& tables) {
        recordEvaluation(static_cast<bool>(txn));
        if (!txn) return;  // An empty history is trivially durable.
        NodeSet durable;
        std::string where;
        for (const NodeId n : m_membership.voters.nodes()) {
            if (!m_disks->contains(n, txn, tables)) continue;
            durable.insert(n);
            where += (where.empty() ? "" : ",") + toString(n);
        }
        if (m_membership.isQuorum(durable)) return;
        const Zxid zxid = tables.zxid(txn);
        const std::string what = txnName(txn, tables);
        const int voters = m_membership.voters.size();
        const bool commits = trace::as<trace::Committed>(r) != nullptr;
        if (where.empty()) {
            reportViolation(r, commits ? makeText<Phrase::CommitNotDurable>(r.node, zxid, what, voters)
                                       : makeText<Phrase::EpochHistoryNotDurable>(r.node, zxid, what, voters));
        } else {
            reportViolation(r, commits ? makeText<Phrase::CommitNotOnQuorum>(r.node, zxid, what, voters, where)
                                       : makeText<Phrase::EpochHistoryNotOnQuorum>(r.node, zxid, what, voters, where));
        }
    }

    Membership m_membership;
};

}  // namespace

std::unique_ptr<Checker> makeQuorumDurabilityChecker(const Membership& membership) {
    return makeChecker<CommitIsQuorumDurable>(membership);
}

}  // namespace qs::check
