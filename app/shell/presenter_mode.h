// Presenter mode: the open workspace alone, in type that suits the height of the screen. Where it shows the run, single
// keys control that; a presentation remote can send some of them. Everything is as it was when the mode ends.
#pragma once

#include <QList>
#include <QMainWindow>
#include <QPointer>
#include <functional>
#include <memory>

#include "app/ui/style/fonts.h"

namespace qs::app {

class WindowFrame;

class PresenterMode : public QObject {
    Q_OBJECT
public:
    struct Key {
        int key;              ///< a Qt::Key, pressed without modifiers other than Shift
        QString description;  ///< text for the list of keys
        std::function<void()> action;
        bool needsRun = true;    ///< the key does nothing in a workspace that does not show the run
        QString workspace = {};  ///< name of the only workspace in which the key acts; empty: `needsRun` tells
    };

    PresenterMode(QMainWindow& window, WindowFrame& frame);
    ~PresenterMode() override;

    void addKey(const Key& key) { m_keys.append(key); }
    const QList<Key>& keys() const { return m_keys; }
    /// Whether the key acts in the open workspace.
    bool isActive(const Key& key) const;
    bool isOn() const { return m_on; }
    void setOn(bool on);

signals:
    void changed(bool on);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void enter();
    void leave();

    QMainWindow& m_window;
    WindowFrame& m_frame;
    QList<Key> m_keys;
    bool m_on = false;
    std::unique_ptr<ScopedFontScale> m_largeFont;
    /// The state before the mode was entered: window, widget with the keyboard, height of the timeline.
    Qt::WindowStates m_savedState;
    QPointer<QWidget> m_focus;
    int m_lanesHeight = 0;
};

}  // namespace qs::app
