#include "app/views/history/timeline/band_geometry.h"

namespace qs::app {

QRectF BandGeometry::laneRect(int lane) const {
    const QRectF row = barRowRect();
    const double height = std::round(row.height() * 0.7);
    return {row.left(), row.top() - 2 + lane * (height + 2), row.width(), height};
}

double BandGeometry::rightEdgeOf(const LeaderSpan& span) const {
    return toView(span.until.isNever() ? band.length() : band.positionOf(span.until, endTime, span.endSeq));
}

const LeaderSpan* BandGeometry::leaderSpanAt(QPointF point) const {
    const double position = toPosition(point.x());
    const auto& leaderSpans = band.leaderSpans();
    if (position > band.length()) return nullptr;
    for (auto span = leaderSpans.rbegin(); span != leaderSpans.rend(); ++span) {
        if (band.events()[span->startEventIndex].x > position) continue;
        const bool precedesBallots = !span->ballot && leaderSpans.back().ballot;  // The span before the first ballot.
        if (precedesBallots && position > band.events()[leaderSpans[1].startEventIndex].x) return nullptr;
        if (!span->ballot) return &*span;
        const QRectF bar = laneRect(span->lane);
        if (point.y() >= bar.top() && point.y() <= bar.bottom() && point.x() <= rightEdgeOf(*span)) return &*span;
    }
    return nullptr;
}

const BandEvent* BandGeometry::markAt(double x) const {
    const BandEvent* best = nullptr;
    constexpr double MaxDistance = 14;
    double distance = MaxDistance * fontScale();
    for (const BandEvent& event : band.events()) {
        const double from = std::abs(toView(event.x) - x);
        if (!event.isMark() || from > distance) continue;
        best = &event;
        distance = from;
    }
    return best;
}

}  // namespace qs::app
