// The invariants in the Rules panel. Violated invariants come first, then the main ones. The others are collapsed. A
// summary line above the rows counts the invariants in each state.
#pragma once

#include <QWidget>
#include <span>
#include <vector>

#include "engine/trace/record/batch.h"

class QLabel;
class QToolButton;
class QVBoxLayout;

namespace qs::views {

class InvariantRow;

class InvariantList : public QWidget {
    Q_OBJECT
public:
    /// What the summary must add to its counts.
    struct Scope {
        bool isViewingHistory = false;  ///< The counts cover the whole run, wherever the cursor is.
        bool isInferred = false;        ///< The checkers use inferred state.
    };

    /// `mainIds` are the IDs of the main invariants, in order. If there are none, no invariant is collapsed.
    explicit InvariantList(std::vector<std::string_view> mainIds);

    /// These two take effect in the next showResults().
    void setScope(Scope scope) { m_scope = scope; }
    void clearViolations();
    /// Shows the statuses, and adds violations that the list has not received yet.
    void showResults(std::span<const trace::CheckerStatus> checks, std::span<const trace::Violation> violations = {});
    /// Returns the names of the violated invariants, in the order of their rows.
    QStringList violatedNames() const;

signals:
    void jumpToRecordRequested(std::uint64_t record);

private:
    InvariantRow& rowOf(std::string_view id);
    /// Returns the position of the row's invariant among the main ones, or their number if it is not one of them.
    std::size_t rankOf(const InvariantRow& row) const;
    void arrangeRows();
    void updateSummary();

    const std::vector<std::string_view> m_mainIds;
    Scope m_scope;
    QLabel* m_summary;
    QToolButton* m_more;  ///< Expands and collapses the other rows.
    QVBoxLayout* m_column;
    std::vector<InvariantRow*> m_rows;  ///< In the order of the checkers.
};

}  // namespace qs::views
