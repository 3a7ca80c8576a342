#include "app/ui/frame/resize_grip.h"

#include <QMouseEvent>
#include <QPainter>

namespace qs::app {

ResizeGrip::ResizeGrip(Qt::Orientation orientation, QWidget* parent) : QWidget(parent), m_orientation(orientation) {
    const bool vertical = orientation == Qt::Vertical;
    setCursor(vertical ? Qt::SplitHCursor : Qt::SplitVCursor);
    if (vertical) {
        setFixedWidth(Thickness);
    } else {
        setFixedHeight(Thickness);
    }
}

void ResizeGrip::paintEvent(QPaintEvent*) {
    QPainter p(this);
    const QColor color = palette().color(QPalette::Mid);
    p.fillRect(m_orientation == Qt::Vertical ? QRect(0, 0, 1, height()) : QRect(0, 0, width(), 1), color);
}

int ResizeGrip::positionOf(const QMouseEvent& event) const {
    const QPoint at = event.globalPosition().toPoint();
    return m_orientation == Qt::Vertical ? at.x() : at.y();
}

void ResizeGrip::mousePressEvent(QMouseEvent* event) {
    m_lastPosition = positionOf(*event);
}

void ResizeGrip::mouseMoveEvent(QMouseEvent* event) {
    if (!(event->buttons() & Qt::LeftButton)) return;
    const int delta = positionOf(*event) - m_lastPosition;
    m_lastPosition += delta;
    if (delta != 0) emit dragged(delta);
}

void ResizeGrip::mouseDoubleClickEvent(QMouseEvent*) {
    emit resetRequested();
}

}  // namespace qs::app

#include "moc_resize_grip.cpp"
