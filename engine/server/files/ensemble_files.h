// Saves the configurations of the ensemble in files beside zoo.cfg: the configuration in force, which the next start
// reads, and the proposed one. The file of the proposed configuration is for Apache's server; this server finds a
// proposed configuration in its log.
// Source: ZooKeeper 3.8 QuorumPeer.setQuorumVerifier, QuorumPeerConfig.editStaticConfig; zookeeper-protocol.md 7.3.
#pragma once

#include <string>

#include "engine/protocols/zab/effects.h"
#include "engine/zookeeper/config/zoo_config.h"

namespace qs::host {

/// Writes the following files, where FILE is the name of zoo.cfg:
///   FILE.dynamic.VERSION   the active configuration
///   FILE.dynamic.next      the proposed configuration; removed if there is none
///   FILE                   the settings, with the server list replaced by dynamicConfigFile, and without clientPort
///                          if the server line of `self` includes it
///   FILE.bak               the original FILE
/// If the active configuration has version 0, FILE still describes it, and only FILE.dynamic.next is written.
/// Blocks until the files are on disk. Returns an error message, or an empty string on success.
std::string saveEnsemble(const config::ZooConfig& config, NodeId self, const zab::EnsembleChanged& ensemble);

/// Writes the configuration in force to dataDir/version-2/FILE.kept. To be called when saveEnsemble() has failed: in a
/// container, and in Debian's package, a server often may not write to the directory of zoo.cfg. Blocks until the file
/// is on disk. Returns an error message; empty: success.
std::string saveEnsembleFallback(const config::ZooConfig& config, const zab::Ensemble& active);
/// The configuration that saveEnsembleFallback() has written. Null: there is none, or somebody has changed the servers
/// in zoo.cfg since.
zab::EnsemblePtr loadEnsembleFallback(const config::ZooConfig& config);

}  // namespace qs::host
