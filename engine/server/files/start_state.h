// The state with which a server starts: its settings as a replica takes them, and its disk. Server::start() uses these
// functions, and so does the campaign that moves data directories about
// (engine/simulation/operator_fuzz/operator_fuzz.h).
#pragma once

#include <chrono>

#include "engine/server/files/data_directory.h"
#include "engine/server/replica/replica.h"
#include "engine/zookeeper/config/zoo_config.h"

namespace qs::host {

/// The settings of the replica, with the configuration that saveEnsembleFallback() has saved, if there is one. `nowMs`:
/// wall clock, in ms since 1970.
node::ReplicaConfig replicaConfig(const config::ZooConfig& config, NodeId self, std::int64_t nowMs);

/// Opens the data directories. Completes a PreStandaloneBackup::takeBack() that a crash has interrupted. See
/// DataDirectory::open() for `patience` and `fileSystem`. Errors name the path.
Result<DataDirectory> openDirectory(const config::ZooConfig& config, std::chrono::milliseconds timeout,
                                    FileSystem& fileSystem = posixFileSystem());

/// Reads the disk and changes nothing there. For a member of an ensemble, DurableState::preStandaloneEnd is filled in.
/// Errors name the file.
Result<storage::Recovered> readDisk(const config::ZooConfig& config, DataDirectory& files, storage::HistoryLimit keep);

/// Carries out the repairs, so that `found` has none left. A standalone server then sets aside what it held as a member
/// of an ensemble. To be called before the server writes, and after its ports are open: they may show that another
/// server uses the disk. Returns the path and the system's error message; empty: success.
std::string prepareDisk(const config::ZooConfig& config, DataDirectory& files, storage::Recovered& found);

}  // namespace qs::host
