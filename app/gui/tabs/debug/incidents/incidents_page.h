// The Incidents page of the Debug tab: the list of incidents, and the explanation of the selected one. While the search
// field has a session ID or a zxid, the list's first row explains that instead of showing the charts. The same
// place shows the waterfall of a request that the user has asked about.
#pragma once

#include <QStackedWidget>

#include "app/gui/tabs/debug/incidents/incident_feed.h"
#include "app/gui/tabs/debug/incidents/report.h"
#include "app/model/index/caption_causes.h"

namespace qs::ui {
class MasterList;
class Notice;
}  // namespace qs::ui

namespace qs::tabs {

class ReportView;

class IncidentsPage : public QStackedWidget {
    Q_OBJECT
public:
    IncidentsPage(const model::ViewContext& context, IncidentFeed& feed);

    void setFilter(const HistoryFilter& filter);
    /// Selects the incident if it is listed, and otherwise the overview.
    void select(const std::string& id);
    /// Shows the steps of the subject's request. Without a request, selects the incident that explains the subject's
    /// time, or says that there is none.
    void explain(const model::CaptionSubject& subject);

signals:
    void replayRequested(qs::VirtualTime time);

private:
    void refresh();
    bool isUneventful() const;
    void refreshList(const HistoryQuery& query);
    /// The first entry stands for the whole period, and its key is empty. It is selected if no other one is.
    void setList(const std::vector<model::IncidentList::Row>& rows, const QString& overview);
    std::string selectedId() const;
    QString overviewText(const HistoryQuery& query, model::IncidentList::Incidents matches, int earlierCount) const;
    void refreshDetails();
    void showIncident(const ListedIncident& listed, const HistorySummaryPtr& history);
    void showId(const HistoryQuery& query);
    void showRequest();
    void forgetQuestion();
    void forgetDetails();

    IncidentFeed& m_feed;
    model::CommandSink& m_sink;
    ui::MasterList* m_list;
    ui::Notice* m_limitations;
    ReportView* m_details;
    HistoryFilter m_filter;
    bool m_isFirstList = true;
    bool m_selectsFirstMatch = false;  ///< Set until the list shows the result of a new search.

    // explain() asks about either a time or a request, never both. A new selection or filter forgets the question.
    std::optional<VirtualTime> m_askedTime;               ///< The time to explain, until its incident is known.
    std::optional<model::CaptionSubject> m_askedRequest;  ///< The request to explain, until the user moves on.
    bool m_isRequestExplained = false;                    ///< False while the request's steps must be read again.

    HistoryTask m_task;
    /// The slowest request of the selected incident, as ClientCall record and latency, and its steps once they are
    /// read.
    std::pair<std::uint64_t, VirtualTime> m_slowest;
    std::optional<analysis::RequestTimeline> m_timeline;
    /// The number of incidents when the ID in the search field was last looked up. Unset before the first lookup.
    std::optional<std::size_t> m_incidentCountAtLookup;
};

}  // namespace qs::tabs
