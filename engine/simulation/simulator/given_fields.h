// The text form of a given state. Reading it checks each field on its own, and fills in nothing.
#pragma once

#include "engine/simulation/simulator/given_state.h"

namespace qs::simulator {

/// Each set has the nodes for which that field is given. An omitted field is zero or empty in `disks`.
struct GivenFields {
    GivenDisks disks;
    NodeSet withTerm;  ///< Raft's currentTerm, or ZAB's acceptedEpoch.
    NodeSet withVote;
    NodeSet withCurrentEpoch;
    NodeSet withPromise;
    NodeSet withRound;
    /// The log is given as one zxid of an epoch after the first. `disks` has only the transactions of that epoch.
    NodeSet withOnlyLastZxid;
};

/// Returns the fields of all nodes, or the first malformed one. Requires: `config.given` has only known nodes and
/// fields.
std::variant<GivenFields, GivenProblem> readGivenFields(const SimulatorConfig& config);
/// Returns true if a state of ZAB or Raft leaves something to be inferred.
bool hasOmissions(const GivenFields& fields, const SimulatorConfig& config);
/// Returns the text of the field, as in a `given` line.
std::string formatGivenField(const GivenDisk& disk, std::string_view field, Protocol protocol);
/// Returns the problem with the name of the node in front of its text.
GivenProblem problemAt(const SimulatorConfig& config, NodeId node, const std::string& field, const Text& text);

}  // namespace qs::simulator
