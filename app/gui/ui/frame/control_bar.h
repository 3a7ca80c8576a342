// The bar below the caption, with the playback controls on the left and the actions of the tab on the right. If
// both do not fit side by side, the actions move to a second row.
#pragma once

#include <QWidget>

class QBoxLayout;

namespace qs::ui {

class ControlBar : public QWidget {
public:
    /// Takes ownership of both widgets.
    ControlBar(QWidget* playbackControls, QWidget* actions, QWidget* parent = nullptr);

    QSize minimumSizeHint() const override;

protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    void arrange();

    QBoxLayout* m_layout;
    QWidget* m_playbackControls;
    QWidget* m_actions;
};

}  // namespace qs::ui
