// Infers the state of a lock or an election in which all clients try to create the same ephemeral znode. The client
// that succeeds is the holder. The others usually watch the znode, and try again when it is deleted.
#pragma once

#include <optional>

#include "app/model/recipes/lock_state.h"

namespace qs::model {

/// Lists the owner of the znode, followed by the clients that have tried to create it or that watch it. Returns nullopt
/// unless the znode is ephemeral, or was ephemeral before its deletion.
std::optional<LockState> singleZnodeLockAt(const std::string& path, const tree::Tree& tree, const TraceIndex& index,
                                           const ClientInfo& clients);

/// Returns whether clients may be electing a leader by creating the ephemeral znode at `path`. The instance of a
/// service that has been restarted can look the same.
bool isElectionZnode(const std::string& path, const TraceIndex& index, const ClientInfo& clients);

}  // namespace qs::model
