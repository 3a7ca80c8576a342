// Implements `quorumscope znode watch` with a persistent watch. ZooKeeper does not replay the events of such a watch
// after a reconnect, so each interruption is reported on standard error.
#pragma once

#include <string>
#include <vector>

#include "app/cli/znode_command.h"
#include "engine/client/session/connect_string.h"

namespace qs::cli {

/// Prints changes until a signal or WatchZnode::maxChanges ends the command, and returns the exit code. `credentials`
/// are digest credentials. Requires a WatchZnode action, and a QCoreApplication whose event loop is not running.
int watchZnode(const client::ConnectString& ensemble, const ZnodeOptions& options,
               const std::vector<std::string>& credentials);

}  // namespace qs::cli
