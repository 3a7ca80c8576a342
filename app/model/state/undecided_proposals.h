// Tracks the proposals that no leader has committed, across epochs. Establishing an epoch decides all earlier
// proposals: those in the new leader's history are kept, and the rest are dropped.
#pragma once

#include <map>

#include "engine/trace/record/tables.h"

namespace qs::model {

class UndecidedProposals {
public:
    void apply(const trace::Record& r);

    struct OutcomeCounts {
        int keptCount = 0;
        int droppedCount = 0;
    };
    /// Counts how many uncommitted proposals from earlier epochs are kept and how many are dropped when `epoch` begins.
    /// `txn` is the last transaction in the new leader's history. Session creations are not counted.
    OutcomeCounts outcomeInEpoch(Epoch epoch, trace::TxnRef txn, const trace::Tables& tables) const;

private:
    std::map<std::uint32_t, Zxid> m_undecided;  ///< The zxid of each undecided proposal, keyed by TxnRef::index.
};

}  // namespace qs::model
