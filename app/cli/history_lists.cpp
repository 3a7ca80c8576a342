#include "app/cli/history_lists.h"

#include <algorithm>
#include <set>
#include <utility>

#include "app/cli/history_coverage.h"
#include "app/cli/history_json.h"
#include "app/common/strings/formatting.h"
#include "app/common/strings/to_qstring.h"
#include "app/model/diagnostics/incident_list.h"
#include "app/model/diagnostics/log_text.h"
#include "app/model/diagnostics/request_text.h"
#include "engine/base/containers.h"
#include "engine/trace/record/multi_operations.h"
#include "engine/zookeeper/codec/client_protocol.h"

namespace qs::cli {

using namespace Qt::StringLiterals;
using analysis::Incident;
using analysis::TracedRequest;
using analysis::TracedSession;
using model::HistoryText;

namespace {

bool selectsClient(const ClientFilter& filter, SessionId session, const analysis::ClientProcess& client) {
    if (filter.session && filter.session != session) return false;
    if (filter.processId != 0 && filter.processId != client.processId) return false;
    return filter.program.isEmpty() || client.isCalled(filter.program.toStdString());
}

/// A cell is never empty, so that awk finds the columns after it.
QString orDash(const QString& cell) {
    return cell.isEmpty() ? u"-"_s : cell;
}

QString pidCell(const analysis::ClientProcess& client) {
    return client.processId == 0 ? u"-"_s : QString::number(client.processId);
}

class IncidentTable final : public HistoryList {
    Q_DECLARE_TR_FUNCTIONS(HistoryList)
public:
    using HistoryList::HistoryList;

    void read(const HistoryRun& run) override { m_logs = run.context().logs; }

    void refresh(const HistoryRun& run) override {
        collect(run);
        flush();
    }

    void endRun(const HistoryRun& run) override {
        collect(run);
        m_printed.clear();
    }

    void flush() override {
        static const QStringList titles = u"ID|START|DURATION  |KIND           |WHAT HAPPENED"_s.split(u'|');
        std::vector<const model::ListedIncident*> incidents;
        for (const model::ListedIncident& each : m_held)
            incidents.push_back(&each);

        const QStringList headlines = m_hasFlushed ? QStringList() : model::IncidentList::headlines(incidents);
        for (const QString& line : headlines)
            m_output.printLine(line);
        if (!headlines.isEmpty()) m_output.printLine({});

        QList<QStringList> rows;
        for (const auto& [listed, summary] : model::IncidentList::rows(incidents)) {
            m_output.reserve(rows.emplaceBack(QStringList{toQString(listed->incident.id), listed->time,
                                                          listed->duration, toQString(listed->incident.kind()),
                                                          tr("%1. %2").arg(listed->title, summary)}));
        }
        for (const QStringList& row : rows)
            m_output.printRow(titles, row);

        m_held.clear();
        m_hasFlushed = true;
    }

    QString emptyRemark(const QString& period) const override {
        const bool isWhole = m_period.firstMs == Period::Earliest && m_period.lastMs == Period::Latest;
        if (m_logs && (isWhole || !m_logs->showsService)) return model::LogText::noIncidents(*m_logs);
        return (m_logs ? tr("The logs show no incidents %1. They do not show slow or failed requests.")
                       : tr("No incidents %1."))
            .arg(period);
    }

private:
    /// Prints the incidents that are new or have changed as JSON, or holds them back for the table.
    void collect(const HistoryRun& run) {
        const qint64 logStartMs = run.msAt(run.log().startTime());
        if (logStartMs > std::max(run.period().firstMs, m_period.firstMs)) {
            m_output.note(tr("Incidents before %1 may be missing.").arg(run.timeText(run.log().startTime())));
        }

        std::map<std::string, QString> states;
        for (Incident& incident : run.log().incidents()) {
            if (!run.periodOf(incident.start, incident.end).overlaps(m_period)) continue;

            model::ListedIncident listed(std::move(incident), run.context());
            const std::string& id = listed.incident.id;
            const QString& state = states[id] = stateOf(listed);
            if (const QString* printed = findValue(m_printed, id); printed && *printed == state) continue;

            m_hasFound = true;
            if (m_printsJson) m_output.printJson(incidentJson(listed.incident, run));
            if (!m_printsJson) m_held.push_back(std::move(listed));
        }
        m_printed = std::move(states);
    }

