// Loads a server's startup state: its replica configuration and its disk. Used by Server::start() and by the operator
// fuzzer (tests/operator_fuzz/operator_fuzz.h).
#pragma once

#include <chrono>

#include "engine/server/files/data_directory.h"
#include "engine/server/replica/replica.h"
#include "engine/zookeeper/config/zoo_config.h"

namespace qs::server {

/// Returns the ID in dataDir/myid, or 1 for a standalone server. Fails if the configuration does not list that ID.
Result<NodeId> readServerId(const config::ZooConfig& config);

/// Returns the replica's settings, using the configuration from saveEnsembleFallback() if there is one. `nowMs` is the
/// wall clock time in milliseconds since 1970, and `random` is a random number. A server changes no setting afterward,
/// so that tst_production_settings can compare them all with the fuzzer's.
replica::ReplicaConfig makeReplicaConfig(const config::ZooConfig& config, NodeId self, std::int64_t nowMs,
                                         std::uint64_t random, trace::TraceLevel traceLevel);

/// Opens the data directories. See DataDirectory::open() for `timeout` and `fileSystem`. Errors include the path.
Result<DataDirectory> openDataDirectory(const config::ZooConfig& config, std::chrono::milliseconds timeout,
                                        FileSystem& fileSystem = posixFileSystem());

/// Reads the disk without modifying it. An ensemble member refuses a disk with writes from standalone mode. Errors
/// include the file name.
Result<storage::RecoveryResult> recoverStateFromDisk(const config::ZooConfig& config, DataDirectory& files,
                                                     storage::HistoryLimit keep);

/// Executes the repair steps in `found` and clears them. A member also calls saveConfigVersions(). Call this before the
/// server writes, but after opening its ports, because a port conflict may reveal that another server is using the
/// disk.
Result<void> prepareDiskForWriting(const config::ZooConfig& config, DataDirectory& files,
                                   storage::RecoveryResult& found);

}  // namespace qs::server
