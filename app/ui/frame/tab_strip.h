// The tabs of the workspaces, with room for a notice and for a widget at the right end. Before an audience, a button
// that leaves presenter mode takes their place.
#pragma once

#include <QTabBar>

class QHBoxLayout;
class QPushButton;

namespace qs::app {

class NoticeBar;

class TabStrip : public QWidget {
    Q_OBJECT
public:
    static constexpr int Height = 44;  ///< in pixels, to be scaled

    explicit TabStrip(QWidget* parent);

    void add(const QString& title, const QString& tip);
    void setCurrent(int index) { m_tabs->setCurrentIndex(index); }
    /// Places the widget at the right end of the strip.
    void setCorner(QWidget* corner);
    void setCornerVisible(bool shown);
    NoticeBar& notice() { return *m_notice; }
    /// `on`: shows the notice and the button that leaves the stage, and nothing else.
    void setPresenterMode(bool on);

signals:
    void currentChanged(int index);
    void exitPresenterModeRequested();

protected:
    void paintEvent(QPaintEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    QTabBar* m_tabs;
    QHBoxLayout* m_row;
    NoticeBar* m_notice;
    QPushButton* m_exitButton;
    QWidget* m_corner = nullptr;
};

}  // namespace qs::app
