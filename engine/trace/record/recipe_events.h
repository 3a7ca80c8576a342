// Events of clients that run a recipe (engine/client/recipes/member.h), and of faults between any client and the nodes.
// They are of no node. Part of record.h.
#pragma once

#include "engine/base/command_enums.h"
#include "engine/base/ids.h"
#include "engine/trace/record/field_list.h"
#include "engine/trace/record/refs.h"

namespace qs::trace {

enum class ClientProcessState : std::uint8_t { Running, Frozen, Dead };

/// The session belongs to the client of this program that has this name, and runs this recipe.
struct SessionNamed {
    TextRef client;
    SessionId session;
    command::Recipe recipe;
};
QS_FIELDS(SessionNamed, client, session, recipe);
/// Clients of this program run the recipe at `path` in this way from here on. The fields that another recipe has are as
/// at first.
struct RecipeChanged {
    command::Recipe recipe;
    TextRef path;
    std::uint32_t clients;  ///< number of clients that run
    bool wakesAll;          ///< Lock, Election: a release wakes all that wait, not the next alone
    bool usesFencing;       ///< Lock: the file of the holder refuses a token below the highest one that it has seen
    std::uint32_t namesPerClient;  ///< Names: names that each client takes
};
QS_FIELDS(RecipeChanged, recipe, path, clients, wakesAll, usesFencing, namesPerClient);
/// The client takes the lock for its own, or itself for the leader, from here on, whether or not the ensemble agrees.
struct ClientLockChanged {
    TextRef client;
    command::Recipe recipe;  ///< Lock or Election
    Zxid token;  ///< czxid of the znode by which the client holds the lock; 0: the client does not hold it any more
};
QS_FIELDS(ClientLockChanged, client, recipe, token);
/// The client takes this for true from here on. Registry: the names of the services, joined by blanks. Config: the
/// value. Names: the path of a znode that it has got as a name.
struct ClientLearned {
    TextRef client;
    command::Recipe recipe;
    TextRef cachedValue;
};
QS_FIELDS(ClientLearned, client, recipe, cachedValue);
/// The client writes to the file that the lock protects.
struct ResourceWritten {
    TextRef client;
    Zxid token;    ///< token of the client
    Zxid highest;  ///< highest token that the file had seen before; 0: none
    bool refused;  ///< the fence kept the write out
};
QS_FIELDS(ResourceWritten, client, token, highest, refused);
/// The process of the client was frozen, goes on, or was killed.
struct ClientChanged {
    TextRef client;
    ClientProcessState state;
};
QS_FIELDS(ClientChanged, client, state);
/// From here on bytes between the client and the nodes `cutFrom` (NodeSet bits) wait, and those between it and the
/// others take `delay` longer, in each direction. `client`: name of a client of this program or of an outside one.
struct ClientLinkChanged {
    TextRef client;
    std::uint64_t cutFrom;
    VirtualTime delay;
};
QS_FIELDS(ClientLinkChanged, client, cutFrom, delay);

}  // namespace qs::trace
