// Queues the requests and REVALIDATE packets that reach the leader while it prepares a long write (one that takes
// several time slices). To senders, the wait looks like network delay. Other packets overtake the long writes of other
// sessions, so they wait for at most one long write. Packets of the same session stay in order. Syncs from the same
// server also stay in order, because their responses carry no ID.
#pragma once

#include <list>
#include <variant>

#include "engine/protocols/zab/messages.h"

namespace qs::replica {

class LeaderRequestQueue {
public:
    using Packet = std::variant<zab::Request, zab::Revalidate>;
    struct Entry {
        NodeId from;
        /// Quorum connection that delivered the packet. The packet is dropped if that connection closes.
        std::uint32_t connection = 0;
        Packet packet;
        bool isLongWrite = false;  ///< a write whose validation spans several time slices
        /// For a long write, the number of later packets that were moved ahead of it.
        std::size_t overtakeCount = 0;
    };

    bool empty() const { return m_entries.empty(); }
    void push(Entry next);
    /// Removes and returns the next entry. The queue must not be empty.
    Entry pop();
    /// Drops the session's writes from server `from`, except closeSession.
    void dropWrites(NodeId from, SessionId session);

private:
    std::list<Entry> m_entries;  ///< in processing order
};

}  // namespace qs::replica
