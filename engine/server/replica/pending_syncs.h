// The syncs that a ZAB leader has received and not yet answered. A sync is answered once all proposals that were
// outstanding at its arrival are committed. The response follows their COMMITs on a FIFO connection, so the client's
// next read sees those writes.
// Source: Hunt 4.4 (see replica.h); ZooKeeper 3.8.6 Leader.processSync; zookeeper-protocol.md 3.7.
#pragma once

#include <list>

#include "engine/protocols/zab/leader.h"
#include "engine/server/replica/zab_context.h"

namespace qs::replica {

class PendingSyncs {
public:
    /// Handles a sync from server `from`, which may be this server.
    void add(NodeId from, const zab::Leader& leader, ZabContext& ctx);
    /// Answers the syncs whose preceding transactions have all been delivered.
    void answerDelivered(ZabContext& ctx);
    std::size_t size() const { return m_syncs.size(); }

private:
    struct Sync {
        Zxid after;  ///< The sync is answered when this transaction is delivered.
        NodeId from;
        std::uint32_t connection = 0;  ///< The quorum connection that the sync arrived on.
    };

    static void answer(const Sync& sync, ZabContext& ctx);

    std::list<Sync> m_syncs;  ///< Oldest first.
};

}  // namespace qs::replica
