// The logs of a Multi-Paxos ensemble, with one column per slot. The cells of a column can differ, because the nodes can
// have voted in different ballots or already know the chosen entry.
#pragma once

#include "app/gui/views/txn_log/log_content.h"

namespace qs::views {

class SlotLogContent : public LogContent {
    Q_DECLARE_TR_FUNCTIONS(SlotLogContent)
public:
    explicit SlotLogContent(const model::TraceIndex& index);

    /// Executed slots use CellState::Committed, even if they were skipped.
    QString stateName(CellState state) const override;
    bool readNewRecords() override;
    std::uint64_t lastActivitySeq() const override { return m_lastActivity; }
    const std::vector<NodeId>& replicas() const override { return m_replicas; }
    std::size_t columnCount() const override { return columnsUpTo(m_index.liveState().slotLog()->lastSlot()); }
    std::size_t shownColumnCount() const override { return columnsUpTo(shownLog().lastSlot()); }
    std::uint64_t keyOf(std::size_t column) const override { return firstSlot() + column; }
    bool isSessionColumn(std::size_t column) const override;
    std::optional<std::size_t> columnOf(std::uint64_t key) const override;
    std::uint64_t keyOf(const trace::Record& record) const override;
    LogFrame frame(std::size_t first, std::size_t last, bool hasText) const override;
    LogCellDetails details(GridCell cell) const override;

protected:
    const model::SlotState& shownLog() const { return *m_index.shownState().slotLog(); }
    /// Returns the summary of an entry. A node that has executed the entry to no effect shows that outcome instead.
    QString cellText(std::uint64_t slot, CellState state, const model::SlotProposal& entry) const;

    const model::TraceIndex& m_index;

private:
    /// A cell's state, and the proposal that it shows, if that is known.
    struct Entry {
        CellState state = CellState::Absent;
        const model::SlotProposal* proposal = nullptr;
    };

    std::uint64_t firstSlot() const;
    std::size_t columnsUpTo(std::uint64_t slot) const;
    /// Ignores the messages in flight.
    Entry entryAt(NodeId node, std::uint64_t slot) const;
    QString statusText(NodeId node) const;

    std::vector<NodeId> m_replicas;
    std::uint64_t m_lastRead = 0;
    std::uint64_t m_lastActivity = 0;
};

}  // namespace qs::views
