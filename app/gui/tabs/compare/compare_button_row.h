// The main buttons of a ComparePage: Start over, Partition and Heal. Each acts on all systems.
#pragma once

#include "app/gui/tabs/compare/fault_preset.h"
#include "app/gui/ui/frame/button_row.h"

namespace qs::tabs {

class CompareButtonRow : public ui::ButtonRow {
    Q_OBJECT
public:
    explicit CompareButtonRow(const compare::Workload& load, QWidget* parent = nullptr);

    /// Updates the buttons and the status text. `state` is null while the systems are starting.
    void refresh(const ComparisonState* state);
    /// Returns true if the state that was last passed to refresh() allows fault injection.
    bool canInjectFaults() const;

signals:
    void startRequested();
    void presetRequested(qs::tabs::FaultPreset preset);
    void healRequested();

private:
    QString m_workloadText;
    ui::LargeButton* m_start;
    ui::LargeButton* m_partition;
    ui::LargeButton* m_heal;
};

}  // namespace qs::tabs
