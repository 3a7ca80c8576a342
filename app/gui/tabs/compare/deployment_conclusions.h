// The conclusions of a comparison of deployments. The first line says which failures each deployment survives.
#pragma once

#include <QWidget>
#include <span>

#include "engine/simulation/compare/outage.h"

class QLabel;

namespace qs::tabs {

class DeploymentConclusions : public QWidget {
public:
    explicit DeploymentConclusions(QWidget* parent = nullptr);

    /// Requires: all results are complete.
    void showResults(std::span<const compare::DeploymentResult> results);
    /// Shows a text instead of the conclusions.
    void showStatus(const QString& text);

private:
    QLabel* m_headline;
    QLabel* m_details;
};

}  // namespace qs::tabs
