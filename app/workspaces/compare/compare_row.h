// The large buttons of a comparison: start, cut, heal, save a report. What they do, they do to all systems.
#pragma once

#include "app/ui/frame/button_row.h"
#include "app/workspaces/compare/preset.h"

class QPushButton;

namespace qs::app {

class CompareRow : public ButtonRow {
    Q_OBJECT
public:
    explicit CompareRow(const compare::Workload& load, QWidget* parent = nullptr);

    /// `moment`: null while the systems start. `hasBegun`: the user has pressed Start.
    void refresh(const ComparisonState* state, bool hasBegun);
    /// Whether a fault can be made at the moment of the last refresh().
    bool takesFaults() const;
    /// `on`: the buttons for the report give their room to the words.
    void setOnStage(bool on);
    /// Offers a button that opens this file.
    void setSavedReport(const QString& file);

signals:
    void startRequested();
    void presetRequested(qs::app::Preset preset);
    void healRequested();
    void reportRequested();

private:
    QString m_load;  ///< words on the requests
    LargeButton* m_start;
    LargeButton* m_cut;
    LargeButton* m_heal;
    LargeButton* m_report;
    QPushButton* m_open;
    QString m_saved;  ///< file of the last report; empty: none was saved
};

}  // namespace qs::app
