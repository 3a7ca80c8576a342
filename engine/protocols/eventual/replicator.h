// Copies the versions of single znodes between servers: new writes, hinted handoff and read repair.
// Source: Dynamo 4.6 (hinted handoff) and 5 (read repair). Unlike in Dynamo, the server that accepted a write keeps the
// hint itself, and only in memory. store.h gives an overview of the protocol and explains the citations.
#pragma once

#include <map>
#include <string>

#include "engine/protocols/eventual/core.h"

namespace qs::eventual {

class Replicator {
public:
    explicit Replicator(const Core& core);

    /// Sends a local write to all peers. Its disk write must be the last one that `core` has emitted.
    void replicate(Core& core, const VersionSet& written, Effects& out);
    void onWriteAck(NodeId from, const WriteAck& ack);
    /// Call this for every message from a peer, before handling the message.
    void onContact(Core& core, NodeId from, Effects& out);
    /// Resends the unacknowledged writes, and marks the peers that sent no ack as unreachable. Returns true if another
    /// retry is needed.
    bool retry(const Core& core, Effects& out);
    /// Asks one peer, chosen round-robin, for a newer version of the znode at `path`.
    void startReadRepair(const Core& core, const std::string& path, Effects& out);

    /// Returns true if more than half of the peers have stopped responding. Only the mutant MinorityWaits uses this. A
    /// correct server never checks for a majority.
    bool areMostPeersUnreachable() const;

private:
    struct Peer {
        /// The latest local write to each znode that the peer has not acknowledged. While the peer is unreachable,
        /// these are the hints.
        std::map<std::string, VersionSet> unacked;
        bool hasAcked = true;        ///< an ack has arrived since the last retry
        bool isUnreachable = false;  ///< the peer is not responding, so no writes are sent to it
    };

    static void sendUnacked(const Core& core, NodeId to, const Peer& peer, Effects& out);

    std::map<NodeId, Peer> m_peers;
    std::size_t m_readRepairCount = 0;  ///< selects the peer for the next read repair
};

/// Merges and acknowledges a peer's write.
void receiveWrite(Core& core, NodeId from, const Write& write, Effects& out);
/// Replies to a peer that has the revision `theirs` of a znode, so that the server that is behind catches up. A nonzero
/// `queryId` identifies a quorum read, which always gets a reply.
void reconcile(const Core& core, NodeId peer, const std::string& path, const Revision& theirs, std::uint64_t queryId,
               Effects& out);

}  // namespace qs::eventual
