// The pane of one system: its name, how it works, its picture or its plots, and its meters.
#pragma once

#include <QWidget>

#include "app/workspaces/compare/comparison_state.h"

class QLabel;
class QMenu;
class QPushButton;
class QToolButton;

namespace qs::app {

class CompareTopologyView;
class DistancePlots;
class MetricTable;

class ComparePane : public QWidget {
    Q_OBJECT
public:
    explicit ComparePane(const compare::SystemPlan& system, QWidget* parent = nullptr);

    QWidget* topologyView() const;
    /// The menu below the name, for other systems.
    QMenu& systemMenu() const;
    void setSystem(const compare::SystemPlan& system);
    /// Shows the system of that number.
    void showComparison(const ComparisonState& state, std::size_t system, bool animate);
    /// `on`: the plots stand in the place of the picture.
    void showPlots(bool on);
    /// `isCompact`: the window is low, and the rows of the meters with it. `isBrief`: notes and side matter give their
    /// room to the picture.
    void setLayoutMode(bool isCompact, bool isBrief);

signals:
    void faultRequested(const QString& command);
    void plotsRequested(bool on);
    /// The user wants the system in Explore.
    void exploreRequested();

private:
    QPushButton* makeButton(const QString& name, const QString& text, const QString& tip);

    QToolButton* m_name;
    QLabel* m_description;
    QPushButton* m_plotsButton;
    QPushButton* m_explore;
    CompareTopologyView* m_topologyView;
    DistancePlots* m_plots;
    MetricTable* m_metrics;
};

}  // namespace qs::app
