// Presenter mode shows only the current tab, with fonts scaled to the screen height. Single-key shortcuts control
// the run, and some of them work with a presentation remote. Leaving the mode restores the previous layout.
#pragma once

#include <QList>
#include <QMainWindow>
#include <QPointer>
#include <functional>
#include <memory>

#include "app/gui/ui/style/fonts.h"

namespace qs::ui {
class WindowFrame;
}

namespace qs::window {

class PresenterMode : public QObject {
    Q_OBJECT
public:
    struct Shortcut {
        int key;              ///< A Qt::Key, with no modifier other than Shift.
        QString description;  ///< Shown in the keyboard shortcuts dialog.
        std::function<void()> action;
        /// Whether the shortcut is limited to tabs that display the current run.
        bool requiresRunTab = true;
        QString requiredTab = {};  ///< If set, the key works only in this tab.
    };

    PresenterMode(QMainWindow& window, ui::WindowFrame& frame);

    void addShortcut(const Shortcut& key) { m_keys.append(key); }
    void clearShortcuts() { m_keys.clear(); }
    const QList<Shortcut>& shortcuts() const { return m_keys; }
    /// Returns whether the key is active in the current tab.
    bool isShortcutActive(const Shortcut& key) const;
    bool isPresenting() const { return m_isPresenting; }
    void setPresenting(bool on);

signals:
    void toggled(bool on);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void enter();
    void leave();

    QMainWindow& m_window;
    ui::WindowFrame& m_frame;
    QList<Shortcut> m_keys;
    bool m_isPresenting = false;
    QPoint m_pointer;
    std::unique_ptr<ui::ScopedFontScale> m_largeFont;
    /// The window state and focus widget to restore on exit.
    Qt::WindowStates m_savedState;
    QPointer<QWidget> m_focus;
};

}  // namespace qs::window
