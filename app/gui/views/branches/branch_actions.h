// The menu actions for branches, and the dialogs that they need.
#pragma once

#include <QObject>

#include "app/model/run/view_context.h"

class QAction;
class QMenu;

namespace qs::views {

class BranchActions : public QObject {
    Q_OBJECT
public:
    /// `window` becomes the parent of this object and of its dialogs.
    BranchActions(const model::ViewContext& context, QWidget& window);

    /// Adds the actions that have shortcuts.
    void addTo(QMenu& menu);
    /// Returns a button that names the current branch, with a menu of all branches.
    QWidget* createButton();
    /// Returns a chooser of the run to show side by side, with a button that closes that run.
    QWidget* createSideBySideControl();

private:
    void refresh();
    void fillMenu(QMenu& menu);
    void fillSideBySideMenu(QMenu& menu, QMenu& variants);
    void promptForName(std::size_t branch);
    void confirmRemove(std::size_t branch);

    model::BranchState& m_branches;
    model::ViewState& m_state;
    QWidget& m_window;
    QAction* m_fork;
    QAction* m_sideBySide;
};

}  // namespace qs::views
