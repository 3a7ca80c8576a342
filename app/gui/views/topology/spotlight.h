// Dims the topology view except for one circle, to direct an audience's attention.
#pragma once

#include <QPainter>

#include "app/gui/ui/style/theme.h"

namespace qs::views {

/// The highlighted circle, in painter coordinates.
struct SpotlightCircle {
    QPointF center;
    qreal radius;
};

/// Dims `area` except for the circle. Both are in painter coordinates.
void paintSpotlight(QPainter& p, const QRectF& area, const SpotlightCircle& spot, const Theme& theme);

}  // namespace qs::views
