#include <map>

#include "engine/base/containers.h"
#include "engine/base/phrases.h"
#include "engine/invariants/committed_order.h"
#include "engine/invariants/log_checker.h"
#include "engine/invariants/properties.h"
#include "engine/trace/record/membership_tracker.h"

namespace qs::invariants {

namespace {

/// Checks that a sync never removes a committed transaction from a learner's log. One exception is legal: the
/// transaction was committed after the leader chose TRUNC or SNAP for the learner. The transaction must then be durable
/// on a quorum that excludes this learner, and the leader resends it later.
class CommitDurability : public LogChecker {
public:
    explicit CommitDurability(const Membership& membership)
        : LogChecker(
              "Z-15", "Commit durability",
              "A TRUNC or SNAP never removes a transaction that was already committed when the leader began the sync.",
              CommittedOrder::eventTypes() | trace::EventTypeSet::of<trace::SyncChosen, trace::NodeKilled>() |
                  trace::MembershipTracker::eventTypes()),
          m_membership(membership),
          m_quorums{{0, membership}} {}

    void observe(const trace::Record& r, const trace::Tables& tables) override {
        if (m_membership.apply(r)) m_quorums[m_committed.size()] = m_membership.committed();
        for (const trace::TxnRef ref : m_order.advance(r, tables))
            m_committed.push_back(ref);
        if (const auto* sync = trace::as<trace::SyncChosen>(r)) m_committedAtSync[sync->learner] = m_committed.size();
        if (trace::as<trace::NodeKilled>(r)) m_committedAtSync.erase(r.node);
        m_disks->observe(r, tables);
        const auto* e = trace::as<trace::Persisted>(r);
        if (!e || (e->what != trace::PersistedKind::Truncation && e->what != trace::PersistedKind::Snapshot)) return;
        const TxnList& before = m_disks->previousState().txns;
        recordEvaluation(!before.empty());
        for (std::size_t i = 0; i < before.size(); ++i) {
            const trace::TxnRef ref = before[i];
            const std::size_t committed = m_committed.find(ref);
            if (committed == m_committed.size() || m_disks->contains(r.node, ref, tables)) continue;
            auto* atSync = findValue(m_committedAtSync, r.node);
            const bool syncChosenEarlier = atSync && *atSync <= committed;
            if (syncChosenEarlier && isQuorumDurable(committed, tables)) continue;
            reportViolation(r, makeText<Phrase::RemovesCommitted>(r.node, tables.zxid(ref), txnName(ref, tables)));
            return;
        }
    }

private:
    /// `position` is an index into m_committed.
    bool isQuorumDurable(std::size_t position, const trace::Tables& tables) const {
        const Membership& membership = std::prev(m_quorums.upper_bound(position))->second;
        NodeSet holders;
        for (const NodeId n : membership.voters.nodes())
            if (m_disks->contains(n, m_committed[position], tables)) holders.insert(n);
        return membership.isQuorum(holders);
    }

    trace::MembershipTracker m_membership;
    std::map<std::size_t, Membership> m_quorums;  ///< each configuration, by its first position in m_committed
    CommittedOrder m_order;
    TxnList m_committed;                              ///< in commit order
    std::map<NodeId, std::size_t> m_committedAtSync;  ///< size of m_committed at each node's last SyncChosen record
};

}  // namespace

std::unique_ptr<Checker> makeCommitDurabilityChecker(const Membership& membership) {
    return makeChecker<CommitDurability>(membership);
}

}  // namespace qs::invariants
