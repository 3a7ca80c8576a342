// The state that the disks have before a run begins, as homework gives it: logs, terms, votes and ballots. The nodes
// start from these disks as after a crash. GRAMMAR.md specifies the fields and their defaults.
//
// A state is refused if it breaks a rule that every run obeys. Passing these checks does not prove that it is
// reachable.
#pragma once

#include "engine/base/ballot.h"
#include "engine/simulation/simulator/simulator.h"

namespace qs::simulator {

/// The disk of one node, with the defaults filled in. Each protocol uses only its own members.
struct GivenDisk {
    /// Raft and ZAB. An entry of Raft has its term as the epoch, and its index as the counter.
    std::vector<Zxid> log = {};
    std::uint32_t term = 0;  ///< Raft's currentTerm, or ZAB's acceptedEpoch.
    NodeId vote = {};
    std::uint32_t currentEpoch = 0;
    // Paxos.
    std::uint32_t round = 0;
    Ballot promised = {};
    Ballot accepted = {};
    std::string value = {};
    std::string sent = {};  ///< The value of the proposer's last ballot, if its ACCEPT messages are still in flight.

    bool isDown = false;  ///< The node has crashed, and starts only when it is restarted.
};
using GivenDisks = std::map<NodeId, GivenDisk>;

/// Why a state is refused. The text names the node, the entry and the rule.
struct GivenProblem {
    NodeId node;
    std::string field;
    Text text;
};

/// Returns the names of the fields that the node can be given. There are none unless the protocol is basic Raft, ZAB or
/// Paxos.
std::vector<std::string> givenFieldsOf(const SimulatorConfig& config, NodeId node);
/// Returns the disks of all nodes, or the first problem of `config.given`. Requires: it has only known nodes and
/// fields.
std::variant<GivenDisks, GivenProblem> resolveGivenState(const SimulatorConfig& config);
/// Returns the text of the field, as in a `given` line.
std::string formatGivenField(const GivenDisk& disk, std::string_view field, Protocol protocol);

/// What the next election of ZAB or Raft can yield if all rules are on.
struct ElectionOutlook {
    /// For each voter that is not down, the voters that would vote for it, including itself.
    std::map<NodeId, NodeSet> supporters;
    NodeSet possibleLeaders;  ///< Their supporters are a quorum.
    /// The entries that every possible leader has. They need not be committed (Raft, figure 8).
    std::vector<Zxid> commonLog;
};
ElectionOutlook outlookOf(const GivenDisks& disks, const SimulatorConfig& config);

}  // namespace qs::simulator
