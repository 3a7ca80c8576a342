// The connection and session actions in every client context menu, for both built-in and external clients.
#pragma once

#include <QString>
#include <string>
#include <vector>

#include "app/gui/ui/style/icons.h"
#include "app/model/state/cluster_state.h"
#include "engine/trace/command/command.h"

namespace qs::views {

struct ClientMenuItem {
    ui::Icon icon;
    QString text;
    command::Command command;
    /// Describes the action's effect or the fault that the action clears. Empty if `text` is self-explanatory.
    QString hint = {};
};

/// Returns the client's actions in menu order, including actions that clear its active faults. For an external client,
/// `external` identifies the connection, because the client's name might not be valid in commands.
std::vector<ClientMenuItem> clientMenuItems(const std::string& client, ConnectionId external,
                                            const model::ClusterState& state);
/// Returns true if the client is cut off from every node.
bool isClientIsolated(const std::string& client, const model::ClusterState& state);
/// Returns the action that isolates the client from all nodes, or reconnects it if it is already isolated.
ClientMenuItem isolateClientMenuItem(const std::string& client, const model::ClusterState& state);
/// Returns the action that cuts the client off from `node` only, forcing a failover. If the client is already cut off
/// from some but not all nodes, the action reconnects the client instead.
ClientMenuItem cutClientMenuItem(const std::string& client, NodeId node, const model::ClusterState& state);

}  // namespace qs::views
