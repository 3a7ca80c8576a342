#include "app/model/index/time_series.h"

#include <algorithm>
#include <cmath>
#include <span>
#include <utility>

namespace qs::model {

namespace {

double secondsOf(VirtualTime time) {
    return static_cast<double>(time.us) / 1e6;
}

}  // namespace

void TimeSeries::add(VirtualTime at, double value) {
    Bucket sample{.at = at, .value = value, .valueAfter = value};
    if (m_kind == Kind::Peak) sample.valueAfter = Unknown;
    if (m_kind == Kind::Rate) sample.valueAfter = 0;

    append(sample, m_resolution);
    if (m_buckets.size() > MaxBuckets) widenOldBuckets();
}

void TimeSeries::restart(VirtualTime at) {
    const double value = current();
    m_buckets.clear();
    add(at, value);
}

VirtualTime TimeSeries::widthFor(VirtualTime length, int maxCount) const {
    VirtualTime width = m_resolution;
    while (length.us / width.us >= maxCount)
        width = width + width;
    return width;
}

double TimeSeries::combine(double earlier, double later) const {
    if (m_kind == Kind::Rate && !std::isnan(earlier)) return earlier + later;
    return std::fmax(earlier, later);  // Ignores an unknown value.
}

void TimeSeries::append(const Bucket& next, VirtualTime width) {
    const bool beginsBucket = m_buckets.empty() || next.at.us / width.us > m_buckets.back().at.us / width.us;
    if (beginsBucket) return m_buckets.push_back(next);

    Bucket& last = m_buckets.back();
    last.value = combine(last.value, next.value);
    last.valueAfter = next.valueAfter;
}

void TimeSeries::widenOldBuckets() {
    const std::vector<Bucket> buckets = std::exchange(m_buckets, {});
    const auto recent = buckets.end() - MaxBuckets / 2;
    m_oldUntil = recent->at;
    m_oldWidth = widthFor(m_oldUntil - buckets.front().at, MaxBuckets / 4);

    for (const Bucket& bucket : std::span(buckets.begin(), recent))
        append(bucket, m_oldWidth);
    m_buckets.insert(m_buckets.end(), recent, buckets.end());
}

Stretches TimeSeries::stretches(const TimeSpan& span, VirtualTime now) const {
    now = std::max(now, span.to);
    VirtualTime width = widthFor(span.length(), MaxPoints);
    if (span.from < m_oldUntil) width = std::max(width, m_oldWidth);

    const VirtualTime first{span.from.us / width.us * width.us};
    auto next = std::ranges::lower_bound(m_buckets, first, {}, &Bucket::at);
    double valueWithoutSamples = next == m_buckets.begin() ? Unknown : std::prev(next)->valueAfter;

    Stretches out;
    bool isInterrupted = true;
    for (VirtualTime begin = first; begin <= span.to; begin = begin + width) {
        double value = Unknown;
        for (; next != m_buckets.end() && next->at < begin + width && next->at <= now; ++next) {
            value = combine(value, next->value);
            valueWithoutSamples = next->valueAfter;
        }
        if (std::isnan(value)) value = valueWithoutSamples;

        if (m_kind == Kind::Rate) {
            if (begin + width > now) break;  // The rate of an incomplete bucket would be too low.
            value /= secondsOf(width);
        }

        const bool wasInterrupted = std::exchange(isInterrupted, std::isnan(value));
        if (isInterrupted) continue;
        if (wasInterrupted) out.emplaceBack();

        const VirtualTime middle = std::clamp(begin + VirtualTime{width.us / 2}, span.from, span.to);
        out.last().append({secondsOf(middle), value});
    }
    return out;
}

void LatencySeries::add(VirtualTime at, const std::array<VirtualTime, 3>& latencies) {
    for (std::size_t i = 0; i < quantiles.size(); ++i)
        quantiles[i].add(at, static_cast<double>(latencies[i].us) / 1000);
}

}  // namespace qs::model
