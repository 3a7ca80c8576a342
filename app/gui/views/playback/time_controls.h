// The Pause, Step and speed buttons, and the virtual clock. All widths are fixed. While the run is playing, the clock
// updates once per second, or more often in slow motion. If an external client is kept waiting because playback is
// slow, clicking the speed button switches to real time. On real processes, the switch for replays takes the
// place of the speed button, except while the user views history.
#pragma once

#include <QTimer>

#include "app/gui/ui/frame/playback_controls.h"
#include "app/gui/views/playback/playback_controller.h"

class QMenu;
class QToolButton;

namespace qs::ui {
class SegmentedControl;
}

namespace qs::views {

class TimeControls : public ui::PlaybackControls {
    Q_OBJECT
public:
    TimeControls(const model::TraceIndex& index, const model::ViewState& state, const model::LiveStatus& live,
                 const PlaybackController& playback, QWidget* parent = nullptr);

protected:
    void updateSizes() override;

private:
    QString speedButtonText() const;
    void refreshSpeed();
    void refreshTime();
    void refreshTimeSoon();
    void offerRealTime(bool offered);

    const model::TraceIndex& m_index;
    const model::ViewState& m_state;
    const model::LiveStatus& m_live;
    QPushButton* m_step;
    QToolButton* m_speedButton;
    QMenu* const m_speedMenu;
    ui::SegmentedControl* m_replaySwitch;
    bool m_showsCatchingUp = false;
    QTimer m_throttleTimer{this};  ///< Runs after each clock update until the next one is due.
    bool m_isClockStale = false;   ///< The time has changed since the last clock update.
};

}  // namespace qs::views
