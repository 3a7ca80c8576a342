// Divides the reports of the disk, so that one step of the replica commits little. A long transaction is not reported
// together with those before it, because it is applied in advance. A transaction with several changes is not reported
// together with those after it, because its watch events can only take turns until the next commit.
#pragma once

#include <deque>

#include "engine/server/replica/replica.h"

namespace qs::host {

class CommitBatcher {
public:
    /// `turn`: see node::ReplicaConfig.
    explicit CommitBatcher(std::size_t sliceBudget) : m_sliceBudget(sliceBudget) {}

    /// Notes an operation that the replica has just ordered.
    void onSubmitted(const zab::Persist& persist, const node::Replica& replica);
    /// The id of the persist with which the next report ends. Requires: `durable` is above the last result.
    std::uint64_t nextBatchEnd(std::uint64_t durable);

private:
    void endBatchAfter(std::uint64_t persist);

    std::size_t m_sliceBudget;
    std::uint64_t m_reported = 0;  ///< last result of nextBatchEnd()
    std::deque<std::uint64_t>
        m_batchEnds;              ///< persists after which a report ends. Invariant: ascending, above m_reported
    std::size_t m_batchCost = 0;  ///< work for the transactions after the last stop, in the unit of m_sliceBudget
};

}  // namespace qs::host
