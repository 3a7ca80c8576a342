// The axis of the time band. The scale is linear only between two events, so each such stretch has its own ticks.
#pragma once

#include <QString>

#include "app/gui/views/timeline/time_band_geometry.h"

namespace qs::views {

struct TimeAxis {
    struct Tick {
        VirtualTime time;
        QString label;
        QRectF box;  ///< The tick is at the left edge, and the label follows.
    };
    /// A long time without a fault or an election, which gets less than its share of the width.
    struct CompressedSpan {
        double left = 0;
        double right = 0;
        VirtualTime duration;
    };

    std::vector<Tick> ticks;  ///< From left to right. Their boxes do not overlap.
    std::vector<CompressedSpan> compressedSpans;
};

/// Returns the visible part of the axis.
TimeAxis timeAxisOf(const TimeBandGeometry& geometry);

}  // namespace qs::views
