// Converts between TimeBandIndex positions and widget coordinates for the time band (the timeline at the bottom of the
// window), and finds the mark or bar at a point.
#pragma once

#include <QRectF>
#include <cmath>

#include "app/ui/style/fonts.h"
#include "app/views/history/timeline/time_band_index.h"

namespace qs::app {

struct TimeBandGeometry {
    const TimeBandIndex& band;
    QSize size;
    /// The timeline position at the left edge of the widget, in unscaled pixels from the start of the run.
    double scrollPosition = 0;
    VirtualTime latestTime;  ///< The newest time in the trace.

    double toWidgetX(double position) const { return (position - scrollPosition) * fontScale(); }
    double toPosition(double x) const { return x / fontScale() + scrollPosition; }
    /// Returns the y coordinate of the center of the row of event marks.
    double markCenterY() const { return scaled(14); }
    /// Returns the row of the leader bars.
    QRectF barRowRect() const { return {QPointF(0, scaled(28)), QSizeF(size.width(), scaled(20))}; }
    /// Returns one of the two thin rows used for ballots and lock holders, whose bars may overlap. `lane` is 0 or 1.
    QRectF laneRect(int lane) const;
    /// Returns the right end of the bar.
    double rightEdgeOf(const LeaderSpan& span) const;
    /// Returns the leader span whose bar is at the point, or null.
    const LeaderSpan* leaderSpanAt(QPointF point) const;
    /// Returns the mark nearest to `x`, or null if none is close.
    const TimeBandEvent* markAt(double x) const;
};

}  // namespace qs::app
