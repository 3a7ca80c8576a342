#include "engine/analysis/pending_requests.h"

#include <algorithm>
#include <utility>

#include "engine/base/containers.h"
#include "engine/zookeeper/codec/client_protocol.h"

namespace qs::analysis {

namespace {

bool changesZnodes(std::int32_t opcode) {
    return codec::isWriteOpcode(opcode) && opcode != std::to_underlying(codec::Opcode::CloseSession);
}

}  // namespace

bool ReceivedRequest::isCutOffBy(const trace::Record& record) const {
    if (const auto* disconnected = trace::as<trace::ClientDisconnected>(record))
        return disconnected->connection == key.first;
    return trace::as<trace::NodeKilled>(record) && record.node == node;
}

void PendingRequests::apply(const trace::Record& record) {
    m_answered.reset();
    m_aborted.clear();

    if (const auto* call = trace::as<trace::ClientCall>(record)) {
        const RequestKey key{call->connection, call->xid};
        m_pending[key] = {.key = key,
                          .callSeq = record.seq,
                          .node = record.node,
                          .receivedAt = record.at,
                          .isWrite = changesZnodes(call->opcode),
                          .session = call->session,
                          .opcode = call->opcode,
                          .path = call->path};
    } else if (const auto* response = trace::as<trace::ClientReturn>(record)) {
        if (const auto request = m_pending.extract({response->connection, response->xid}))
            m_answered = request.mapped();
    } else if (isOneOf<trace::ClientDisconnected, trace::NodeKilled>(record.event)) {
        abort(record);
    }
}

void PendingRequests::abort(const trace::Record& record) {
    for (const auto& [key, request] : m_pending)
        if (request.isCutOffBy(record)) m_aborted.push_back(request);
    for (const ReceivedRequest& request : m_aborted)
        m_pending.erase(request.key);
}

const ReceivedRequest* PendingRequests::find(const trace::ClientReturn& response) const {
    return findValue(m_pending, {response.connection, response.xid});
}

int PendingRequests::writeCountOf(ConnectionId connection) const {
    const auto counts = [&](const auto& each) { return each.second.isWrite && each.first.first == connection; };
    return static_cast<int>(std::ranges::count_if(m_pending, counts));
}

int PendingRequests::writeCountAt(NodeId node) const {
    const auto counts = [&](const auto& each) { return each.second.isWrite && each.second.node == node; };
    return static_cast<int>(std::ranges::count_if(m_pending, counts));
}

}  // namespace qs::analysis
