#include "app/gui/ui/widgets/time_strip.h"

#include <QHelpEvent>
#include <QMouseEvent>
#include <QToolTip>

#include "app/gui/ui/style/painting.h"

namespace qs::ui {

void TimeStrip::mousePressEvent(QMouseEvent* event) {
    if (event->button() != Qt::LeftButton) return event->ignore();
    seek(event->position().x());
}

bool TimeStrip::event(QEvent* event) {
    if (event->type() != QEvent::ToolTip) return QWidget::event(event);

    const auto* help = static_cast<QHelpEvent*>(event);
    QToolTip::showText(help->globalPos(), toolTipAt(help->pos()), this);
    return true;
}

QRectF paintBar(QPainter& p, const QRectF& span, const BarStyle& style) {
    const QRectF bar = span.adjusted(0.75, 0, -0.75, 0);
    if (bar.width() < 1) return {};

    QPen frame(style.color, style.frameWidth);
    if (style.isDashed) frame.setDashPattern({3, 2});
    drawRoundedRect(p, frame, style.fill, bar, 3);
    return bar;
}

void paintBarLabel(QPainter& p, const QStringList& labels, const std::vector<QRectF>& areas) {
    for (const QString& label : labels) {
        const int width = p.fontMetrics().horizontalAdvance(label);
        for (const QRectF& area : areas)
            if (area.width() >= width) return p.drawText(area, Qt::AlignVCenter | Qt::TextDontClip, label);
    }
}

}  // namespace qs::ui
