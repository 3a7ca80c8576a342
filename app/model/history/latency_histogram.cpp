#include "app/model/history/latency_histogram.h"

#include <algorithm>
#include <bit>

#include "engine/base/check.h"

namespace qs::model {

namespace {

/// The number of bins between consecutive powers of two. Each value below ExactLimit has its own bin.
constexpr int BinsPerOctave = 8;
constexpr int OctaveBits = 3;
constexpr std::int64_t ExactLimit = std::int64_t{2} * BinsPerOctave;

std::uint16_t binOf(std::int64_t us) {
    if (us < ExactLimit) return static_cast<std::uint16_t>(us);
    const int octave = static_cast<int>(std::bit_width(static_cast<std::uint64_t>(us))) - 1;
    const std::int64_t within = (us >> (octave - OctaveBits)) - BinsPerOctave;
    return static_cast<std::uint16_t>(ExactLimit + (octave - OctaveBits - 1) * std::int64_t{BinsPerOctave} + within);
}

std::int64_t middleOf(std::uint16_t bin) {
    if (bin < ExactLimit) return bin;
    const int octave = (bin - static_cast<int>(ExactLimit)) / BinsPerOctave + 1;
    const std::int64_t within = (bin - ExactLimit) % BinsPerOctave;
    const std::int64_t width = std::int64_t{1} << octave;
    return (BinsPerOctave + within) * width + width / 2;
}

}  // namespace

void LatencyHistogram::addToBin(std::uint16_t bin, std::uint32_t samples) {
    auto it = std::lower_bound(m_bins.begin(), m_bins.end(), std::pair<std::uint16_t, std::uint32_t>{bin, 0});
    if (it == m_bins.end() || it->first != bin) it = m_bins.insert(it, {bin, 0});
    it->second += samples;
}

void LatencyHistogram::add(std::int64_t us) {
    us = std::max<std::int64_t>(us, 0);
    addToBin(binOf(us), 1);
    m_min = m_count == 0 ? us : std::min(m_min, us);
    m_max = std::max(m_max, us);
    ++m_count;
}

void LatencyHistogram::merge(const LatencyHistogram& other) {
    if (other.m_count == 0) return;
    for (const auto& [bin, samples] : other.m_bins)
        addToBin(bin, samples);
    m_min = m_count == 0 ? other.m_min : std::min(m_min, other.m_min);
    m_max = std::max(m_max, other.m_max);
    m_count += other.m_count;
}

std::int64_t LatencyHistogram::percentileUs(int percent) const {
    QS_CHECK(m_count > 0 && percent >= 1 && percent <= 100);
    const std::int64_t rank = (m_count * percent + 99) / 100;
    std::int64_t seen = 0;
    for (const auto& [bin, samples] : m_bins) {
        seen += samples;
        if (seen >= rank) return std::clamp(middleOf(bin), m_min, m_max);
    }
    return m_max;
}

}  // namespace qs::model
