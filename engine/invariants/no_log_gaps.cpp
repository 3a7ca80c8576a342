#include "engine/base/phrases.h"
#include "engine/invariants/log_checker.h"
#include "engine/invariants/properties.h"

namespace qs::check {

namespace {

class NoLogGaps : public LogChecker {
public:
    NoLogGaps()
        : LogChecker(
              "Z-17", "No log gaps",
              "In every durable log, each transaction directly follows its predecessor in the proposing leader's log.",
              {}) {}

    void observe(const trace::Record& r, const trace::Tables& tables) override {
        m_disks->observe(r, tables);
        const std::size_t before = m_disks->before().length;
        const bool wasValid = m_disks->before().validLength == before;
        const auto* e = trace::as<trace::Persisted>(r);
        if (!e || e->what != trace::DurableKind::Txn) return;
        evaluated(before > 0);
        const DurableLogs::Log& log = m_disks->of(r.node);
        if (!wasValid || log.validLength == log.txns.size()) return;  // Report each gap only once.
        const Zxid last = before > 0 ? tables.zxid(log.txns[before - 1]) : Zxid{};
        violated(r, makeText<Phrase::LogGap>(r.node, e->zxid, last, tables.zxid(tables.previous(e->txn))));
    }
};

}  // namespace

std::unique_ptr<Checker> noLogGaps() {
    return makeChecker<NoLogGaps>();
}

}  // namespace qs::check
