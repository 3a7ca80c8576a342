#include "app/gui/ui/style/paint_cache.h"

#include <QCache>
#include <QImage>
#include <QPaintEngine>
#include <QtMath>

namespace qs::ui {

void paintCached(QPainter& painter, const QRectF& box, std::size_t key,
                 const std::function<void(QPainter&, const QRectF&)>& paint) {
    constexpr qreal Overhang = 2;
    constexpr int MaxCachedPixels = 256 * 1024;
    constexpr qsizetype MaxCacheBytes = qsizetype{10} << 20;

    const QTransform toDevice = painter.deviceTransform();
    const qreal ratio = toDevice.m11();
    const QRectF exact = toDevice.mapRect(box.adjusted(-Overhang, -Overhang, Overhang, Overhang));
    const bool isCacheable =
        painter.paintEngine()->type() == QPaintEngine::Raster && exact.width() * exact.height() <= MaxCachedPixels;
    if (!isCacheable) {
        painter.save();
        painter.setRenderHint(QPainter::Antialiasing);
        paint(painter, box);
        painter.restore();
        return;
    }

    // The image is copied to whole pixels, so that it stays sharp. The position within it is rounded to half a pixel.
    const QPoint corner(qFloor(exact.left()), qFloor(exact.top()));
    const QPoint halfPixels = ((exact.topLeft() - corner) * 2).toPoint();
    const std::size_t imageKey = qHashMulti(key, box.width(), box.height(), ratio, halfPixels.x(), halfPixels.y());

    // Unlike QPixmapCache, this cache needs no string as its key, so a hit allocates nothing.
    thread_local QCache<std::size_t, QImage> images(MaxCacheBytes);
    QImage* image = images.object(imageKey);
    if (!image) {
        image = new QImage(qCeil(exact.width()) + 1, qCeil(exact.height()) + 1, QImage::Format_ARGB32_Premultiplied);
        image->fill(Qt::transparent);
        QPainter imagePainter(image);
        imagePainter.scale(ratio, ratio);  // A painter would ignore a device pixel ratio below 1.
        imagePainter.setRenderHint(QPainter::Antialiasing);
        paint(imagePainter, {QPointF(Overhang, Overhang) + QPointF(halfPixels) / (2 * ratio), box.size()});
        imagePainter.end();
        image->setDevicePixelRatio(ratio);
        if (!images.insert(imageKey, image, image->sizeInBytes())) return;
    }

    painter.drawImage(toDevice.inverted().map(QPointF(corner)), *image);
}

}  // namespace qs::ui
