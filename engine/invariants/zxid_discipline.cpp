#include <map>

#include "engine/base/phrases.h"
#include "engine/invariants/properties.h"

namespace qs::invariants {

namespace {

class ZxidDiscipline : public Checker {
public:
    explicit ZxidDiscipline(std::uint32_t start)
        : Checker("Z-16", "Consecutive zxids",
                  "Within an epoch, zxids increase by one and never wrap. No two transactions have the same zxid.",
                  trace::EventTypeSet::of<trace::Proposed>()),
          m_start(start) {}

    void observe(const trace::Record& r, const trace::Tables&) override {
        const auto* e = trace::as<trace::Proposed>(r);
        if (!e) return;
        std::uint32_t& last = m_last.try_emplace(e->zxid.epoch(), m_start).first->second;
        recordEvaluation(last > m_start);
        if (registerZxid(e->zxid, e->txn) != e->txn) {
            reportViolation(r, makeText<Phrase::DuplicateZxid>(e->zxid));
        } else if (e->zxid.counter() == UINT32_MAX) {
            reportViolation(r, makeText<Phrase::ProposesLastCounter>(r.node, e->zxid));
        } else if (e->zxid.counter() != last + 1) {
            reportViolation(r, makeText<Phrase::ProposalGap>(r.node, e->zxid, last));
        }
        last = e->zxid.counter();
    }

private:
    /// A range of transactions with consecutive zxids and consecutive TxnRef indices. One leader's transactions form
    /// one range.
    struct Run {
        trace::TxnRef first;
        std::uint32_t size = 1;
    };

    /// Associates `zxid` with `txn` unless it is already associated with a transaction. Returns the associated
    /// transaction.
    trace::TxnRef registerZxid(Zxid zxid, trace::TxnRef txn) {
        const auto after = m_runs.upper_bound(zxid);
        if (after != m_runs.begin()) {
            const auto& [first, run] = *std::prev(after);
            const std::uint64_t index = zxid.value - first.value;
            if (index < run.size) return {run.first.index + static_cast<std::uint32_t>(index)};
            if (index == run.size && run.first.index + run.size == txn.index) {
                ++std::prev(after)->second.size;
                return txn;
            }
        }
        m_runs.emplace_hint(after, zxid, Run{txn});
        return txn;
    }

    std::uint32_t m_start;
    std::map<Epoch, std::uint32_t> m_last;
    std::map<Zxid, Run> m_runs;  ///< keyed by the zxid of the first transaction
};

}  // namespace

std::unique_ptr<Checker> makeZxidDisciplineChecker(std::uint32_t startCounter) {
    return makeChecker<ZxidDiscipline>(startCounter);
}

}  // namespace qs::invariants
