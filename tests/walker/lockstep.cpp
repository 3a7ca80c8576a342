#include "tests/walker/lockstep.h"

#include <QCoreApplication>
#include <QEventLoop>
#include <QThread>
#include <QThreadPool>
#include <QTimer>
#include <condition_variable>
#include <mutex>

#include "app/backend/simulator/simulator_backend.h"
#include "tests/walker/manual_clock.h"

namespace qs::walker {

using namespace std::chrono_literals;

/// Holds the thread of a backend between its turns.
struct Lockstep::Gate {
    /// Runs on the backend's thread until its handle stops it.
    void serveTurns() {
        manual_clock::chargeReadingsOfThisThread();
        std::unique_lock lock(mutex);
        while (!QThread::currentThread()->isInterruptionRequested()) {
            // An interruption wakes nobody, so the wait needs a timeout on a clock that runs.
            if (!changed.wait_until(lock, std::chrono::system_clock::now() + 5ms, [this] { return hasTurn; })) continue;

            QCoreApplication::processEvents();
            hasTurn = false;
            changed.notify_all();
        }
        isStopped = true;
    }

    void giveTurn() {
        std::unique_lock lock(mutex);
        hasTurn = true;
        changed.notify_all();
        changed.wait(lock, [this] { return !hasTurn; });
    }

    backend::SimulatorBackend* backend = nullptr;
    std::mutex mutex;
    std::condition_variable changed;
    bool hasTurn = false;
    std::atomic<bool> isStopped = false;  ///< Changes only while the GUI thread waits for the backend to stop.
};

Lockstep::Lockstep() {
    QCoreApplication::instance()->installEventFilter(this);
}

bool Lockstep::eventFilter(QObject* watched, QEvent* event) {
    const QEvent::Type type = event->type();
    if (type == QEvent::UpdateRequest) return true;
    if (type == QEvent::MetaCall || type == QEvent::Timer || type == QEvent::LayoutRequest) m_isBusy = true;
    if (type != QEvent::ThreadChange || !manual_clock::isStopped()) return false;

    // The backend is about to move to its thread, where this will be its first work.
    if (auto* backend = qobject_cast<backend::SimulatorBackend*>(watched)) {
        const auto gate = std::make_shared<Gate>();
        gate->backend = backend;
        backend->post([gate] { gate->serveTurns(); });
        m_gates.push_back(gate);
    }
    return false;
}

backend::SimulatorBackend* Lockstep::simulator() const {
    for (const std::shared_ptr<Gate>& gate : m_gates)
        if (!gate->isStopped) return gate->backend;
    return nullptr;
}

void Lockstep::drain() {
    constexpr int MaxPasses = 100;  // Sliced work may go on for as long as the run does.
    m_isBusy = true;
    for (int pass = 0; m_isBusy && pass < MaxPasses; ++pass) {
        m_isBusy = false;
        if (manual_clock::isStopped()) QThreadPool::globalInstance()->waitForDone();
        QCoreApplication::processEvents();
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    }
}

void Lockstep::giveTurns() {
    std::erase_if(m_gates, [](const std::shared_ptr<Gate>& gate) { return gate->isStopped.load(); });
    for (const std::shared_ptr<Gate>& gate : m_gates)
        gate->giveTurn();
}

void Lockstep::passFrame() {
    if (manual_clock::isStopped()) {
        manual_clock::advance(FrameTime);
        giveTurns();
    } else {
        QEventLoop loop;
        QTimer::singleShot(FrameTime, &loop, &QEventLoop::quit);
        loop.exec();
    }
    drain();
}

void Lockstep::rest() {
    // In all, this is longer than a double-click, and than the interval of any view.
    constexpr int Intervals = 2;
    constexpr auto Interval = 500ms;

    if (!manual_clock::isStopped()) {
        for (auto passed = 0ms; passed < Intervals * Interval; passed += FrameTime)
            passFrame();
        return;
    }

    // The window's calls run first, and the second turn has no time in which the simulator could advance.
    giveTurns();
    if (backend::SimulatorBackend* backend = simulator()) backend->post([backend] { backend->reportStatus(); });
    giveTurns();
    drain();
    for (int i = 0; i < Intervals; ++i) {
        manual_clock::advance(Interval);
        drain();
    }
}

}  // namespace qs::walker