    /// Returns a text that changes when the incident is worth printing again. The numbers of an ongoing incident change
    /// all the time.
    static QString stateOf(const model::ListedIncident& listed) {
        const Incident& incident = listed.incident;
        QStringList out{toQString(incident.kind()), QString::number(incident.effects.size())};
        for (const analysis::Cause& cause : incident.mainEffect().causes)
            out << toQString(cause.kind) << toQString(cause.node) << toQString(cause.peer);

        if (!incident.isOngoing()) out << listed.duration << listed.title << listed.summary;
        return out.join(u' ');
    }

    std::map<std::string, QString> m_printed;  ///< The stateOf() the current run's incidents, by ID.
    std::deque<model::ListedIncident> m_held;
    bool m_hasFlushed = false;
    backend::LogHistoryPtr m_logs;
};

class RequestList final : public HistoryList {
    Q_DECLARE_TR_FUNCTIONS(HistoryList)
public:
    RequestList(const ListRequests& filter, bool printsJson, Period period, HistoryOutput& output)
        : HistoryList(printsJson, period, output), m_filter(filter), m_glob(filter.pathGlob.toStdString()) {}

    void read(const HistoryRun& run) override {
        if (!m_scanner) {
            const auto onRequest = [this, &run](const TracedRequest& request) { print(request, run); };
            const auto onSession = [this, &run](const TracedSession& session) { printDeletions(session, run); };
            m_scanner.emplace(onRequest, onSession, m_period, m_output);
        }
        m_scanner->read(run);
    }

    void refresh(const HistoryRun&) override {}

    void endRun(const HistoryRun& run) override {
        for (const TracedRequest& request : m_scanner->state().pendingRequests())
            print(request, run);
        m_scanner.reset();
    }

    QString emptyRemark(const QString& period) const override { return tr("No matching requests %1.").arg(period); }

private:
    bool matchesPath(const TracedRequest& request) const {
        if (!trace::hasOperations(request.opcode)) return matchesGlob(request.path, m_glob);

        return std::ranges::any_of(toQString(request.path).split(u'\n'), [this](const QString& operation) {
            return matchesGlob(operation.section(u' ', 1).toStdString(), m_glob);
        });
    }

    bool selects(const TracedRequest& request, const HistoryRun& run) const {
        if (m_filter.slowerThan && request.latency <= *m_filter.slowerThan) return false;

        const bool hasFailed = request.end == analysis::RequestEnd::Aborted ||
                               request.end == analysis::RequestEnd::Dropped || request.error != tree::ErrorCode::Ok;
        if (m_filter.selectsFailed && !hasFailed) return false;
        if (!m_glob.empty() && !matchesPath(request)) return false;
        if (!selectsClient(m_filter.client, request.session, request.client)) return false;
        return run.periodOf(request.receivedAt, request.endTime()).overlaps(m_period);
    }

    void print(const TracedRequest& request, const HistoryRun& run) {
        static const QStringList titles =
            u"TIME|LATENCY|SERVER|SESSION|PROGRAM     |PID    |LABEL|ZXID        |RESULT    |REQUEST"_s.split(u'|');
        if (!selects(request, run)) return;

        m_hasFound = true;
        if (m_printsJson) return m_output.printJson(requestJson(request, run));

        const QString zxid = request.zxid == Zxid{} ? u"-"_s : toQString(toHex(request.zxid));
        m_output.printRow(titles, {run.timeText(request.receivedAt, HistoryText::Precision::Milliseconds),
                                   durationText(request.latency), toQString(request.server), toQString(request.session),
                                   orDash(HistoryText::program(request.client)), pidCell(request.client),
                                   orDash(toQString(request.client.label)), zxid, model::RequestText::result(request),
                                   model::RequestText::operation(request)});
    }

    /// The history of a path includes its deletion at the end of a session, although no request has named it.
    void printDeletions(const TracedSession& session, const HistoryRun& run) {
        if (m_glob.empty()) return;

        for (const std::string& path : session.ephemerals) {
            print({.receivedAt = session.endedAt,
                   .session = session.id,
                   .client = session.client,
                   .opcode = std::to_underlying(codec::Opcode::Delete),
                   .path = path,
                   .end = analysis::RequestEnd::Answered,
                   .zxid = session.closeZxid,
                   .deletedWith = session.end},
                  run);
        }
    }

    const ListRequests& m_filter;
    const std::string m_glob;
    std::optional<RunScanner> m_scanner;  ///< That of the current run.
};

class SessionList final : public HistoryList {
    Q_DECLARE_TR_FUNCTIONS(HistoryList)
public:
    SessionList(const ClientFilter& filter, bool printsJson, Period period, HistoryOutput& output)
        : HistoryList(printsJson, period, output), m_filter(filter) {}

