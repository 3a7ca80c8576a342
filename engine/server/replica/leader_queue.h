// Queues the requests and REVALIDATEs that reach the leader during a long write. To senders, this looks like network
// delay. A short packet overtakes other sessions' long writes, so it waits for at most one long write. Packets of the
// same session stay in order, as do syncs from the same server, whose responses carry no ID.
#pragma once

#include <list>
#include <variant>

#include "engine/protocols/zab/messages.h"

namespace qs::node {

class LeaderQueue {
public:
    using Packet = std::variant<zab::Request, zab::Revalidate>;
    struct Entry {
        NodeId from;
        /// Quorum connection that delivered the packet. The packet is dropped if that connection closes.
        std::uint32_t connection = 0;
        Packet packet;
        bool isLongWrite = false;        ///< a write whose validation spans several time slices
        std::size_t timesOvertaken = 0;  ///< for a long write, the number of short packets that have overtaken it
    };

    bool empty() const { return m_entries.empty(); }
    void push(Entry next);
    /// The queue must not be empty.
    Entry pop();
    /// Drops the session's writes from server `from`, except closeSession.
    void dropWrites(NodeId from, SessionId session);

private:
    std::list<Entry> m_entries;  ///< in processing order
};

}  // namespace qs::node
