#include "engine/base/phrases.h"
#include "engine/invariants/preexisting_txns.h"
#include "engine/invariants/properties.h"
#include "engine/invariants/txn_list.h"

namespace qs::invariants {

namespace {

/// Checks that every delivered transaction was proposed. Equal TxnRefs imply equal contents, so the check also detects
/// a transaction whose zxid was proposed with different contents.
class Integrity : public Checker {
public:
    Integrity()
        : Checker("Z-02", "Integrity",
                  "A node delivers a transaction only if the leader of that transaction's epoch proposed it.",
                  trace::EventTypeSet::of<trace::Proposed, trace::Applied>() | PreexistingTxns::eventTypes()) {}

    void observe(const trace::Record& r, const trace::Tables& tables) override {
        if (const auto* proposed = trace::as<trace::Proposed>(r)) {
            m_proposed.insert(proposed->txn);
        } else if (const trace::TxnRef before = m_initialDisk.observe(r)) {
            m_proposed.insert(before);
        } else if (const auto* applied = trace::as<trace::Applied>(r)) {
            recordEvaluation(true);
            if (m_proposed.contains(applied->txn)) return;
            reportViolation(
                r, makeText<Phrase::AppliedUnproposedTxn>(r.node, applied->zxid, txnName(applied->txn, tables)));
        }
    }

private:
    TxnSet m_proposed;
    PreexistingTxns m_initialDisk;
};

}  // namespace

std::unique_ptr<Checker> makeIntegrityChecker() {
    return makeChecker<Integrity>();
}

}  // namespace qs::invariants
