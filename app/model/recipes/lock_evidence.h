// The evidence from which the state of any kind of lock is inferred: the znodes, sessions and watches at the cursor.
#pragma once

#include <string>
#include <vector>

#include "app/model/recipes/lock_state.h"

namespace qs::model {

struct LockEvidence {
    const tree::Tree& tree;  ///< The data of the newest replica.
    const TraceIndex& index;
    const ClientInfo& clients;

    /// Returns the entry of a client that has no znode.
    LockEntry entryOf(SessionId session) const;
    /// Returns the entry of the client that owns the ephemeral znode.
    LockEntry entryOf(std::string_view name, const tree::Znode& znode) const;

    /// Returns the session's recent watches that are set at the cursor.
    std::vector<analysis::WatchSpan> watchesOf(SessionId session) const;
    /// Returns whether the session has a watch of any kind on `path`.
    bool watches(SessionId session, std::string_view path) const;
    /// Returns whether the session has a watch on `path` that reports changes to the children.
    bool watchesChildren(SessionId session, std::string_view path) const;
};

}  // namespace qs::model
