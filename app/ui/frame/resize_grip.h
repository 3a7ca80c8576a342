// A draggable divider between two areas: a thin line with a wider hit area. Double-clicking restores the default sizes.
#pragma once

#include <QWidget>

namespace qs::app {

class ResizeGrip : public QWidget {
    Q_OBJECT
public:
    static constexpr int Thickness = 5;

    /// `orientation` specifies whether the divider is a horizontal or a vertical line.
    ResizeGrip(Qt::Orientation orientation, QWidget* parent);

signals:
    /// `pixels` is the distance moved since the last signal. Positive values mean right or down.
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
