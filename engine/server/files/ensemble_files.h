// Saves the configurations of the ensemble in files beside zoo.cfg: the configuration in force, which the next start
// reads, and the proposed one. The file of the proposed configuration is for Apache's server; this server finds a
// proposed configuration in its log.
// Source: ZooKeeper 3.8 QuorumPeer.setQuorumVerifier, QuorumPeerConfig.editStaticConfig; zookeeper-protocol.md 7.3.
#pragma once

#include <string>

#include "engine/protocols/zab/effects.h"
#include "engine/zookeeper/config/zoo_config.h"

namespace qs::host {

/// Writes these files, where FILE stands for the name of zoo.cfg:
///   FILE.dynamic.VERSION   the configuration in force
///   FILE.dynamic.next      the proposed configuration; removed if there is none
///   FILE                   the settings, with the name of the first file as dynamicConfigFile in place of the servers,
///                          and without clientPort if the line of `self` contains it
///   FILE.bak               the original FILE
/// While the configuration in force has version 0, FILE still describes it, and only FILE.dynamic.next is written.
/// Blocks until the files are on disk. Returns the system's error message; empty: success.
std::string saveEnsemble(const config::ZooConfig& config, NodeId self, const zab::EnsembleChanged& ensemble);

/// Writes the configuration in force to dataDir/version-2/FILE.kept. To be called when saveEnsemble() has failed: in a
/// container, and in Debian's package, a server often may not write to the directory of zoo.cfg. Blocks until the file
/// is on disk. Returns an error message; empty: success.
std::string keepEnsemble(const config::ZooConfig& config, const zab::Ensemble& inForce);
/// The configuration that keepEnsemble() has written. Null: there is none, or somebody has changed the servers in
/// zoo.cfg since.
zab::EnsemblePtr keptEnsemble(const config::ZooConfig& config);

}  // namespace qs::host
