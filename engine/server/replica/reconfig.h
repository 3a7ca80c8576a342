// Validates reconfig requests on the leader. Source: ZooKeeper 3.8.6 PrepRequestProcessor, including the order of its
// checks. In addition, rejects a server id above NodeId::Max and a configuration text that is too long.
#pragma once

#include "engine/protocols/zab/peer.h"
#include "engine/server/replica/replica_config.h"

namespace qs::replica {

/// Returns a ReconfigTxn or an ErrorTxn. `peer` must be leading, and `speculative` must include all its proposals.
tree::TxnBody prepareReconfig(const tree::ReconfigRequest& request, const tree::Identities& identities,
                              const tree::Tree& speculative, const zab::Peer& peer, const ReplicaConfig& config);

}  // namespace qs::replica
