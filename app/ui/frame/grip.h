// An edge between two areas that the user drags: a thin line, with some room around it for the mouse. A double click
// gives both areas their usual size.
#pragma once

#include <QWidget>

namespace qs::app {

class Grip : public QWidget {
    Q_OBJECT
public:
    static constexpr int Thickness = 5;

    /// `line`: direction of the line.
    Grip(Qt::Orientation orientation, QWidget* parent);

signals:
    /// `pixels`: distance since the last signal, to the right or down.
    void dragged(int pixels);
    void resetRequested();

protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;

private:
    int positionOf(const QMouseEvent& event) const;

    const Qt::Orientation m_orientation;
    int m_lastPosition = 0;
};

}  // namespace qs::app
