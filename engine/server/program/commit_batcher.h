// Splits disk completions into batches, so that each replica step commits only a small amount of work. A long
// transaction starts a new batch, because its changes are precomputed before the commit. A transaction with several
// changes ends its batch, because the next commit would force all its pending watch events to be sent at once.
#pragma once

#include <deque>

#include "engine/server/replica/replica.h"

namespace qs::server {

class CommitBatcher {
public:
    /// `sliceBudget` is the replica's work budget per time slice; see replica::ReplicaConfig.
    explicit CommitBatcher(std::size_t sliceBudget) : m_sliceBudget(sliceBudget) {}

    /// Records an operation that the replica has just submitted.
    void onSubmitted(const zab::Persist& persist, const replica::Replica& replica);
    /// Returns the ID of the last disk write in the next batch. `durable` must be greater than the previous result.
    std::uint64_t nextBatchEnd(std::uint64_t durable);

private:
    void endBatchAfter(std::uint64_t persist);

    std::size_t m_sliceBudget;
    std::uint64_t m_reported = 0;  ///< last result of nextBatchEnd()
    /// IDs of the disk writes that end a batch, in ascending order; all greater than m_reported.
    std::deque<std::uint64_t> m_batchEnds;
    std::size_t m_batchCost = 0;  ///< cost of the current batch, in the unit of m_sliceBudget
};

}  // namespace qs::server
