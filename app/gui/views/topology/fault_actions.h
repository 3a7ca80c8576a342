// The main fault actions in a node's context menu.
#pragma once

#include <QString>
#include <vector>

#include "app/gui/ui/style/icons.h"
#include "app/model/state/cluster_state.h"
#include "engine/trace/command/command.h"

class QMenu;

namespace qs::views {

/// A menu item that injects a fault or clears an active one.
struct FaultMenuItem {
    ui::Icon icon;
    QString text;
    command::Command command;
    bool isEnabled = true;
};

/// Returns true if the node is cut off from all other nodes in both directions.
bool isIsolated(NodeId node, const model::ClusterState& state);

/// Returns the actions for the four most common faults. The action for an active fault clears that fault.
std::vector<FaultMenuItem> faultMenuItems(const model::NodeState& node, const model::ClusterState& state);

/// Adds a title row that names the menu's target.
void addMenuTitle(QMenu& menu, const QString& title);

}  // namespace qs::views
