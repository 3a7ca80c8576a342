// The proposals that no leader has committed yet, across epochs. When an epoch begins, all proposals of older epochs
// are decided: those in the history of the epoch's leader are kept, the others are dropped.
#pragma once

#include <map>

#include "engine/trace/record/tables.h"

namespace qs::app {

class UndecidedProposals {
public:
    void apply(const trace::Record& r);

    struct Outcome {
        int kept = 0;
        int dropped = 0;
    };
    /// Counts the proposals of older epochs that are kept and dropped when `epoch` begins with the history up to `txn`.
    /// The opening of a session does not count.
    Outcome outcomeInEpoch(Epoch epoch, trace::TxnRef txn, const trace::Tables& tables) const;

private:
    std::map<std::uint32_t, Zxid> m_undecided;  ///< zxids of the undecided proposals, by TxnRef::index
};

}  // namespace qs::app
