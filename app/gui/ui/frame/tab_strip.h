// The top row of the main window: its tabs, a gap for notices, a corner widget and the button of the main menu. In
// presenter mode, an exit button replaces the corner widget.
#pragma once

#include <QTabBar>

class QHBoxLayout;
class QMenu;
class QPushButton;
class QToolButton;

namespace qs::ui {

class TabStrip : public QWidget {
    Q_OBJECT
public:
    explicit TabStrip(QWidget* parent);

    /// These two functions do not emit currentChanged().
    void insertTab(int index, const QString& title, const QString& tip);
    void removeTab(int index);
    void setCurrentIndex(int index) { m_tabs->setCurrentIndex(index); }
    /// Places the widget before the menu button.
    void setCornerWidget(QWidget* corner);
    void setCornerVisible(bool shown);
    /// Returns the empty widget that fills the space after the tabs.
    QWidget& gap() { return *m_gap; }
    QMenu& mainMenu();
    /// Opens the main menu with its first item highlighted, as the keyboard needs.
    void openMainMenu();
    void setPresenterMode(bool on);

signals:
    void currentChanged(int index);
    void exitPresenterModeRequested();

private:
    QTabBar* m_tabs;
    QWidget* m_gap;
    QPushButton* m_exitButton;
    QToolButton* m_menuButton;
    QHBoxLayout* m_row;
    QWidget* m_corner = nullptr;
};

}  // namespace qs::ui