    void read(const HistoryRun& run) override {
        if (!m_scanner) {
            m_hasClockTimes = run.hasClockTimes();
            const auto onEnded = [this, &run](const TracedSession& session) {
                add(takeSummary(session, run));
                m_printedOpen.erase(session.id);
            };
            // The whole run is read, because a session can begin long before the period and end long after it.
            m_scanner.emplace(nullptr, onEnded, Period(), m_output);
        }
        m_scanner->read(run);
        if (!run.context().logs) return;

        if (run.context().logs->logs.skipped.lacksSessions)
            m_output.note(tr("The logs have too many sessions, so some are missing."));
        for (const auto& [id, session] : run.context().logs->sessions)
            add(SessionSummary::of(session, run));
    }

    void refresh(const HistoryRun& run) override {
        for (const auto& [id, session] : m_scanner->state().sessions().openSessions())
            if (m_printedOpen.insert(id).second) add(summaryOf(session, run));
        printRows();
        m_groupsRows = false;
    }

    void endRun(const HistoryRun& run) override {
        std::map<SessionId, SessionSummary> open;
        for (const auto& [id, session] : m_scanner->state().sessions().openSessions())
            open.emplace(id, takeSummary(session, run));
        m_scanner.reset();

        // A session survives a restart, but the next run mentions it only if its client returns or it expires.
        for (auto& [id, session] : std::exchange(m_earlier, std::move(open))) {
            session.isLost = true;
            m_earlier.emplace(id, session);
        }
        if (m_earlier.size() > MaxHeldSessions) addEarlier();
    }

    void flush() override {
        addEarlier();
        printRows();
    }

    QString emptyRemark(const QString& period) const override { return tr("No matching sessions %1.").arg(period); }

private:
    /// Grouping requires holding the rows back. A longer list is printed in several parts.
    static constexpr std::size_t MaxHeldSessions = 50'000;

    /// Adds what the earlier runs know about the session.
    SessionSummary summaryOf(const TracedSession& session, const HistoryRun& run) const {
        SessionSummary out = SessionSummary::of(session, run);
        auto* found = findValue(m_earlier, session.id);
        if (!found) return out;

        const SessionSummary& earlier = *found;
        out.openedMs = earlier.openedMs;
        *out.requestCount += *earlier.requestCount;
        if (out.client.key().empty()) out.client = earlier.client;
        if (out.timeout == VirtualTime{}) out.timeout = earlier.timeout;
        if (!out.server) out.server = earlier.server;
        return out;
    }

    SessionSummary takeSummary(const TracedSession& session, const HistoryRun& run) {
        SessionSummary out = summaryOf(session, run);
        m_earlier.erase(session.id);
        return out;
    }

    void addEarlier() {
        for (const auto& [id, session] : std::exchange(m_earlier, {}))
            if (!m_printedOpen.contains(id)) add(session);
        m_printedOpen.clear();
    }

    void add(const SessionSummary& session) {
        const Period life{session.openedMs.value_or(Period::Earliest), session.endedMs.value_or(Period::Latest)};
        if (!life.overlaps(m_period) || !selectsClient(m_filter, session.id, session.client)) return;

        m_hasFound = true;
        if (m_printsJson) return m_output.printJson(sessionJson(session, m_hasClockTimes));

        m_rows.push_back(session);
        if (m_rows.size() == MaxHeldSessions) printRows();
    }

    QStringList cellsOf(const SessionSummary& session) const {
        const auto time = [this](std::optional<qint64> ms) {
            return ms ? periodTimeText(*ms, m_hasClockTimes) : u"-"_s;
        };
        const QString timeout = session.timeout == VirtualTime{} ? u"-"_s : durationText(session.timeout);
        return {toQString(session.id),
                session.state(),
                time(session.openedMs),
                time(session.endedMs),
                toQString(session.server),
                timeout,
                session.requestCount ? QString::number(*session.requestCount) : u"-"_s,
                pidCell(session.client),
                orDash(toQString(session.client.label)),
                orDash(HistoryText::program(session.client))};
    }

