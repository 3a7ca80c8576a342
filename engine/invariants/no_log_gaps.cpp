#include "engine/base/phrases.h"
#include "engine/invariants/log_checker.h"
#include "engine/invariants/properties.h"

namespace qs::invariants {

namespace {

class NoLogGaps : public LogChecker {
public:
    NoLogGaps()
        : LogChecker("Z-17", "No log gaps",
                     "In every durable log, transactions appear in the same order as in the proposing leader's log, "
                     "with no gaps.",
                     {}) {}

    void observe(const trace::Record& r, const trace::Tables& tables) override {
        m_disks->observe(r, tables);
        const std::size_t before = m_disks->previousState().length;
        const bool wasValid = m_disks->previousState().validLength == before;
        const auto* e = trace::as<trace::Persisted>(r);
        if (!e || e->what != trace::PersistedKind::Txn) return;
        recordEvaluation(before > 0);
        const DurableLogs::Log& log = m_disks->logOf(r.node);
        if (!wasValid || log.validLength == log.txns.size()) return;  // Report each gap only once.
        const Zxid last = before > 0 ? tables.zxid(log.txns[before - 1]) : Zxid{};
        reportViolation(r, makeText<Phrase::LogGap>(r.node, e->zxid, last, tables.zxid(tables.previous(e->txn))));
    }
};

}  // namespace

std::unique_ptr<Checker> makeNoLogGapsChecker() {
    return makeChecker<NoLogGaps>();
}

}  // namespace qs::invariants
