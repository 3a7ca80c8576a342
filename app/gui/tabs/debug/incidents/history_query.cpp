#include "app/gui/tabs/debug/incidents/history_query.h"

#include <QRegularExpression>

#include "app/common/strings/to_qstring.h"
#include "engine/trace/command/process_label.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

namespace {

/// A program logs a problem when it notices it, which can take as long as a session timeout.
constexpr VirtualTime IncidentTimeTolerance = VirtualTime::ofMs(30'000);
constexpr VirtualTime RequestTimeTolerance = VirtualTime::ofMs(500);
constexpr VirtualTime OneSecond = VirtualTime::ofMs(1000);

/// Parses the time of a simulation, such as "12.5 s".
std::optional<Period> parseVirtualTime(const QString& text) {
    const std::optional<VirtualTime> time = parseDuration(text.toStdString());
    if (!time) return std::nullopt;

    const bool isExact = text.contains(u'.');
    return Period{*time, isExact ? *time : *time + OneSecond};
}

std::optional<Period> parsePeriod(const QString& text, const model::RunContext& run, const model::RunContext& newest) {
    if (!run.clock.isReal()) return parseVirtualTime(text);

    // The summary trails the present.
    const QDateTime end = QDateTime::fromMSecsSinceEpoch(newest.clock.toUnixMs(newest.now + IncidentTimeTolerance));
    const auto span = model::parseClockTime(text, end);
    if (!span) return std::nullopt;
    return Period{run.clock.fromUnixMs(span->firstUnixMs), run.clock.fromUnixMs(span->lastUnixMs + 1)};
}

/// Parses "2:17" and "0x200000011", and for a protocol with a request log "17", "slot 17" or "entry 17".
std::optional<Zxid> parseTransaction(const QString& text, Protocol protocol) {
    static const QRegularExpression pattern(uR"(^(?:(?:zxid|slot|entry|index) )?(\S+)$)"_s);
    const QString id = pattern.match(text).captured(1);

    bool isNumber = false;
    const Zxid position{id.toULongLong(&isNumber)};
    if (isNumber && traitsOf(protocol).hasRequestLog) return position;
    return parseZxid(id.toStdString());
}

HistorySummary emptySummaryOf(const model::TraceIndex& index) {
    HistorySummary out;
    out.run = {index.settings(), analysis::WallClock(index.extent().startUnixMs), index.extent().endTime};
    return out;
}

}  // namespace

HistoryQuery::HistoryQuery(const QString& searchText, const model::TraceIndex& index)
    : HistoryQuery(HistoryFilter{searchText}, emptySummaryOf(index)) {}

HistoryQuery::HistoryQuery(const HistoryFilter& filter, const HistorySummary& history, const HistorySummary& newest)
    : text(filter.text),
      time(parsePeriod(text, history.run, newest.run)),
      session(model::parseLoggedSessionId(text)),
      zxid(parseTransaction(text.toLower(), history.run.settings.protocol)) {
    if (time && !hasId()) since = time->from - RequestTimeTolerance;
    if (!isExact() && !filter.range.isNever())
        since = history.run.clock.fromUnixMs(newest.run.clock.toUnixMs(newest.run.now) - filter.range.ms());
    since = std::max(since, history.startTime);
}

bool HistoryQuery::isLabel() const {
    constexpr qsizetype MaxUsualLength = 2;
    return text.size() <= MaxUsualLength && command::processNumberOf(text.toStdString()) != 0;
}

bool HistoryQuery::isIn(std::string_view haystack) const {
    return toQString(haystack).contains(text, Qt::CaseInsensitive);
}

bool HistoryQuery::matches(const analysis::TracedRequest& request) const {
    if (isExact()) {
        const bool isAtTime =
            time && time->overlaps(request.receivedAt - RequestTimeTolerance, request.endTime() + RequestTimeTolerance);
        const bool hasZxid = request.zxid != Zxid{} && request.zxid == zxid;
        return isAtTime || request.session == session || hasZxid;
    }

    if (request.endTime() < since) return false;
    return text.isEmpty() || isIn(request.path) || isIn(request.client.program) || isIn(request.client.name) ||
           isIn(std::to_string(request.client.processId)) || isIn(trace::opcodeName(request.opcode));
}

bool HistoryQuery::matches(const ListedIncident& listed, const HistorySummary& history) const {
    const analysis::Incident& incident = listed.incident;
    const VirtualTime end = history.open ? std::min(incident.end, history.run.now) : incident.end;
    if (time) {
        const Period tolerated{time->from - IncidentTimeTolerance, time->to + OneSecond};
        if (tolerated.overlaps(incident.start, end)) return true;
    }

    if (!isExact()) {
        if (end < since) return false;
        // A label is too short to be searched for as a part of a text.
        const std::vector<const analysis::ClientProcess*> clients = incident.clients();
        const auto hasLabel = [this](const analysis::ClientProcess* each) { return toQString(each->label) == text; };
        if (isLabel()) return std::ranges::any_of(clients, hasLabel);

        const auto isClient = [this](const analysis::ClientProcess* each) {
            return isIn(each->key()) || isIn(each->name);
        };
        const auto isPath = [this](std::string_view path) { return isIn(path); };
        if (std::ranges::any_of(clients, isClient) || std::ranges::any_of(incident.paths(), isPath)) return true;
        if (listed.title.contains(text, Qt::CaseInsensitive) || listed.summary.contains(text, Qt::CaseInsensitive))
            return true;
    }

    return std::ranges::any_of(incident.effects, [this](const analysis::Effect& effect) {
        if (effect.id == text.toStdString()) return true;
        if (const auto* slow = effect.symptom.as<analysis::SlowRequests>()) return matches(slow->slowest);
        if (const auto* disruption = effect.symptom.as<analysis::Disruption>()) return disruption->session == session;

        const auto* expiry = effect.symptom.as<analysis::Expiry>();
        return expiry && expiry->session == session;
    });
}

QString HistoryQuery::timeProblem(const HistorySummary& history) const {
    if (!time || time->overlaps(history.startTime, history.run.now)) return {};

    const HistorySummary* oldest = &history;
    for (const HistorySummaryPtr& run : history.earlierRuns) {
        if (HistoryQuery({text}, *run, history).time->overlaps(run->startTime, run->run.now)) return {};
        oldest = run.get();
    }
    return tr("Nothing was recorded at %1. The history reaches from %2 to %3.")
        .arg(text, oldest->timeText(oldest->startTime), history.timeText(history.run.now));
}

}  // namespace qs::tabs
