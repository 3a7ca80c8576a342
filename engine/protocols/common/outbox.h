// Holds outgoing messages until the disk write they depend on is durable. Such messages keep their order on each
// connection. A message that depends on no write overtakes them, so that a stalled disk does not delay session reports,
// forwarded requests or a leader's heartbeats. In ZooKeeper, the thread that syncs the log sends the ACKs, with the
// same result. Every driver of a protocol state machine uses this class.
#pragma once

#include <deque>
#include <map>
#include <utility>

#include "engine/base/mutant.h"
#include "engine/protocols/common/step.h"

namespace qs::protocols {

template <class Message>
class Outbox {
public:
    /// Returns the ID of the last durable disk write, or 0 if there is none.
    std::uint64_t lastDurableId() const { return m_persisted; }

    /// Passes `send` to `transmit` if it can be sent now, and queues it otherwise.
    template <class Transmit>
    void send(Send<Message>&& send, const Transmit& transmit) {
        const bool dependsOnDisk = send.afterPersistId != 0;
        if (!dependsOnDisk && !QS_MUTANT(ReportsWaitForDisk)) return transmit(send);

        // A message whose own write is durable must still not overtake the messages that are already queued.
        const Link link{send.to, send.connection};
        const bool isDurable = send.afterPersistId <= m_persisted;
        if (isDurable && !m_waiting.contains(link)) return transmit(send);

        m_waiting[link].push_back(std::move(send));
    }

    /// Marks all disk writes up to and including `id` as durable, and calls `transmit` for each message that this
    /// unblocks, in order within each connection. `transmit` must not use this outbox.
    template <class Transmit>
    void onPersisted(std::uint64_t id, const Transmit& transmit) {
        m_persisted = id;
        for (auto it = m_waiting.begin(); it != m_waiting.end();) {
            auto& queue = it->second;
            while (!queue.empty() && queue.front().afterPersistId <= m_persisted) {
                transmit(queue.front());
                queue.pop_front();
            }
            it = queue.empty() ? m_waiting.erase(it) : std::next(it);
        }
    }

    /// Drops the messages queued for a closed connection.
    void onClosed(NodeId to, std::uint32_t connection) { m_waiting.erase({to, connection}); }

private:
    using Link = std::pair<NodeId, std::uint32_t>;  ///< a peer and a connection number

    /// The queued messages. Invariant: no queue is empty, and the first message in each queue is
    /// waiting for a disk write.
    std::map<Link, std::deque<Send<Message>>> m_waiting;
    std::uint64_t m_persisted = 0;
};

}  // namespace qs::protocols
