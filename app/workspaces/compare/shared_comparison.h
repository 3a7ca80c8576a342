// The comparison of the program. It outlives the window, which is made anew for another language or ensemble.
#pragma once

#include <memory>

#include "app/workspaces/compare/comparison_thread.h"

namespace qs::app {

struct ComparedRun {
    explicit ComparedRun(const compare::Plan& plan) : thread(plan) {}

    ComparisonThread thread;
    bool hasBegun = false;  ///< the user has pressed Start
    bool isPaused = false;
    bool goesOnLater = false;  ///< time stands only as long as the past is shown
};

class SharedComparison {
public:
    /// The systems start with the first call.
    ComparedRun& run();

private:
    std::unique_ptr<ComparedRun> m_run;
};

}  // namespace qs::app
