// Table model of a run's requests and other calls up to the cursor, oldest first. Text is formatted on demand, so
// unfiltered rows use no memory. Filtering is time-sliced so that a long run does not block the UI.
#pragma once

#include <QAbstractTableModel>
#include <QTimer>
#include <vector>

#include "app/workspaces/debug/call_text.h"

namespace qs::app {

class RequestModel : public QAbstractTableModel {
    Q_OBJECT
public:
    enum Column { Time, Client, Request, Result, Latency, ColumnCount };
    /// SeqRole is the sequence number of the record that started the call. ClientNameRole is the name that commands use
    /// for the client, or empty if it has none. StatusRole is the result's ResponseStatus as an int. VerbRole is the
    /// first word of the request.
    enum Role { SeqRole = Qt::UserRole, ClientNameRole, StatusRole, VerbRole };

    explicit RequestModel(const Run& run, QObject* parent = nullptr);

    /// Updates the rows to match the run's cursor.
    void refresh();
    /// Shows only calls whose client name, request or result contains `text`, ignoring case. A call is matched against
    /// the result that it has when the filter examines it. An empty string clears the filter.
    void setFilter(const QString& text);
    /// Returns the row of the first call that started at or after record `seq`, or rowCount() if there is none.
    int rowForSeq(quint64 seq) const;

    int rowCount(const QModelIndex& parent = {}) const override { return parent.isValid() ? 0 : m_rows; }
    int columnCount(const QModelIndex& parent = {}) const override { return parent.isValid() ? 0 : ColumnCount; }
    QVariant data(const QModelIndex& index, int role = Qt::DisplayRole) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role = Qt::DisplayRole) const override;

private:
    const std::vector<Call>& calls() const { return m_run.clients.calls.all(); }
    const Call& callAt(int row) const;
    const CallText& textAt(int row) const;
    bool matchesFilter(const Call& call);
    void setRows(int rows);
    void continueFiltering();
    void refilterCompleted();
    void insertMatch(std::uint32_t call);
    /// Returns the number of calls that started at or before the cursor. If there is a filter, only matching calls
    /// count.
    int startedCount() const;

    const Run& m_run;
    QString m_filter;
    std::vector<std::uint32_t> m_matches;       ///< Indexes of the calls that match the filter, in ascending order.
    std::vector<std::uint32_t> m_pendingCalls;  ///< Calls that did not match the filter but were still pending.
    std::size_t m_scannedCount = 0;             ///< The number of calls that the filter has examined.
    int m_rows = 0;                             ///< The row count last reported to the views.
    QTimer m_filterTimer;
    mutable CallFormatter m_formatter;
    mutable CallText m_cachedText;           ///< Text of the most recently requested row.
    mutable std::int64_t m_cachedCall = -1;  ///< Index of the call in m_cachedText, or -1.
};

}  // namespace qs::app
