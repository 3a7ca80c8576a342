// Determines the node at which each client is drawn at a given time. A client that connects to only one node is always
// drawn there. Any other disconnected client is drawn at the node that received its last request. A client that has
// never connected is drawn at the node that it tries first.
#pragma once

#include <vector>

#include "app/model/state/cluster_state.h"
#include "engine/analysis/request_tracker.h"

namespace qs::model {

/// The state of the link between a client and a node.
enum class ClientLinkState : std::uint8_t { Good, Delayed, Cut };
/// Returns the state of a client's link to `node`. `client` is the name used in commands.
ClientLinkState linkStateOf(const ClusterState& state, const std::string& client, NodeId node);

/// A client's watches on its current connection, and its last notification on any connection.
struct ClientWatches {
    std::string newestPath;  ///< The path of the most recently set active watch, or empty if there is none.
    bool hasOthers = false;  ///< Whether other watches are active too.
    std::optional<analysis::WatchEvent> lastEvent;
    std::string lastEventPath;
};

struct PlacedClient {
    NodeId node;
    std::string name;                 ///< The name used in commands, or empty if unknown.
    ConnectionId connection;          ///< Null if the client has no connection with a session.
    VirtualTime connectedSince = {};  ///< When the session was established on this connection.
    bool isExternal = false;
    bool isFrozen = false;                                     ///< Whether the client process is frozen.
    ClientLinkState linkState = ClientLinkState::Good;         ///< The state of the link to `node`.
    std::optional<analysis::RequestOutcome> lastRequest = {};  ///< The last request and its response.
    /// When a built-in client lost its session. The value is nullopt if the client never lost a session or has received
    /// a response since the loss.
    std::optional<VirtualTime> sessionLostAt = {};
    ClientWatches watches = {};  ///< Set by findWatches().
    bool hasResponseInFlight = false;
    bool hasCrashed = false;  ///< Whether the process of a built-in client has crashed.
};

/// The client that a user action applies to.
struct SelectedClient {
    std::string name;
    ConnectionId externalConnection;  ///< Null for a built-in client.
};

/// Returns all clients that have a session and all built-in clients waiting for one, sorted by node and name.
std::vector<PlacedClient> clientsAt(const ClusterState& state, const analysis::RequestTracker& requests);

/// Sets the watches of each client. To bound the cost per frame, only a client's 64 most recent watches and
/// the ensemble's 256 most recent watch events are examined.
void findWatches(std::vector<PlacedClient>& clients, const ClusterState& state, const analysis::ClientDirectory& index,
                 const analysis::RequestTracker& requests, const trace::Tables& tables);

/// Returns the node that serves a built-in client, or a null ID if no node does.
NodeId servingNodeOf(const std::string& client, const ClusterState& state, const analysis::RequestTracker& requests);

/// Returns the name of the most recently started active client that connects only to `node`, or an empty string if
/// there is none.
std::string pinnedClientOf(NodeId node, const analysis::RequestTracker& requests);

}  // namespace qs::model
