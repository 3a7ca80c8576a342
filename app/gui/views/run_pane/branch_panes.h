// Shows the current branch of a run, and beside it the run that it is compared with, if any. Side by side, each pane
// has a header with the name of its run, and the caption and the tally at the shared playhead.
#pragma once

#include "app/gui/views/run_pane/run_pane.h"

class QBoxLayout;

namespace qs::views {

class BranchPanes : public QWidget {
    Q_OBJECT
public:
    explicit BranchPanes(const model::ViewContext& context, QWidget* parent = nullptr);

    RunPane& currentPane() const { return *m_currentPane; }
    /// Returns true while a view is still reading a long trace.
    bool isCatchingUp() const;

private:
    void showComparison();
    QWidget* createHeader(const model::ViewContext& context, bool isCurrent);

    const model::ViewContext m_context;
    RunPane* m_currentPane;
    QBoxLayout* m_row;
    QBoxLayout* m_currentColumn;
    /// The widgets that exist only while two branches are shown.
    std::vector<QWidget*> m_comparisonWidgets;
};

}  // namespace qs::views
