// The znode browser of the Znodes panel. It adds a filter for the children of one znode, multiple selection, and
// navigation between the differences of two replicas.
#pragma once

#include <QDeadlineTimer>
#include <set>
#include <string>
#include <vector>

#include "app/gui/views/znodes/browser/trace_znode_source.h"
#include "app/gui/views/znodes/browser/znode_browser.h"

class QLabel;

namespace qs::views {

class TreePage : public ZnodeBrowser {
    Q_OBJECT
public:
    explicit TreePage(QWidget* parent = nullptr);

    TraceZnodeSource& source() const { return static_cast<TraceZnodeSource&>(m_model->source()); }
    void setTrees(const tree::Tree& tree, const std::optional<tree::Tree>& other);
    /// Removes all rows and shows `message` instead.
    void clear(const QString& message);
    /// Lets the rows extend to the edges of the page.
    void removeFrames();
    /// Adds the actions to the view's context menu, with their shortcuts.
    void addContextActions(const QList<QAction*>& actions);

    /// Returns the path of the current search result if results are shown, or else of the current tree row. Returns an
    /// empty string if there is no current row.
    std::string currentPath() const;
    /// Returns the paths of all selected znodes in row order.
    std::vector<std::string> selectedPaths() const;
    /// Selects the row of `path` and expands its ancestors, closing any filter or search that hides it. Returns false
    /// if the znode does not exist.
    bool goToPath(const std::string& path);
    /// Selects the row of `path` unless the filter hides it. Does not close the filter or the search.
    void selectIfVisible(const std::string& path);
    /// Makes the root the current row without selecting it.
    void makeRootCurrent();
    /// Scrolls to a znode that has changed, or to its closest ancestor if it was deleted or a collapsed row hides it.
    /// Does nothing while the user is browsing the tree.
    void revealChange(std::string_view path);
    void openFilter();
    void goToDifference(bool forward);
    void repaintRows() { m_view->viewport()->update(); }
    void focusTree();
    void clearSelection();

signals:
    void currentPathChanged();
    /// Emitted when the user presses Enter in the tree or double-clicks a row.
    void activated();
    /// Emitted with a message to show in the status line.
    void statusMessage(const QString& message);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void reportSelectionLimit();
    void expandSmallTree();
    void noteBrowsing();
    bool isFiltering() const;
    void applyFilter();
    void showFilterCount();
    void scrollToCurrent();
    void closeFind();
    void focusFirstMatch();
    std::string folder() const;

    QLabel* m_empty;
    std::set<std::string> m_collapsed;  ///< The znodes that the user has collapsed.
    QDeadlineTimer m_standStill;        ///< revealChange() does nothing until this has expired.
    std::string m_folder;               ///< The znode whose children are filtered.
    bool m_keepCurrentVisible = false;  ///< Keep the current row in view while the model loads rows above it.
};

}  // namespace qs::views
