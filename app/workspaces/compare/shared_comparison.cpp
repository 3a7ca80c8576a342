#include "app/workspaces/compare/shared_comparison.h"

#include <QFile>

#include "engine/base/check.h"

namespace qs::workspaces {

namespace {

/// Returns the built-in comparison that the tab opens with.
compare::ComparisonPlan builtInPlan() {
    const QString name = QStringLiteral(":/comparisons/interactive.comparison");
    QFile file(name);
    QS_CHECK(file.open(QIODevice::ReadOnly));
    return compare::parsePlan(file.readAll().toStdString(), name.toStdString()).value();
}

}  // namespace

ComparisonSession& SharedComparison::session() {
    if (!m_run) m_run = std::make_unique<ComparisonSession>(builtInPlan());
    return *m_run;
}

}  // namespace qs::workspaces
