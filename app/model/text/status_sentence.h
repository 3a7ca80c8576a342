// One sentence that says who leads, and which nodes can write.
#pragma once

#include <QString>

#include "app/model/state/cluster_state.h"

namespace qs::app {

QString statusSentence(const ClusterState& state, const Membership& membership);

/// Part of the voters, like "2 of 5 nodes (a quorum is 3)". With weights or groups it names no number for a quorum.
QString minorityText(NodeSet nodes, const Membership& membership);

}  // namespace qs::app
