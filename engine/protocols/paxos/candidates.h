// Computes which values can still be chosen, from what the acceptors have done so far. The answer often shrinks to one
// value before that value is chosen, and long before anybody knows it.
#pragma once

#include <map>
#include <set>

#include "engine/base/paxos_rules.h"
#include "engine/protocols/paxos/messages.h"

namespace qs::paxos {

/// All that one acceptor has done.
struct AcceptorHistory {
    Ballot promised;                   ///< accepts nothing below
    std::set<Ballot> promises;         ///< ballots for which it has answered PREPARE with PROMISE
    std::map<Ballot, Value> accepted;  ///< values of the proposals that it has accepted
};

struct Candidates {
    bool any = false;        ///< every value can still be chosen, also one that nobody has proposed yet
    std::set<Value> values;  ///< empty if `any`
    bool operator==(const Candidates&) const = default;
};

/// `acceptors`: has an entry for each acceptor. `proposed`: values of the ballots in which an ACCEPT was sent. Assumes
/// that a proposer may still go on with each ballot that it has begun, and that further ballots may follow.
Candidates candidateValues(const PaxosRules& rules, const std::map<NodeId, AcceptorHistory>& acceptors,
                           const std::map<Ballot, Value>& proposed);

}  // namespace qs::paxos
