// The menu actions for branches, and the dialogs that they need.
#pragma once

#include <QObject>

#include "app/model/run/view_context.h"

class QAction;
class QMenu;

namespace qs::app {

class BranchActions : public QObject {
    Q_OBJECT
public:
    /// `window` becomes the parent of this object and of its dialogs.
    BranchActions(const ViewContext& context, QWidget& window);

    QAction* forkAction() const { return m_fork; }
    /// Returns the checkable action that shows the closest relative beside the current branch.
    QAction* sideBySideAction() const { return m_sideBySide; }
    void addTo(QMenu& menu);
    /// Adds the actions for one branch.
    void addBranchActionsTo(QMenu& menu, std::size_t branch);
    void promptForName(std::size_t branch);

private:
    void refresh();
    void confirmRemove(std::size_t branch);

    BranchState& m_branches;
    QWidget& m_window;
    QAction* m_fork;
    QAction* m_sideBySide;
};

}  // namespace qs::app
