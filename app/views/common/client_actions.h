// The connection and session actions in every client context menu, for both built-in and external clients.
#pragma once

#include <QString>
#include <string>
#include <vector>

#include "app/model/state/cluster_state.h"
#include "app/ui/style/icons.h"
#include "engine/trace/command/command.h"

namespace qs::app {

struct ClientMenuItem {
    Icon icon;
    QString text;
    command::Command command;
    QString hint = {};  ///< The effect of the action, or the fault that it clears. Empty if `text` is enough.
};

/// Returns the actions for the named client in menu order, including those that clear its active faults. `external` is
/// the connection of an external client, whose name might not be valid in commands.
std::vector<ClientMenuItem> clientActions(const std::string& client, ConnectionId external, const ClusterState& state);
/// Returns true if the client is cut off from every node.
bool isClientIsolated(const std::string& client, const ClusterState& state);
/// Returns the action that isolates the client from all nodes, or reconnects it if it is already isolated.
ClientMenuItem isolateClientAction(const std::string& client, const ClusterState& state);
/// Returns the action that cuts the client off from `node` only, which makes it fail over. If the client is already cut
/// off from some nodes but not all, the action reconnects it instead.
ClientMenuItem cutFromNodeAction(const std::string& client, NodeId node, const ClusterState& state);

}  // namespace qs::app
