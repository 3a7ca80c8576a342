// Everything that a panel or a workspace needs to know of its surroundings. Requires: all of it outlives the view.
#pragma once

#include "app/model/run/live_status.h"
#include "app/model/run/run.h"
#include "app/model/store/command_sink.h"

namespace qs::app {

struct Context {
    Run& run;
    CommandSink& sink;
    LiveStatus& live;
};

}  // namespace qs::app
