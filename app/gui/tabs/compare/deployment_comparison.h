// Two deployments and their results. It measures one outage at a time in the thread pool, so that other tasks get their
// turn in the browser, where the pool has a single thread.
#pragma once

#include <QFutureWatcher>
#include <atomic>
#include <memory>
#include <span>

#include "engine/simulation/compare/outage.h"

namespace qs::tabs {

/// Returns the number of outages that apply to the deployment, but have no result yet.
int missingRunCount(const compare::DeploymentResult& result);

class DeploymentComparison : public QObject {
    Q_OBJECT
public:
    /// Starts to measure five voters in two sites, and five voters in three sites.
    DeploymentComparison();
    /// Cancels the current run without waiting for it.
    ~DeploymentComparison() override;

    /// Returns both deployments, each with the results that have been measured for it so far.
    std::span<const compare::DeploymentResult> results() const { return m_results; }
    int finishedRunCount() const;
    int totalRunCount() const;
    bool isComplete() const { return finishedRunCount() == totalRunCount(); }
    bool isCanceled() const { return m_isCanceled; }

    /// Replaces a deployment, discards its results and measures it. Requires: `deployment` has no problem().
    void setDeployment(std::size_t index, const compare::Deployment& deployment);
    /// Stops measuring, and keeps the results so far.
    void cancel();
    /// Measures the outages that have no result.
    void resume();

signals:
    void changed();

private:
    /// The measurement of one outage, which is shared with the thread that runs it.
    struct Job {
        std::size_t index = 0;  ///< An index into m_results.
        std::atomic<bool> isObsolete = false;
        std::optional<compare::OutageResult> result;
    };

    void startNextJob();
    void finishJob();

    std::array<compare::DeploymentResult, 2> m_results;
    bool m_isCanceled = false;
    std::shared_ptr<Job> m_job;  ///< Null unless m_watcher is waiting for it.
    QFutureWatcher<bool> m_watcher;
};

}  // namespace qs::tabs
