// Tracks the built-in recipe clients: which clients believe that they hold a lock, and what they have written to the
// shared resource. The data comes from the clients' own trace records and is part of ClusterState. LockState and
// similar types describe the same recipes as the servers see them.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "engine/trace/record/tables.h"

namespace qs::model {

struct RecipeClient {
    SessionId session;  ///< The latest session, or null if the client has none or runs no recipe.
    command::Recipe recipe{};
    trace::ClientProcessState state = trace::ClientProcessState::Running;
    VirtualTime stateSince;  ///< When the client entered `state`.
    Zxid token;      ///< The fencing token of the lock that the client believes it holds, or 0 if it holds none.
    Zxid lastToken;  ///< The fencing token of the client's current or most recent lock, or 0 if it never held one.
    VirtualTime heldSince;
    VirtualTime lastWriteAt;         ///< The time of the client's last write to the shared resource.
    bool hasSessionExpired = false;  ///< Whether `session` has expired. The client may not know yet.
};

/// A write to the shared resource that the lock protects.
struct ResourceWrite {
    std::string client;
    Zxid token;
    Zxid highestToken;  ///< The highest fencing token that the resource had seen before this write.
    bool isRejected = false;
    VirtualTime writtenAt;
};

class RecipeTracker {
public:
    void apply(const trace::Record& r, const trace::Tables& tables);
    /// Marks a session as expired.
    void markExpired(SessionId session);

    /// Returns the recipe's configuration, or nullptr if no command has started the recipe.
    const trace::RecipeChanged* recipeConfig(command::Recipe recipe) const;
    /// Returns all recipe clients, and any other clients that were frozen or killed.
    const std::map<std::string, RecipeClient>& clients() const { return m_clients; }
    /// Returns the client that owns the session, or nullptr.
    const RecipeClient* clientOf(SessionId session) const;
    /// Returns the name of the client that believes it is the lock holder or leader, or an empty string if there is
    /// none. Frozen clients are considered, but clients with an expired session are not. If several clients qualify,
    /// the one with the highest fencing token is returned.
    std::string holderName(command::Recipe recipe) const;
    /// Returns the highest fencing token that the shared resource has seen, or 0 if it has seen none.
    Zxid highestToken() const { return m_highestToken; }
    /// Returns the latest write made with a stale token or by a client whose session had expired, if any.
    const std::optional<ResourceWrite>& lastStaleWrite() const { return m_lastStaleWrite; }

private:
    std::map<command::Recipe, trace::RecipeChanged> m_groups;
    std::map<std::string, RecipeClient> m_clients;
    std::map<SessionId, std::string> m_bySession;
    Zxid m_highestToken;
    std::optional<ResourceWrite> m_lastStaleWrite;
};

}  // namespace qs::model
