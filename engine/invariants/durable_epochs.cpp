#include "engine/base/phrases.h"
#include "engine/invariants/log_checker.h"
#include "engine/invariants/properties.h"

namespace qs::check {

namespace {

class DurableEpochs : public LogChecker {
public:
    DurableEpochs()
        : LogChecker("Z-13", "Durable epochs",
                     "Persisted epochs never decrease, neither the log nor currentEpoch is ahead of acceptedEpoch, and "
                     "a node can always restart from its disk.",
                     trace::EventTypeSet::of<trace::DiskFailed>()) {}

    void observe(const trace::Record& r, const trace::Tables& tables) override {
        if (const auto* failed = trace::as<trace::DiskFailed>(r); failed && failed->unreadable)
            violated(r, makeText<Phrase::InvalidDiskState>(r.node));
        if (!m_disks->observe(r, tables) || trace::as<trace::DiskLost>(r)) return;
        const Epoch accepted = m_disks->before().acceptedEpoch;
        const Epoch current = m_disks->before().currentEpoch;
        const DurableLogs::Log& now = m_disks->of(r.node);
        evaluated(accepted > Epoch{});
        if (now.acceptedEpoch < accepted) {
            violated(r, makeText<Phrase::AcceptedEpochDecreased>(r.node, accepted, now.acceptedEpoch));
        }
        if (now.currentEpoch < current) {
            violated(r, makeText<Phrase::CurrentEpochDecreased>(r.node, current, now.currentEpoch));
        }
        if (now.currentEpoch > now.acceptedEpoch) {
            violated(r, makeText<Phrase::CurrentEpochAhead>(r.node, now.currentEpoch, now.acceptedEpoch));
        }
        const Epoch logged = now.txns.empty() ? Epoch{} : tables.zxid(now.txns.back()).epoch();
        if (logged > now.acceptedEpoch) {
            violated(r, makeText<Phrase::HistoryAhead>(r.node, logged, now.acceptedEpoch));
        }
    }
};

}  // namespace

std::unique_ptr<Checker> durableEpochs() {
    return makeChecker<DurableEpochs>();
}

}  // namespace qs::check
