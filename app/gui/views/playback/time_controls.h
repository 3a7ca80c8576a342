// The player of a run, with its one speed control. While the run is playing, the clock updates once per second, or more
// often in slow motion. If an external client is kept waiting because playback is slow, clicking the speed button
// switches to real time. Real processes cannot change their speed, so the button selects whether they are replayed,
// except while the user views history.
#pragma once

#include <QTimer>

#include "app/gui/ui/frame/playback_controls.h"
#include "app/gui/views/playback/playback_controller.h"
#include "app/model/run/view_context.h"

class QMenu;
class QToolButton;

namespace qs::views {

class CaptionController;

class TimeControls : public ui::PlaybackControls {
    Q_OBJECT
public:
    /// Takes ownership of `timeline`.
    TimeControls(const model::ViewContext& context, const PlaybackController& playback,
                 const CaptionController& captions, QWidget* timeline, QWidget* parent = nullptr);

private:
    QMenu* makeReplayMenu(QAction* replayActions);
    /// Returns whether the window shows the present of real processes, or an automatic replay of it.
    bool followsRealProcesses() const;
    QString speedButtonText() const;
    void refreshSpeed();
    void refreshTime();
    void refreshTimeSoon();
    void updateSpeedMenu();

    const model::TraceIndex& m_index;
    const model::ViewState& m_state;
    const model::LiveStatus& m_live;
    QToolButton* m_speedButton;
    QMenu* const m_speedMenu;
    QMenu* const m_replayMenu;
    bool m_showsCatchingUp = false;
    QTimer m_throttleTimer{this};  ///< Runs after each clock update until the next one is due.
    bool m_isClockStale = false;   ///< The time has changed since the last clock update.
};

}  // namespace qs::views
