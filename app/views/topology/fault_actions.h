// The faults that the menu of a node offers first, and those of the link between two nodes, as values.
#pragma once

#include <QString>
#include <vector>

#include "app/model/state/cluster_state.h"
#include "app/ui/style/icons.h"
#include "engine/trace/command/command.h"

class QMenu;

namespace qs::app {

/// An entry of a menu: a fault, or the end of one that is active.
struct FaultAction {
    Icon icon;
    QString text;
    command::Command command;
    bool isEnabled = true;
};

/// The four faults that are needed most, or the end of each that is active.
std::vector<FaultAction> faultActionsFor(const NodeState& node, const ClusterState& state);

/// Begins a menu with the name of the item that it acts on.
void addMenuTitle(QMenu& menu, const QString& title);

}  // namespace qs::app
