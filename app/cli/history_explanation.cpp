#include "app/cli/history_explanation.h"

#include <algorithm>

#include "app/cli/history_json.h"
#include "app/cli/history_lists.h"
#include "app/common/strings/to_qstring.h"
#include "app/common/strings/translation.h"
#include "app/model/diagnostics/incident_text.h"
#include "app/model/diagnostics/log_text.h"
#include "app/model/diagnostics/request_text.h"
#include "engine/trace/text/describe.h"

namespace qs::cli {

using namespace Qt::StringLiterals;
using analysis::Incident;
using analysis::TracedRequest;
using model::HistoryText;
using model::IncidentText;
using model::RequestText;

namespace {

constexpr qsizetype WaterfallColumns = 32;

/// Draws the rows on a common time axis. A critical step is a bar of '#', and any other step one of '-'.
QStringList drawWaterfall(const std::vector<model::WaterfallRow>& rows) {
    std::int64_t totalUs = 1;
    qsizetype labelWidth = 0;
    for (const model::WaterfallRow& row : rows) {
        totalUs = std::max(totalUs, row.end.us);
        labelWidth = std::max(labelWidth, row.label.size());
    }

    const auto columnOf = [totalUs](VirtualTime time) {
        return std::clamp<qsizetype>(time.us * WaterfallColumns / totalUs, 0, WaterfallColumns);
    };

    QStringList out;
    for (const model::WaterfallRow& row : rows) {
        const qsizetype first = std::min(columnOf(row.start), WaterfallColumns - 1);
        const qsizetype length = std::max<qsizetype>(columnOf(row.end) - first, 1);
        const QString bar = QString(first, u' ') + QString(length, row.isCritical ? u'#' : u'-');
        out << u"  %1 %2  |%3|  %4"_s.arg(toQString(row.server).leftJustified(6), row.label.leftJustified(labelWidth),
                                          bar.leftJustified(WaterfallColumns), row.note);
    }
    out.prepend(u"  SERVER STEP"_s);
    return out;
}

/// The lookups do not say which segment is damaged, so a run in several files is named by its first and last file.
Error locateInRun(const Error& error, const HistoryRun& run) {
    const std::map<VirtualTime, QString>& paths = run.part().paths;
    if (paths.size() <= 1) return run.part().locate(error, VirtualTime::never());

    const QString range = paths.begin()->second + u" ... "_s + paths.rbegin()->second.section(u'/', -1);
    return {range.toStdString(), error.message()};
}

/// Returns the result of a search in `run`. If the search has failed, prints a warning and returns an empty value.
template <class T>
T valueOrWarn(const Result<T>& found, const HistoryRun& run, HistoryOutput& output) {
    if (found) return *found;

    output.warn(locateInRun(found.error(), run));
    return {};
}

}  // namespace

bool HistoryExplanation::findIncident(const HistoryRun& run, const std::string& id) {
    for (const Incident& incident : run.log().incidents()) {
        const auto effect = std::ranges::find(incident.effects, id, &analysis::Effect::id);
        if (effect == incident.effects.end()) continue;

        m_json.insert(u"type"_s, u"incident"_s);
        addIncident(incident, incident.id == id ? nullptr : &*effect, run);
        if (const TracedRequest* slowest = IncidentText(incident, run.context()).slowestRequest())
            addRequest(explain(*slowest, run), tr("The slowest request:"));
        return true;
    }
    return false;
}

bool HistoryExplanation::findSession(const HistoryRun& run, SessionId id) {
    const auto& logs = run.context().logs;
    const auto found =
        logs ? logs->findSession(id) : valueOrWarn(analysis::findSession(run.recording(), id), run, m_output);
    if (!found) return false;

    const analysis::TracedSession& session = *found;
    m_json.insert(u"type"_s, u"session"_s);
    m_json.insert(u"session"_s, sessionJson(SessionSummary::of(session, run), run.hasClockTimes()));
    addParagraph(HistoryText::session(session, run.context()));
    addExpiry(id, run);
    return true;
}

bool HistoryExplanation::findTransaction(const HistoryRun& run, Zxid zxid) {
    const auto found = valueOrWarn(analysis::findTxn(run.recording(), zxid), run, m_output);
    if (!found) return false;

    const analysis::TracedTxn& traced = *found;
    m_json.insert(u"type"_s, u"transaction"_s);
    m_json.insert(u"transaction"_s, transactionJson(*traced.txn, traced.appliedAt, run));

    const QString time = run.timeText(traced.appliedAt, HistoryText::Precision::Milliseconds);
    const bool hasZxids = !traitsOf(run.context().settings.protocol).hasRequestLog;
    QStringList sentences{tr("The transaction with %1 (%2) was first applied at %3: %4")
                              .arg(RequestText::txnId(zxid, run.context()),
                                   hasZxids ? toQString(zxid) : toQString(toHex(zxid)), time,
                                   translated(trace::describeTxn(traced.txn->body)))};
    if (traced.txn->session) {
        sentences << tr("It belongs to session %1 of %2.")
                         .arg(toQString(traced.txn->session), HistoryText::process(traced.client));
    }
    addParagraph(sentences);

    if (traced.request) {
        addRequest(explain(*traced.request, run));
        addIncidentOf(*traced.request, run);
    } else if (std::holds_alternative<tree::CloseSessionTxn>(traced.txn->body)) {
        addExpiry(traced.txn->session, run);
    }
    return true;
}

bool HistoryExplanation::findLastChange(const HistoryRun& run, const std::string& path) {
    const Zxid zxid = valueOrWarn(analysis::findLastChange(run.recording(), path), run, m_output);
    const bool hasIncidents = addLatestIncidents(run, [&path](const Incident& incident) {
        return std::ranges::any_of(incident.paths(),
                                   [&path](std::string_view each) { return analysis::isAtOrBelow(each, path); });
    });
    if (hasIncidents) m_json.insert(u"type"_s, u"incident"_s);

    const qsizetype start = m_lines.size();
    if (zxid == Zxid{} || !findTransaction(run, zxid)) return hasIncidents;

    m_lines.insert(hasIncidents ? start + 1 : start,
                   tr("The last recorded change of %1:").arg(HistoryText::path(path)));
    return true;
}

bool HistoryExplanation::findLastSessionOf(const HistoryRun& run, const std::string& client) {
    const auto& logs = run.context().logs;
    const SessionId session = logs ? logs->findLastSessionAt(client)
                                   : valueOrWarn(analysis::findLastSessionOf(run.recording(), client), run, m_output);
    if (!session || !findSession(run, session)) return false;

    addLatestIncidents(run, [&client](const Incident& incident) {
        return std::ranges::any_of(incident.clients(), [&client](const auto* each) { return each->isCalled(client); });
    });
    return true;
}

bool HistoryExplanation::addLatestIncidents(const HistoryRun& run,
                                            const std::function<bool(const Incident&)>& isRelevant) {
    constexpr std::size_t MaxExplained = 3;
    std::vector<Incident> incidents = run.log().incidents();
    std::erase_if(incidents, std::not_fn(isRelevant));

    const std::size_t count = std::min(incidents.size(), MaxExplained);
    if (count < incidents.size())
        addParagraph({tr("These are the last %1 of %2 related incidents.").arg(count).arg(incidents.size())});
    for (const Incident& incident : std::span(incidents).last(count))
        addIncident(incident, nullptr, run);
    return count > 0;
}

void HistoryExplanation::examine(const HistoryRun& run, Period period) {
    for (const Incident& incident : run.log().incidents())
        if (run.periodOf(incident.start, incident.end).overlaps(period)) addIncident(incident, nullptr, run);

    std::optional<TracedRequest> slowest;
    const auto consider = [&](const TracedRequest& request) {
        const bool isSlower = !slowest || request.latency > slowest->latency;
        if (isSlower && run.periodOf(request.receivedAt, request.endTime()).overlaps(period)) slowest = request;
    };
    RunScanner scanner(consider, nullptr, period, m_output);
    scanner.read(run);
    std::ranges::for_each(scanner.state().pendingRequests(), consider);

    m_hasRequests = !run.context().logs;
    if (slowest && (!m_slowest || slowest->latency > m_slowest->latency)) m_slowest = explain(*slowest, run);
}

void HistoryExplanation::concludeMoment(const QString& period) {
    m_json.insert(u"type"_s, u"time"_s);
    if (m_incidents.isEmpty()) addParagraph({tr("No incidents %1.").arg(period)});

    if (!m_hasRequests) return;
    if (!m_slowest) return addParagraph({tr("No requests were recorded %1.").arg(period)});
    addRequest(m_slowest, tr("The slowest request %1:").arg(period));
}

void HistoryExplanation::addParagraph(const QStringList& lines) {
    if (!m_lines.isEmpty()) m_lines << QString();
    m_lines << lines;
}

void HistoryExplanation::addIncident(const Incident& incident, const analysis::Effect* effect, const HistoryRun& run) {
    const bool isNew = m_explained.insert(incident.id).second;
    if (!isNew) return;

    const IncidentText text(incident, run.context());
    m_incidents << incidentJson(incident, run);
    addParagraph({tr("Incident %1 at %2 (%3): %4")
                      .arg(toQString(incident.id), run.timeText(incident.start), IncidentText::label(incident.kind()),
                           text.title())});

    const model::IncidentReport report = text.report(effect);
    for (const QString& paragraph : report.paragraphs)
        addParagraph({paragraph});

    QStringList evidence;
    for (int number = 1; const analysis::Citation& each : report.citations) {
        evidence << u"[%1] %2 (%3)"_s.arg(QString::number(number++), model::LogText::source(each, run.context()),
                                          model::LogText::place(each))
                 << u"    "_s + model::LogText::quote(each);
    }
    if (!evidence.isEmpty()) addParagraph(evidence);
}

void HistoryExplanation::addExpiry(SessionId session, const HistoryRun& run) {
    for (const Incident& incident : run.log().incidents())
        if (const analysis::Effect* expiry = incident.expiryOf(session)) addIncident(incident, expiry, run);
}

void HistoryExplanation::addIncidentOf(const TracedRequest& request, const HistoryRun& run) {
    if (request.latency < analysis::SlowRequestTime) return;

    const auto includesRequest = [&request](const analysis::Effect& effect) {
        const analysis::Symptom& symptom = effect.symptom;
        return symptom.as<analysis::SlowRequests>() && symptom.start <= request.receivedAt &&
               request.receivedAt <= symptom.end;
    };
    for (const Incident& incident : run.log().incidents()) {
        if (std::ranges::none_of(incident.effects, includesRequest)) continue;

        const IncidentText text(incident, run.context());
        m_incidents << incidentJson(incident, run);
        addParagraph(
            {tr("The request is part of incident %1: %2").arg(toQString(incident.id), text.title()), text.summary()});
    }
}

std::optional<HistoryExplanation::ExplainedRequest> HistoryExplanation::explain(const TracedRequest& request,
                                                                                const HistoryRun& run) {
    const auto timeline = analysis::timelineOf(request, run.recording());
    if (!timeline) {
        m_output.warn(run.part().locate(timeline.error(), request.receivedAt));
        return std::nullopt;
    }

    QStringList lines = RequestText::summary(*timeline, run.context());
    lines << QString() << drawWaterfall(RequestText::waterfall(*timeline, run.context()));
    lines << tr("The steps marked with # are the critical path. They add up to the latency.");
    return ExplainedRequest{request.latency, lines, timelineJson(*timeline, run)};
}

void HistoryExplanation::addRequest(const std::optional<ExplainedRequest>& request, const QString& heading) {
    if (!request) return;

    m_json.insert(u"request"_s, request->json);
    addParagraph(heading.isEmpty() ? request->lines : QStringList{heading} + request->lines);
}

void HistoryExplanation::print(bool asJson) const {
    if (!asJson) {
        for (const QString& line : m_lines)
            m_output.printLine(line);
        return;
    }

    QJsonObject json = m_json;
    json.insert(u"incidents"_s, m_incidents);
    json.insert(u"text"_s, m_lines.join(u'\n'));
    m_output.printJson(json);
}

}  // namespace qs::cli
