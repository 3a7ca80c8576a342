// Detects whether the user moved on to something else while a response was pending. If so, the late response must not
// change the selection or the focus.
#pragma once

#include <QWidget>

namespace qs::views {

class InputMonitor : public QObject {
public:
    explicit InputMonitor(const QWidget& panel, QObject* parent = nullptr) : QObject(parent), m_panel(panel) {}

    void startMonitoring();
    /// Returns true if the user has not typed anywhere or clicked in the panel since startMonitoring(). Shortcuts are
    /// ignored, so that the user can resume the run. Returns false before the first startMonitoring().
    bool isUserIdle() const { return m_isIdle; }

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    const QWidget& m_panel;
    bool m_isIdle = false;
};

}  // namespace qs::views
