// The pane for one system: its name, a short description, its topology view or plots, and its metrics.
#pragma once

#include <QWidget>

#include "app/workspaces/compare/comparison_state.h"

class QLabel;
class QMenu;
class QToolButton;

namespace qs::ui {
class SegmentedControl;
}

namespace qs::workspaces {

class CompareTopologyView;
class DistancePlots;
class MetricTable;

class ComparePane : public QWidget {
    Q_OBJECT
public:
    explicit ComparePane(const compare::SystemPlan& system, QWidget* parent = nullptr);

    QWidget* topologyView() const;
    /// Returns the drop-down menu for selecting a different system.
    QMenu& systemMenu() const;
    void setSystem(const compare::SystemPlan& system);
    /// Shows the system at index `system` in `state`.
    void showComparison(const ComparisonState& state, std::size_t system, bool animate);
    /// Switches between the plots and the topology view.
    void setPlotsVisible(bool on);
    /// Sets the pane's density. `isCompact` reduces the height of the metric rows for small windows. `isBrief` hides
    /// details to enlarge the topology view.
    void setLayoutMode(bool isCompact, bool isBrief);

signals:
    void faultRequested(const QString& command);
    void plotsToggled(bool on);
    /// Emitted when the user wants to open this system in the Explore tab.
    void exploreRequested();

private:
    QToolButton* m_name;
    QLabel* m_description;
    ui::SegmentedControl* m_views;
    CompareTopologyView* m_topologyView;
    DistancePlots* m_plots;
    MetricTable* m_metrics;
};

}  // namespace qs::workspaces
