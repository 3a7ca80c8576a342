// The main window's tabs, with space for a notice and a corner widget on the right. In presenter mode, an exit button
// replaces the corner widget.
#pragma once

#include <QTabBar>

class QHBoxLayout;
class QMenuBar;
class QPushButton;

namespace qs::ui {

class NoticeBar;

class TabStrip : public QWidget {
    Q_OBJECT
public:
    static constexpr int Height = 44;  ///< Unscaled pixels.

    explicit TabStrip(QWidget* parent);

    void addTab(const QString& title, const QString& tip);
    void setCurrentIndex(int index) { m_tabs->setCurrentIndex(index); }
    /// Places the widget at the right end of the strip.
    void setCornerWidget(QWidget* corner);
    void setCornerVisible(bool shown);
    NoticeBar& noticeBar() { return *m_notice; }
    /// Moves the notice to the free end of the menu bar, which has more space. Presenter mode moves it back.
    void showNoticesIn(QMenuBar& menuBar);
    void setPresenterMode(bool on);

signals:
    void currentChanged(int index);
    void exitPresenterModeRequested();

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    void placeNotice();

    QTabBar* m_tabs;
    QHBoxLayout* m_row;
    NoticeBar* m_notice;
    QPushButton* m_exitButton;
    QWidget* m_corner = nullptr;
    QMenuBar* m_menuBar = nullptr;
};

}  // namespace qs::ui
