#include "engine/simulation/model_check/zab/ghost_state.h"

#include <algorithm>

#include "engine/base/containers.h"
#include "engine/base/format.h"
#include "engine/base/overload.h"

namespace qs::model_check {

namespace {

NodeSet holders(TxnHash txn, const std::vector<const DurableLog*>& disks) {
    NodeSet out;
    for (std::size_t i = 0; i < disks.size(); ++i)
        if (disks[i]->contains(txn)) out.insert(NodeId{static_cast<std::uint8_t>(i + 1)});
    return out;
}

}  // namespace

void GhostState::reportViolation(const char* check, std::string text) {
    if (!m_violation) m_violation = InvariantViolation{check, std::move(text)};
}

void GhostState::observe(NodeId node, const NodeOutput& output, const std::vector<const DurableLog*>& disks,
                         const Membership& membership, const HistoryGraph& histories) {
    std::visit(overload{
                   [](const OneOf<SentMessage, ClosedConnection, DialedPeer> auto&) {},
                   [&](const EpochStarted& e) {
                       onEpochStarted(node, e, histories);
                       checkDurable(node, e.historyHash, disks, membership, histories);
                   },
                   [&](const TxnCommitted& e) {
                       onCommitted(e.txn, histories);
                       checkDurable(node, e.txn, disks, membership, histories);
                   },
                   [&](const StartedServing& e) { onServing(node, e, histories); },
                   [&](const TxnsDelivered& e) { onDelivered(node, e.txns); },
                   [&](const TruncationSent& e) { m_tailAtTruncation[e.learner] = m_tail; },
                   [&](const TxnRemovedFromDisk& e) { onRemoved(node, e.txn, disks, membership, histories); },
               },
               output);
}

void GhostState::onEpochStarted(NodeId node, const EpochStarted& e, const HistoryGraph& histories) {
    if (m_initial.contains(e.epoch))
        reportViolation("Z-01", "epoch " + toString(e.epoch) + " has a second leader: node " + toString(node));
    const auto later = m_initial.upper_bound(e.epoch);
    if (later != m_initial.end()) checkLeaderCompleteness(e.historyHash, later->first, later->second, histories);
    const auto earlier = m_initial.lower_bound(e.epoch);
    if (earlier != m_initial.begin())
        checkLeaderCompleteness(std::prev(earlier)->second, e.epoch, e.historyHash, histories);
    const auto committed = m_committed.lower_bound(e.epoch);
    if (committed != m_committed.begin())
        checkLeaderCompleteness(std::prev(committed)->second, e.epoch, e.historyHash, histories);
    m_initial.try_emplace(e.epoch, e.historyHash);
    commit(e.historyHash, histories);
}

void GhostState::onCommitted(TxnHash txn, const HistoryGraph& histories) {
    const Epoch epoch = histories.zxidOf(txn).epoch();
    const auto later = m_initial.upper_bound(epoch);
    if (later != m_initial.end()) checkLeaderCompleteness(txn, later->first, later->second, histories);
    m_committed[epoch] = txn;
    commit(txn, histories);
}

/// Checks the removal of a transaction from a node's disk. Removing a committed transaction is allowed only if the
/// leader requested the removal before the commit and a quorum of disks still has the transaction.
void GhostState::onRemoved(NodeId node, TxnHash txn, const std::vector<const DurableLog*>& disks,
                           const Membership& membership, const HistoryGraph& histories) {
    if (!m_all.contains(txn)) return;
    auto* ordered = findValue(m_tailAtTruncation, node);
    const bool before = ordered && !histories.isPrefix(txn, *ordered);
    if (before && membership.isQuorum(holders(txn, disks))) return;
    reportViolation("Z-15",
                    fmt::format("node {} removed committed transaction {} from its disk", node, histories.zxidOf(txn)));
}

void GhostState::onServing(NodeId node, const StartedServing& e, const HistoryGraph& histories) {
    const auto initial = m_initial.find(e.epoch);
    if (initial == m_initial.end() || histories.isPrefix(initial->second, e.historyHash)) return;
    reportViolation(
        "Z-09", fmt::format("node {} started serving in epoch {} without the epoch's initial history", node, e.epoch));
}

void GhostState::onDelivered(NodeId node, const std::vector<TxnHash>& txns) {
    const auto [mine, other] = std::mismatch(txns.begin(), txns.end(), m_deliveryOrder.begin(), m_deliveryOrder.end());
    if (mine != txns.end() && other != m_deliveryOrder.end()) {
        reportViolation("Z-03",
                        fmt::format("node {} delivered a different transaction than another node at position {}", node,
                                    mine - txns.begin() + 1));
    } else if (txns.size() > m_deliveryOrder.size()) {
        m_deliveryOrder = txns;
    }
}

void GhostState::checkDurable(NodeId node, TxnHash txn, const std::vector<const DurableLog*>& disks,
                              const Membership& membership, const HistoryGraph& histories) {
    if (txn == 0) return;  // An empty history is trivially durable.
    const NodeSet durable = holders(txn, disks);
    if (!membership.isQuorum(durable))
        reportViolation("Z-11", fmt::format("node {} committed {}, but only {} of {} disks have it", node,
                                            histories.zxidOf(txn), durable.size(), disks.size()));
}

void GhostState::checkLeaderCompleteness(TxnHash required, Epoch epoch, TxnHash initial,
                                         const HistoryGraph& histories) {
    if (histories.isPrefix(required, initial)) return;
    reportViolation("Z-08", fmt::format("epoch {} started without previously committed transaction {}", epoch,
                                        histories.zxidOf(required)));
}

/// Extends the committed history up to transaction `end`. Does nothing if `end` does not descend from the committed
/// history; the check for invariant Z-08 reports that case.
void GhostState::commit(TxnHash end, const HistoryGraph& histories) {
    const std::vector<TxnHash> line = histories.historyUpTo(end);
    const auto at = std::find(line.begin(), line.end(), m_tail);
    if (m_tail != 0 && at == line.end()) return;
    m_all.insert(m_tail == 0 ? line.begin() : at, line.end());
    if (end != 0) m_tail = end;
}

void GhostState::encodeState(StateEncoding& out) const {
    for (const auto* epochs : {&m_initial, &m_committed}) {
        out.add(epochs->size());
        for (const auto& [epoch, txn] : *epochs) {
            out.add(epoch);
            out.add(txn);
        }
    }
    out.add(m_tail);
    out.add(m_all.size());
    for (const TxnHash txn : m_all)
        out.add(txn);
    out.add(m_tailAtTruncation.size());
    for (const auto& [node, tail] : m_tailAtTruncation) {
        out.add(node);
        out.add(tail);
    }
    out.add(m_deliveryOrder.size());
    for (const TxnHash txn : m_deliveryOrder)
        out.add(txn);
    out.add(m_violation.has_value());
}

}  // namespace qs::model_check
