// The large buttons of a comparison: start, cut, heal, save a report. What they do, they do to all systems.
#pragma once

#include "app/ui/frame/button_row.h"
#include "app/workspaces/compare/fault_preset.h"

class QPushButton;

namespace qs::app {

class CompareButtonRow : public ButtonRow {
    Q_OBJECT
public:
    explicit CompareButtonRow(const compare::Workload& load, QWidget* parent = nullptr);

    /// `moment`: null while the systems start. `hasStarted`: the user has pressed Start.
    void refresh(const ComparisonState* state, bool hasStarted);
    /// Whether a fault can be made at the moment of the last refresh().
    bool canInjectFaults() const;
    /// `on`: the buttons for the report give their room to the words.
    void setPresenterMode(bool on);
    /// Offers a button that opens this file.
    void setSavedReport(const QString& file);

signals:
    void startRequested();
    void presetRequested(qs::app::FaultPreset preset);
    void healRequested();
    void reportRequested();

private:
    QString m_workloadText;  ///< words on the requests
    LargeButton* m_start;
    LargeButton* m_partition;
    LargeButton* m_heal;
    LargeButton* m_report;
    QPushButton* m_open;
    QString m_reportPath;  ///< file of the last report; empty: none was saved
};

}  // namespace qs::app
