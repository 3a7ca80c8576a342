// Decides when a transaction has taken effect. Two records suggest this too early. SessionExpired is only a leader's
// proposal, which a deposed leader never commits. Applied also occurs when a prospective ZAB leader applies its whole
// log, before a quorum has acknowledged that history.
#pragma once

#include <set>
#include <vector>

#include "engine/analysis/table_view.h"
#include "engine/trace/record/batch.h"

namespace qs::analysis {

class CommitTracker {
public:
    void apply(const trace::Record& record, TableView tables);

    /// Returns the transaction that the last record shows to be committed, with all of its predecessors, or 0.
    trace::TxnRef committedTxn() const { return m_committed; }
    /// Returns the sessions whose expiry the last record has committed.
    const std::vector<SessionId>& committedExpiries() const { return m_committedExpiries; }
    /// Returns the sessions whose expiry is proposed, but not committed.
    const std::set<SessionId>& proposedExpiries() const { return m_proposedExpiries; }

private:
    trace::TxnRef txnCommittedBy(const trace::Record& record) const;

    NodeSet m_recovering;  ///< The nodes whose trees may contain uncommitted transactions.
    trace::TxnRef m_committed;
    Zxid m_highestCommitted;
    std::set<SessionId> m_proposedExpiries;
    std::vector<SessionId> m_committedExpiries;
};

/// Returns whether the transaction closes a session without a request from its client.
bool isUnrequestedClose(const tree::Txn& txn);
/// Returns the error of a failed write, or Ok. The header of the response to a failed multi does not have it.
tree::ErrorCode errorOf(const tree::Txn& txn);

}  // namespace qs::analysis
