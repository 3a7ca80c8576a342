// A histogram of durations, with bins whose width grows with the value. It gives quantiles of any number of samples in
// bounded space, and can be merged with another one. A quantile is off by at most a sixteenth; maxUs() is exact.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

namespace qs::app {

class LatencyHistogram {
public:
    /// Adds a duration in microseconds; a negative one counts as 0.
    void add(std::int64_t us);
    void merge(const LatencyHistogram& other);

    std::int64_t count() const { return m_count; }
    std::int64_t maxUs() const { return m_max; }
    /// The duration that `percent` % of the samples do not exceed, in microseconds; off by at most a sixteenth.
    /// Requires: count() > 0, percent 1 to 100.
    std::int64_t quantileUs(int percent) const;

private:
    void addToBin(std::uint16_t bin, std::uint32_t samples);

    /// Pairs of a bin and its number of samples, ordered by bin. Empty bins are left out.
    std::vector<std::pair<std::uint16_t, std::uint32_t>> m_bins;
    std::int64_t m_count = 0;
    std::int64_t m_min = 0;
    std::int64_t m_max = 0;
};

}  // namespace qs::app
