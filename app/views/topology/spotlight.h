// Darkens the topology canvas except for one circle, to which a speaker points.
#pragma once

#include <QPainter>

#include "app/ui/style/theme.h"

namespace qs::app {

/// The circle that stays bright, in the coordinates of the painter.
struct Spot {
    QPointF center;
    qreal radius;
};

/// Darkens `area` except for the spot. Both are in the coordinates of the painter.
void paintSpotlight(QPainter& p, const QRectF& area, const Spot& spot, const Theme& theme);

}  // namespace qs::app
