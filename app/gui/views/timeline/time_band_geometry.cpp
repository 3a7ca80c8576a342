#include "app/gui/views/timeline/time_band_geometry.h"

namespace qs::views {

QRectF TimeBandGeometry::laneRect(int lane) const {
    const QRectF row = barRowRect();
    const double height = std::round(row.height() * 0.78);
    return {row.left(), row.top() - ui::scaled(3) + lane * height, row.width(), height};
}

double TimeBandGeometry::rightEdgeOf(const LeaderSpan& span) const {
    return toWidgetX(span.endTime.isNever() ? band.totalWidth()
                                            : band.positionOf(span.endTime, latestTime, span.endSeq));
}

const LeaderSpan* TimeBandGeometry::leaderSpanAt(QPointF point) const {
    const double position = toPosition(point.x());
    const auto& leaderSpans = band.leaderSpans();
    if (position > band.totalWidth()) return nullptr;
    for (auto span = leaderSpans.rbegin(); span != leaderSpans.rend(); ++span) {
        if (band.events()[span->startEventIndex].x > position) continue;
        // True for the initial span of a Paxos run, before any ballot has started.
        const bool precedesBallots = !span->ballot && leaderSpans.back().ballot;
        if (precedesBallots && position > band.events()[leaderSpans[1].startEventIndex].x) return nullptr;
        if (!span->ballot) return &*span;
        const QRectF bar = laneRect(span->lane);
        if (point.y() >= bar.top() && point.y() <= bar.bottom() && point.x() <= rightEdgeOf(*span)) return &*span;
    }
    return nullptr;
}

const TimeBandEvent* TimeBandGeometry::markAt(double x) const {
    const TimeBandEvent* best = nullptr;
    constexpr double MaxDistance = 10;
    double distance = MaxDistance * ui::fontScale();
    for (const auto* events : {&band.events(), &band.writes()}) {
        for (const TimeBandEvent& event : *events) {
            const double from = std::abs(pixelOf(event.startTime, event.firstSeq) - x);
            if (!event.isMark() || from > distance) continue;
            best = &event;
            distance = from;
        }
        if (best) break;
    }
    return best;
}

}  // namespace qs::views
