// Counts the votes that the caption is about: those for a proposal, for a candidate, or in the ballots of Paxos.
#pragma once

#include <QString>
#include <vector>

#include "app/gui/ui/style/value_mark.h"
#include "app/model/store/view_state.h"
#include "app/model/text/protocol_presenter.h"

namespace qs::views {

struct Tally {
    enum class Kind { Election, OpenProposal, CommittedProposal, Ballot };

    Kind kind = Kind::OpenProposal;
    QString title;  ///< For example, "1:5 committed" or "Ballot 1.2".
    /// For example, "3 of 5 ACKs, 3 required". It is empty while a lesson awaits a prediction.
    QString verdict;
    /// An acceptor has acknowledged a ballot once it has answered the current phase. A promise counts as logged.
    std::vector<model::TallyVoter> voters = {};
    trace::TxnRef txn = {};            ///< The transaction of a ZAB proposal, or else 0.
    ui::IndexedPaxosValue value = {};  ///< The value of a ballot, if it has one yet.
    bool operator==(const Tally&) const = default;
};

/// Returns how many tallies talliesOf() can return for this protocol. The AP store has none.
int maxTallyCount(Protocol protocol);

/// Returns the tallies at the displayed time. A protocol with a leader has at most one. In a partition, it is that of
/// the caption's node and its side. If the caption has no node, it is that of a side which is still counting.
///
/// For Paxos, the last tally is that of the newest ballot. The one before it is the first ballot that chose a value, or
/// else the newest ballot's predecessor.
std::vector<Tally> talliesOf(const model::TraceIndex& index, const model::ViewState& state);

}  // namespace qs::views
