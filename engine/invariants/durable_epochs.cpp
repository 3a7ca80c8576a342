#include "engine/base/phrases.h"
#include "engine/invariants/log_checker.h"
#include "engine/invariants/properties.h"

namespace qs::invariants {

namespace {

class DurableEpochs : public LogChecker {
public:
    DurableEpochs()
        : LogChecker("Z-13", "Durable epochs",
                     "Persisted epochs never decrease. Neither the log nor currentEpoch is ahead of acceptedEpoch. A "
                     "node can always restart from its disk.",
                     trace::EventTypeSet::of<trace::DiskFailed>()) {}

    void observe(const trace::Record& r, const trace::Tables& tables) override {
        if (const auto* failed = trace::as<trace::DiskFailed>(r); failed && failed->unreadable)
            reportViolation(r, makeText<Phrase::InvalidDiskState>(r.node));
        if (!m_disks->observe(r, tables) || trace::as<trace::DiskLost>(r)) return;
        const Epoch accepted = m_disks->previousState().acceptedEpoch;
        const Epoch current = m_disks->previousState().currentEpoch;
        const DurableLogs::Log& now = m_disks->logOf(r.node);
        recordEvaluation(accepted > Epoch{});
        if (now.acceptedEpoch < accepted) {
            reportViolation(r, makeText<Phrase::AcceptedEpochDecreased>(r.node, accepted, now.acceptedEpoch));
        }
        if (now.currentEpoch < current) {
            reportViolation(r, makeText<Phrase::CurrentEpochDecreased>(r.node, current, now.currentEpoch));
        }
        if (now.currentEpoch > now.acceptedEpoch) {
            reportViolation(r, makeText<Phrase::CurrentEpochAhead>(r.node, now.currentEpoch, now.acceptedEpoch));
        }
        const Epoch logged = now.txns.empty() ? Epoch{} : tables.zxid(now.txns.back()).epoch();
        if (logged > now.acceptedEpoch) {
            reportViolation(r, makeText<Phrase::HistoryAhead>(r.node, logged, now.acceptedEpoch));
        }
    }
};

}  // namespace

std::unique_ptr<Checker> makeDurableEpochsChecker() {
    return makeChecker<DurableEpochs>();
}

}  // namespace qs::invariants
