// The messages of one process that wait until a persist is durable. Messages of one connection leave in order, so those
// behind a waiting message wait too. Every driver of a protocol machine uses this class.
#pragma once

#include <deque>
#include <map>
#include <utility>

#include "engine/protocols/common/step.h"

namespace qs::machine {

template <class Message>
class Outbox {
public:
    /// Id of the last persist that is durable; 0: none is.
    std::uint64_t persisted() const { return m_persisted; }

    /// Calls `transmit` with `send` if it may leave now; otherwise keeps it.
    template <class Transmit>
    void send(Send<Message>&& send, const Transmit& transmit) {
        const auto queue = m_waiting.find({send.to, send.connection});
        if (queue != m_waiting.end()) {
            queue->second.push_back(std::move(send));
        } else if (send.afterPersist <= m_persisted) {
            transmit(send);
        } else {
            m_waiting[{send.to, send.connection}].push_back(std::move(send));
        }
    }

    /// Every persist up to and including `id` is durable. Calls `transmit` with each message that may leave now, in
    /// order within each connection. Requires: `transmit` does not use this outbox.
    template <class Transmit>
    void onPersisted(std::uint64_t id, const Transmit& transmit) {
        m_persisted = id;
        for (auto it = m_waiting.begin(); it != m_waiting.end();) {
            auto& queue = it->second;
            while (!queue.empty() && queue.front().afterPersist <= m_persisted) {
                transmit(queue.front());
                queue.pop_front();
            }
            it = queue.empty() ? m_waiting.erase(it) : std::next(it);
        }
    }

    /// Drops the messages that wait on a closed connection.
    void onClosed(NodeId to, std::uint32_t connection) { m_waiting.erase({to, connection}); }

private:
    /// Invariant: no queue is empty, and the first message of each waits for a persist.
    std::map<std::pair<NodeId, std::uint32_t>, std::deque<Send<Message>>> m_waiting;
    std::uint64_t m_persisted = 0;
};

}  // namespace qs::machine