    void printRows() {
        static const QStringList titles =
            u"SESSION|STATE  |OPENED|ENDED   |SERVER|TIMEOUT|REQUESTS|PID    |LABEL|PROGRAM"_s.split(u'|');
        std::map<std::pair<std::string, qint64>, std::vector<SessionSummary>> processes;
        for (const SessionSummary& session : std::exchange(m_rows, {})) {
            m_output.reserve(cellsOf(session));
            processes[{session.client.processId == 0 ? session.client.key() : session.client.program,
                       session.client.processId}]
                .push_back(session);
        }

        for (auto& [process, sessions] : processes) {
            m_output.printTitles(titles);
            std::ranges::stable_sort(sessions, {}, &SessionSummary::openedMs);
            if (m_groupsRows) printHeading(sessions);

            for (const SessionSummary& session : sessions)
                m_output.printRow(titles, cellsOf(session));
        }
    }

    void printHeading(const std::vector<SessionSummary>& sessions) {
        const auto openCount = std::ranges::count_if(sessions, &SessionSummary::isOpen);
        m_output.printLine({});
        if (!sessions.front().requestCount)
            return m_output.printLine(
                tr("%1: %2 in the logs")
                    .arg(HistoryText::process(sessions.front().client), QString::number(sessions.size())));
        m_output.printLine(tr("%1: %2 open, %3 in total")
                               .arg(HistoryText::process(sessions.front().client), QString::number(openCount),
                                    QString::number(sessions.size())));
    }

    const ClientFilter& m_filter;
    std::optional<RunScanner> m_scanner;            ///< That of the current run.
    std::map<SessionId, SessionSummary> m_earlier;  ///< The sessions that earlier runs have left open.
    std::set<SessionId> m_printedOpen;              ///< The open sessions that refresh() has printed.
    std::vector<SessionSummary> m_rows;             ///< Not printed yet.
    bool m_groupsRows = true;                       ///< False once single changes are being printed.
    bool m_hasClockTimes = true;
};

}  // namespace

std::unique_ptr<HistoryList> makeHistoryList(const HistoryOptions& options, Period period, HistoryOutput& output) {
    if (const auto* requests = std::get_if<ListRequests>(&options.action))
        return std::make_unique<RequestList>(*requests, options.printsJson, period, output);
    if (const auto* sessions = std::get_if<ListSessions>(&options.action))
        return std::make_unique<SessionList>(sessions->client, options.printsJson, period, output);
    return std::make_unique<IncidentTable>(options.printsJson, period, output);
}

RunScanner::RunScanner(analysis::RequestScanner::RequestSink onRequest, analysis::RequestScanner::SessionSink onSession,
                       Period period, HistoryOutput& output)
    : m_onRequest(std::move(onRequest)), m_onSession(std::move(onSession)), m_period(period), m_output(output) {}

void RunScanner::startAt(VirtualTime time) {
    m_cursor.emplace(time);
    m_scanner = std::make_unique<analysis::RequestScanner>(m_onRequest, m_onSession);
}

bool RunScanner::hasPassedPeriod(const HistoryRun& run) const {
    const std::vector<TracedRequest>& pending = m_scanner->pendingRequests();
    const VirtualTime unfinishedFrom = pending.empty() ? m_cursor->readUpTo() : pending.front().receivedAt;
    return run.msAt(unfinishedFrom) > m_period.lastMs;
}

void RunScanner::read(const HistoryRun& run) {
    trace::Recording& recording = run.recording();
    if (!m_cursor) {
        const bool skipsBeginning = m_period.firstMs > run.period().firstMs;
        startAt(skipsBeginning ? run.context().clock.fromUnixMs(m_period.firstMs - 1) : VirtualTime{});
    }

    if (m_cursor->isOvertaken(recording)) {
        const VirtualTime resumesAt = recording.summary(recording.firstSegment()).startTime;
        const QString remark = QCoreApplication::translate(
            "HistoryList", "The history from %1 to %2 was dropped before this command had read it.");
        m_output.note(remark.arg(run.timeText(m_cursor->readUpTo()), run.timeText(resumesAt)));
        startAt(resumesAt);
    }

    while (!m_output.isClosed() && !hasPassedPeriod(run)) {
        const Result<bool> hasRead = m_cursor->readSegment(recording, *m_scanner);
        if (hasRead && !*hasRead) return;
        if (hasRead) continue;

        const std::size_t damaged = recording.segmentAt(m_cursor->readUpTo());
        m_output.warn(run.part().locate(hasRead.error(), recording.summary(damaged).startTime));
        if (damaged == recording.lastSegment()) return;
        startAt(recording.summary(damaged + 1).startTime);
    }
}

}  // namespace qs::cli
