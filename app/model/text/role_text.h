// The role of a node in a word, which is the same in every view.
#pragma once

#include <QString>

#include "app/model/state/cluster_state.h"

namespace qs::app {

/// The role of the node, or its state if it does not run: "Leading", "Crashed". A leader that does not serve yet
/// is "Elected". `store`: rules of its store, if nobody leads there.
QString roleText(const NodeState& node, const StoreRules& store = {});
/// All texts that roleText() gives.
QStringList allRoleLabels();

}  // namespace qs::app
