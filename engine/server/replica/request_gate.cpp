#include "engine/server/replica/request_gate.h"

#include "engine/base/phrases.h"
#include "engine/server/replica/request_tracing.h"
#include "engine/trace/record/multi_operations.h"

namespace qs::replica {

bool RequestGate::hold(const std::string& payload, const RequestPattern& pattern) {
    if (pattern.operation.empty()) return false;
    const auto frame = codec::decodeRequest(payload);
    if (!frame || !pattern.matches(trace::describeRequest(frame->opcode, tracedPathOf(frame->request)))) return false;
    const auto* watch = std::get_if<codec::AddWatchRequest>(&frame->request);
    *this = {};
    m_held = payload;
    m_xid = frame->xid;
    m_path = codec::pathOf(frame->request);
    m_isRecursiveWatch = watch && watch->mode != 0;
    return true;
}

std::optional<std::string> RequestGate::release(LostMessage lost) {
    if (m_isShut) return std::nullopt;
    m_lost = lost;
    m_isShut = lost == LostMessage::Request;
    return std::exchange(m_held, std::nullopt);
}

bool RequestGate::shutsAtResponse(std::int32_t xid) {
    if (m_isShut || xid != m_xid) return false;
    m_hasResponded = true;
    return m_isShut = m_lost == LostMessage::Response;
}

bool RequestGate::shutsAtEvent(std::string_view path) {
    if (m_isShut || m_lost != LostMessage::Event || !m_hasResponded) return false;
    return m_isShut = path == m_path || (m_isRecursiveWatch && (m_path == "/" || path.starts_with(m_path + '/')));
}

Text RequestGate::closeReason() const {
    if (m_lost == LostMessage::Request) return makeText<Phrase::RequestLost>();
    return m_lost == LostMessage::Response ? makeText<Phrase::ResponseLost>() : makeText<Phrase::EventLost>();
}

}  // namespace qs::replica
