#include "app/ui/style/paint_cache.h"

#include <QPaintEngine>
#include <QPixmapCache>
#include <QtMath>

namespace qs::app {

void paintCached(QPainter& painter, const QRectF& box, std::size_t key,
                 const std::function<void(QPainter&, const QRectF&)>& paint) {
    constexpr qreal Overhang = 2;
    constexpr int MaxCachedPixels = 256 * 1024;
    const QTransform toDevice = painter.deviceTransform();
    const qreal ratio = toDevice.m11();
    const QRectF exact = toDevice.mapRect(box.adjusted(-Overhang, -Overhang, Overhang, Overhang));
    if (painter.paintEngine()->type() != QPaintEngine::Raster || exact.width() * exact.height() > MaxCachedPixels) {
        painter.save();
        painter.setRenderHint(QPainter::Antialiasing);
        paint(painter, box);
        painter.restore();
        return;
    }
    // The pixmap is copied to whole pixels, so that it stays sharp. The position within it is rounded to half a pixel.
    const QPoint corner(qFloor(exact.left()), qFloor(exact.top()));
    const QPoint halfPixels = ((exact.topLeft() - corner) * 2).toPoint();
    const QString name =
        QString::number(qHashMulti(key, box.width(), box.height(), ratio, halfPixels.x(), halfPixels.y()));
    QPixmap pixmap;
    if (!QPixmapCache::find(name, &pixmap)) {
        pixmap = QPixmap(qCeil(exact.width()) + 1, qCeil(exact.height()) + 1);
        pixmap.setDevicePixelRatio(ratio);
        pixmap.fill(Qt::transparent);
        QPainter cache(&pixmap);
        cache.setRenderHint(QPainter::Antialiasing);
        paint(cache, {QPointF(Overhang, Overhang) + QPointF(halfPixels) / (2 * ratio), box.size()});
        cache.end();
        QPixmapCache::insert(name, pixmap);
    }
    painter.drawPixmap(toDevice.inverted().map(QPointF(corner)), pixmap);
}

}  // namespace qs::app
