// Deeds that every menu of a client offers for its connection and its session, whether the client is one of this
// program or a program outside.
#pragma once

#include <QString>
#include <string>
#include <vector>

#include "app/model/state/cluster_state.h"
#include "app/ui/style/icons.h"
#include "engine/trace/command/command.h"

namespace qs::app {

struct ClientAction {
    Icon icon;
    QString text;
    command::Command command;
    QString hint = {};  ///< what follows from it or, for the end of a fault, the fault; empty: the words say it
};

/// The deeds, in the order of the menu. A fault that is in force can be ended. `client`: name of the client.
/// `outside`: its connection, if it is a program outside; its name may then be none that commands know.
std::vector<ClientAction> clientActions(const std::string& client, ConnectionId external, const ClusterState& state);
/// Whether the client is cut off from every node.
bool isClientIsolated(const std::string& client, const ClusterState& state);
/// Cuts the client off from all nodes; or connects it again if it is cut off from all.
ClientAction isolateClientAction(const std::string& client, const ClusterState& state);
/// Cuts the client off from that node alone, so that it goes to another one; or connects it with all nodes again if it
/// is cut off from some, but not from all.
ClientAction cutFromNodeAction(const std::string& client, NodeId node, const ClusterState& state);

}  // namespace qs::app
