#include "app/gui/tabs/compare/shared_comparison.h"

#include <QFile>

#include "app/gui/tabs/compare/deployment_comparison.h"
#include "engine/base/check.h"

namespace qs::tabs {

namespace {

/// Returns the built-in comparison that the "During a partition" page opens with.
compare::ComparisonPlan builtInPlan() {
    const QString name = QStringLiteral(":/comparisons/interactive.comparison");
    QFile file(name);
    QS_CHECK(file.open(QIODevice::ReadOnly));
    return compare::parsePlan(file.readAll().toStdString(), name.toStdString()).value();
}

}  // namespace

SharedComparison::SharedComparison() = default;
SharedComparison::~SharedComparison() = default;

ComparisonSession& SharedComparison::session() {
    if (!m_session) m_session = std::make_unique<ComparisonSession>(builtInPlan());
    return *m_session;
}

DeploymentComparison& SharedComparison::deployments() {
    if (!m_deployments) m_deployments = std::make_unique<DeploymentComparison>();
    return *m_deployments;
}

}  // namespace qs::tabs
