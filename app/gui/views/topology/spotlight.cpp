#include "app/gui/views/topology/spotlight.h"

#include <QRadialGradient>

#include "app/gui/ui/style/painting.h"

namespace qs::views {

void paintSpotlight(QPainter& p, const QRectF& area, const SpotlightCircle& spot, const Theme& theme) {
    QColor dark = theme.isDark() ? QColor(Qt::black) : theme.text;
    QColor clear = dark;
    dark.setAlphaF(theme.isDark() ? 0.72F : 0.6F);
    clear.setAlphaF(0);
    QRadialGradient light(spot.center, spot.radius * 1.15);
    light.setColorAt(0.87, clear);  // keep the inside of the spotlight transparent, and fade only its edge
    light.setColorAt(1, dark);
    p.save();
    p.setRenderHint(QPainter::Antialiasing);
    p.fillRect(area, light);
    ui::drawCircle(p, QPen(theme.accent, 2), Qt::NoBrush, spot.center, spot.radius);
    p.restore();
}

}  // namespace qs::views
