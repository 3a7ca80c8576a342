// Events of recipe clients (engine/client/recipes/member.h) and of client network faults. These events have no node.
// Included by record.h.
#pragma once

#include "engine/base/command_enums.h"
#include "engine/base/ids.h"
#include "engine/trace/record/field_list.h"
#include "engine/trace/record/refs.h"

namespace qs::trace {

enum class ClientProcessState : std::uint8_t { Running, Frozen, Dead };

/// Associates a session with a built-in client and its recipe.
struct SessionNamed {
    TextRef client;
    SessionId session;
    command::Recipe recipe;
};
QS_FIELDS(SessionNamed, client, session, recipe);
/// The settings of the recipe at `path` changed. Fields that do not apply to the recipe have their default values.
struct RecipeChanged {
    command::Recipe recipe;
    TextRef path;
    std::uint32_t clients;  ///< The number of running clients.
    /// For the Lock and Election recipes, whether a release wakes all waiters instead of only the next one.
    bool wakesAll;
    /// For the Lock recipe, whether the shared resource rejects fencing tokens lower than the highest token that it has
    /// seen.
    bool usesFencing;
    std::uint32_t namesPerClient;  ///< Used only by the Names recipe.
};
QS_FIELDS(RecipeChanged, recipe, path, clients, wakesAll, usesFencing, namesPerClient);
/// The client now believes that it has gained or lost the lock or the leadership. The ensemble may disagree.
struct ClientLockChanged {
    TextRef client;
    command::Recipe recipe;  ///< Either Recipe::Lock or Recipe::Election.
    Zxid token;              ///< The czxid of the client's lock znode, or 0 if it no longer holds the lock.
};
QS_FIELDS(ClientLockChanged, client, recipe, token);
/// The client's cached view changed. For Registry, `cachedValue` is a space-separated list of services. For Config, it
/// is the configuration value. For Names, it is the path of the allocated znode.
struct ClientLearned {
    TextRef client;
    command::Recipe recipe;
    TextRef cachedValue;
};
QS_FIELDS(ClientLearned, client, recipe, cachedValue);
/// The client attempted to write to the shared resource that the lock protects.
struct ResourceWritten {
    TextRef client;
    Zxid token;    ///< The client's fencing token.
    Zxid highest;  ///< The highest token that the resource had seen before, or 0.
    bool refused;  ///< True if the resource rejected the write because its fencing token was stale.
};
QS_FIELDS(ResourceWritten, client, token, highest, refused);
/// The client process was frozen, thawed or killed.
struct ClientChanged {
    TextRef client;
    ClientProcessState state;
};
QS_FIELDS(ClientChanged, client, state);

}  // namespace qs::trace
