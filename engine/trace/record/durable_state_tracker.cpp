#include "engine/trace/record/durable_state_tracker.h"

#include <algorithm>

#include "engine/base/phrases.h"

namespace qs::trace {

void DurableStateTracker::apply(const Persisted& record) {
    if (record.what == PersistedKind::AcceptedEpoch) m_acceptedEpoch = record.epoch;
    if (record.what == PersistedKind::CurrentEpoch) m_currentEpoch = record.epoch;
    m_txn = record.txn;
}

void DurableStateTracker::reconcile(NodeId node, const RecoveredState& found, bool damaged, Journal& journal) {
    const auto zxid = [&journal](TxnRef txn) { return journal.tables().zxid(txn); };
    const auto isInLog = [&](TxnRef known) {
        const auto at = std::lower_bound(found.logTxns.begin(), found.logTxns.end(), zxid(known),
                                         [&](TxnRef each, Zxid wanted) { return zxid(each) < wanted; });
        return at != found.logTxns.end() && *at == known;
    };
    const auto commonAncestor = [&](TxnRef at) {
        while (at && zxid(at) > zxid(found.snapshotTxn) && !isInLog(at))
            at = journal.tables().previous(at);
        return at;
    };
    const bool lostState =
        commonAncestor(m_txn) != m_txn || found.acceptedEpoch < m_acceptedEpoch || found.currentEpoch < m_currentEpoch;
    if (damaged && lostState) {
        const auto text = journal.internText(makeText<Phrase::DiskLostSynced>());
        journal.write(node, Event{DiskLost{text}});
        *this = {};
    }
    reconcileEpoch(node, PersistedKind::AcceptedEpoch, found.acceptedEpoch, m_acceptedEpoch, journal);
    const auto writePersisted = [&](PersistedKind what, TxnRef txn) {
        m_txn = txn;
        journal.write(node, Event{Persisted{what, {}, txn, zxid(txn)}});
    };
    const TxnRef common = commonAncestor(m_txn);
    if (common != m_txn) writePersisted(PersistedKind::Truncation, common);
    if (zxid(m_txn) < zxid(found.snapshotTxn)) writePersisted(PersistedKind::Snapshot, found.snapshotTxn);
    for (const TxnRef txn : found.logTxns)
        if (zxid(m_txn) <= zxid(txn) && txn != m_txn) writePersisted(PersistedKind::Txn, txn);
    // Report currentEpoch last, because a replica persists acceptedEpoch, then its history, then currentEpoch
    // (verification.md Z-12).
    reconcileEpoch(node, PersistedKind::CurrentEpoch, found.currentEpoch, m_currentEpoch, journal);
}

void DurableStateTracker::reconcileEpoch(NodeId node, PersistedKind kind, Epoch found, Epoch& known, Journal& journal) {
    if (found == known) return;
    known = found;
    journal.write(node, Event{Persisted{kind, found, m_txn, journal.tables().zxid(m_txn)}});
}

}  // namespace qs::trace
