// A simulated run with the controller of the Write button, as in the window.
#pragma once

#include <QWidget>

#include "app/gui/views/playback/quick_write_controller.h"
#include "tests/support/runs.h"

namespace qs::test {

struct RunWithWriter : SimulatedRun {
    using SimulatedRun::SimulatedRun;

    QWidget window;
    views::QuickWriteController writer{context, window};
};

}  // namespace qs::test
