// A configuration of the ensemble: its servers, their roles and addresses, and a version. Reconfiguration replaces it
// at run time. Source: ZooKeeper 3.8.6 QuorumVerifier, QuorumPeer.processReconfig; Shraer et al., Dynamic
// Reconfiguration of Primary/Backup Clusters, USENIX ATC'12.
#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "engine/zookeeper/config/server_list.h"
#include "engine/zookeeper/tree/txn.h"

namespace qs::zab {

struct Ensemble {
    explicit Ensemble(config::ServerList servers);

    /// Returns a copy with a different version.
    Ensemble withVersion(std::uint64_t version) const;

    std::uint64_t version() const { return serverList.version; }
    const config::ServerList serverList;
    const Membership membership;
    const std::string text;
};
using EnsemblePtr = std::shared_ptr<const Ensemble>;

/// Parses a configuration (zookeeper-protocol.md 4.4). Returns null if the text is invalid.
EnsemblePtr parseEnsemble(std::string_view text);
/// Returns the configuration introduced by `txn`, or null if `txn` is not a valid reconfiguration.
EnsemblePtr parseEnsemble(const tree::Txn& txn);

}  // namespace qs::zab
