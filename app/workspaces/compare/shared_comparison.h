// The application's comparison. It outlives the main window, which is recreated when the language or ensemble changes.
#pragma once

#include <memory>

#include "app/workspaces/compare/comparison_thread.h"

namespace qs::app {

struct ComparisonSession {
    explicit ComparisonSession(const compare::Plan& plan) : thread(plan) {}

    ComparisonThread thread;
    bool hasStarted = false;  ///< The user has clicked Start.
    bool isPaused = false;
    bool resumeWhenLive = false;  ///< Paused only while viewing history.
};

class SharedComparison {
public:
    /// Starts the systems on the first call.
    ComparisonSession& run();

private:
    std::unique_ptr<ComparisonSession> m_run;
};

}  // namespace qs::app
