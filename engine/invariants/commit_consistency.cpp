#include <map>

#include "engine/base/containers.h"
#include "engine/base/phrases.h"
#include "engine/invariants/history_tree.h"
#include "engine/invariants/properties.h"

namespace qs::invariants {

namespace {

class CommitConsistency : public Checker {
public:
    CommitConsistency()
        : Checker("Z-09", "Commit consistency",
                  "A node serves clients in an epoch only after delivering that epoch's entire initial history.",
                  trace::EventTypeSet::of<trace::EpochEstablished, trace::ServingStarted>()) {}

    void observe(const trace::Record& r, const trace::Tables& tables) override {
        if (const auto* established = trace::as<trace::EpochEstablished>(r)) {
            m_initial[established->epoch] = established->txn;
        } else if (const auto* serving = trace::as<trace::ServingStarted>(r)) {
            auto* initial = findValue(m_initial, serving->epoch);
            // The Z-19 checker reports a node that serves in an epoch that was never established.
            if (!initial) return;
            recordEvaluation(static_cast<bool>(*initial));
            if (isHistoryPrefix(*initial, serving->txn, tables)) return;
            reportViolation(r, makeText<Phrase::ServesWithoutHistory>(r.node, serving->epoch, serving->zxid,
                                                                      tables.zxid(*initial)));
        }
    }

private:
    std::map<Epoch, trace::TxnRef> m_initial;
};

}  // namespace

std::unique_ptr<Checker> makeCommitConsistencyChecker() {
    return makeChecker<CommitConsistency>();
}

}  // namespace qs::invariants
