#include "engine/analysis/history/request_scanner.h"

#include <algorithm>

#include "engine/zookeeper/codec/client_protocol.h"

namespace qs::analysis {

TracedRequest describePending(const ReceivedRequest& request, VirtualTime now, const SessionDirectory& sessions,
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

TracedRequest describeEnded(const ReceivedRequest& request, const trace::Record& end, const SessionDirectory& sessions,
                            TableView tables) {
    TracedRequest out = describePending(request, end.at, sessions, tables);
    out.endSeq = end.seq;
    out.end = RequestEnd::Aborted;

    if (const auto* response = trace::as<trace::ClientReturn>(end)) {
        out.end = RequestEnd::Answered;
        out.error = response->error;
        if (codec::isWriteOpcode(request.opcode)) out.zxid = response->zxid;
    }
    return out;
}

void RequestScanner::restore(const trace::Checkpoint& checkpoint, TableView tables) {
    m_sessions.restore(checkpoint, tables);
    for (const trace::Record& record : checkpoint.retained)
        trackRequest(record, tables);
}

void RequestScanner::apply(const trace::Record& record, TableView tables) {
    m_sessions.apply(record, tables);
    if (m_onSession && m_sessions.endedSession()) m_onSession(*m_sessions.endedSession());
    trackRequest(record, tables);
}

void RequestScanner::trackRequest(const trace::Record& record, TableView tables) {
    if (!m_onRequest) return;

    m_pending.apply(record);
    if (m_pending.answered()) m_onRequest(describeEnded(*m_pending.answered(), record, m_sessions, tables));
    for (const ReceivedRequest& request : m_pending.aborted())
        m_onRequest(describeEnded(request, record, m_sessions, tables));
}

void RequestScanner::advance(VirtualTime time, TableView tables) {
    m_pendingAtAdvance.clear();
    for (const auto& [key, request] : m_pending.all())
        m_pendingAtAdvance.push_back(describePending(request, time, m_sessions, tables));
    std::ranges::sort(m_pendingAtAdvance, {}, &TracedRequest::callSeq);
}

}  // namespace qs::analysis
