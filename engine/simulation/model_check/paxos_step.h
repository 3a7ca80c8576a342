// One step of a Paxos node, as the explorer makes it: the disk has at once what the node writes. A crash before that
// would have the effect of a lost message, because no answer leaves before the disk has what it tells.
#pragma once

#include <vector>

#include "engine/protocols/paxos/node.h"

namespace qs::explorer {

/// Hands the input to the node, writes what it orders to `disk`, and returns the messages that it sends to others.
/// Requires: the node plays a single role.
std::vector<paxos::Send> stepAndPersist(paxos::Node& node, paxos::Durable& disk, const paxos::Input& input);

/// Returns the size of the smallest quorum of acceptors.
int minQuorumSize(const PaxosRules& rules);

}  // namespace qs::explorer
