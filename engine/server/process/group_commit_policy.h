// Decides how long transactions wait for others before the disk syncs them together. Waiting pays: clients that were
// just answered soon write again, and one sync for many transactions costs hardly more processor time than one for a
// few. Has no clock and no I/O of its own.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstddef>

namespace qs::host {

class GroupCommitPolicy {
public:
    using Duration = std::chrono::steady_clock::duration;

    static constexpr std::size_t MinWriters = 4;     ///< fewest writers for which transactions wait for each other
    static constexpr std::size_t MaxBatchSize = 64;  ///< most transactions that a sync waits for
    static constexpr Duration MaxDelay = std::chrono::milliseconds(2);

    /// Notes a finished sync of `batch` transactions, its duration, and the number of transactions ordered meanwhile.
    /// The largest recent sum of `batch` and `queued` is the estimate of the number of writers. It falls slowly,
    /// because writers between two writes are not seen.
    void onSynced(std::size_t batch, Duration duration, std::size_t queued) {
        constexpr std::size_t DecayDivisor = 8;
        const std::size_t seen = batch + queued;
        m_inFlight = seen >= m_inFlight ? seen : m_inFlight - (m_inFlight - seen + DecayDivisor - 1) / DecayDivisor;
        m_duration = duration;
    }
    /// Number of waiting transactions at which the next sync begins. It is below the number of writers, so that a late
    /// writer does not delay the others.
    std::size_t targetBatchSize() const {
        return m_inFlight < MinWriters ? 1 : std::min(m_inFlight * 3 / 4, MaxBatchSize);
    }
    /// Time after the last sync at which the next one begins even with fewer transactions.
    Duration maxWait() const { return std::min(8 * m_duration, MaxDelay); }

private:
    std::size_t m_inFlight = 0;
    Duration m_duration{};
};

}  // namespace qs::host
