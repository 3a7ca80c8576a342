#include "app/gui/tabs/debug/incidents/incidents_page.h"

#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/gui/tabs/debug/incidents/report_view.h"
#include "app/gui/tabs/debug/incidents/request_search.h"
#include "app/gui/ui/style/event_watcher.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/empty_state.h"
#include "app/gui/ui/widgets/master_list.h"
#include "app/gui/ui/widgets/notice.h"
#include "app/model/diagnostics/incident_text.h"
#include "app/model/diagnostics/log_text.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

namespace {

constexpr int MaxIncidentListWidth = 440;
/// Every row has its own height, so the list must measure all of them.
constexpr std::size_t MaxListedIncidents = 200;
const command::Command CrashOfLeader = command::Kill{{command::NodeSelector::leader()}};

ui::Tone toneOf(analysis::IncidentKind kind) {
    using enum analysis::IncidentKind;
    switch (kind) {
        case DataLoss:
        case NoQuorum:
        case FailedStart:
        case SessionExpired:
        case ZnodeLost:
        case Refusals:
        case FailedRequests:
            return ui::Tone::Error;
        case LeaderChanged:
        case Handover:
        case NoLeader:
            return ui::Tone::Election;
        case SlowRequests:
        case ServerBehind:
        case HolderDisconnected:
        case Growth:
            return ui::Tone::Warning;
        case Herd:
        case Misconfiguration:
        case Gap:
            break;
    }
    return ui::Tone::Neutral;
}

/// `shown` is the recording of the window's run.
Result<std::shared_ptr<trace::Recording>> recordingOf(const HistorySummary& run, trace::Recording& shown) {
    if (run.open) return run.open();
    return std::shared_ptr<trace::Recording>(&shown, [](trace::Recording*) {});
}

}  // namespace

IncidentsPage::IncidentsPage(const model::ViewContext& context, IncidentFeed& feed)
    : m_feed(feed),
      m_sink(context.sink),
      m_list(ui::named(new ui::MasterList(tr("Incidents")), u"incidentList"_s)),
      m_limitations(new ui::Notice(u"historyLimitations"_s)),
      m_details(ui::named(new ReportView(context), u"incidentDetails"_s)),
      m_task(feed.source(), [this](const Error& error) {
          if (selectedId().empty()) return m_details->showMessage(IncidentFeed::errorText(error));
          m_limitations->setMessage(IncidentFeed::errorText(error), ui::Tone::Error);
      }) {
    setObjectName(u"incidentsPage"_s);
    setFocusProxy(m_list);

    m_limitations->setContentsMargins(8, 8, 8, 8);
    auto* left = new QWidget;
    ui::vbox(left, ui::NoMargins, {{m_list, 1}, m_limitations})->setSpacing(0);
    auto* history = new QWidget;
    ui::hbox(history, ui::NoMargins, {{left, 3}, {m_details, 7}})->setSpacing(0);
    addWidget(history);
    addWidget(
        ui::makeEmptyState({ui::Icon::Fault, tr("No incidents yet"),
                            tr("This page explains leader changes, slow requests and expired sessions, and names "
                               "their causes. It also charts the activity once a program keeps sending requests."),
                            tr("Crash the leader"), u"firstIncident"_s},
                           [&sink = context.sink] { sink.submit(CrashOfLeader); }));
    left->setMaximumWidth(ui::scaled(MaxIncidentListWidth));
    left->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    setList({}, {});

    connect(&feed, &IncidentFeed::changed, this, &IncidentsPage::refresh);
    connect(&feed, &IncidentFeed::restarted, this, &IncidentsPage::forgetQuestion);
    connect(m_details, &ReportView::replayRequested, this, &IncidentsPage::replayRequested);

    const auto showSelection = [this] {
        forgetQuestion();
        m_selectsFirstMatch = false;
        refresh();
    };
    connect(m_list, &QListWidget::currentRowChanged, this, showSelection);
    connect(m_list, &QListWidget::itemClicked, this, showSelection);
    ui::onEvent(this, QEvent::Show, [this] { refresh(); });
}

