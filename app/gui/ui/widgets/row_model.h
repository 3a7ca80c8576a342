// Base class for table models whose rows are recomputed as a whole. `Row::key()` identifies a row, so that the
// selection and an open editor stay with their row.
#pragma once

#include <algorithm>
#include <vector>

#include "app/gui/ui/widgets/table_model.h"

namespace qs::ui {

template <class Row>
class RowModel : public TableModel {
public:
    using TableModel::TableModel;

    /// Returns null for an invalid index.
    const Row* rowAt(const QModelIndex& at) const { return at.isValid() ? &m_rows.begin()[at.row()] : nullptr; }

    /// Returns an invalid index if no row has the key.
    QModelIndex indexOfKey(const auto& key, int column = 0) const {
        return index(static_cast<int>(std::ranges::find(m_rows, key, &Row::key) - m_rows.begin()), column);
    }

protected:
    const std::vector<Row>& rows() const { return m_rows; }

    void setRows(std::vector<Row> fresh) {
        if (std::ranges::equal(m_rows, fresh, {}, &Row::key, &Row::key)) {
            m_rows = std::move(fresh);
            if (!m_rows.empty()) emit dataChanged(index(0, 0), index(rowCount() - 1, columnCount() - 1));
            return;
        }

        emit layoutAboutToBeChanged();
        const std::vector<Row> old = std::exchange(m_rows, std::move(fresh));
        const QModelIndexList before = persistentIndexList();
        QModelIndexList after;
        for (const QModelIndex& each : before)
            after << indexOfKey(old.begin()[each.row()].key(), each.column());
        changePersistentIndexList(before, after);
        emit layoutChanged();
    }

private:
    std::size_t size() const final { return m_rows.size(); }

    std::vector<Row> m_rows;
};

}  // namespace qs::ui
