// The main buttons of a ComparePage: Start over, Partition, Heal and Save report. Each acts on all systems.
#pragma once

#include "app/ui/frame/button_row.h"
#include "app/workspaces/compare/fault_preset.h"

class QPushButton;

namespace qs::workspaces {

class CompareButtonRow : public ui::ButtonRow {
    Q_OBJECT
public:
    explicit CompareButtonRow(const compare::Workload& load, QWidget* parent = nullptr);

    /// Updates the buttons and the status text. `state` is null while the systems are starting.
    void refresh(const ComparisonState* state);
    /// Returns true if the state that was last passed to refresh() allows fault injection.
    bool canInjectFaults() const;
    /// Turns presenter mode on or off. Presenter mode hides the report buttons to leave more space for the status text.
    void setPresenterMode(bool on);
    /// Shows a button that opens the saved report.
    void setSavedReportPath(const QString& file);

signals:
    void startRequested();
    void presetRequested(qs::workspaces::FaultPreset preset);
    void healRequested();
    void reportRequested();

private:
    QString m_workloadText;
    ui::LargeButton* m_start;
    ui::LargeButton* m_partition;
    ui::LargeButton* m_heal;
    ui::LargeButton* m_report;
    QPushButton* m_open;
    QString m_reportPath;  ///< Path of the last saved report, or empty if none has been saved.
};

}  // namespace qs::workspaces
