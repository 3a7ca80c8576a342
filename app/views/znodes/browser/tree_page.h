// The znode browser of the Znodes panel. It adds a filter for the children of one znode, multiple selection, and
// navigation between the differences of two replicas.
#pragma once

#include <string>
#include <vector>

#include "app/views/znodes/browser/trace_znode_source.h"
#include "app/views/znodes/browser/znode_browser.h"

class QLabel;

namespace qs::app {

class TreePage : public ZnodeBrowser {
    Q_OBJECT
public:
    explicit TreePage(QWidget* parent = nullptr);

    TraceZnodeSource& source() const { return static_cast<TraceZnodeSource&>(m_model->source()); }
    void setTrees(const tree::Tree& tree, const std::optional<tree::Tree>& other);
    /// Removes all rows and shows the sentence `why` in their place.
    void clear(const QString& message);
    /// Adds the actions to the view's context menu, with their shortcuts.
    void addActions(const QList<QAction*>& actions);

    /// Path of the znode that is chosen in the tree or, if it is open, in the list of those that were found; empty:
    /// none.
    std::string path() const;
    /// Paths of all highlighted znodes, in the order of the rows.
    std::vector<std::string> selectedPaths() const;
    /// Selects the row of `path` and expands the rows above it. Closes a filter or search that hides the row. False:
    /// there is no such znode.
    bool goTo(const std::string& path);
    /// Selects the row of `path`, unless the filter hides it. Filter and search stay open.
    void selectIfVisible(const std::string& path);
    void openFilter();
    void goToDifference(bool forward);
    void focusTree();
    /// Chooses no znode.
    void clearSelection();

signals:
    void pathChanged();
    /// The user has pressed Enter in the tree, or double-clicked a row.
    void activated();
    /// One sentence for the status line.
    void statusMessage(const QString& message);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void reportSelectionLimit();
    void fitColumns();
    void applyFilter();
    void showFilterCount();
    void scrollToCurrent();
    void closeFind();
    void focusFirstMatch();
    std::string folder() const;

    QLabel* m_empty;
    std::string m_folder;               ///< path of the znode whose children are filtered
    bool m_keepCurrentVisible = false;  ///< the view follows the chosen row while the model lists rows above it
};

}  // namespace qs::app
