// Controls the application's timers, so that a test does not depend on how much real time passes.
#pragma once

#include <QGuiApplication>
#include <QScopeGuard>
#include <QStyleHints>
#include <QTimer>

namespace qs::test {

/// Returns the timer with this object name among the descendants of `owner`. The timer must exist.
inline QTimer& timerOf(const QObject& owner, const char* name) {
    auto* timer = owner.findChild<QTimer*>(QString::fromLatin1(name));
    if (!timer) qFatal("no timer is named %s", name);
    return *timer;
}

/// Fires the timer as if its interval had passed. Does nothing if the timer is not running.
inline void fireTimer(const QObject& owner, const char* name) {
    QTimer& timer = timerOf(owner, name);
    if (!timer.isActive()) return;

    QTimerEvent event(timer.timerId());
    QCoreApplication::sendEvent(&timer, &event);
}

/// Makes any two clicks a double-click, however slow the machine is. The returned guard restores the interval.
[[nodiscard]] inline auto extendDoubleClickInterval() {
    constexpr int HourMs = 3'600'000;
    QStyleHints* hints = QGuiApplication::styleHints();
    const int previousMs = hints->mouseDoubleClickInterval();
    hints->setMouseDoubleClickInterval(HourMs);
    return qScopeGuard([hints, previousMs] { hints->setMouseDoubleClickInterval(previousMs); });
}

}  // namespace qs::test
