// Holds the running comparison for the whole application. It outlives the main window, which is recreated when the
// language or ensemble changes.
#pragma once

#include <memory>

#include "app/workspaces/compare/comparison_thread.h"

namespace qs::workspaces {

struct ComparisonSession {
    explicit ComparisonSession(const compare::ComparisonPlan& plan) : thread(plan) {}

    ComparisonThread thread;
    bool isPaused = false;
    /// True if the run was paused only to view history. Clicking "Go to live" then resumes the run.
    bool isPausedForHistory = false;
};

class SharedComparison {
public:
    /// Returns the comparison session. The first call creates the session and starts the systems.
    ComparisonSession& session();

private:
    std::unique_ptr<ComparisonSession> m_run;
};

}  // namespace qs::workspaces
