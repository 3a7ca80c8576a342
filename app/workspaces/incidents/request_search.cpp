#include "app/workspaces/incidents/request_search.h"

#include <algorithm>

#include "app/model/store/text.h"

namespace qs::workspaces {

using namespace Qt::StringLiterals;
using analysis::TracedRequest;

namespace {

std::weak_ordering compareBy(RequestColumn column, const TracedRequest& a, const TracedRequest& b) {
    switch (column) {
        case RequestColumn::Time:
            break;
        case RequestColumn::Client:
            return std::tie(a.client.program, a.client.processId, a.client.name) <=>
                   std::tie(b.client.program, b.client.processId, b.client.name);
        case RequestColumn::Server:
            return a.server <=> b.server;
        case RequestColumn::Operation:
            return std::tie(a.opcode, a.path) <=> std::tie(b.opcode, b.path);
        case RequestColumn::Result:
            return std::tie(a.end, a.error) <=> std::tie(b.end, b.error);
        case RequestColumn::Txn:
            return a.zxid <=> b.zxid;
        case RequestColumn::Latency:
            return a.latency <=> b.latency;
    }
    return a.callSeq <=> b.callSeq;
}

void keepFirst(std::vector<TracedRequest>& requests, std::size_t count, const RequestOrder& order) {
    if (requests.size() <= count) return;

    std::ranges::nth_element(requests, requests.begin() + static_cast<std::ptrdiff_t>(count), order);
    requests.resize(count);
}

QString csvCell(const std::string& text) {
    QString out = model::toQString(text);
    // A spreadsheet would run such a cell as a formula.
    if (!out.isEmpty() && u"=+-@"_s.contains(out.front())) out.prepend(u'\'');
    return u'"' + out.replace(u'"', u"\"\""_s) + u'"';
}

QString csvResult(const TracedRequest& request) {
    if (request.end == analysis::RequestEnd::Pending) return u"pending"_s;
    if (request.end == analysis::RequestEnd::Aborted) return u"unknown"_s;
    return model::toQString(request.error);
}

QString csvTime(VirtualTime time, const analysis::WallClock& clock) {
    if (!clock.isReal()) return QString::number(static_cast<double>(time.us) / 1e6, 'f', 6);

    const QDateTime local = QDateTime::fromMSecsSinceEpoch(clock.toUnixMs(time));
    return local.toOffsetFromUtc(local.offsetFromUtc()).toString(Qt::ISODateWithMs);
}

}  // namespace

bool RequestOrder::operator()(const TracedRequest& a, const TracedRequest& b) const {
    const std::weak_ordering order = compareBy(column, a, b);
    if (std::is_eq(order)) return a.callSeq > b.callSeq;
    return std::is_gt(order) == isDescending;
}

RequestSearch::RequestSearch(HistoryQuery query, RequestOrder order, std::size_t limit)
    : m_query(std::move(query)),
      m_order(order),
      m_limit(limit),
      m_cursor(m_query.since - VirtualTime{1}),
      m_scanner([this](TracedRequest ended) { add(std::move(ended)); }) {}

void RequestSearch::add(TracedRequest request) {
    if (!m_query.matches(request)) return;

    ++m_ended.matchCount;
    m_ended.first.push_back(std::move(request));
    if (m_ended.first.size() >= 2 * m_limit) keepFirst(m_ended.first, m_limit, m_order);
}

Result<bool> RequestSearch::readMore(trace::Recording& recording, QDeadlineTimer deadline) {
    while (!isFinished()) {
        const Result<bool> hasRead = m_cursor.readSegment(recording, m_scanner);
        if (!hasRead || !*hasRead || deadline.hasExpired()) return hasRead;
    }
    return false;
}

bool RequestSearch::isFinished() const {
    constexpr VirtualTime Margin = VirtualTime::ofMs(1000);
    if (!m_query.time || m_query.hasId() || m_cursor.readUpTo() <= m_query.time->to + Margin) return false;

    return std::ranges::none_of(m_scanner.pendingRequests(),
                                [this](const TracedRequest& pending) { return m_query.matches(pending); });
}

FoundRequests RequestSearch::found() const {
    FoundRequests out = m_ended;
    for (const TracedRequest& pending : m_scanner.pendingRequests()) {
        if (!m_query.matches(pending)) continue;
        ++out.matchCount;
        out.first.push_back(pending);
    }

    keepFirst(out.first, m_limit, m_order);
    std::ranges::sort(out.first, m_order);
    return out;
}

Result<std::optional<TracedRequest>> findRequest(trace::Recording& recording, std::uint64_t callSeq) {
    std::optional<TracedRequest> ended;
    analysis::RequestScanner scanner([&](TracedRequest request) {
        if (request.callSeq == callSeq) ended = std::move(request);
    });

    const trace::SegmentSummary segment = recording.summary(recording.segmentOf(callSeq));
    analysis::RecordingCursor cursor(segment.startTime - VirtualTime{1});
    for (;;) {
        const Result<bool> hasRead = cursor.readSegment(recording, scanner);
        QS_TRY(hasRead);
        if (ended) return ended;

        const std::vector<TracedRequest>& pending = scanner.pendingRequests();
        const auto request = std::ranges::find(pending, callSeq, &TracedRequest::callSeq);
        const bool isPending = request != pending.end();
        if (isPending && !*hasRead) return std::optional(*request);
        if (!isPending && (!*hasRead || cursor.readUpTo() > segment.endTime)) return ended;
    }
}

QByteArray requestsToCsv(const std::vector<TracedRequest>& requests, const analysis::WallClock& clock) {
    QString out = u"time,client,program,pid,session,server,operation,path,result,zxid,latency_ms\r\n"_s;
    for (const TracedRequest& request : requests) {
        const analysis::ClientProcess& client = request.client;
        const QStringList cells{csvTime(request.receivedAt, clock),
                                csvCell(client.name),
                                csvCell(client.program),
                                client.processId == 0 ? QString() : QString::number(client.processId),
                                model::toQString(request.session),
                                model::toQString(request.server),
                                model::toQString(trace::opcodeName(request.opcode)),
                                csvCell(request.path),
                                csvResult(request),
                                request.zxid == Zxid{} ? QString() : model::toQString(toHex(request.zxid)),
                                QString::number(static_cast<double>(request.latency.us) / 1000, 'f', 3)};
        out += cells.join(u',') + u"\r\n"_s;
    }
    return out.toUtf8();
}

}  // namespace qs::workspaces
