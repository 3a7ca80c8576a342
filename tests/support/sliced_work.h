// Waits for time-sliced work. A slice is measured in wall time, so on a busy machine even a tiny job can need several.
#pragma once

#include <QCoreApplication>
#include <QEvent>
#include <QTimer>

namespace qs::test {

/// Processes events until no time-sliced work is pending. Such work schedules its next slice with a zero-interval
/// QTimer, which fires in every pass of the event loop. Does not wait for other timers or for other threads.
inline void finishSlicedWork() {
    struct Watcher : QObject {
        bool sliceRan = false;
        bool eventFilter(QObject* receiver, QEvent* event) override {
            const auto* timer = event->type() == QEvent::Timer ? qobject_cast<QTimer*>(receiver) : nullptr;
            sliceRan = sliceRan || (timer && timer->interval() == 0);
            return false;
        }
    } watcher;
    QCoreApplication::instance()->installEventFilter(&watcher);
    do {
        watcher.sliceRan = false;
        QCoreApplication::processEvents();
    } while (watcher.sliceRan);
}

}  // namespace qs::test
