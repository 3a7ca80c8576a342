#include "engine/server/apache/inferred_log.h"

#include <algorithm>

#include "engine/zookeeper/tree/placeholder_txn.h"

namespace qs::apache {

namespace {

/// Returns a stand-in that the trace collector replaces with the real transaction, or null for the empty history.
tree::TxnPtr historyAt(Zxid zxid) {
    return zxid == Zxid{} ? nullptr : tree::placeholderTxn(zxid);
}

}  // namespace

InferredLog::InferredLog(server::TraceRecorder& recorder, tree::TxnPtr last)
    : m_recorder(recorder), m_applied(std::move(last)) {
    m_recorder.onEventEmitted({trace::TreeReset{{}, appliedZxid()}, m_applied});
}

InferredLog::Entry* InferredLog::findUnapplied(Zxid zxid) {
    const auto found = std::ranges::lower_bound(m_unapplied, zxid, {}, [](const Entry& e) { return e.txn->zxid; });
    return found != m_unapplied.end() && found->txn->zxid == zxid ? &*found : nullptr;
}

void InferredLog::append(const tree::TxnPtr& txn) {
    if (txn->zxid <= lastZxid()) return;
    m_recorder.onPersistSubmitted(zab::Persist{++m_lastWrite, zab::AppendTxn{txn}});
    m_unsynced.emplace_back(txn->zxid, m_lastWrite);
    m_unapplied.push_back({txn});
}

void InferredLog::truncate(Zxid zxid) {
    if (zxid >= lastZxid()) return;
    while (!m_unapplied.empty() && m_unapplied.back().txn->zxid > zxid)
        m_unapplied.pop_back();
    // Pending writes come first, because they would otherwise seem to follow the reset.
    markDurable(Zxid{UINT64_MAX});
    if (zxid < appliedZxid()) resetTree(zxid);
    persist(zab::TruncateLog{zxid});
}

void InferredLog::installSnapshot(Zxid zxid) {
    m_unapplied.clear();
    resetTree(zxid);
    persist(zab::SaveSnapshot{std::make_shared<const zab::Snapshot>(zab::Snapshot{tree::Tree(), m_applied})});
}

void InferredLog::resetTree(Zxid zxid) {
    m_applied = historyAt(zxid);
    m_recent.clear();
    m_recorder.onEventEmitted({trace::TreeReset{{}, zxid}, m_applied});
}

void InferredLog::persist(zab::DurableOp op) {
    m_recorder.onPersistSubmitted(zab::Persist{++m_lastWrite, std::move(op)});
    m_recorder.onPersistsDurable(m_lastWrite);
    m_unsynced.clear();
}

void InferredLog::markDurable(Zxid zxid) {
    for (; !m_unsynced.empty() && m_unsynced.front().first <= zxid; m_unsynced.pop_front())
        m_recorder.onPersistsDurable(m_unsynced.front().second);
}

void InferredLog::applyUpTo(Zxid zxid, Cause cause) {
    constexpr std::size_t MaxRecent = 256;
    for (; !m_unapplied.empty() && m_unapplied.front().txn->zxid <= zxid; m_unapplied.pop_front()) {
        m_applied = m_unapplied.front().txn;
        m_recorder.setCause(cause);
        m_recorder.onEventEmitted({trace::Applied{{}, m_applied->zxid}, m_applied});
        m_recent.push_back({m_applied, cause});
        if (m_recent.size() > MaxRecent) m_recent.pop_front();
    }
}

}  // namespace qs::apache
