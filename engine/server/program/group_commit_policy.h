// Decides how long to wait for more transactions before a sync. Waiting pays off because clients that just got a
// response soon write again, and syncing many transactions costs little more CPU time than syncing a few. The class
// uses no clock and does no I/O.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstddef>

namespace qs::server {

class GroupCommitPolicy {
public:
    using Duration = std::chrono::steady_clock::duration;

    static constexpr std::size_t MinWriters = 4;  ///< with fewer concurrent writers, syncs are not delayed
    static constexpr std::size_t MaxBatchSize = 64;
    static constexpr Duration MaxDelay = std::chrono::milliseconds(2);

    /// Records a completed sync of `batch` transactions, during which `queued` more were submitted. The number of
    /// writers is estimated as the largest recent value of `batch + queued`. The estimate decays slowly, because a
    /// writer cannot be observed between its writes.
    void onSynced(std::size_t batch, Duration duration, std::size_t queued) {
        constexpr std::size_t DecayDivisor = 8;
        const std::size_t seen = batch + queued;
        m_inFlight = seen >= m_inFlight ? seen : m_inFlight - (m_inFlight - seen + DecayDivisor - 1) / DecayDivisor;
        m_duration = duration;
    }
    /// Returns the number of queued transactions that triggers the next sync. The target is below the number of
    /// writers, so that a late writer does not delay the others.
    std::size_t targetBatchSize() const {
        return m_inFlight < MinWriters ? 1 : std::min(m_inFlight * 3 / 4, MaxBatchSize);
    }
    /// Returns the maximum time between the end of one sync and the start of the next, which applies if the batch is
    /// still incomplete.
    Duration maxWait() const { return std::min(8 * m_duration, MaxDelay); }

private:
    std::size_t m_inFlight = 0;
    Duration m_duration{};
};

}  // namespace qs::server
