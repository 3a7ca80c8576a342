// Limits the work of one step, so that one client or one large transaction cannot stall the server. Work beyond the
// time slice is left to later steps. One work unit is the time needed to send one byte.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>

namespace qs::node {

class WorkBudget {
public:
    /// The work for changing one znode.
    static constexpr std::size_t ChangeCost = 256;

    explicit WorkBudget(std::size_t slice) : m_slice(slice) {}

    void reset() { m_used = 0; }
    void charge(std::size_t work) { m_used += work; }
    std::size_t used() const { return m_used; }
    std::size_t left() const { return m_slice - std::min(m_used, m_slice); }
    bool exhausted() const { return m_used >= m_slice; }

    std::size_t slice() const { return m_slice; }
    std::size_t changesPerSlice() const { return m_slice / ChangeCost; }
    /// The work up to which reads are completed in one step.
    std::size_t readSlice() const { return std::min(m_slice, SIZE_MAX / 8) * 8; }
    bool exceedsReadSlice(std::size_t work) const { return work > readSlice(); }
    bool isLargeFrame(std::size_t bytes) const { return bytes > m_slice / 2; }
    /// Whether in-flight writes of this total size are too many to admit another.
    bool isBacklog(std::size_t bytes) const { return bytes / 16 > readSlice(); }

private:
    std::size_t m_slice;
    std::size_t m_used = 0;
};

}  // namespace qs::node
