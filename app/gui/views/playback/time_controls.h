// The player of a run. While the run is playing, the clock updates once per second, or more often in slow motion.
#pragma once

#include <QTimer>

#include "app/gui/ui/frame/playback_controls.h"
#include "app/gui/views/playback/playback_controller.h"
#include "app/model/run/view_context.h"

namespace qs::views {

class CaptionController;

class TimeControls : public ui::PlaybackControls {
    Q_OBJECT
public:
    /// Takes ownership of `timeline`.
    TimeControls(const model::ViewContext& context, const PlaybackController& playback,
                 const CaptionController& captions, QWidget* timeline, QWidget* parent = nullptr);

private:
    void refreshSpeed();
    void refreshTime();
    void refreshTimeSoon();

    const model::TraceIndex& m_index;
    const model::ViewState& m_state;
    const model::LiveStatus& m_live;
    QTimer m_throttleTimer{this};  ///< Runs after each clock update until the next one is due.
    bool m_isClockStale = false;   ///< The time has changed since the last clock update.
};

}  // namespace qs::views
