// Converts between TimeBandIndex positions and widget coordinates for the time band (the timeline at the bottom of the
// window), and finds the mark or bar at a point.
#pragma once

#include <QRectF>
#include <cmath>

#include "app/gui/ui/style/fonts.h"
#include "app/gui/views/timeline/time_band_index.h"

namespace qs::views {

struct TimeBandGeometry {
    const TimeBandIndex& band;
    QSize size;
    double origin = 0;       ///< The x coordinate of the start of the run.
    double scale = 1;        ///< Pixels per unit of position.
    VirtualTime latestTime;  ///< The newest time in the trace.

    double toWidgetX(double position) const { return origin + position * scale; }
    double toPosition(double x) const { return (x - origin) / scale; }
    /// See TimeBandIndex::positionOf().
    double pixelOf(VirtualTime time, std::uint64_t seq = UINT64_MAX) const {
        return toWidgetX(band.positionOf(time, latestTime, seq));
    }
    VirtualTime timeAt(double x) const { return band.timeAt(toPosition(x), latestTime); }
    double axisY() const { return ui::scaled(39) + 0.5; }
    /// Returns the y coordinate of the center of the row of event marks.
    double markCenterY() const { return ui::scaled(9); }
    /// Returns the row of the leader bars. The ticks of the writes are below it.
    QRectF barRowRect() const { return {QPointF(0, ui::scaled(19)), QSizeF(size.width(), ui::scaled(15))}; }
    /// Returns one of the two thin rows used for ballots and lock holders, whose bars may overlap. `lane` is 0 or 1.
    QRectF laneRect(int lane) const;
    /// Returns the right end of the bar.
    double rightEdgeOf(const LeaderSpan& span) const;
    /// Returns the leader span whose bar is at the point, or null.
    const LeaderSpan* leaderSpanAt(QPointF point) const;
    /// Returns the mark, or else the write, that is nearest to `x`, or null if none is close.
    const TimeBandEvent* markAt(double x) const;
};

}  // namespace qs::views
