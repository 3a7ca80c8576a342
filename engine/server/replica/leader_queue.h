// The requests and REVALIDATEs that have reached a leader behind a long write. To their senders the wait is a delay of
// the link. A short packet goes before the long writes of other sessions, so that it waits for one of them at most. The
// packets of a session keep their order, and so do the syncs of a server, whose answers name nothing.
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
        std::uint32_t link = 0;  ///< quorum connection that the packet came on; it is lost with that
        Packet packet;
        bool isLong = false;        ///< the packet is a write whose validation takes turns
        std::size_t overtaken = 0;  ///< a long write: number of short packets that have gone before it
    };

    bool empty() const { return m_entries.empty(); }
    void push(Entry next);
    /// Requires: not empty().
    Entry pop();
    /// Drops the writes of the session that came from this server, but not the end of the session.
    void dropWrites(NodeId from, SessionId session);

private:
    std::list<Entry> m_entries;  ///< the next one first
};

}  // namespace qs::node
