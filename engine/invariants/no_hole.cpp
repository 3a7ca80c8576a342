#include "engine/base/phrases.h"
#include "engine/invariants/log_checker.h"
#include "engine/invariants/properties.h"

namespace qs::check {

namespace {

class NoHole : public LogChecker {
public:
    NoHole()
        : LogChecker(
              "Z-17", "No log gaps",
              "In every durable log, each transaction directly follows its predecessor in the proposing leader's log.",
              {}) {}

    void observe(const trace::Record& r, const trace::Tables& tables) override {
        m_disks->observe(r, tables);
        const std::size_t before = m_disks->before().length;
        const bool wasSound = m_disks->before().sound == before;
        const auto* e = trace::as<trace::Persisted>(r);
        if (!e || e->what != trace::DurableKind::Txn) return;
        evaluated(before > 0);
        const DurableLogs::Log& log = m_disks->of(r.node);
        if (!wasSound || log.sound == log.txns.size()) return;  // one hole is reported once
        const Zxid last = before > 0 ? tables.zxid(log.txns[before - 1]) : Zxid{};
        violated(r, say<Phrase::WritesWithHole>(r.node, e->zxid, last, tables.zxid(tables.previous(e->txn))));
    }
};

}  // namespace

std::unique_ptr<Checker> noHole() {
    return makeChecker<NoHole>();
}

}  // namespace qs::check
