#include "app/workspaces/compare/shared_comparison.h"

#include <QFile>

#include "engine/base/check.h"

namespace qs::app {

namespace {

/// The comparison with which the workspace opens. It is part of the program.
compare::Plan builtInPlan() {
    const QString name = QStringLiteral(":/comparisons/by_hand.comparison");
    QFile file(name);
    QS_CHECK(file.open(QIODevice::ReadOnly));
    return compare::parsePlan(file.readAll().toStdString(), name.toStdString()).value();
}

}  // namespace

ComparisonSession& SharedComparison::run() {
    if (!m_run) m_run = std::make_unique<ComparisonSession>(builtInPlan());
    return *m_run;
}

}  // namespace qs::app
