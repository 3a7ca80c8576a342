// Gives an account the same access to the tables of a running trace and to those of a recording's segment.
#pragma once

#include "engine/trace/recording/segment.h"

namespace qs::analysis {

class TableView {
public:
    /// Requires: the tables outlive the view.
    TableView(const trace::Tables& tables) : m_live(&tables) {}
    TableView(const trace::SegmentTables& tables) : m_segment(&tables) {}

    /// Returns an empty text if the tables no longer have it.
    const Text& text(trace::TextRef ref) const {
        return m_live ? m_live->translatableText(ref) : m_segment->translatableText(ref);
    }
    const command::Command* command(const trace::CommandIssued& issued) const {
        return m_live ? m_live->command(issued) : m_segment->command(issued);
    }
    Sites sites(const trace::SitesChanged& changed) const {
        return m_live ? m_live->sites(changed) : m_segment->sites(changed);
    }
    /// Returns null if the tables no longer have the transaction.
    const tree::Txn* txn(trace::TxnRef ref) const {
        return m_live ? m_live->txn(ref).get() : m_segment->txn(ref).get();
    }
    Zxid zxid(trace::TxnRef ref) const { return m_live ? m_live->zxid(ref) : m_segment->zxid(ref); }
    trace::TxnRef previous(trace::TxnRef ref) const {
        return m_live ? m_live->previous(ref) : m_segment->previous(ref);
    }
    /// Returns the tree after the transaction if the tables have it instead of the earlier transactions, or else null.
    const tree::Tree* storedTree(trace::TxnRef ref) const {
        if (m_live) return m_live->treeAfter(ref).get();

        const trace::TxnDefinition* found = m_segment->find(ref);
        return found ? found->entry.treeAfterTxn.get() : nullptr;
    }

private:
    const trace::Tables* m_live = nullptr;
    const trace::SegmentTables* m_segment = nullptr;
};

}  // namespace qs::analysis
