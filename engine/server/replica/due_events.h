// The watch events of the last transaction, while they are being made and sent. Their number is that of its changes
// times that of the watchers, so they take turns. The chores go through the changes for all connections together. A
// connection with an answer to get goes ahead alone, because its events come before that answer. If its turn ends
// first, the chores send the answer behind the events, before the next transaction is applied.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "engine/server/replica/view.h"

namespace qs::node {

struct DueEvents {
    /// The part of one connection.
    struct Share {
        std::size_t fired = 0;  ///< number of changes that the connection has gone through ahead of the others
        std::vector<std::uint32_t> events;  ///< indexes in DueEvents::frames of the events that are made and not sent
        bool isFlooded = false;             ///< an event found no room, so the connection is closed behind `events`
    };

    std::vector<tree::Change> changes;
    std::size_t fired = 0;  ///< number of changes that have fired the watches of all connections
    bool gathers = false;   ///< each connection gets all its further events in one effect, which costs far less
    std::vector<std::string> frames = {};  ///< the gathered events; connections that got one together share it
    std::map<ConnectionId, Share> shares = {};
    /// The state right after the transaction; nullopt while it is being delivered.
    std::optional<View> view = {};
};

}  // namespace qs::node
