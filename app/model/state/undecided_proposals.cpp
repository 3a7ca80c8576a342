#include "app/model/state/undecided_proposals.h"

#include "app/model/state/cluster_state.h"

namespace qs::model {

void UndecidedProposals::apply(const trace::Record& r) {
    if (const auto* proposed = trace::as<trace::Proposed>(r)) {
        m_undecided[proposed->txn.index] = proposed->zxid;
    } else if (const auto* committed = trace::as<trace::Committed>(r)) {
        m_undecided.erase(committed->txn.index);
    } else if (const auto* established = trace::as<trace::EpochEstablished>(r)) {
        std::erase_if(m_undecided, [&](const auto& each) { return each.second.epoch() < established->epoch; });
    } else if (trace::as<trace::TraceGap>(r)) {
        m_undecided.clear();  // Their outcomes are unknown.
    }
}

UndecidedProposals::OutcomeCounts UndecidedProposals::outcomeInEpoch(Epoch epoch, trace::TxnRef txn,
                                                                     const trace::Tables& tables) const {
    // Count all proposals as dropped at first.
    OutcomeCounts out;
    Zxid lowest;
    for (const auto& [ref, zxid] : m_undecided) {
        if (zxid.epoch() >= epoch || opensSession({ref}, tables)) continue;
        if (out.droppedCount == 0 || zxid < lowest) lowest = zxid;
        ++out.droppedCount;
    }
    if (out.droppedCount == 0) return out;

    // Those in the new leader's history are kept.
    for (; txn && tables.zxid(txn) >= lowest; txn = tables.previous(txn)) {
        if (!m_undecided.contains(txn.index) || opensSession(txn, tables)) continue;
        ++out.keptCount;
        --out.droppedCount;
    }
    return out;
}

}  // namespace qs::model
