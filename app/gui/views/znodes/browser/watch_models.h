// Two table models over ClientIndex: the watches that clients have set, and the watches that have fired.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "app/gui/ui/widgets/table_model.h"
#include "app/model/clients/client_info.h"

namespace qs::views {

class ActiveWatchModel : public ui::TableModel {
    Q_OBJECT
public:
    enum Column { Path, Kind, Client };

    ActiveWatchModel(const model::TraceIndex& index, const model::ClientInfo& clients, QObject* parent = nullptr);
    /// Lists the watches that are set at the cursor. Returns true if they have changed.
    bool refresh();
    /// Returns the sessions that watch `path`, directly or with a recursive watch on an ancestor.
    std::set<SessionId> watchersOf(std::string_view path) const;
    /// Returns the sequence number of the row's WatchSet record.
    std::uint64_t recordSeqAt(int row) const { return m_rows.at(static_cast<std::size_t>(row)).set; }

    std::size_t size() const override { return m_rows.size(); }
    QVariant data(const QModelIndex& index, int role) const override;

private:
    struct Row {
        SessionId session;
        NodeId node;
        tree::WatchKind kind{};
        trace::TextRef path;
        std::uint64_t set = 0;
        bool operator==(const Row&) const = default;
    };

    std::string_view pathOf(const Row& row) const { return m_index.tables().text(row.path); }
    void setRows(std::vector<Row> rows);

    const model::TraceIndex& m_index;
    const model::ClientInfo& m_clients;
    std::vector<Row> m_rows;          ///< Sorted by path.
    std::vector<Row> m_unsortedRows;  ///< Detects a change without comparing paths.
};

/// Table of the watches that have fired, newest first.
class FiredWatchModel : public ui::TableModel {
    Q_OBJECT
public:
    enum Column { Path, Event, Client, Time };

    FiredWatchModel(const model::TraceIndex& index, const model::ClientInfo& clients, QObject* parent = nullptr);
    /// Shows the watches that have fired up to the cursor.
    void refresh();
    const analysis::WatchEvent& eventAt(int row) const;

    std::size_t size() const override { return m_count; }
    QVariant data(const QModelIndex& index, int role) const override;

private:
    const model::TraceIndex& m_index;
    const model::ClientInfo& m_clients;
    std::size_t m_count = 0;  ///< The number of watch events up to the cursor.
};

}  // namespace qs::views