void IncidentsPage::setList(const std::vector<model::IncidentList::Row>& rows, const QString& overview) {
    QString title = m_filter.text.isEmpty() ? tr("Overview") : tr("Search result");
    if (m_askedRequest) title = tr("Selected request");

    QList<ui::MasterList::Entry> entries{{.title = title, .summary = overview}};
    for (const auto& [each, summary] : rows) {
        const analysis::IncidentKind kind = each->incident.kind();
        entries.append({.title = each->title,
                        .key = toQString(each->incident.id),
                        .summary = summary,
                        .time = each->time,
                        .tag = {model::IncidentText::label(kind), toneOf(kind)},
                        .hasLineAbove = true});
    }
    m_list->setEntries(entries);
    select(selectedId());
}

void IncidentsPage::select(const std::string& id) {
    if (!m_list->select(toQString(id))) m_list->select({});
}

std::string IncidentsPage::selectedId() const {
    return m_list->selectedKey().toStdString();
}

void IncidentsPage::setFilter(const HistoryFilter& filter) {
    if (filter == m_filter) return;

    m_selectsFirstMatch = filter.text != m_filter.text && !filter.text.isEmpty();
    m_filter = filter;
    forgetQuestion();
    refresh();
}

void IncidentsPage::explain(const model::CaptionSubject& subject) {
    forgetQuestion();
    m_selectsFirstMatch = false;

    if (subject.callSeq == 0) {
        m_askedTime = subject.time;
    } else {
        m_askedRequest = subject;
        select({});
        m_details->showMessage(tr("Searching..."));
    }
    refresh();
}

void IncidentsPage::forgetQuestion() {
    m_askedTime.reset();
    m_askedRequest.reset();
    m_isRequestExplained = false;
    forgetDetails();
}

void IncidentsPage::forgetDetails() {
    m_task.cancel();
    m_slowest = {};
    m_timeline.reset();
    m_incidentCountAtLookup.reset();
}

void IncidentsPage::refresh() {
    if (!isVisible()) return;

    const QStringList limitations = m_feed.limitations();
    if (const HistorySummaryPtr& history = m_feed.summary()) {
        refreshList({m_filter, *history});
    } else {
        setList({}, m_feed.status());
        m_isFirstList = true;
    }

    m_limitations->setMessage(joinSentences(limitations));
    refreshDetails();

    // The focus must not pass to the button, where a stray key would crash a server.
    const bool isEmpty = isUneventful();
    if (isEmpty) m_list->clearFocus();
    setCurrentIndex(isEmpty ? 1 : 0);
}

/// Whether a running ensemble has had no incident and too few requests for a chart, and the user asks nothing.
bool IncidentsPage::isUneventful() const {
    constexpr int MinBusySamples = 3;
    const HistorySummaryPtr& history = m_feed.summary();
    const bool hasQuestion = m_askedRequest || m_askedTime || !m_filter.text.isEmpty();
    if (!history || hasQuestion || !m_sink.disabledReason(CrashOfLeader).isEmpty()) return false;
    if (!m_feed.limitations().isEmpty()) return false;

    const auto hasNoIncident = [](const HistorySummaryPtr& run) { return run->incidents.empty(); };
    return std::ranges::all_of(runsOf(history), hasNoIncident) &&
           std::ranges::count_if(history->samples, &analysis::Sample::requestCount) < MinBusySamples;
}

