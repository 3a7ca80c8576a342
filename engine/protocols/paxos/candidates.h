// Computes which values can still be chosen, given the acceptors' history. The set often shrinks to one value before
// that value is chosen, and long before any node learns it. This takes a view of all acceptors, so no node of the
// protocol uses it.
#pragma once

#include <map>
#include <set>

#include "engine/base/paxos_rules.h"
#include "engine/protocols/paxos/messages.h"

namespace qs::paxos {

/// The promises and votes of one acceptor.
struct AcceptorHistory {
    Ballot promisedBallot;                   ///< highest promised ballot; the acceptor rejects lower ballots
    std::set<Ballot> promisedBallotHistory;  ///< ballots for which the acceptor sent a PROMISE
    std::map<Ballot, Value> acceptedValues;  ///< accepted values, by ballot
};

struct CandidateValueSet {
    bool allowsAnyValue = false;  ///< any value can still be chosen, including one that has not been proposed yet
    std::set<Value> values;       ///< the values that can still be chosen; empty if any value can
    bool operator==(const CandidateValueSet&) const = default;
};

/// Returns the values that can still be chosen. `acceptors` must have an entry for each acceptor, and `proposed` holds
/// the value of each ballot for which an ACCEPT was sent. Assumes that any started ballot may continue and that more
/// ballots may follow.
CandidateValueSet candidateValues(const PaxosRules& rules, const std::map<NodeId, AcceptorHistory>& acceptors,
                                  const std::map<Ballot, Value>& proposed);

}  // namespace qs::paxos
