#include "engine/analysis/commit_tracker.h"

#include <algorithm>

#include "engine/base/overload.h"

namespace qs::analysis {

tree::ErrorCode errorOf(const tree::Txn& txn) {
    if (const auto* failed = std::get_if<tree::ErrorTxn>(&txn.body)) return failed->code;

    const auto* multi = std::get_if<tree::MultiTxn>(&txn.body);
    if (!multi || !multi->hasFailed()) return tree::ErrorCode::Ok;
    for (const tree::TxnPart& part : multi->parts) {
        const auto* refused = std::get_if<tree::ErrorTxn>(&part);
        if (refused && refused->code != tree::ErrorCode::Ok) return refused->code;
    }
    return tree::ErrorCode::RuntimeInconsistency;
}

bool isUnrequestedClose(const tree::Txn& txn) {
    return std::holds_alternative<tree::CloseSessionTxn>(txn.body) && txn.cxid == 0;
}

trace::TxnRef CommitTracker::txnCommittedBy(const trace::Record& record) const {
    if (const auto* committed = trace::as<trace::Committed>(record)) return committed->txn;
    if (const auto* established = trace::as<trace::EpochEstablished>(record)) return established->txn;

    const auto* applied = trace::as<trace::Applied>(record);
    return applied && !m_recovering.contains(record.node) ? applied->txn : trace::TxnRef();
}

void CommitTracker::apply(const trace::Record& record, TableView tables) {
    m_committed = {};
    m_committedExpiries.clear();
    if (!record.node) return;

    if (isOneOf<trace::NodeStarted, trace::ServingStopped>(record.event)) m_recovering.insert(record.node);
    if (trace::as<trace::ServingStarted>(record)) m_recovering.erase(record.node);
    if (const auto* expired = trace::as<trace::SessionExpired>(record)) m_proposedExpiries.insert(expired->session);

    m_committed = txnCommittedBy(record);
    if (!m_committed) return;

    // A new ZAB leader commits the history that it has inherited all at once.
    for (trace::TxnRef each = m_committed; !m_proposedExpiries.empty();) {
        if (!tables.txn(each)) break;

        const tree::Txn& txn = *tables.txn(each);
        if (std::holds_alternative<tree::CloseSessionTxn>(txn.body)) {
            const bool wasProposed = m_proposedExpiries.erase(txn.session) > 0;
            if (wasProposed && isUnrequestedClose(txn)) m_committedExpiries.push_back(txn.session);
        }
        each = tables.previous(each);
        if (tables.zxid(each) <= m_highestCommitted) break;
    }
    m_highestCommitted = std::max(m_highestCommitted, tables.zxid(m_committed));
}

}  // namespace qs::analysis
