// Lets time pass for the window. If the manual clock is stopped, the backends keep their threads, but alternate with
// the GUI thread. Their signals then arrive in the same order on every run. Otherwise, real time passes.
//
// Nothing is repainted meanwhile, because painting would take most of the time.
#pragma once

#include <QObject>
#include <chrono>
#include <memory>
#include <vector>

namespace qs::backend {
class SimulatorBackend;
}

namespace qs::walker {

class Lockstep : public QObject {
public:
    /// The simulator's clock discards the real time beyond this.
    static constexpr std::chrono::milliseconds FrameTime{50};

    /// Must be constructed before any backend, and outlive it.
    Lockstep();

    void passFrame();
    /// Publishes the trace so far, and lets the throttled views catch up while the simulator stands still.
    void rest();
    /// Handles the pending events of the GUI thread. No time passes.
    void drain();
    /// Returns the idle backend of the window's run, or null if the nodes are real processes.
    backend::SimulatorBackend* simulator() const;

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    struct Gate;

    void giveTurns();

    std::vector<std::shared_ptr<Gate>> m_gates;  ///< Oldest first. A second run is newer than the one beside it.
    bool m_isBusy = false;                       ///< Whether the last pass of the event loop has done any work.
};

}  // namespace qs::walker
