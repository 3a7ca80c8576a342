#include "app/gui/tabs/debug/incidents/report.h"

#include <algorithm>

#include "app/common/strings/formatting.h"
#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/gui/tabs/debug/incidents/request_search.h"
#include "app/gui/tabs/debug/incidents/role_lanes.h"
#include "app/model/diagnostics/incident_text.h"
#include "app/model/diagnostics/log_text.h"
#include "engine/analysis/history/lookup.h"
#include "engine/analysis/logs/log_trace.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;
using model::HistoryText;
using model::IncidentText;
using model::RequestText;

namespace {

/// The charts of an incident show at least this much before and after it.
constexpr VirtualTime ChartContext = VirtualTime::ofMs(20'000);
/// A replay starts this long before its incident.
constexpr VirtualTime ReplayLead = VirtualTime::ofMs(100);

/// Returns the charts that show the incident's cause and its effect.
QList<Metric> metricsOf(const analysis::Incident& incident) {
    const analysis::Effect& effect = incident.mainEffect();
    if (std::ranges::contains(effect.causes, analysis::CauseKind::SlowDisk, &analysis::Cause::kind))
        return {Metric::Fsync, Metric::Latency};
    if (effect.symptom.as<analysis::Herd>()) return {Metric::Watches};
    if (isOneOf<analysis::Expiry, analysis::Disruption, analysis::Refusals>(effect.symptom.detail))
        return {Metric::Sessions};

    const auto* growth = effect.symptom.as<analysis::Growth>();
    if (growth && growth->resource == analysis::Resource::Sessions) return {Metric::Sessions};
    if (growth && growth->resource == analysis::Resource::Watches) return {Metric::Watches};
    return {Metric::Latency};
}

QList<views::ChartContent> chartsOf(const analysis::Incident& incident, const HistorySummary& history) {
    if (history.run.logs) return {};

    // The title names the main effect and its repetitions. Other effects, such as a server that stays down, last
    // longer.
    QList<Period> shaded;
    Period period{VirtualTime::never(), {}};
    for (const analysis::Effect& effect : incident.effects) {
        if (effect.symptom.detail.index() != incident.mainEffect().symptom.detail.index()) continue;

        shaded.append({effect.symptom.start, std::min(effect.symptom.end, history.run.now)});
        period = {std::min(period.from, shaded.last().from), std::max(period.to, shaded.last().to)};
    }
    const VirtualTime context = std::max(ChartContext, VirtualTime{(period.to - period.from).us / 2});
    period = {std::max(period.from - context, history.startTime), std::min(period.to + context, history.run.now)};

    QList<views::ChartContent> out;
    for (const Metric metric : metricsOf(incident)) {
        const views::ChartContent chart = SampleCurves::chartOf(metric, history, period, shaded);
        if (!chart.curves.isEmpty()) out << chart;
    }
    return out;
}

VirtualTime replayTimeOf(VirtualTime start, const HistorySummary& history) {
    return std::max(start - ReplayLead, history.startTime);
}

/// Returns no lanes for an incident that is only about clients.
ui::LaneContent lanesOf(const analysis::Effect& effect, const std::vector<analysis::Citation>& citations,
                        const HistorySummary& history) {
    if (!isOneOf<analysis::Outage, analysis::Lag>(effect.symptom.detail) || history.run.clock.countsLines()) return {};

    // A cause that lasts much longer than its effect would squeeze the election.
    const VirtualTime tick = history.run.settings.timeLimits.tick;
    const VirtualTime end = std::min(effect.symptom.end, history.run.now);
    const VirtualTime margin = std::max(tick + tick, VirtualTime{(end - effect.symptom.start).us / 2});
    const analysis::Period period{std::max(effect.symptom.start - margin, history.startTime),
                                  std::min(end + margin, history.run.now)};
    return RoleLanes::of(history, period, effect.causes, citations);
}

/// Logs can replay only an election. Returns nullopt if they have none during the incident.
std::optional<VirtualTime> replayTimeOf(const analysis::Incident& incident, const HistorySummary& history) {
    if (!history.run.logs) return replayTimeOf(incident.start, history);
    if (!analysis::canTrace(*history.run.logs) || incident.kind() > analysis::IncidentKind::NoLeader)
        return std::nullopt;

    const std::vector<analysis::LogEntry>& entries = history.run.logs->logs.entries;
    const auto first = std::ranges::lower_bound(entries, incident.start, {}, &analysis::LogEntry::at);
    const auto vote = std::ranges::find(first, entries.end(), analysis::Meaning::Vote, &analysis::LogEntry::meaning);
    if (vote == entries.end() || vote->at > incident.end) return std::nullopt;
    return replayTimeOf(vote->at, history);
}

/// Returns a table of the last requests that arrived up to `time`.
Result<QList<QStringList>> requestsBefore(VirtualTime time, trace::Recording& recording,
                                          const HistorySummary& history) {
    constexpr std::size_t MaxRows = 30;
    const auto requests = findLastRequests(recording, time, MaxRows);
    QS_TRY(requests);

    QList<QStringList> out;
    for (const analysis::TracedRequest& request : *requests)
        out << QStringList{
            HistoryText::time(request.receivedAt, history.run.clock, HistoryText::Precision::Milliseconds),
            HistoryText::process(request.client), RequestText::operation(request), RequestText::result(request),
            durationText(request.latency)};

    if (!out.isEmpty())
        out.prepend({Reports::tr("Time"), Reports::tr("Program"), Reports::tr("Last requests"), Reports::tr("Result"),
                     Reports::tr("Latency")});
    return out;
}

}  // namespace

Report Reports::overview(const HistorySummary& history, VirtualTime since) {
    if (const auto& logs = history.run.logs) {
        QStringList paragraphs = model::IncidentList::headlines(history.incidentsSince(since));
        if (history.incidents.empty()) paragraphs << model::LogText::noIncidents(*logs);
        return {.title = model::LogText::extent(*logs),
                .paragraphs = paragraphs + model::LogText::otherWarnings(*logs),
                .lanes = RoleLanes::of(history, {since, history.run.now}),
                .fileName = u"logs"_s};
    }

    Report out{.title = tr("Activity from %1 to %2").arg(history.timeText(since), history.timeText(history.run.now)),
               .fileName = u"activity"_s};
    for (const Metric metric : {Metric::Latency, Metric::Fsync, Metric::Sessions, Metric::Watches})
        out.charts << SampleCurves::chartOf(metric, history, {since, history.run.now});
    return out;
}

QList<Report> Reports::ofLogs(const HistorySummary& history) {
    QList<Report> out{overview(history, {})};
    out.first().paragraphs << model::LogText::remarks(*history.run.logs);
    const auto all = history.incidentsSince({});
    const auto worst = model::IncidentList::worst(all);
    for (const ListedIncident* listed : worst)
        out << incident(*listed, history);
    if (std::ssize(worst) == std::ssize(all)) return out;

    constexpr qsizetype MaxOthers = 100;
    Report others{.title = tr("Other incidents: %1").arg(std::ssize(all) - std::ssize(worst))};
    for (const ListedIncident* listed : all) {
        if (std::ranges::contains(worst, listed) || others.paragraphs.size() == MaxOthers) continue;
        others.paragraphs << u"%1 · %2"_s.arg(model::HistoryText::time(listed->incident.start, history.run.clock),
                                              listed->title);
    }
    return out << others;
}

Report Reports::incident(const ListedIncident& listed, const HistorySummary& history) {
    const analysis::Incident& incident = listed.incident;
    const IncidentText text(incident, history.run);
    const model::IncidentReport report = text.report();
    Report out{.title = listed.title,
               .paragraphs = report.paragraphs,
               .lanes = lanesOf(incident.mainEffect(), report.citations, history),
               .citations = report.citations,
               .charts = chartsOf(incident, history),
               .replayTime = replayTimeOf(incident, history),
               .fileName = u"incident-"_s + toQString(incident.id)};

    if (incident.kind() == analysis::IncidentKind::SlowRequests) out.replayCallSeq = text.slowestRequest()->callSeq;
    return out;
}

const analysis::TracedRequest* Reports::slowestRequestOf(const ListedIncident& listed, const HistorySummary& history) {
    return IncidentText(listed.incident, history.run).slowestRequest();
}

void Reports::addSlowestRequest(Report& report, const analysis::RequestTimeline& timeline,
                                const HistorySummary& history) {
    const analysis::TracedRequest& request = timeline.request;
    QStringList parts{RequestText::operation(request), HistoryText::process(request.client)};
    if (request.zxid != Zxid{}) parts << RequestText::txnId(request.zxid, history.run);
    parts << durationText(request.latency);

    report.waterfallTitle = tr("The slowest request: %1").arg(parts.join(tr(", ")));
    report.waterfall = RequestText::waterfall(timeline, history.run);
}

Result<Report> Reports::incidentWithWaterfall(const ListedIncident& listed, trace::Recording& recording,
                                              const HistorySummary& history) {
    Report out = incident(listed, history);
    if (const analysis::TracedRequest* slowest = slowestRequestOf(listed, history)) {
        const auto timeline = analysis::timelineOf(*slowest, recording);
        QS_TRY(timeline);
        addSlowestRequest(out, *timeline, history);
    }
    return out;
}

Result<Report> Reports::request(const analysis::TracedRequest& request, trace::Recording& recording,
                                const HistorySummary& history) {
    const auto timeline = analysis::timelineOf(request, recording);
    QS_TRY(timeline);

    const QString pattern = request.end == analysis::RequestEnd::Answered ? tr("%1 took %2") : tr("%1 waited %2");
    Report out{.title = pattern.arg(RequestText::operation(request), durationText(request.latency)),
               .paragraphs = {joinSentences(RequestText::summary(*timeline, history.run)
                                            << tr("Its session is %1.").arg(toQString(request.session)))},
               .waterfall = RequestText::waterfall(*timeline, history.run),
               .replayCallSeq = request.callSeq,
               .fileName = u"request-%1"_s.arg(request.callSeq)};

    const ListedIncident* cause = history.findAt(request.endTime());
    if (cause && request.latency >= analysis::SlowRequestTime && cause->incident.start <= request.endTime()) {
        out.paragraphs << tr("It coincided with an incident: %1. %2").arg(cause->title, cause->summary);
        out.charts = chartsOf(cause->incident, history);
    }
    return out;
}

Report Reports::session(const analysis::TracedSession& session, const HistorySummary& history) {
    const QString id = toQString(session.id);
    Report out{.title = tr("Session %1").arg(id),
               .paragraphs = {joinSentences(HistoryText::session(session, history.run))},
               .fileName = u"session-"_s + id};

    const ListedIncident* listed = history.findExpiry(session.id);
    if (!listed) return out;

    const analysis::Effect& expiry = *listed->incident.expiryOf(session.id);
    out.title = tr("Session %1 expired").arg(id);
    const model::IncidentReport report = IncidentText(listed->incident, history.run).report(&expiry);
    out.paragraphs = report.paragraphs + out.paragraphs;
    out.charts = chartsOf(listed->incident, history);
    out.citations = report.citations;
    if (!history.run.logs) out.replayTime = replayTimeOf(expiry.symptom.start, history);
    return out;
}

Result<std::optional<Report>> Reports::ofId(const HistoryQuery& query, trace::Recording& recording,
                                            const HistorySummary& history) {
    if (query.zxid) {
        const auto found = analysis::findTxn(recording, *query.zxid);
        QS_TRY(found);

        const std::optional<analysis::TracedTxn>& txn = *found;
        if (txn && txn->request) {
            const Result<Report> report = request(*txn->request, recording, history);
            QS_TRY(report);
            return std::optional(*report);
        }

        if (txn) {
            const QString text =
                tr("This transaction was applied at %1, and belongs to session %2 of %3. The history "
                   "has no request for it. Search for the session to learn more.");
            return std::optional(
                Report{.title = RequestText::txnId(*query.zxid, history.run),
                       .paragraphs = {text.arg(history.timeText(txn->appliedAt), toQString(txn->txn->session),
                                               HistoryText::process(txn->client))},
                       .replayTime = replayTimeOf(txn->appliedAt, history)});
        }
    }

    if (query.session) {
        const auto& logs = history.run.logs;
        const auto found = logs ? logs->findSession(*query.session) : analysis::findSession(recording, *query.session);
        QS_TRY(found);
        if (*found) return std::optional(session(**found, history));
    }
    return std::optional<Report>();
}

Report Reports::notFound(const HistoryQuery& query, const HistorySummary& history) {
    const HistorySummary& oldest = history.earlierRuns.empty() ? history : *history.earlierRuns.back();
    if (const QString problem = query.timeProblem(history); !problem.isEmpty())
        return Report{tr("Not found"), {problem}};
    return Report{tr("Not found"),
                  {tr("The history from %1 to %2 has no session or transaction %3.")
                       .arg(oldest.timeText(oldest.startTime), history.timeText(history.run.now), query.text)}};
}

Result<QList<Report>> Reports::failedTest(trace::Recording& recording, const HistorySummary& history) {
    constexpr std::size_t MaxIncidents = 20;
    const trace::Verdict verdict = *recording.verdict();
    const auto timeOf = [&history](VirtualTime time) {
        return HistoryText::time(time, history.run.clock, HistoryText::Precision::Milliseconds);
    };

    Report failure{.title = tr("The test failed at %1").arg(timeOf(verdict.time)),
                   .paragraphs = {toQString(verdict.message)}};
    for (const trace::Verdict::InjectedFault& fault : verdict.faults)
        failure.paragraphs << tr("Fault at %1: %2").arg(timeOf(fault.time), toQString(fault.command));
    if (verdict.faults.empty()) failure.paragraphs << tr("No fault was injected.");

    const std::size_t count = std::min(history.incidents.size(), MaxIncidents);
    if (count < history.incidents.size())
        failure.paragraphs << tr("This page has the last %1 of %2 incidents.").arg(count).arg(history.incidents.size());

    const auto requests = requestsBefore(verdict.time, recording, history);
    QS_TRY(requests);
    failure.table = *requests;

    QList<Report> out{failure};
    for (const ListedIncident& listed : std::span(history.incidents).last(count)) {
        const Result<Report> report = incidentWithWaterfall(listed, recording, history);
        QS_TRY(report);
        out << *report;
    }
    return out << overview(history, history.startTime);
}

}  // namespace qs::tabs
