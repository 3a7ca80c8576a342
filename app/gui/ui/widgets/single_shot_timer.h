// A single-shot timer that is connected to its slot where it is declared.
#pragma once

#include <QTimer>

namespace qs::ui {

class SingleShotTimer : public QTimer {
public:
    template <class Receiver, class Slot>
    SingleShotTimer(Receiver* receiver, Slot slot) {
        setSingleShot(true);
        connect(this, &QTimer::timeout, receiver, slot);
    }

    /// Starts the timer unless it is running, so that a burst of changes causes only one call.
    void startIfIdle(int delayMs) {
        if (!isActive()) start(delayMs);
    }
};

}  // namespace qs::ui
