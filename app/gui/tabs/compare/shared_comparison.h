// The runs and measurements of the Compare tab. They start on first use, and do not depend on the run of the window.
#pragma once

#include <memory>

#include "app/common/speed_settings.h"
#include "app/gui/tabs/compare/comparison_thread.h"

namespace qs::tabs {

struct ComparisonSession {
    enum class RunState {
        Running,
        PausedByUser,      ///< Lasts until the user resumes or starts over, even if the user views history meanwhile.
        PausedForHistory,  ///< The user went back in time while the run was running. "Go to live" resumes it.
    };

    explicit ComparisonSession(const compare::ComparisonPlan& plan) : thread(plan) {}

    bool isPaused() const { return runState != RunState::Running; }

    ComparisonThread thread;
    RunState runState = RunState::Running;
    SpeedSettings speed;  ///< What the user has selected in the speed menu. Its `paused` is not used.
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

    ComparisonPage currentPage = ComparisonPage::Partition;

private:
    std::unique_ptr<ComparisonSession> m_session;
    std::unique_ptr<DeploymentComparison> m_deployments;
};

}  // namespace qs::tabs
