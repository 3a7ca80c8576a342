#include "app/gui/ui/frame/resize_grip.h"

#include <QMouseEvent>
#include <QPainter>

namespace qs::ui {

ResizeGrip::ResizeGrip(QWidget* parent) : QWidget(parent) {
    setCursor(Qt::SplitHCursor);
    setFixedWidth(Thickness);
}

void ResizeGrip::paintEvent(QPaintEvent*) {
    QPainter(this).fillRect(0, 0, 1, height(), palette().color(QPalette::Mid));
}

void ResizeGrip::mousePressEvent(QMouseEvent* event) {
    m_lastPosition = event->globalPosition().toPoint().x();
}

void ResizeGrip::mouseMoveEvent(QMouseEvent* event) {
    if (!(event->buttons() & Qt::LeftButton)) return;

    const int delta = event->globalPosition().toPoint().x() - m_lastPosition;
    m_lastPosition += delta;
    if (delta != 0) emit dragged(delta);
}

void ResizeGrip::mouseDoubleClickEvent(QMouseEvent*) {
    emit resetRequested();
}

}  // namespace qs::ui

#include "moc_resize_grip.cpp"
