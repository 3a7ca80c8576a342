#include "app/gui/tabs/compare/deployment_comparison.h"

#include <algorithm>

#include "app/common/async.h"

namespace qs::tabs {

namespace {

bool isMissingRun(const compare::DeploymentResult& result, const compare::Outage& outage) {
    return compare::appliesTo(result.deployment, outage) && !result.find(outage);
}

}  // namespace

int missingRunCount(const compare::DeploymentResult& result) {
    return static_cast<int>(
        std::ranges::count_if(compare::AllOutages, std::bind_front(isMissingRun, std::cref(result))));
}

DeploymentComparison::DeploymentComparison() {
    m_results[0].deployment.voters = {3, 2, 0};
    m_results[1].deployment.voters = {2, 2, 1};
    connect(&m_watcher, &QFutureWatcherBase::finished, this, &DeploymentComparison::finishJob);
    startNextJob();
}

DeploymentComparison::~DeploymentComparison() {
    if (m_job) m_job->isObsolete = true;
}

int DeploymentComparison::finishedRunCount() const {
    return static_cast<int>(m_results[0].outages.size() + m_results[1].outages.size());
}

int DeploymentComparison::totalRunCount() const {
    return finishedRunCount() + missingRunCount(m_results[0]) + missingRunCount(m_results[1]);
}

void DeploymentComparison::setDeployment(std::size_t index, const compare::Deployment& deployment) {
    if (deployment == m_results.at(index).deployment) return;

    m_results[index] = {deployment};
    if (m_job && m_job->index == index) m_job->isObsolete = true;
    resume();
}

void DeploymentComparison::cancel() {
    if (isComplete()) return;

    m_isCanceled = true;
    if (m_job) m_job->isObsolete = true;
    emit changed();
}

void DeploymentComparison::resume() {
    m_isCanceled = false;
    startNextJob();
    emit changed();
}

void DeploymentComparison::startNextJob() {
    if (m_job || m_isCanceled) return;

    for (const compare::Outage& outage : compare::AllOutages) {
        for (std::size_t index = 0; index < m_results.size(); ++index) {
            if (!isMissingRun(m_results[index], outage)) continue;

            m_job = std::make_shared<Job>();
            m_job->index = index;
            m_watcher.setFuture(runAsync([job = m_job, deployment = m_results[index].deployment, outage] {
                job->result = compare::measure(deployment, outage, [&job] { return job->isObsolete.load(); });
                return job->result.has_value();
            }));
            return;
        }
    }
}

void DeploymentComparison::finishJob() {
    const std::shared_ptr<Job> job = std::exchange(m_job, nullptr);
    // A job can become obsolete after its run has ended.
    const bool isCurrent = m_watcher.result() && !job->isObsolete;
    if (isCurrent) m_results[job->index].outages.push_back(std::move(*job->result));

    startNextJob();
    if (isCurrent) emit changed();
}

}  // namespace qs::tabs

#include "moc_deployment_comparison.cpp"
