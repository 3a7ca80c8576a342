// The part of a Scene that only a Paxos ensemble has: what its nodes have promised, accepted and learned, a tally for
// each of the latest ballots, and the headline.
#pragma once

#include <QString>
#include <vector>

#include "app/model/history/trace_index.h"
#include "app/ui/style/value_mark.h"
#include "app/views/topology/geometry.h"
#include "engine/base/paxos_rules.h"

namespace qs::app {

struct PaxosNodeItem {
    NodeId id;
    QString name;  ///< "A2", or its number
    // Proposer.
    ValueItem wants;
    ValueItem proposes;
    QString ballot;  ///< empty: it has begun none
    // Acceptor.
    QString promised;        ///< of a crashed acceptor, what its disk holds; empty: it has promised nothing
    bool isWriting = false;  ///< its disk does not have that promise yet
    ValueItem accepted;
    QString acceptedIn;
    bool isFaulty = false;  ///< it cannot read what it has accepted
    // Any node.
    ValueItem learned;
    bool operator==(const PaxosNodeItem&) const = default;
};

/// The state of one ballot.
struct TallyItem {
    QString title;  ///< "Ballot 1.2"
    ValueItem value;
    QString summary;  ///< the acceptors that promised it, or accepted in it, and how many are still needed
    std::vector<int> acceptorStates;  ///< for each acceptor: 0 nothing, 1 promised, 2 accepted
    bool isQuorum = false;            ///< of promises or, once there is a value, of acceptances
    bool isChosen = false;
    bool operator==(const TallyItem&) const = default;
};

struct PaxosScene {
    PaxosRules rules;
    QString headline;
    ValueItem headlineValue;
    bool isViolation = false;          ///< the headline tells of a broken promise
    std::vector<PaxosNodeItem> nodes;  ///< in the order of Scene::nodes
    std::vector<TallyItem> tallies;    ///< oldest ballot first
    bool hasCombinedRoles() const { return rules.proposers == rules.acceptors; }
    bool operator==(const PaxosScene&) const = default;
};

PaxosScene paxosSceneOf(const TraceIndex& index);
/// Tool tip of the node: its state in sentences. Requires: the ensemble runs Paxos.
QString paxosNodeToolTip(NodeId node, const TraceIndex& index);

}  // namespace qs::app
