// A draggable vertical divider: a thin line with a wider hit area. Double-clicking restores the default sizes.
#pragma once

#include <QWidget>

namespace qs::ui {

class ResizeGrip : public QWidget {
    Q_OBJECT
public:
    static constexpr int Thickness = 5;

    explicit ResizeGrip(QWidget* parent);

signals:
    /// `pixels` is the distance moved since the last signal. Positive values mean right.
    void dragged(int pixels);
    void resetRequested();

protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;

private:
    int m_lastPosition = 0;
};

}  // namespace qs::ui
