#include "engine/protocols/paxos/core.h"

namespace qs::paxos {

std::uint64_t Core::save(DurableOp op, Effects& out) {
    ++m_lastPersist;
    out.push_back(Persist{m_lastPersist, std::move(op)});
    return m_lastPersist;
}

void Core::send(NodeId to, std::uint64_t after, Message message, Effects& out) {
    Send sent{.to = to, .afterPersistId = after, .message = std::move(message)};
    if (to != m_config.self) return out.push_back(std::move(sent));

    // A message to this node waits for its disk write like any other. Otherwise, a proposer could count its own
    // acceptor's vote before that vote is durable.
    m_waiting.send(std::move(sent), [this](Send& released) { m_loopback.push_back(std::move(released.message)); });
}

void Core::send(const NodeSet& to, std::uint64_t after, const Message& message, Effects& out) {
    for (const NodeId node : to.nodes())
        send(node, after, message, out);
}

void Core::onPersisted(std::uint64_t id) {
    m_waiting.onPersisted(id, [this](Send& released) { m_loopback.push_back(std::move(released.message)); });
}

std::optional<Message> Core::takeLoopbackMessage() {
    if (m_loopback.empty()) return std::nullopt;

    Message next = std::move(m_loopback.front());
    m_loopback.pop_front();
    return next;
}

void Core::emitEvent(trace::Event event, Effects& out, const Value& value) {
    out.push_back(Emit{{event, nullptr, value}});
}

}  // namespace qs::paxos
