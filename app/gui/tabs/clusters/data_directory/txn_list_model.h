// A table of the transactions in a data directory, oldest first, with a filter.
#pragma once

#include "app/cluster/backup/directory_contents.h"
#include "app/gui/ui/widgets/table_model.h"
#include "app/gui/views/znodes/editor/latest_async_result.h"

namespace qs::tabs {

class TxnListModel : public ui::TableModel {
    Q_OBJECT
public:
    enum Column { ZxidColumn, TimeColumn, SessionColumn, DescriptionColumn };

    explicit TxnListModel(cluster::DirectoryContentsPtr contents, QObject* parent = nullptr);

    /// Lists only the transactions in which every word of `text` is part of a path, the session ID, the type or the
    /// time. The model is reset when the search, which runs in the background, has finished.
    void setFilter(const QString& text);
    /// Returns the index in DirectoryHistory::txns.
    std::size_t txnIndexAt(int row) const;
    /// Returns -1 if the filter hides the transaction.
    int rowOf(std::size_t txnIndex) const;

    std::size_t size() const override { return m_rows ? m_rows->size() : m_contents->history.txns.size(); }
    QVariant data(const QModelIndex& index, int role) const override;

private:
    using Rows = std::optional<std::vector<std::size_t>>;

    const cluster::DirectoryContentsPtr m_contents;
    Rows m_rows;  ///< Unset if there is no filter.
    views::LatestAsyncResult<Rows> m_search;
};

}  // namespace qs::tabs
