// The Paxos-specific part of a Scene: what each node has promised, accepted and learned, the tallies of recent ballots,
// and the headline.
#pragma once

#include <QString>
#include <vector>

#include "app/gui/ui/style/value_mark.h"
#include "app/gui/views/topology/geometry.h"
#include "app/model/index/trace_index.h"
#include "app/model/text/protocol_presenter.h"
#include "engine/base/paxos_rules.h"

namespace qs::views {

struct PaxosNodeItem {
    NodeId id;
    QString name;  ///< A name such as "A2", or the node's number.
    // Proposer state.
    ui::IndexedPaxosValue requestedValue;
    ui::IndexedPaxosValue proposedValue;
    QString ballot;  ///< Empty if the proposer has not started a ballot.
    // Acceptor state.
    /// The promised ballot, or empty if there is none. For a crashed acceptor, the ballot on its disk.
    QString promisedBallot;
    bool isPersistingPromise = false;  ///< The promise has not reached the disk yet.
    ui::IndexedPaxosValue acceptedValue;
    QString acceptedBallot;
    bool isValueUnreadable = false;  ///< The acceptor cannot read its accepted value.
    // State that applies to every role.
    ui::IndexedPaxosValue learnedValue;
    bool operator==(const PaxosNodeItem&) const = default;
};

/// The state of one ballot.
struct BallotTallyItem {
    QString title;  ///< For example, "Ballot 1.2".
    ui::IndexedPaxosValue value;
    QString summary;  ///< Which acceptors have promised or accepted, and how many more are needed.
    /// An acceptor has acknowledged once it has answered the ballot's current phase. A promise counts as logged.
    std::vector<model::TallyVoter> acceptors;
    bool isChosen = false;
    bool operator==(const BallotTallyItem&) const = default;
};

struct PaxosScene {
    PaxosRules rules;
    QString headline;
    ui::IndexedPaxosValue headlineValue;
    bool headlineReportsViolation = false;  ///< The headline reports an invariant violation.
    std::vector<PaxosNodeItem> nodes;       ///< In the order of TopologyScene::nodes.
    std::vector<BallotTallyItem> tallies;   ///< Oldest ballot first.
    bool hasCombinedRoles() const { return rules.proposers == rules.acceptors; }
    bool operator==(const PaxosScene&) const = default;
};

PaxosScene buildPaxosScene(const model::TraceIndex& index);

}  // namespace qs::views
