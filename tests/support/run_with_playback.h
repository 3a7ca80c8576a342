// A simulated run with a playback controller, as in the window.
#pragma once

#include <QWidget>

#include "app/gui/views/playback/playback_controller.h"
#include "tests/support/runs.h"

namespace qs::test {

struct RunWithPlayback : SimulatedRun {
    using SimulatedRun::SimulatedRun;

    QWidget window;
    views::PlaybackController playback{index, viewState, live, window};
};

}  // namespace qs::test
