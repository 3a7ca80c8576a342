// Shows which sites still get a service during each outage, and how many acknowledged writes each deployment has lost.
// A cell that has not been measured shows no value.
#pragma once

#include <QTableWidget>
#include <span>

#include "app/gui/ui/style/tone.h"
#include "engine/simulation/compare/deployment_text.h"

namespace qs::tabs {

class OutageTable : public QTableWidget {
    Q_OBJECT
public:
    explicit OutageTable(QWidget* parent = nullptr);

    /// Shows one column for each deployment and service. `results` must stay valid until the next call.
    void showResults(std::span<const compare::DeploymentResult> results, const std::vector<compare::Service>& services);

    QSize minimumSizeHint() const override;
    QSize sizeHint() const override { return minimumSizeHint(); }

signals:
    /// The user wants to see the run behind a cell. `deployment` is an index into the results.
    void runRequested(std::size_t deployment, const qs::compare::OutageResult& result);

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    void fill();
    void fillColumn(int column);
    void setCell(int row, int column, const QString& text, std::optional<ui::Tone> tone = {});
    /// Returns an index into m_results. Requires: `column` is not the first one, which has the titles.
    std::size_t deploymentOf(int column) const;
    /// Returns the run behind a cell, or null if there is none.
    const compare::OutageResult* runOf(int row, int column) const;
    void requestRun(int row, int column);

    std::span<const compare::DeploymentResult> m_results;
    std::vector<compare::Service> m_services;
};

}  // namespace qs::tabs
