// The Requests page of the Debug tab: the requests of the whole history as the servers saw them, and the waterfall of
// the selected one. Sorting searches the history again, so the first rows are right even if the list is truncated.
#pragma once

#include <QWidget>

#include "app/workspaces/incidents/incident_feed.h"
#include "app/workspaces/incidents/request_search.h"

class QTableView;
class QToolButton;

namespace qs::ui {
class WrappedLabel;
}

namespace qs::workspaces {

class FoundRequestModel;
class ReportView;

class RequestsPage : public QWidget {
    Q_OBJECT
public:
    /// Takes ownership of `footer`, and shows it below the table.
    RequestsPage(const model::ViewContext& context, IncidentFeed& feed, QWidget* footer);

    void setFilter(const HistoryFilter& filter);
    /// Explains the request whose ClientCall record is `callSeq`, even if it is not listed. `time` is that of the
    /// record.
    void showRequest(std::uint64_t callSeq, VirtualTime time);

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    struct Selection {
        std::uint64_t callSeq = 0;
        VirtualTime time;
        bool isExplained = false;  ///< False if the details must be read again.
    };

    void setUpTable();
    void fitColumns();
    void onFeedChanged();
    void search();
    void showFound(const FoundRequests& found, const HistoryQuery& query);
    QString statusOf(const FoundRequests& found, const HistoryQuery& query) const;
    void explainSelection();
    void clearSelection();
    void exportRequests();

    const model::ViewContext m_context;
    IncidentFeed& m_feed;
    FoundRequestModel* m_model;
    QTableView* m_table;
    ui::WrappedLabel* m_status;
    QToolButton* m_export;
    ReportView* m_details;
    HistoryFilter m_filter;
    RequestOrder m_order;
    bool m_needsSearch = true;  ///< The search waits for the feed, which knows the clock and the end of the history.
    std::optional<Selection> m_selection;
    bool m_isUpdating = false;  ///< True while the current row changes without user input.
    HistoryFollower m_follower;
    HistoryTask m_task;
};

}  // namespace qs::workspaces
