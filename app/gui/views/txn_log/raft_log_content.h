// The logs of a Raft ensemble, with one column per index, as in figure 6 of its paper.
#pragma once

#include "app/gui/views/txn_log/slot_log_content.h"

namespace qs::views {

class RaftLogContent final : public SlotLogContent {
    Q_DECLARE_TR_FUNCTIONS(RaftLogContent)
public:
    using SlotLogContent::SlotLogContent;

    /// Narrow cells show the pattern of the terms.
    int preferredCellWidth() const override { return 116; }
    bool hasPermanentStatus() const override { return true; }
    QString stateName(CellState state) const override;
    std::uint64_t subjectOf(const model::Caption& caption) const override;
    LogFrame frame(std::size_t first, std::size_t last, bool hasText) const override;
    LogCellDetails details(GridCell cell) const override;

private:
    CellState stateAt(NodeId node, std::uint64_t index) const;
    /// Returns null if the node has no such entry, or if the entry is older than the trace.
    const model::SlotProposal* entryOf(NodeId node, std::uint64_t index) const;
};

}  // namespace qs::views
