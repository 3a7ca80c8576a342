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

/// A snapshot of the current node roles.
struct NodeRoles {
    Membership membership;
    NodeId leader;  ///< None if there is no leader.
    NodeSet followers;
    PaxosRules paxos = {};  ///< The Paxos roles. Empty unless the ensemble runs Paxos.
    NodeSet stopped = {};   ///< The nodes that are down or frozen.
    Sites sites = {};
};

/// Returns the selected nodes in ascending order. Ignores NodeSelection::firstEligibleOnly, because only the caller
/// knows which nodes are eligible. Fails if a node is not in the ensemble, no node has a selected role, or the result
/// is empty.
Result<std::vector<NodeId>> select(const NodeRoles& roles, const NodeSelection& selection);
/// Returns the selected nodes that satisfy `isEligible`, or only the first one if NodeSelection::firstEligibleOnly is
/// set. Ineligible members of a group are skipped. Fails if select() fails, if an explicitly listed node is ineligible,
/// or if a group has no eligible node. `reason` explains why a node is ineligible, such as "is running".
Result<std::vector<NodeId>> selectEligible(const NodeRoles& roles, const NodeSelection& selection,
                                           const std::function<bool(NodeId)>& isEligible, Phrase reason);
/// Returns the (sender, receiver) pairs for a link such as 1->2. Fails if select() fails or if the link does not
/// connect two different nodes. If only one end names a site, and the other end is a group, the links inside that
/// site are left out. Thus, site:East<->all separates the site from the other nodes and keeps it intact.
Result<std::vector<std::pair<NodeId, NodeId>>> selectLinks(const NodeRoles& roles, const NodeSelection& from,
                                                           const NodeSelection& to, bool bidirectional);

}  // namespace qs::command
