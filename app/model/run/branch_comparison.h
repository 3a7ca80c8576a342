// A second branch that is shown beside the current one. Its cursor follows the position that the current branch
// displays, and its trace is searched for the first difference. The owner supplies that trace.
#pragma once

#include "app/model/run/view_context.h"

namespace qs::app {

class BranchComparison : public QObject {
    Q_OBJECT
public:
    struct Difference {
        Cursor position;  ///< A position in the current branch.
        QString text;     ///< A sentence that says what each branch does there, or empty if that is unknown.
    };

    /// `currentRun` and `currentStatus` belong to the current branch, and must outlive this object.
    BranchComparison(const Run& currentRun, LiveStatus& currentStatus, std::size_t branch);

    std::size_t branch() const { return m_branch; }
    /// Returns the context for the views of the other branch. Its sink accepts no commands.
    ViewContext context() { return {m_run, m_sink, m_status}; }
    /// Returns nullopt while the branches are identical up to the end of the current one.
    const std::optional<Difference>& firstDifference() const { return m_difference; }
    /// Returns the time and the description of the first difference, or says that there is none.
    QString summary() const;

signals:
    void differenceChanged();

private:
    void followCursor();
    void followViewOptions();
    void findDifference();
    std::optional<Difference> describeDifference(std::uint64_t seq) const;

    const Run& m_current;
    const LiveStatus& m_currentStatus;
    const std::size_t m_branch;
    Run m_run;
    LiveStatus m_status;
    ReadOnlySink m_sink;
    std::uint64_t m_equalUpTo = 0;  ///< The traces are known to be equal up to this record.
    std::optional<Difference> m_difference;
};

}  // namespace qs::app
