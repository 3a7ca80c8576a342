// Carries the trace from the pager, which lives on the backend's thread, to the window, and advances the displayed time
// between two updates.
#pragma once

#include <QElapsedTimer>
#include <QTimer>
#include <deque>

#include "app/backend/api/backend_handle.h"
#include "app/backend/recording_files/history_pager.h"
#include "app/gui/ui/widgets/single_shot_timer.h"
#include "app/gui/window/canvas_clock.h"
#include "app/model/run/live_status.h"
#include "app/model/run/run.h"

namespace qs::window {

class HistoryFeed : public QObject {
    Q_OBJECT
public:
    /// All references must outlive this object, and the backend must have stopped before it is destroyed.
    HistoryFeed(backend::BackendHandle& handle, model::Run& run, model::LiveStatus& live,
                const backend::HistoryPagerOptions& options);

    /// Queues a call of the pager on the backend's thread.
    void callPager(std::function<void(backend::HistoryPager&)> call);
    /// Emits updateReady() for all updates that have arrived.
    void applyPendingUpdates();
    /// Lets the displayed time go back, to the end of another branch.
    void resetClock();
    void stopClock() { m_frameTimer.stop(); }

signals:
    /// The receiver must apply the update to the run before it returns.
    void updateReady(const qs::HistoryUpdate& update);

private:
    qint64 wallUs() const { return m_wall.nsecsElapsed() / 1000; }
    void applyNextUpdate();
    void updateDisplayTime();

    backend::BackendHandle& m_handle;
    const model::Run& m_run;
    model::LiveStatus& m_live;
    backend::HistoryPager m_pager;
    CanvasClock m_clock;
    QElapsedTimer m_wall;
    QTimer m_frameTimer;                     ///< Advances the animation between batches.
    VirtualTime m_newestTime;                ///< The latest time that an update has reached.
    std::deque<HistoryUpdatePtr> m_updates;  ///< Updates that have been received but not applied.
    ui::SingleShotTimer m_nextUpdate{this, &HistoryFeed::applyNextUpdate};
};

}  // namespace qs::window
