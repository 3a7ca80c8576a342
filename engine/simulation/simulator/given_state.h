// The state that the disks have before a run begins, as homework gives it: logs, terms, votes and ballots. The nodes
// start from these disks as after a crash. GRAMMAR.md specifies the fields and their defaults.
//
// A state is refused if it breaks a rule that every run obeys. Passing these checks does not prove that it is
// reachable.
#pragma once

#include <variant>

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

    Zxid lastZxid() const { return log.empty() ? Zxid() : log.back(); }
};
using GivenDisks = std::map<NodeId, GivenDisk>;

/// Why a state is refused. The text names the node, the entry and the rule.
struct GivenProblem {
    NodeId node;
    std::string field;
    Text text;
};

enum class GivenRules : std::uint8_t {
    All,
    /// Only the rules that release 1.0.0 checked, so that its runs replay. They suffice to start the nodes. A state
    /// with omitted fields always needs all rules.
    Legacy,
};

/// Returns the names of the fields that the node can be given. There are none unless the protocol is basic Raft, ZAB or
/// Paxos.
std::vector<std::string> givenFieldsOf(const SimulatorConfig& config, NodeId node);
/// Returns the disks of all nodes, or the first problem of `config.given`. A state is refused only if no values for its
/// omitted fields obey the rules. Requires: it has only known nodes and fields.
std::variant<GivenDisks, GivenProblem> resolveGivenState(const SimulatorConfig& config,
                                                         GivenRules rules = GivenRules::All);

}  // namespace qs::simulator
