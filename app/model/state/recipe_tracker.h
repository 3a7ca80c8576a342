// The clients of this program that run recipes, at one moment, as their own records tell: who takes itself for the
// holder of a lock, and what the file that they write to has seen. Part of the picture; LockState and its like tell
// what the ensemble knows.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "engine/trace/record/tables.h"

namespace qs::app {

struct RecipeClient {
    SessionId session;  ///< newest session of the client; none: it runs no recipe, or has no session yet
    command::Recipe recipe{};
    trace::ClientProcessState state = trace::ClientProcessState::Running;
    VirtualTime since;  ///< time at which `state` began
    Zxid token;         ///< token by which the client takes itself for the holder; 0: it does not
    Zxid lastToken;     ///< token by which the client held the lock last, or holds it; 0: it never did
    VirtualTime heldSince;
    VirtualTime wroteAt;      ///< time of its last write to the file
    bool hasExpired = false;  ///< the ensemble has ended `session`; the client may not know
};

/// A write to the file that the lock protects.
struct ResourceWrite {
    std::string client;
    Zxid token;
    Zxid highest;  ///< highest token that the file had seen before
    bool refused = false;
    VirtualTime at;
};

class RecipeTracker {
public:
    void apply(const trace::Record& r, const trace::Tables& tables);
    /// Takes in that a session has expired.
    void expire(SessionId session);

    /// How the clients run the recipe; null: no command has asked for it.
    const trace::RecipeChanged* group(command::Recipe recipe) const;
    /// All clients that run a recipe, and others whose process was frozen or killed.
    const std::map<std::string, RecipeClient>& clients() const { return m_clients; }
    /// The client with that session; null: the session is none of theirs.
    const RecipeClient* clientOf(SessionId session) const;
    /// Name of the client that takes itself for the holder or the leader, frozen or not, and whose session has not
    /// expired; of several, the one with the newest token. Empty: there is none.
    std::string holder(command::Recipe recipe) const;
    /// Highest token that the file has seen; 0: none.
    Zxid highestToken() const { return m_highestToken; }
    /// The newest write with a token that was not the newest any more, or by a client whose session had expired; none:
    /// there was none.
    const std::optional<ResourceWrite>& lastStaleWrite() const { return m_lastStaleWrite; }

private:
    std::map<command::Recipe, trace::RecipeChanged> m_groups;
    std::map<std::string, RecipeClient> m_clients;
    std::map<SessionId, std::string> m_bySession;
    Zxid m_highestToken;
    std::optional<ResourceWrite> m_lastStaleWrite;
};

}  // namespace qs::app
