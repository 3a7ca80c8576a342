// Caches small drawings that recur in every frame. Antialiased outlines are slow to rasterize, but quick to copy.
#pragma once

#include <QHashFunctions>
#include <QPainter>
#include <functional>

namespace qs::ui {

/// Calls `paint` to draw inside `box`, or copies the result of an earlier call with the same `key` and size. `key` must
/// be a hash of everything else that affects the drawing. The drawing may extend up to two pixels beyond the box that
/// `paint` receives. Vector devices, such as PDF files, do not use the cache.
void paintCached(QPainter& painter, const QRectF& box, std::size_t key,
                 const std::function<void(QPainter&, const QRectF&)>& paint);

}  // namespace qs::ui
