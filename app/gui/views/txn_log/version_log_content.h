// The counterpart of the logs for an AP store, which has no ordered log. The columns are the writes in timestamp order.
// Each node's row shows which of those writes the node stores, and which it has overwritten.
#pragma once

#include <map>

#include "app/gui/views/txn_log/log_content.h"

namespace qs::views {

class VersionLogContent final : public LogContent {
    Q_DECLARE_TR_FUNCTIONS(VersionLogContent)
public:
    explicit VersionLogContent(const model::TraceIndex& index)
        : m_index(index), m_replicas(index.membership().allMembers().nodes()) {}

    /// A timestamp is longer than a zxid.
    int preferredCellWidth() const override { return 176; }
    QString stateName(CellState state) const override;
    bool readNewRecords() override;
    std::uint64_t lastActivitySeq() const override { return m_lastActivitySeq; }
    const std::vector<NodeId>& replicas() const override { return m_replicas; }
    std::size_t columnCount() const override { return m_writes.size(); }
    std::size_t shownColumnCount() const override;
    bool isSessionColumn(std::size_t) const override { return false; }
    std::uint64_t keyOf(std::size_t column) const override { return m_writes[column].txn.index; }
    std::optional<std::size_t> columnOf(std::uint64_t key) const override;
    std::uint64_t keyOf(const trace::Record& record) const override;
    LogFrame frame(std::size_t first, std::size_t last, bool hasText) const override;
    LogCellDetails details(GridCell cell) const override;

private:
    struct Write {
        trace::TxnRef txn;
        std::uint64_t firstSeq = 0;                      ///< The first record that stored it on any node.
        std::map<NodeId, std::uint64_t> storeSeqs = {};  ///< The first such record of each node.
    };

    /// Returns the column at which the write is, or would be inserted.
    std::size_t positionOf(trace::TxnRef txn) const;
    /// Returns the record in which the node stored the write, or 0 if it had not at the cursor.
    std::uint64_t storeSeqOf(const Write& write, NodeId node) const;
    /// Ignores the messages in flight.
    CellState stateOf(const Write& write, NodeId node) const;

    const model::TraceIndex& m_index;
    const std::vector<NodeId> m_replicas;
    std::vector<Write> m_writes;
    /// The first record in which a node discarded each write in favor of a concurrent one.
    std::map<trace::TxnRef, std::uint64_t> m_lossSeqs;
    std::uint64_t m_lastReadSeq = 0;
    std::uint64_t m_lastActivitySeq = 0;
};

}  // namespace qs::views
