// The roles of the nodes in a Paxos ensemble, and its quorums.
// Source: Lamport, "Paxos Made Simple" (2001), section 2.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "engine/base/ids.h"
#include "engine/base/protocol.h"

namespace qs {

/// How long a proposer waits after a REJECT before it begins its next ballot.
enum class Backoff : std::uint8_t {
    None,
    Fixed,   ///< the same time for all proposers, so that two may obstruct each other for ever
    Random,  ///< another time for each ballot
};
std::string_view toString(Backoff v);  ///< "none", "fixed", "random"
/// Inverse of toString(); nullopt for any other text.
std::optional<Backoff> parseBackoff(std::string_view text);

struct PaxosRules {
    NodeSet proposers;
    NodeSet acceptors;
    NodeSet learners;
    ProtocolVariant variant = ProtocolVariant::None;  ///< one that hasVariant() allows for Paxos

    /// One role a node. Proposers have the lowest numbers, from 1 on, and learners the highest.
    static PaxosRules withSeparateRoles(int proposers, int acceptors, int learners);
    /// All three roles on each of the nodes 1 to `replicas`.
    static PaxosRules withCombinedRoles(int replicas);

    /// Whether `nodes` contains a quorum of acceptors: more than half of them.
    bool isQuorum(const NodeSet& nodes) const;
    /// Role of the node and its number among those with this role: "P1", "A2" or "L1". Its number alone if it has no
    /// role, or if nodes have more than one.
    std::string nameOf(NodeId node) const;
    NodeSet all() const { return proposers.unite(acceptors).unite(learners); }
    bool operator==(const PaxosRules&) const = default;
};

}  // namespace qs
