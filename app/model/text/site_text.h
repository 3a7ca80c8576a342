// Names the sites of an ensemble, and describes their connectivity.
#pragma once

#include <QString>

#include "app/model/state/cluster_state.h"

namespace qs::model {

/// Returns the site's name in the UI language.
QString siteName(const Site& site);

/// Returns true if neither group is empty, and every link between them is cut in both directions.
bool areSeparated(NodeSet first, NodeSet second, const ClusterState& state);
/// Returns true if the site is separated from all other nodes.
bool isCutOff(const Site& site, const ClusterState& state);

}  // namespace qs::model
