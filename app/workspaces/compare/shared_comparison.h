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
    bool resumeOnGoLive = false;  ///< True if the run was paused only to view history, so Go to live resumes it.
};

class SharedComparison {
public:
    /// Starts the systems on the first call.
    ComparisonSession& session();

private:
    std::unique_ptr<ComparisonSession> m_run;
};

}  // namespace qs::app
