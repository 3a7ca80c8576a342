// The counterpart of the transaction log for an AP store, which has no ordered log. The columns are the latest writes
// in timestamp order. Each node's row shows which of those writes the node stores, and which it has overwritten.
#pragma once

#include <QWidget>

#include "app/gui/views/txn_log/log_content.h"
#include "app/gui/views/txn_log/log_snapshot.h"

namespace qs::views {

class VersionGrid : public QWidget {
    Q_OBJECT
public:
    static LogLegend legend();

    explicit VersionGrid(const model::TraceIndex& index, QWidget* parent = nullptr);

    struct Column {
        trace::TxnRef txn;
        std::map<NodeId, CellState> cells;  ///< A node that has not received the write is missing.
    };
    /// Returns up to `maxCount` of the writes that were stored last before the cursor.
    std::vector<Column> columns(std::size_t maxCount) const;

    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    void readNewRecords();

    const model::TraceIndex& m_index;
    std::vector<std::uint64_t> m_storeSeqs;  ///< The sequence numbers of all VersionStored records.
    std::uint64_t m_lastReadSeq = 0;
};

}  // namespace qs::views
