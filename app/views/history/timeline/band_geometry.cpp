#include "app/views/history/timeline/band_geometry.h"

namespace qs::app {

QRectF BandGeometry::thinRow(int lane) const {
    const QRectF row = barRow();
    const double height = std::round(row.height() * 0.7);
    return {row.left(), row.top() - 2 + lane * (height + 2), row.width(), height};
}

double BandGeometry::endOf(const Reign& reign) const {
    return toView(reign.until.isNever() ? band.length() : band.positionOf(reign.until, end, reign.last));
}

const Reign* BandGeometry::reignAt(QPointF point) const {
    const double position = toPosition(point.x());
    const auto& reigns = band.reigns();
    if (position > band.length()) return nullptr;
    for (auto reign = reigns.rbegin(); reign != reigns.rend(); ++reign) {
        if (band.stops()[reign->stop].x > position) continue;
        const bool isBefore = !reign->ballot && reigns.back().ballot;  // before the first ballot
        if (isBefore && position > band.stops()[reigns[1].stop].x) return nullptr;
        if (!reign->ballot) return &*reign;
        const QRectF bar = thinRow(reign->lane);
        if (point.y() >= bar.top() && point.y() <= bar.bottom() && point.x() <= endOf(*reign)) return &*reign;
    }
    return nullptr;
}

const BandStop* BandGeometry::markAt(double x) const {
    const BandStop* best = nullptr;
    constexpr double MaxDistance = 14;
    double distance = MaxDistance * typeScale();
    for (const BandStop& stop : band.stops()) {
        const double from = std::abs(toView(stop.x) - x);
        if (!stop.isMark() || from > distance) continue;
        best = &stop;
        distance = from;
    }
    return best;
}

}  // namespace qs::app
