#include "app/ui/frame/grip.h"

#include <QMouseEvent>
#include <QPainter>

namespace qs::app {

Grip::Grip(Qt::Orientation line, QWidget* parent) : QWidget(parent), m_line(line) {
    const bool upright = line == Qt::Vertical;
    setCursor(upright ? Qt::SplitHCursor : Qt::SplitVCursor);
    if (upright) {
        setFixedWidth(Thickness);
    } else {
        setFixedHeight(Thickness);
    }
}

void Grip::paintEvent(QPaintEvent*) {
    QPainter p(this);
    const QColor color = palette().color(QPalette::Mid);
    p.fillRect(m_line == Qt::Vertical ? QRect(0, 0, 1, height()) : QRect(0, 0, width(), 1), color);
}

int Grip::positionOf(const QMouseEvent& event) const {
    const QPoint at = event.globalPosition().toPoint();
    return m_line == Qt::Vertical ? at.x() : at.y();
}

void Grip::mousePressEvent(QMouseEvent* event) {
    m_from = positionOf(*event);
}

void Grip::mouseMoveEvent(QMouseEvent* event) {
    if (!(event->buttons() & Qt::LeftButton)) return;
    const int by = positionOf(*event) - m_from;
    m_from += by;
    if (by != 0) emit dragged(by);
}

void Grip::mouseDoubleClickEvent(QMouseEvent*) {
    emit resetRequested();
}

}  // namespace qs::app

#include "moc_grip.cpp"
