// The dependencies of a panel or tab. All of them must outlive the view.
#pragma once

#include "app/model/run/live_status.h"
#include "app/model/run/run.h"
#include "app/model/store/command_sink.h"

namespace qs::model {

struct ViewContext {
    Run& run;
    CommandSink& sink;
    LiveStatus& live;
};

}  // namespace qs::model
