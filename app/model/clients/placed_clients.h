// The clients at the nodes at one moment, each once. A client that stays at its node is there even while the node does
// not serve it. Any other client without a connection is shown at the node where its last request went; before its
// first connection, at the node that it tries first.
#pragma once

#include <vector>

#include "app/model/clients/request_tracker.h"
#include "app/model/state/cluster_state.h"

namespace qs::app {

/// A fault between a client and a node.
enum class ClientLink : std::uint8_t { Good, Delayed, Cut };
/// `client`: its name in commands.
ClientLink linkOf(const ClusterState& state, const std::string& client, NodeId node);

struct PlacedClient {
    NodeId node;
    std::string name;         ///< as in RequestHistory; empty: not known
    ConnectionId connection;  ///< none: the client has no connection with a session
    VirtualTime since = {};   ///< time at which the connection got its session
    bool isPinned = false;    ///< the client connects to this node alone
    bool external = false;
    bool isFrozen = false;                    ///< the process of the client stands still
    ClientLink link = ClientLink::Good;       ///< the fault between the client and `node`
    std::optional<RequestOutcome> last = {};  ///< the last request and its answer
    /// Time at which the client of this program lost its session. None: it has not, or was answered since.
    std::optional<VirtualTime> lostAt = {};
};

/// A client on which the user acts.
struct SelectedClient {
    std::string name;
    ConnectionId
        externalConnection;  ///< its connection, if it is a program outside; none: it is a client of this program
};

/// All clients that have a session, and those of this program that wait for one, by node and name.
std::vector<PlacedClient> clientsAt(const ClusterState& state, const RequestTracker& requests);

/// The node that serves a client of this program; none: no node does.
NodeId nodeOf(const std::string& client, const ClusterState& state, const RequestTracker& requests);

/// A client that stays at the node and has not ended; empty: there is none. Of several, the one that began last.
std::string pinnedClientOf(NodeId node, const RequestTracker& requests);

}  // namespace qs::app
