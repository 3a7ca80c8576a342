// Runs one step of a Paxos node in the model checker, where disk writes become durable immediately. This loses no
// behavior: a reply is sent only after its content is durable, so a crash before the write is equivalent to a lost
// message.
#pragma once

#include <vector>

#include "engine/protocols/paxos/node.h"

namespace qs::model_check {

/// Passes the input to the node, applies its writes to `disk`, and returns the messages that it sends. The node must
/// have a single role.
std::vector<paxos::Send> stepAndPersist(paxos::Node& node, paxos::PaxosDurableState& disk, const paxos::Input& input);

/// Returns the size of the smallest quorum of acceptors.
int minQuorumSize(const PaxosRules& rules);

}  // namespace qs::model_check