void IncidentsPage::refreshList(const HistoryQuery& query) {
    const HistorySummary& history = *m_feed.summary();
    const ListedIncident* asked = m_askedTime ? history.findAt(*m_askedTime) : nullptr;
    const std::string selected = asked ? asked->incident.id : selectedId();

    std::vector<const ListedIncident*> matches;
    const ListedIncident* kept = nullptr;
    int earlierCount = 0;
    for (const HistorySummaryPtr& run : runsOf(m_feed.summary())) {
        const HistoryQuery ofRun(m_filter, *run, history);
        for (auto each = run->incidents.rbegin(); each != run->incidents.rend(); ++each) {
            const bool isMatch = ofRun.matches(*each, *run);
            if (isMatch) matches.push_back(&*each);
            if (!isMatch && query.text.isEmpty()) ++earlierCount;
            if (each->incident.id == selected && (isMatch || query.text.isEmpty())) kept = &*each;
        }
    }

    // The user has opened the logs to see what went wrong.
    const std::vector<const ListedIncident*> worst = model::IncidentList::worst(matches);
    const bool selectsWorst = std::exchange(m_isFirstList, false) && history.run.logs && !matches.empty();
    if (selectsWorst) kept = worst.empty() ? matches.front() : worst.front();

    // The selected incident and the worst ones stay in the list when it has no room for them.
    std::vector<model::IncidentList::Row> rows = model::IncidentList::rows(matches);
    const bool isCut = rows.size() > MaxListedIncidents;
    if (isCut) rows.resize(MaxListedIncidents);
    std::vector<const ListedIncident*> needed = worst;
    if (kept) needed.push_back(kept);
    for (const ListedIncident* each : needed)
        if (!std::ranges::contains(rows, each, &model::IncidentList::Row::incident))
            rows.push_back({each, each->summary});

    const QString cut = isCut ? tr("The newest %1 are listed.").arg(MaxListedIncidents) : QString();
    setList(rows, joinSentences({overviewText(query, matches, earlierCount), cut}).trimmed());
    if (selectsWorst) select(kept->incident.id);

    if (asked) {
        select(selected);
        m_askedTime.reset();
    } else if (m_askedTime) {
        select({});
    } else if (std::exchange(m_selectsFirstMatch, false)) {
        const bool showsId = query.hasId() && !query.time;
        select(rows.empty() || showsId ? std::string() : rows.front().incident->incident.id);
    }
}

QString IncidentsPage::overviewText(const HistoryQuery& query, model::IncidentList::Incidents matches,
                                    int earlierCount) const {
    const HistorySummary& history = *m_feed.summary();
    if (const QString problem = query.timeProblem(history); !problem.isEmpty() && !query.hasId()) return problem;

    const int count = static_cast<int>(matches.size());
    const HistorySummary& oldest = history.earlierRuns.empty() ? history : *history.earlierRuns.back();
    const QString since = oldest.timeText(HistoryQuery(m_filter, oldest, history).since);
    QStringList out;
    if (!query.text.isEmpty()) {
        out << (count == 0 ? tr("No incident matches the search.") : tr("%n incident(s) found.", nullptr, count));
    } else if (history.run.logs && history.incidents.empty()) {
        out << model::LogText::noIncidents(*history.run.logs);
    } else if (count == 0 && !history.run.logs && !m_feed.limitations().isEmpty()) {
        out << tr("No incidents in the recorded parts since %1.").arg(since);
    } else if (count == 0) {
        out << tr("No incidents since %1.").arg(since);
    } else {
        out << tr("%n incident(s) since %1.", nullptr, count).arg(since);
    }

    out << model::IncidentList::headlines(matches);
    if (earlierCount > 0) out << tr("The history has %n earlier incident(s).", nullptr, earlierCount);
    return joinSentences(out);
}

void IncidentsPage::refreshDetails() {
    const HistorySummaryPtr& history = m_feed.summary();
    if (!history) return m_details->showMessage(m_feed.status());
    if (m_askedRequest) return showRequest();
    for (const HistorySummaryPtr& run : runsOf(history))
        if (const ListedIncident* listed = run->find(selectedId())) return showIncident(*listed, run);

    if (m_askedTime) {
        const QString text = tr("The servers' records show no incident at %1.").arg(history->timeText(*m_askedTime));
        return m_details->showMessage(*m_askedTime > history->run.now ? tr("Searching...") : text);
    }

    const HistoryQuery query(m_filter, *history);
    const QString timeProblem = query.timeProblem(*history);
    const bool isTimeInHistory = query.time && timeProblem.isEmpty();
    if (query.hasId() && !isTimeInHistory) return showId(query);

    forgetDetails();
    if (!timeProblem.isEmpty()) return m_details->showMessage(timeProblem);

    const VirtualTime since = HistoryQuery({{}, m_filter.range}, *history).since;
    m_details->setReport(Reports::overview(*history, since), history);
}

