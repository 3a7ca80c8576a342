// Base class for time strips: rows of labeled bars along a time axis. Clicking a strip moves the playhead.
#pragma once

#include <QPainter>
#include <QWidget>
#include <vector>

namespace qs::ui {

class TimeStrip : public QWidget {
public:
    using QWidget::QWidget;

protected:
    /// Handles a click at the horizontal position `x`.
    virtual void seek(double x) = 0;
    virtual QString toolTipAt(QPointF point) const = 0;

    void mousePressEvent(QMouseEvent* event) override;
    bool event(QEvent* event) override;
};

struct BarStyle {
    QColor color;  ///< The color of the frame and the label.
    QColor fill;
    bool isDashed = false;
    qreal frameWidth = 1.5;
};

/// Paints a bar inside `span`, and leaves the pen in the bar's color. Returns the bar's rectangle, or a null rectangle
/// if the span is too narrow for a bar.
QRectF paintBar(QPainter& p, const QRectF& span, const BarStyle& style);
/// Paints the first label that fits in any of the areas, using the first area that is wide enough.
void paintBarLabel(QPainter& p, const QStringList& labels, const std::vector<QRectF>& areas);

}  // namespace qs::ui
