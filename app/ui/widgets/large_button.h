// A large button with an icon, for the few things that one does most. With a menu it has a second part at its right,
// which opens the menu; so do the Down key and a right click.
#pragma once

#include <QAbstractButton>

#include "app/ui/style/icons.h"

class QMenu;

namespace qs::app {

class LargeButton : public QAbstractButton {
    Q_OBJECT
public:
    static constexpr int Height = 44;  ///< in pixels, to be scaled

    LargeButton(Icon icon, const QString& text, QWidget* parent = nullptr);

    /// `primary`: the button is filled with the accent, as the first of its row.
    void setPrimary(bool primary);
    /// The button takes the menu as its child.
    void setMenu(QMenu* menu);
    QMenu* menu() const { return m_menu; }
    /// Opens the menu above the button. Does nothing if the button is disabled, or has no menu.
    void openMenu();
    /// Keeps room for another text that the button has at times, so that its width stays the same.
    void reserveWidthFor(const QString& text);

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return sizeHint(); }

protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    /// Width of the part that opens the menu; 0: there is none.
    int menuWidth() const;

    const Icon m_icon;
    bool m_primary = false;
    QMenu* m_menu = nullptr;
    QString m_alternativeText;
};

}  // namespace qs::app
