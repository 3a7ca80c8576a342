// A mergeable histogram of durations with logarithmic bins. It computes quantiles over any number of samples in bounded
// space. Quantiles have a relative error of at most 1/16; maxUs() is exact.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

namespace qs::model {

class LatencyHistogram {
public:
    /// Adds a duration in microseconds. Negative values count as 0.
    void add(std::int64_t us);
    void merge(const LatencyHistogram& other);

    std::int64_t count() const { return m_count; }
    std::int64_t maxUs() const { return m_max; }
    /// Returns the given percentile in microseconds. Requires: count() > 0, and `percent` is between 1 and 100.
    std::int64_t percentileUs(int percent) const;

private:
    void addToBin(std::uint16_t bin, std::uint32_t samples);

    /// (bin, sample count) pairs, sorted by bin. Empty bins are omitted.
    std::vector<std::pair<std::uint16_t, std::uint32_t>> m_bins;
    std::int64_t m_count = 0;
    std::int64_t m_min = 0;
    std::int64_t m_max = 0;
};

}  // namespace qs::model
