// Table model of the client requests and events up to the displayed point in a run, oldest first. Text is formatted on
// demand, so the model stores nothing per row unless a filter is set. Filtering is time-sliced so that a long run does
// not block the UI.
#pragma once

#include <QAbstractTableModel>
#include <vector>

#include "app/gui/tabs/debug/incidents/history_query.h"
#include "app/gui/tabs/debug/programs/call_text.h"
#include "app/gui/ui/widgets/single_shot_timer.h"

namespace qs::tabs {

class RequestModel : public QAbstractTableModel {
    Q_OBJECT
public:
    enum Column { Time, Client, Request, Result, TxnId, Latency, ColumnCount };
    /// Custom item data roles:
    /// - SeqRole: the sequence number of the trace record that started the call.
    /// - ClientNameRole: the programKeyOf() the client, or empty if the client is unknown.
    /// - StatusRole: the CallStatus of the result, as an int.
    /// - VerbRole: the first word of the request.
    /// - TargetRole: the rest of the request, in which paths are relative to the common parent.
    enum Role { SeqRole = Qt::UserRole, ClientNameRole, StatusRole, VerbRole, TargetRole };

    explicit RequestModel(const model::Run& run, QObject* parent = nullptr);

    /// Updates the rows to match the displayed point in the run.
    void refresh();
    /// Shows only calls whose client name, request or result contains `text`, ignoring case. The text can also be a
    /// time, a session ID, a zxid, or a minimum latency such as ">100ms". Each call is matched against its result at
    /// the time of filtering. An empty string clears the filter.
    void setFilter(const QString& text);
    void setCommonParent(const std::string& path) { m_commonParent = path; }
    /// Returns true until the filter has examined all calls.
    bool isFiltering() const { return !m_filter.isEmpty() && m_scannedCount < calls().size(); }

    /// Returns the position at which the client has the response. Without one, returns the start of the call.
    Cursor outcomeOf(int row) const;

    int rowCount(const QModelIndex& parent = {}) const override { return parent.isValid() ? 0 : m_rows; }
    int columnCount(const QModelIndex& parent = {}) const override { return parent.isValid() ? 0 : ColumnCount; }
    QVariant data(const QModelIndex& index, int role = Qt::DisplayRole) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role = Qt::DisplayRole) const override;

signals:
    void refreshed();

private:
    const std::vector<model::ClientCallEntry>& calls() const { return m_run.clients.calls.entries(); }
    const model::ClientCallEntry& callAt(int row) const;
    const CallText& textAt(int row) const;
    bool matchesFilter(const model::ClientCallEntry& call);
    void rebuild();
    void setRows(int rows);
    void continueFiltering();
    void refilterCompleted();
    void insertMatch(std::uint32_t call);
    /// Returns the number of calls that started at or before the cursor. If there is a filter, only matching calls
    /// count.
    int startedCount() const;

    const model::Run& m_run;
    QString m_filter;
    std::optional<HistoryQuery> m_query;      ///< The filter as a time or an ID. Set whenever there is a filter.
    std::optional<VirtualTime> m_minLatency;  ///< Set if the filter selects slow requests.
    std::vector<std::uint32_t> m_matches;     ///< Indexes of the calls that match the filter, in ascending order.
    /// Pending calls that did not match the filter. They are checked again when they complete.
    std::vector<std::uint32_t> m_pendingCalls;
    std::size_t m_scannedCount = 0;  ///< The number of calls that the filter has examined.
    int m_rows = 0;                  ///< The row count last reported to the views.
    ui::SingleShotTimer m_filterTimer{this, &RequestModel::refresh};
    mutable CallFormatter m_formatter;
    std::string m_commonParent;
    mutable CallText m_cachedText;           ///< Text of the most recently requested row.
    mutable std::int64_t m_cachedCall = -1;  ///< Index of the call in m_cachedText, or -1.
};

}  // namespace qs::tabs
