// Item model of the requests and other calls of a run up to the shown moment, newest last. Words are made when a row is
// shown, so a row takes no memory of its own without a filter. A filter reads the run in slices of time, so that a long
// run does not block the window.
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
    /// SeqRole: seq of the record that began the call. NameRole: name of the client in commands, empty if it has none.
    /// StatusRole: the answer's ResponseStatus as int. VerbRole: the first word of the request.
    enum Role { SeqRole = Qt::UserRole, NameRole, StatusRole, VerbRole };

    explicit RequestModel(const Run& run, QObject* parent = nullptr);

    /// Follows the run to the moment that its index shows.
    void refresh();
    /// Lists only calls with this text in the name of the client, the request or the answer, whatever its case. What
    /// counts is the answer as it is when the filter comes to the call. Empty: no filter.
    void setFilter(const QString& text);
    /// The row of the call that the record began, or of the first one after it; rowCount() if there is none.
    int rowOf(quint64 seq) const;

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
    /// Number of the calls in m_matches, or in the run if there is no filter, that had begun at the shown moment.
    int startedCount() const;

    const Run& m_run;
    QString m_filter;
    std::vector<std::uint32_t> m_matches;       ///< with a filter: indices of the calls that pass, ascending
    std::vector<std::uint32_t> m_pendingCalls;  ///< with a filter: those that did not pass, and had no answer then
    std::size_t m_scannedCount = 0;             ///< with a filter: number of calls that it has read
    int m_rows = 0;                             ///< number of rows that the views know
    QTimer m_filterTimer;
    mutable CallFormatter m_formatter;
    mutable CallText m_cachedText;           ///< words of the row that was asked for last
    mutable std::int64_t m_cachedCall = -1;  ///< index of its call; -1: none
};

}  // namespace qs::app
