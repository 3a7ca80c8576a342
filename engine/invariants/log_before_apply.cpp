#include <map>

#include "engine/base/phrases.h"
#include "engine/invariants/properties.h"
#include "engine/invariants/txn_list.h"
#include "engine/trace/record/membership_tracker.h"

namespace qs::invariants {

namespace {

/// Checks that a voter logs each transaction before applying it. The transaction need not be durable yet, because a
/// commit can arrive before the node's own fsync completes.
class LogBeforeApply : public Checker {
public:
    explicit LogBeforeApply(const Membership& membership)
        : Checker("Z-14", "Log before apply",
                  "A voter applies only transactions that it has appended to its own log or received in a snapshot.",
                  trace::EventTypeSet::of<trace::TxnLogged, trace::Persisted, trace::Applied>() |
                      trace::MembershipTracker::eventTypes()),
          m_membership(membership) {}

    void observe(const trace::Record& r, const trace::Tables&) override {
        if (m_membership.apply(r)) return;
        if (const auto* logged = trace::as<trace::TxnLogged>(r)) {
            m_accepted[r.node].insert(logged->txn);
        } else if (const auto* durable = trace::as<trace::Persisted>(r)) {
            // A starting server reports what its log had before the trace began, or what an operator has copied there.
            if (durable->what == trace::PersistedKind::Txn) m_accepted[r.node].insert(durable->txn);
        } else if (const auto* applied = trace::as<trace::Applied>(r)) {
            if (!m_membership.configurationOf(r.node).voters().contains(r.node)) return;
            recordEvaluation(true);
            if (m_accepted[r.node].contains(applied->txn)) return;
            reportViolation(r, makeText<Phrase::AppliedUnloggedTxn>(r.node, applied->zxid));
        }
    }

private:
    trace::MembershipTracker m_membership;
    std::map<NodeId, TxnSet> m_accepted;  ///< transactions that each node has logged
};

}  // namespace

std::unique_ptr<Checker> makeLogBeforeApplyChecker(const Membership& membership) {
    return makeChecker<LogBeforeApply>(membership);
}

}  // namespace qs::invariants
