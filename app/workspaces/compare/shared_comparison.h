// The comparison of the program. It outlives the window, which is made anew for another language or ensemble.
#pragma once

#include <memory>

#include "app/workspaces/compare/comparison_thread.h"

namespace qs::app {

struct ComparisonSession {
    explicit ComparisonSession(const compare::Plan& plan) : thread(plan) {}

    ComparisonThread thread;
    bool hasStarted = false;  ///< the user has pressed Start
    bool isPaused = false;
    bool resumeWhenLive = false;  ///< time stands only as long as the past is shown
};

class SharedComparison {
public:
    /// The systems start with the first call.
    ComparisonSession& run();

private:
    std::unique_ptr<ComparisonSession> m_run;
};

}  // namespace qs::app
