// One tab per branch, above the timeline. Selecting a tab switches to its branch, and a double-click renames the
// branch. The bar is hidden while there is only one branch.
#pragma once

#include <QWidget>

#include "app/views/run/branches/branch_actions.h"

class QTabBar;

namespace qs::app {

class BranchBar : public QWidget {
    Q_OBJECT
public:
    BranchBar(BranchState& branches, BranchActions& branchActions, QWidget* parent = nullptr);

private:
    void refresh();

    BranchState& m_branches;
    QTabBar* m_tabs;
};

}  // namespace qs::app
