// The buttons for time: pause, step and pace, and the virtual time that the window shows. Nothing in it changes its
// width. While time runs, its text changes once a second. While a program outside waits for its answer because of a
// slow pace, a click on the pace chooses real time.
#pragma once

#include <QTimer>

#include "app/ui/frame/playback_controls.h"
#include "app/views/playback/playback_controller.h"

class QMenu;
class QToolButton;

namespace qs::app {

class TimeControls : public PlaybackControls {
    Q_OBJECT
public:
    TimeControls(const TraceIndex& index, const LiveStatus& live, const PlaybackController& playback,
                 QWidget* parent = nullptr);

protected:
    void updateSizes() override;

private:
    void refreshSpeed();
    void refreshTime();
    void refreshTimeSoon();
    void offerRealTime(bool offered);

    const TraceIndex& m_index;
    const LiveStatus& m_live;
    QPushButton* m_step;
    QToolButton* m_speedButton;
    QMenu* const m_speedMenu;
    QTimer m_throttleTimer;       ///< runs for a second after each change of the time shown
    bool m_isClockStale = false;  ///< the time has changed since it was shown
};

}  // namespace qs::app
