// Limits the work of one step, so that one client or one large transaction cannot stall the server. Work beyond the
// time slice is left to later steps. One work unit is the time needed to send one byte.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>

namespace qs::replica {

class WorkBudget {
public:
    /// The time slice of a server, which takes about one millisecond.
    static constexpr std::size_t DefaultSlice = 128UZ * 1024;
    /// The cost of changing one znode, in work units.
    static constexpr std::size_t ChangeCost = 256;

    explicit WorkBudget(std::size_t slice) : m_slice(slice) {}

    void reset() { m_used = 0; }
    void charge(std::size_t work) { m_used += work; }
    std::size_t usedWorkUnits() const { return m_used; }
    std::size_t remainingWorkUnits() const { return m_slice - std::min(m_used, m_slice); }
    bool isExhausted() const { return m_used >= m_slice; }

    std::size_t sliceWorkUnits() const { return m_slice; }
    std::size_t changesPerSlice() const { return m_slice / ChangeCost; }
    /// Returns the maximum work for a read that completes in one step.
    std::size_t maxReadWorkUnits() const {
        const std::size_t slice = std::min(m_slice, SIZE_MAX / MaxSlicesPerRead);  // Avoids an overflow.
        return slice * MaxSlicesPerRead;
    }
    bool exceedsReadWorkLimit(std::size_t work) const { return work > maxReadWorkUnits(); }
    /// Returns how many bytes a protocol may have in flight to one peer. See request_log::Config::windowBytes.
    std::size_t windowBytes() const { return maxReadWorkUnits(); }
    bool isLargeFrame(std::size_t bytes) const { return bytes > m_slice / 2; }
    /// Returns true if in-flight writes totaling `bytes` form a backlog, so that no further write should be admitted.
    bool exceedsBacklogLimit(std::size_t bytes) const { return bytes / MaxBacklogWindows > windowBytes(); }

private:
    static constexpr std::size_t MaxSlicesPerRead = 8;
    static constexpr std::size_t MaxBacklogWindows = 16;  ///< 16 MiB with DefaultSlice.

    std::size_t m_slice;
    std::size_t m_used = 0;
};

}  // namespace qs::replica
