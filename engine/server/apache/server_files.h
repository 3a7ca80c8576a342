// The files that a proxy writes for its Apache ZooKeeper server, and the files of the server that it reads.
#pragma once

#include <string>
#include <vector>

#include "engine/server/control/apache_installation.h"
#include "engine/server/storage/recover.h"
#include "engine/zookeeper/config/zoo_config.h"

namespace qs::apache {

/// Returns the configuration with ZooConfig::clientAddress set, also if only the server's own line has that address.
/// Fails if the server would have connections that bypass the proxy. See addresses.h.
Result<config::ZooConfig> withCheckedAddresses(config::ZooConfig config, NodeId self);
/// Writes a hosts file and the logging configuration into a directory inside dataDir, and returns the command line of
/// the server. `configText` is the content of zoo.cfg. Its key jvmFlags can override the Java options.
Result<std::vector<std::string>> prepareServerCommand(const control::ApacheInstallation& installation,
                                                      const config::ZooConfig& config, std::string_view configText,
                                                      NodeId self);
/// Reads the files of a server that is about to start. Fails only if the directory cannot be opened or is in use,
/// because the server decides for itself whether it accepts their content.
Result<storage::RecoveryResult> readDisk(const config::ZooConfig& config);
/// Returns the tree after the transaction `zxid` from the files of a running server, or null if they do not yield it.
/// Waits for a few seconds if the server has not logged the transaction yet.
std::shared_ptr<const tree::Tree> readTreeAfter(const config::ZooConfig& config, Zxid zxid);
/// Returns the transactions after `after` in the log files of a running server. Stops at the first read error.
std::vector<tree::TxnPtr> readLoggedTxns(const config::ZooConfig& config, Zxid after);

}  // namespace qs::apache
