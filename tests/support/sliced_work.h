// Waits for time-sliced work. A slice is measured in wall time, so on a busy machine even a tiny job can need several.
#pragma once

#include <QCoreApplication>
#include <QEvent>
#include <QList>
#include <QTimer>

namespace qs::test {

/// Processes events until no time-sliced work is pending. Such work schedules its next slice with a zero-interval
/// QTimer, which fires in every pass of the event loop. Does not wait for other timers or for other threads.
/// Also continues for as long as each pass delivers an event of one of the `followUps` types.
inline void finishSlicedWork(const QList<QEvent::Type>& followUps = {}) {
    struct Watcher : QObject {
        QList<QEvent::Type> types;
        bool isBusy = false;
        bool eventFilter(QObject* receiver, QEvent* event) override {
            const auto* timer = event->type() == QEvent::Timer ? qobject_cast<QTimer*>(receiver) : nullptr;
            isBusy = isBusy || (timer && timer->interval() == 0) || types.contains(event->type());
            return false;
        }
    } watcher;
    watcher.types = followUps;
    QCoreApplication::instance()->installEventFilter(&watcher);
    do {
        watcher.isBusy = false;
        QCoreApplication::processEvents();
    } while (watcher.isBusy);
}

/// Processes events until time-sliced work is done and all widgets have their final sizes.
inline void finishLayout() {
    finishSlicedWork({QEvent::LayoutRequest, QEvent::Resize});
}

/// Like finishLayout(), and also waits for pending repaints. Requires: no animation is running.
inline void finishPainting() {
    finishSlicedWork({QEvent::LayoutRequest, QEvent::Resize, QEvent::WindowActivate, QEvent::Paint});
}

}  // namespace qs::test
