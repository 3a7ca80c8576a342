// Resolves the node selections of commands against the current roles of the nodes.
#pragma once

#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "engine/base/membership.h"
#include "engine/base/paxos_rules.h"
#include "engine/base/result.h"
#include "engine/trace/command/command.h"

namespace qs::command {

/// The roles of the nodes at one moment.
struct NodeRoles {
    Membership membership;
    NodeId leader;  ///< no node if there is no leader
    NodeSet following;
    PaxosRules paxos = {};  ///< without nodes for other protocols
};

/// The nodes that a selection means, in ascending order, never empty. Ignores Selection::any: only the caller knows
/// which nodes it can act on. Errors: a node outside the ensemble, a role that no node has, or no node left.
Result<std::vector<NodeId>> select(const NodeRoles& roles, const Selection& selection);
/// The selected nodes for which `fits` is true. Skips the nodes of a group that do not fit; with Selection::any it
/// returns only the first node that fits. Errors: those of select(); a node that does not fit and is not one of a group
/// ("2 is alive", with the phrase `misfit` for "is alive"); a group without a node that fits.
Result<std::vector<NodeId>> selectEligible(const NodeRoles& roles, const Selection& selection,
                                           const std::function<bool(NodeId)>& isEligible, Phrase reason);
/// The pairs (sender, receiver) that a link such as 1->2 means. Errors: those of select(); the link has no two
/// different nodes.
Result<std::vector<std::pair<NodeId, NodeId>>> selectLinks(const NodeRoles& roles, const Selection& from,
                                                           const Selection& to, bool bidirectional);

}  // namespace qs::command
