// Tracks the proposals that no leader has committed, across epochs. Establishing an epoch decides all earlier
// proposals: those in the new leader's history are kept, and the rest are dropped.
#pragma once

#include <map>

#include "engine/trace/record/tables.h"

namespace qs::app {

class UndecidedProposals {
public:
    void apply(const trace::Record& r);

    struct Outcome {
        int keptCount = 0;
        int droppedCount = 0;
    };
    /// Counts the earlier proposals that are kept and dropped when `epoch` starts with the history up to `txn`. Session
    /// creations are not counted.
    Outcome outcomeInEpoch(Epoch epoch, trace::TxnRef txn, const trace::Tables& tables) const;

private:
    std::map<std::uint32_t, Zxid> m_undecided;  ///< Keyed by TxnRef::index.
};

}  // namespace qs::app
