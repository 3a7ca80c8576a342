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
    /// Adds the item that starts a branch, and a submenu of the runs that can be shown side by side.
    void addOptionsTo(QMenu& menu);
    /// Returns the controls that select the current branch and the run beside it. Each is visible only while there is a
    /// second branch or a second run.
    QWidget* createControls();

private:
    QWidget* createBranchButton(QWidget* parent);
    QWidget* createSideBySideControl(QWidget* parent);
    QMenu* createSideBySideMenu(QWidget* parent);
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
