#include <map>

#include "engine/base/phrases.h"
#include "engine/invariants/first_read.h"
#include "engine/invariants/properties.h"
#include "engine/invariants/txn_list.h"

namespace qs::check {

namespace {

/// Takes a TxnLogged record as proof that the log has the transaction. The transaction need not be durable, because a
/// commit may come before the node's own fsync.
class AcceptedCoversCommit : public Checker {
public:
    explicit AcceptedCoversCommit(const Membership& membership)
        : Checker("Z-14", "Log before apply",
                  "A voter applies a transaction only after appending it to its own log or receiving it in a snapshot.",
                  trace::Kinds::of<trace::TxnLogged, trace::Applied>() | FirstRead::kinds()),
          m_membership(membership) {}

    void observe(const trace::Record& r, const trace::Tables&) override {
        if (const auto* logged = trace::as<trace::TxnLogged>(r)) {
            m_accepted[r.node].insert(logged->txn);
        } else if (const trace::TxnRef before = m_past.found(r)) {
            m_accepted[r.node].insert(before);
        } else if (const auto* applied = trace::as<trace::Applied>(r)) {
            if (!m_membership.voters.contains(r.node)) return;
            evaluated(true);
            if (m_accepted[r.node].contains(applied->txn)) return;
            violated(r, say<Phrase::AppliesUnlogged>(r.node, applied->zxid));
        }
    }

private:
    FirstRead m_past;
    Membership m_membership;
    std::map<NodeId, TxnSet> m_accepted;  ///< transactions that each node has logged
};

}  // namespace

std::unique_ptr<Checker> acceptedCoversCommit(const Membership& membership) {
    return makeChecker<AcceptedCoversCommit>(membership);
}

}  // namespace qs::check
