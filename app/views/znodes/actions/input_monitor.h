// Tells whether the user has gone on to something else while an answer was awaited. A late answer must then move
// neither the selection nor the keyboard.
#pragma once

#include <QWidget>

namespace qs::app {

class InputMonitor : public QObject {
public:
    explicit InputMonitor(const QWidget& panel, QObject* parent = nullptr) : QObject(parent), m_panel(panel) {}

    void begin();
    /// Whether since begin() no key was typed anywhere, and nothing was clicked in the panel. Shortcuts do not count,
    /// so that the user can let time go on. False before the first begin().
    bool isIdle() const { return m_isIdle; }

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    const QWidget& m_panel;
    bool m_isIdle = false;
};

}  // namespace qs::app
