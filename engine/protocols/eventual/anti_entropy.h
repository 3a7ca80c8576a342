// Finds and repairs the differences that writes, hints and read repair have missed. Servers exchange digests and, on a
// mismatch, compare their data subtree by subtree. Equal digests also show when tombstones can be purged.
// Source: Dynamo 4.7, with the znode tree as the Merkle tree. The paper does not describe the purging of tombstones.
// store.h gives an overview of the protocol and explains the citations.
#pragma once

#include <map>
#include <string>

#include "engine/protocols/eventual/core.h"

namespace qs::eventual {

class AntiEntropy {
public:
    explicit AntiEntropy(const Core& core);

    /// Purges tombstones if that is possible, and starts the next round.
    void onTimer(Core& core, Effects& out) const;
    /// Sends the root digest to all peers, and sets the timer for the next round.
    static void broadcastDigest(const Core& core, Effects& out);
    void onDigest(Core& core, NodeId from, const Digest& digest, Effects& out);
    void onList(const Core& core, NodeId from, const List& list, Effects& out);

private:
    struct Peer {
        Digest lastDigest;
        bool didDigestDiffer = false;                     ///< lastDigest differed from the local digest when it arrived
        VirtualTime comparedAt;                           ///< when the last comparison started, or 0 if there was none
        std::map<std::string, std::string> comparedUpTo;  ///< the last child compared under each path
    };

    void purgeReplicatedTombstones(Core& core, Effects& out) const;

    std::map<NodeId, Peer> m_peers;
};

}  // namespace qs::eventual
