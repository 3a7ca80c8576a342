#include "engine/protocols/zab/persist_tracer.h"

#include <vector>

#include "engine/base/check.h"
#include "engine/base/overload.h"

namespace qs::zab {

using trace::PersistedKind;
using trace::TxnRef;

void PersistTracer::recordRecovery(NodeId node, const DurableState& found, bool damaged, trace::Journal& journal) {
    trace::RecoveredState recovered{{}, {}, found.acceptedEpoch, found.currentEpoch};

    // If the trace has never seen the snapshot's last transaction, readers need the snapshot's tree too.
    const Snapshot& snapshot = found.history.baseSnapshot();
    if (snapshot.lastTxn) {
        const bool isInTrace = static_cast<bool>(journal.tables().find(snapshot.zxid()));
        const auto baseTree = isInTrace ? nullptr : std::make_shared<const tree::Tree>(snapshot.tree);
        recovered.snapshotTxn = journal.internTxn(snapshot.lastTxn, {}, baseTree);
    }

    const PersistentVector<tree::TxnPtr>& log = found.history.log();
    TxnRef last = recovered.snapshotTxn;
    for (std::size_t i = 0; i < log.size(); ++i) {
        last = journal.internTxn(log[i], last);
        recovered.logTxns.push_back(last);
    }

    m_known.reconcile(node, recovered, damaged, journal);
    m_lastSubmitted = m_known.lastDurableTxn();
}

void PersistTracer::recordSubmitted(NodeId node, const Persist& persist, trace::Journal& journal) {
    if (std::holds_alternative<SaveEnsembleId>(persist.op)) return;  // a trace covers a single ensemble

    trace::Persisted record{};
    std::visit(overload{
                   [&](const AppendTxn& op) {
                       record.what = PersistedKind::Txn;
                       m_lastSubmitted = journal.internTxn(op.txn, m_lastSubmitted);
                       journal.write(node, trace::Event{trace::TxnLogged{m_lastSubmitted, op.txn->zxid}});
                   },
                   [&](const TruncateLog& op) {
                       record.what = PersistedKind::Truncation;
                       while (m_lastSubmitted && journal.tables().zxid(m_lastSubmitted) > op.zxid)
                           m_lastSubmitted = journal.tables().previous(m_lastSubmitted);
                   },
                   [&](const SaveSnapshot& op) {
                       record.what = PersistedKind::Snapshot;
                       m_lastSubmitted = op.snapshot->lastTxn ? journal.internTxn(op.snapshot->lastTxn, {}) : TxnRef{};
                   },
                   [&](const SaveAcceptedEpoch& op) {
                       record.what = PersistedKind::AcceptedEpoch;
                       record.epoch = op.epoch;
                   },
                   [&](const SaveCurrentEpoch& op) {
                       record.what = PersistedKind::CurrentEpoch;
                       record.epoch = op.epoch;
                   },
                   [](const SaveEnsembleId&) {},
               },
               persist.op);

    record.txn = m_lastSubmitted;
    record.zxid = journal.tables().zxid(m_lastSubmitted);
    m_waiting.push_back({persist.id, record, journal.cause()});
}

void PersistTracer::switchJournal(trace::Journal& to, const trace::Tables& from, Zxid committed) {
    QS_CHECK(isIdle());
    // A leader that has lost its quorum proposes far fewer transactions than this.
    constexpr std::size_t MaxCopiedTxns = 4096;
    constexpr std::size_t MaxCopiedBytes = 1UZ << 20U;

    std::vector<tree::TxnPtr> copied;  // newest first
    std::size_t bytes = 0;
    for (TxnRef at = m_lastSubmitted; at && copied.size() < MaxCopiedTxns; at = from.previous(at)) {
        copied.push_back(from.txn(at));
        bytes += tree::heapSize(copied.back()->body);

        const bool isCommitted = copied.back()->zxid <= committed;
        if (isCommitted && bytes > MaxCopiedBytes) break;
    }

    m_lastSubmitted = {};
    for (auto txn = copied.rbegin(); txn != copied.rend(); ++txn)
        m_lastSubmitted = to.internTxn(*txn, m_lastSubmitted);
    m_known = {};
}

void PersistTracer::restartAt(NodeId node, TxnRef base, trace::Journal& to, const trace::Tables& from) {
    const Zxid baseZxid = to.tables().zxid(base);
    std::vector<tree::TxnPtr> unapplied;  // newest first
    for (TxnRef at = m_lastSubmitted; from.zxid(at) > baseZxid; at = from.previous(at))
        unapplied.push_back(from.txn(at));

    m_known = {};
    m_lastSubmitted = base;
    if (base) to.write(node, trace::Event{trace::TxnLogged{base, baseZxid}});
    for (auto txn = unapplied.rbegin(); txn != unapplied.rend(); ++txn) {
        m_lastSubmitted = to.internTxn(*txn, m_lastSubmitted);
        to.write(node, trace::Event{trace::TxnLogged{m_lastSubmitted, (*txn)->zxid}});
    }

    // The pending operations must refer to the transactions of the new journal.
    std::erase_if(m_waiting, [baseZxid](const PendingOp& op) { return op.record.zxid < baseZxid; });
    for (PendingOp& op : m_waiting) {
        op.record.txn = op.record.zxid == baseZxid ? base : to.tables().find(op.record.zxid);
        op.cause = 0;
    }

    // If no operation is pending, no later event would show that the log is durable.
    if (m_waiting.empty() && m_lastSubmitted) {
        const trace::Persisted durable{PersistedKind::Txn, {}, m_lastSubmitted, to.tables().zxid(m_lastSubmitted)};
        to.write(node, trace::Event{durable});
    }
}

void PersistTracer::recordDurable(NodeId node, std::uint64_t id, trace::Journal& journal) {
    while (!m_waiting.empty() && m_waiting.front().id <= id) {
        const PendingOp& op = m_waiting.front();
        m_known.apply(op.record);
        journal.setCause(op.cause);
        journal.write(node, trace::Event{op.record});
        m_waiting.pop_front();
    }
}

}  // namespace qs::zab
