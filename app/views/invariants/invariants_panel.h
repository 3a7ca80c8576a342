// Panel with one lamp per checked safety property: first those that are violated, then those that hold. Those that had
// nothing to judge yet are folded. The line above the lamps counts all three.
#pragma once

#include <QWidget>
#include <map>
#include <vector>

#include "app/model/history/trace_index.h"
#include "app/ui/style/theme.h"
#include "engine/trace/record/batch.h"

class QLabel;
class QToolButton;
class QVBoxLayout;

namespace qs::app {

class InvariantRow;
class StableScrollArea;

class InvariantsPanel : public QWidget {
    Q_OBJECT
public:
    explicit InvariantsPanel(QWidget* parent = nullptr);

    /// Shows the checks and findings of the index from now on, those so far included.
    void setTraceIndex(const TraceIndex& index);
    void setChecks(const std::vector<trace::CheckerStatus>& checks);
    /// Marks each check that has a finding as violated, and moves it to the top. The button of a check goes to the
    /// record of its first finding.
    void addViolations(const std::vector<trace::Violation>& violations);
    void setTheme(const Theme& theme);
    /// `past`: the window shows the past. The counts are still those of the whole run, and say so.
    void setViewingHistory(bool viewingHistory);

signals:
    void jumpRequested(std::uint64_t record);

protected:
    void showEvent(QShowEvent* event) override;

private:
    void updateFromIndex();
    /// Places the row by its state: what is not tested yet stands last, and is hidden unless the user wants to see it.
    void positionRow(InvariantRow& row);
    InvariantRow* rowOf(const std::string& id);
    void updateSummary();

    QLabel* m_summary;
    StableScrollArea* m_scroll;
    QLabel* m_empty;
    QToolButton* m_untested;  ///< shows and hides the rows below it
    QVBoxLayout* m_column;
    const TraceIndex* m_index = nullptr;  ///< set by setTraceIndex()
    std::map<std::string, InvariantRow*> m_rows;
    Theme m_theme = lightTheme();
    bool m_viewingHistory = false;
    std::size_t m_violationsRead = 0;  ///< number of findings taken from the index
};

}  // namespace qs::app
