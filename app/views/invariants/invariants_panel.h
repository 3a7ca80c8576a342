// The Invariants panel. It lists violated invariants first, then those that hold. Invariants that have not been tested
// yet are collapsed. A summary line above the list counts all three groups.
#pragma once

#include <QWidget>
#include <map>
#include <vector>

#include "app/model/history/trace_index.h"
#include "engine/trace/record/batch.h"

class QLabel;
class QToolButton;
class QVBoxLayout;

namespace qs::ui {
class StableScrollArea;
}

namespace qs::views {

class InvariantRow;

class InvariantsPanel : public QWidget {
    Q_OBJECT
public:
    explicit InvariantsPanel(QWidget* parent = nullptr);

    /// Shows the invariants and violations in `index`, and keeps them up to date.
    void setTraceIndex(const model::TraceIndex& index);
    void setCheckerStatuses(const std::vector<trace::CheckerStatus>& checks);
    /// Marks each affected invariant as violated and moves its row to the top. The row's button jumps to the first
    /// violation.
    void addViolations(const std::vector<trace::Violation>& violations);
    /// Sets whether the user is viewing history. In that case the summary notes that its counts cover the whole run.
    void setViewingHistory(bool viewingHistory);

signals:
    void jumpToRecordRequested(std::uint64_t record);

private:
    void updateFromIndex();
    /// Positions the row according to its state. Untested invariants come last and are hidden unless their section is
    /// expanded.
    void positionRow(InvariantRow& row);
    InvariantRow* rowOf(const std::string& id);
    void updateSummary();

    QLabel* m_summary;
    ui::StableScrollArea* m_scroll;
    QLabel* m_empty;
    QToolButton* m_untested;  ///< Expands and collapses the untested rows.
    QVBoxLayout* m_column;
    /// The source of the invariants and violations. Null until setTraceIndex() is called.
    const model::TraceIndex* m_index = nullptr;
    std::map<std::string, InvariantRow*> m_rows;
    bool m_viewingHistory = false;
    std::size_t m_violationsRead = 0;  ///< Number of violations already read from the index.
};

}  // namespace qs::views