void IncidentsPage::showIncident(const ListedIncident& listed, const HistorySummaryPtr& history) {
    const analysis::TracedRequest* slowest = Reports::slowestRequestOf(listed, *history);

    if (!slowest) {
        forgetDetails();
    } else if (const std::pair key(slowest->callSeq, slowest->latency); key != m_slowest) {
        if (key.first != m_slowest.first) m_timeline.reset();
        m_slowest = key;

        const auto readTimeline = [this, history, request = *slowest](trace::Recording& shown,
                                                                      int) -> Result<Presenter> {
            const auto opened = recordingOf(*history, shown);
            QS_TRY(opened);
            trace::Recording& recording = **opened;

            // The log keeps an incident after the recording has dropped its records.
            if (request.callSeq < recording.summary(recording.firstSegment()).firstSeq) return Presenter([] {});

            const auto timeline = analysis::timelineOf(request, recording);
            QS_TRY(timeline);
            return Presenter([this, timeline = *timeline] {
                m_timeline = timeline;
                refreshDetails();
            });
        };
        m_task.start(slowest->receivedAt, readTimeline);
    }

    Report report = Reports::incident(listed, *history);
    if (m_timeline) Reports::addSlowestRequest(report, *m_timeline, *history);
    m_details->setReport(report, history);
}

/// A lookup may read the whole history, so it is repeated only if a new incident could be the session's expiry.
void IncidentsPage::showId(const HistoryQuery& query) {
    const HistorySummaryPtr& history = m_feed.summary();
    if (m_incidentCountAtLookup == history->incidents.size()) return;
    if (!m_incidentCountAtLookup) m_details->showMessage(tr("Searching..."));

    forgetDetails();
    m_incidentCountAtLookup = history->incidents.size();
    m_task.start({}, [this, query, history](trace::Recording& shown, int) -> Result<Presenter> {
        for (const HistorySummaryPtr& run : runsOf(history)) {
            const auto recording = recordingOf(*run, shown);
            if (!recording) continue;  // The daemon deletes old files at any time.

            const Result<std::optional<Report>> report = Reports::ofId(query, **recording, *run);
            QS_TRY(report);
            if (*report) return Presenter([this, report = **report, run] { m_details->setReport(report, run); });
        }
        return Presenter(
            [this, report = Reports::notFound(query, *history), history] { m_details->setReport(report, history); });
    });
}

void IncidentsPage::showRequest() {
    if (m_isRequestExplained || m_task.isRunning()) return;

    m_isRequestExplained = true;
    const auto work = [this, history = m_feed.summary(), callSeq = m_askedRequest->callSeq](trace::Recording& recording,
                                                                                            int) -> Result<Presenter> {
        const auto found = findRequest(recording, callSeq);
        QS_TRY(found);
        if (!*found) return Presenter([this] { m_details->showMessage(tr("This request is no longer stored.")); });

        const analysis::TracedRequest& request = **found;
        const Result<Report> report = Reports::request(request, recording, *history);
        QS_TRY(report);

        // The response, or the incident that delayed it, may not be known yet.
        const bool isFinal = request.end != analysis::RequestEnd::Pending && request.endTime() <= history->run.now;
        return Presenter([this, history, isFinal, report = *report] {
            m_isRequestExplained = isFinal;
            m_details->setReport(report, history);
        });
    };
    m_task.start(m_askedRequest->time, work);
}

}  // namespace qs::tabs

#include "moc_incidents_page.cpp"
