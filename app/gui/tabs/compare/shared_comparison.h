// Holds the state of the Compare tab for the whole application. It outlives the main window, which is recreated when
// the language or ensemble changes.
#pragma once

#include <memory>

#include "app/gui/tabs/compare/comparison_thread.h"

namespace qs::tabs {

struct ComparisonSession {
    explicit ComparisonSession(const compare::ComparisonPlan& plan) : thread(plan) {}

    ComparisonThread thread;
    bool isPaused = false;
    /// True if the run was paused only to view history. Clicking "Go to live" then resumes the run.
    bool isPausedForHistory = false;
};

class DeploymentComparison;

/// The pages of the Compare tab, from left to right.
enum class ComparisonPage { Partition, Deployments };

class SharedComparison {
public:
    SharedComparison();
    ~SharedComparison();

    /// Returns the comparison session. The first call creates the session and starts the systems.
    ComparisonSession& session();
    /// Returns the comparison of deployments. The first call starts to measure them.
    DeploymentComparison& deployments();

    ComparisonPage currentPage = ComparisonPage::Deployments;

private:
    std::unique_ptr<ComparisonSession> m_session;
    std::unique_ptr<DeploymentComparison> m_deployments;
};

}  // namespace qs::tabs
