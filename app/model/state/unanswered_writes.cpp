#include "app/model/state/unanswered_writes.h"

#include <algorithm>

#include "engine/zookeeper/codec/client_protocol.h"

namespace qs::app {

namespace {

/// Whether the request writes znodes. The end of a session is a transaction, too, and does not count here.
bool isWrite(std::int32_t opcode) {
    return codec::isWriteOpcode(opcode) && opcode != static_cast<std::int32_t>(codec::Opcode::CloseSession);
}

}  // namespace

std::optional<UnansweredWrites::Write> UnansweredWrites::fold(const trace::Record& r) {
    if (const auto* call = trace::as<trace::ClientCall>(r)) {
        if (isWrite(call->opcode)) m_writes[{call->connection, call->xid}] = {r.node, r.at};
    } else if (const auto* answer = trace::as<trace::ClientReturn>(r)) {
        const auto it = m_writes.find({answer->connection, answer->xid});
        if (it == m_writes.end()) return std::nullopt;
        const Write write = it->second;
        m_writes.erase(it);
        return write;
    } else if (const auto* gone = trace::as<trace::ClientDisconnected>(r)) {
        std::erase_if(m_writes, [&](const auto& each) { return each.first.first == gone->connection; });
    } else if (trace::as<trace::NodeKilled>(r)) {
        std::erase_if(m_writes, [&](const auto& each) { return each.second.node == r.node; });
    }
    return std::nullopt;
}

int UnansweredWrites::of(ConnectionId connection) const {
    return static_cast<int>(std::count_if(m_writes.begin(), m_writes.end(),
                                          [connection](const auto& each) { return each.first.first == connection; }));
}

int UnansweredWrites::at(NodeId node) const {
    return static_cast<int>(
        std::count_if(m_writes.begin(), m_writes.end(), [node](const auto& each) { return each.second.node == node; }));
}

}  // namespace qs::app
