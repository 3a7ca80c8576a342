// Saves the ensemble configurations next to zoo.cfg. The active configuration is read at the next start. The proposed
// configuration is saved only for Apache ZooKeeper, since this server recovers it from the transaction log.
//
// The transaction log and the snapshots may also be a backup of another ensemble, whose servers must never be
// contacted. The file dataDir/version-2/configVersions therefore records which of their configurations belong to this
// server:
//   the version of the newest inherited configuration (zab::DurableState::inheritedConfigVersion), in decimal
//   the version of the newest configuration that the server has seen, in decimal
//   the server list in zoo.cfg, which identifies the ensemble that the second version applies to
// Source: ZooKeeper 3.8 QuorumPeer.setQuorumVerifier, QuorumPeerConfig.editStaticConfig; zookeeper-protocol.md 7.3.
#pragma once

#include <string>

#include "engine/protocols/zab/core.h"
#include "engine/zookeeper/config/zoo_config.h"

namespace qs::server {

/// Writes the following files, where FILE is the name of zoo.cfg:
///   FILE.dynamic.VERSION   the active configuration
///   FILE.dynamic.next      the proposed configuration; removed if there is none
///   FILE                   the settings, with the server list replaced by dynamicConfigFile, and without clientPort
///                          if the server line of `self` includes it
///   FILE.bak               the original FILE
/// If the active configuration has version 0, FILE still describes it, and only FILE.dynamic.next is written.
/// Blocks until the files are on disk.
Result<void> saveEnsemble(const config::ZooConfig& config, NodeId self, const zab::EnsembleChanged& ensemble);

/// Writes the active configuration to dataDir/version-2/FILE.kept. Call this if saveEnsemble() fails, which is common
/// in containers and with Debian's package, where the directory of zoo.cfg is read-only. Blocks until the file is on
/// disk.
Result<void> saveEnsembleFallback(const config::ZooConfig& config, const zab::Ensemble& active);
/// Returns the configuration written by saveEnsembleFallback(), or null if there is none or the server list in zoo.cfg
/// has changed since.
zab::EnsemblePtr loadEnsembleFallback(const config::ZooConfig& config);

/// Returns DurableState::inheritedConfigVersion for a recovered history.
std::uint64_t findInheritedConfigVersion(const config::ZooConfig& config, const zab::History& history);
/// Updates configVersions at startup.
Result<void> saveConfigVersions(const config::ZooConfig& config, const zab::DurableState& state);
/// Updates configVersions after saveEnsemble(), whether or not that succeeded. A new configuration must not be logged
/// until this has succeeded, or the next start would ignore it.
Result<void> saveConfigVersions(const config::ZooConfig& config, const zab::EnsembleChanged& ensemble);

}  // namespace qs::server
