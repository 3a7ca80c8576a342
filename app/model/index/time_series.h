// The values of one metric over time, from which a chart gets its points. Samples are merged into buckets. To bound
// memory, old buckets are merged into progressively wider ones.
#pragma once

#include <QList>
#include <QPointF>
#include <array>
#include <limits>
#include <vector>

#include "engine/base/virtual_time.h"

namespace qs::model {

struct TimeSpan {
    VirtualTime from;
    VirtualTime to;

    VirtualTime length() const { return to - from; }
    bool operator==(const TimeSpan&) const = default;
};

/// The uninterrupted parts of a curve, oldest first. x is in seconds.
using Stretches = QList<QList<QPointF>>;

class TimeSeries {
public:
    enum class Kind : std::uint8_t {
        Level,  ///< A value lasts until the next sample. A bucket has its highest sample.
        Peak,   ///< A bucket has its highest sample. A bucket without any interrupts the curve.
        Rate,   ///< A bucket has the sum of its samples per second.
    };
    /// Interrupts the curve of a Level until its next sample.
    static constexpr double Unknown = std::numeric_limits<double>::quiet_NaN();
    static constexpr VirtualTime OneSecond = VirtualTime::ofMs(1000);
    /// Qt Charts draws large series slowly.
    static constexpr int MaxPoints = 150;
    /// The newer half of these buckets always has the full resolution.
    static constexpr int MaxBuckets = 2400;

    /// `resolution` is the width of the narrowest buckets.
    explicit TimeSeries(Kind kind, VirtualTime resolution = OneSecond) : m_kind(kind), m_resolution(resolution) {}

    /// Adds a sample. If it is older than the newest bucket, it is added to that bucket.
    void add(VirtualTime at, double value);
    /// Drops all samples, and begins again at `at` with the current value.
    void restart(VirtualTime at);

    /// Returns the value since the last sample, or Unknown.
    double current() const { return m_buckets.empty() ? Unknown : m_buckets.back().valueAfter; }
    /// Returns at most MaxPoints + 1 points, one in the middle of each bucket. The curve begins with the first sample.
    /// Buckets are aligned to multiples of their width, so that a chart does not flicker while it scrolls.
    /// The last bucket has the samples until `now`, which defaults to the end of the span.
    Stretches stretches(const TimeSpan& span, VirtualTime now = {}) const;

private:
    struct Bucket {
        VirtualTime at;  ///< The time of the first sample.
        double value = 0;
        double valueAfter = 0;  ///< The value from the last sample until the next bucket.
    };

    /// Returns the narrowest width that divides `length` into fewer than `maxCount` buckets.
    VirtualTime widthFor(VirtualTime length, int maxCount) const;
    double combine(double earlier, double later) const;
    void append(const Bucket& next, VirtualTime width);
    void widenOldBuckets();

    Kind m_kind;
    VirtualTime m_resolution;
    std::vector<Bucket> m_buckets;  ///< Oldest first. Periods without samples have no buckets.
    VirtualTime m_oldWidth;         ///< The width of the buckets before m_oldUntil.
    VirtualTime m_oldUntil;
};

/// The median, the 99th percentile and the maximum of the latencies in each second, in milliseconds.
struct LatencySeries {
    std::array<TimeSeries, 3> quantiles{TimeSeries(TimeSeries::Kind::Peak), TimeSeries(TimeSeries::Kind::Peak),
                                        TimeSeries(TimeSeries::Kind::Peak)};

    void add(VirtualTime at, const std::array<VirtualTime, 3>& latencies);
};

}  // namespace qs::model
