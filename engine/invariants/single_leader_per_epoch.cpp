#include <map>

#include "engine/base/phrases.h"
#include "engine/invariants/properties.h"

namespace qs::invariants {

namespace {

class SingleLeaderPerEpoch : public Checker {
public:
    SingleLeaderPerEpoch()
        : Checker("Z-01", "Single leader per epoch", "At most one leader is ever established for an epoch.",
                  trace::EventTypeSet::of<trace::EpochEstablished>()) {}

    void observe(const trace::Record& r, const trace::Tables&) override {
        const auto* e = trace::as<trace::EpochEstablished>(r);
        if (!e) return;
        const auto [it, isNew] = m_leaders.try_emplace(e->epoch, r.node, r.seq);
        recordEvaluation(m_leaders.size() > 1 || !isNew);
        if (isNew) return;
        reportViolation(r, makeText<Phrase::SecondLeader>(e->epoch, r.node, it->second.first, it->second.second));
    }

private:
    /// For each epoch, the first established leader and the sequence number of its EpochEstablished record.
    std::map<Epoch, std::pair<NodeId, std::uint64_t>> m_leaders;
};

}  // namespace

std::unique_ptr<Checker> makeSingleLeaderPerEpochChecker() {
    return makeChecker<SingleLeaderPerEpoch>();
}

}  // namespace qs::invariants
