#include <map>

#include "engine/base/phrases.h"
#include "engine/invariants/properties.h"

namespace qs::invariants {

namespace {

using LastApplied = std::map<Epoch, std::uint32_t>;  ///< highest counter that a node has applied, by epoch

/// Returns the highest counter of each epoch in the history that ends at `end`.
LastApplied lastAppliedAt(trace::TxnRef end, const trace::Tables& tables) {
    LastApplied out;
    for (trace::TxnRef at = end; at; at = tables.previous(at))
        out.try_emplace(tables.zxid(at).epoch(), tables.zxid(at).counter());
    return out;
}

class LocalPrimaryOrder : public Checker {
public:
    explicit LocalPrimaryOrder(std::uint32_t start)
        : Checker(
              "Z-05", "Local primary order",
              "If a node delivers a proposal, it has already delivered every earlier proposal from the same leader.",
              trace::EventTypeSet::of<trace::TreeReset, trace::Applied>()),
          m_start(start) {}

    void observe(const trace::Record& r, const trace::Tables& tables) override {
        if (const auto* reset = trace::as<trace::TreeReset>(r)) {
            m_nodes[r.node] = lastAppliedAt(reset->txn, tables);
        } else if (const auto* applied = trace::as<trace::Applied>(r)) {
            std::uint32_t& last = m_nodes[r.node].try_emplace(applied->zxid.epoch(), m_start).first->second;
            recordEvaluation(applied->zxid.counter() > m_start + 1);
            if (applied->zxid.counter() != last + 1) {
                reportViolation(r, makeText<Phrase::ApplyGap>(r.node, applied->zxid, last));
            }
            last = applied->zxid.counter();
        }
    }

private:
    std::uint32_t m_start;  ///< the first transaction of each epoch has the counter m_start + 1
    std::map<NodeId, LastApplied> m_nodes;
};

class GlobalPrimaryOrder : public Checker {
public:
    GlobalPrimaryOrder()
        : Checker("Z-06", "Global primary order", "A node delivers transactions in nondecreasing epoch order.",
                  trace::EventTypeSet::of<trace::TreeReset, trace::Applied>()) {}

    void observe(const trace::Record& r, const trace::Tables& tables) override {
        if (const auto* reset = trace::as<trace::TreeReset>(r)) {
            m_epochs[r.node] = tables.zxid(reset->txn).epoch();
        } else if (const auto* applied = trace::as<trace::Applied>(r)) {
            Epoch& epoch = m_epochs[r.node];
            recordEvaluation(epoch > Epoch{} && applied->zxid.epoch() != epoch);
            if (applied->zxid.epoch() < epoch) {
                reportViolation(r, makeText<Phrase::AppliesEarlierEpoch>(r.node, applied->zxid, epoch));
            }
            epoch = applied->zxid.epoch();
        }
    }

private:
    std::map<NodeId, Epoch> m_epochs;
};

}  // namespace

std::unique_ptr<Checker> makeLocalPrimaryOrderChecker(std::uint32_t startCounter) {
    return makeChecker<LocalPrimaryOrder>(startCounter);
}
std::unique_ptr<Checker> makeGlobalPrimaryOrderChecker() {
    return makeChecker<GlobalPrimaryOrder>();
}

}  // namespace qs::invariants
