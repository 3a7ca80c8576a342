#include "engine/invariants/durable_logs.h"

#include <algorithm>

#include "engine/base/containers.h"

namespace qs::invariants {

bool DurableLogs::observe(const trace::Record& record, const trace::Tables& tables) {
    const auto* e = trace::as<trace::Persisted>(record);
    if (!e && !trace::as<trace::DiskLost>(record)) return false;
    if (record.seq == m_seen) return true;
    m_seen = record.seq;
    Log& log = m_logs[record.node];
    auto& txns = log.txns;
    m_before = {txns.size(), log.validLength, log.acceptedEpoch, log.currentEpoch, {}};
    if (!e) {
        log = {};
        return true;
    }
    switch (e->what) {
        case trace::PersistedKind::Txn: {
            const bool follows = tables.previous(e->txn) == (txns.empty() ? trace::TxnRef{} : txns.back());
            if (follows && log.validLength == txns.size()) ++log.validLength;
            txns.push_back(e->txn);
            break;
        }
        case trace::PersistedKind::Truncation:
            m_before.txns = txns;
            while (!txns.empty() && tables.zxid(txns.back()) > e->zxid)
                txns.truncate(txns.size() - 1);
            log.validLength = std::min(log.validLength, txns.size());
            break;
        case trace::PersistedKind::Snapshot:
            m_before.txns = std::exchange(txns, TxnList::historyOf(e->txn, tables));
            log.validLength = txns.size();
            break;
        case trace::PersistedKind::AcceptedEpoch:
            log.acceptedEpoch = e->epoch;
            break;
        case trace::PersistedKind::CurrentEpoch:
            log.currentEpoch = e->epoch;
            break;
    }
    return true;
}

const DurableLogs::Log& DurableLogs::logOf(NodeId node) const {
    static const Log empty;
    auto* found = findValue(m_logs, node);
    return found ? *found : empty;
}

trace::TxnRef DurableLogs::find(NodeId node, Zxid zxid, const trace::Tables& tables) const {
    const Log& log = logOf(node);
    if (log.validLength == 0) return {};
    // The newest transactions usually have consecutive zxids.
    const std::size_t last = log.validLength - 1;
    const std::uint64_t age = tables.zxid(log.txns[last]).value - zxid.value;
    if (age <= last && tables.zxid(log.txns[last - age]) == zxid) return log.txns[last - age];
    const std::size_t index =
        log.txns.countWhile(log.validLength, [&](trace::TxnRef each) { return tables.zxid(each) < zxid; });
    if (index == log.validLength) return {};
    const trace::TxnRef found = log.txns[index];
    return tables.zxid(found) == zxid ? found : trace::TxnRef{};
}

bool DurableLogs::contains(NodeId node, trace::TxnRef txn, const trace::Tables& tables) const {
    return txn && find(node, tables.zxid(txn), tables) == txn;
}

}  // namespace qs::invariants
