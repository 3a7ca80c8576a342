#include "engine/analysis/history/request_scanner.h"

#include <algorithm>

#include "engine/base/phrases.h"
#include "engine/zookeeper/codec/client_protocol.h"

namespace qs::analysis {

namespace {

constexpr VirtualTime MaxDropDelay = VirtualTime::ofMs(500);

}  // namespace

TracedRequest describePending(const ReceivedRequest& request, VirtualTime now, const ClientDirectory& sessions,
                              TableView tables) {
    return {.callSeq = request.callSeq,
            .receivedAt = request.receivedAt,
            .latency = now - request.receivedAt,
            .server = request.node,
            .session = request.session,
            .client = sessions.ownerOf(request.session),
            .opcode = request.opcode,
            .path = tables.text(request.path).english};
}

TracedRequest describeEnded(const ReceivedRequest& request, const trace::Record& end, const ClientDirectory& sessions,
                            TableView tables) {
    TracedRequest out = describePending(request, end.at, sessions, tables);
    out.endSeq = end.seq;
    out.end = RequestEnd::Aborted;

    if (const auto* response = trace::as<trace::ClientReturn>(end)) {
        out.end = RequestEnd::Answered;
        out.error = sessions.errorOfResponse(*response);
        out.oversizedBytes = response->oversizedBytes;
        if (codec::isWriteOpcode(request.opcode)) out.zxid = response->zxid;
    }
    return out;
}

std::optional<TracedRequest> DroppedResponses::takeDropped(const trace::Record& record, const Text& reason) {
    const ConnectionId connection = trace::as<trace::ClientDisconnected>(record)->connection;
    const auto first = m_undecided.lower_bound(connection);
    if (first == m_undecided.end() || first->first != connection) return std::nullopt;
    if (reason.phrase != Phrase::ClientClosed || record.at - first->second.endTime() > MaxDropDelay)
        return std::nullopt;

    // The libraries of these languages have no such limit, so the script has merely exited.
    const std::string& program = first->second.client.program;
    if (program.ends_with(".py") || program.ends_with(".js") || program.starts_with("python") || program == "node")
        return std::nullopt;

    TracedRequest out = std::move(m_undecided.extract(first).mapped());
    out.end = RequestEnd::Dropped;
    return out;
}

std::vector<TracedRequest> DroppedResponses::takeAccepted(VirtualTime now) {
    std::vector<TracedRequest> out;
    std::erase_if(m_undecided, [&](const auto& each) {
        const bool isAccepted = now - each.second.endTime() > MaxDropDelay;
        if (isAccepted) out.push_back(each.second);
        return isAccepted;
    });
    return out;
}

void RequestScanner::apply(const trace::Record& record, TableView tables) {
    m_sessions.apply(record, tables);
    for (const TracedSession* ended : m_sessions.justEnded())
        if (m_onSession) m_onSession(*ended);
    trackRequest(record, tables);
}

void RequestScanner::trackRequest(const trace::Record& record, TableView tables) {
    if (!m_onRequest) return;

    if (!m_dropped.undecided().empty()) {
        std::ranges::for_each(m_dropped.takeAccepted(record.at), std::ref(m_onRequest));
        const auto* gone = trace::as<trace::ClientDisconnected>(record);
        if (auto dropped = gone ? m_dropped.takeDropped(record, tables.text(gone->reason)) : std::nullopt)
            m_onRequest(*dropped);
    }

    if (const std::optional<ReceivedRequest>& answered = m_sessions.pendingRequests().answered()) {
        TracedRequest request = describeEnded(*answered, record, m_sessions, tables);
        if (request.oversizedBytes == 0) {
            m_onRequest(std::move(request));
        } else {
            m_dropped.add(answered->key.first, std::move(request));
        }
    }
    for (const ReceivedRequest& request : m_sessions.pendingRequests().aborted())
        m_onRequest(describeEnded(request, record, m_sessions, tables));
}

void RequestScanner::advance(VirtualTime time, TableView tables) {
    if (!m_onRequest) return;

    m_pendingAtAdvance.clear();
    for (const auto& [connection, request] : m_dropped.undecided())
        m_pendingAtAdvance.push_back(request);
    for (const auto& [key, request] : m_sessions.pendingRequests().all())
        m_pendingAtAdvance.push_back(describePending(request, time, m_sessions, tables));
    std::ranges::sort(m_pendingAtAdvance, {}, &TracedRequest::callSeq);
}

}  // namespace qs::analysis
