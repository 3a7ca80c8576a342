// Tree view of the znodes with the ways to find one: a filter on the children of one znode, a search of all, and
// steps from one difference between two replicas to the next.
#pragma once

#include <QWidget>
#include <string>
#include <vector>

#include "app/views/znodes/browser/subtree_search.h"
#include "app/views/znodes/browser/znode_tree_model.h"

class QLabel;
class QStackedWidget;
class QTreeView;

namespace qs::app {

class FindBar;

class TreePage : public QWidget {
    Q_OBJECT
public:
    explicit TreePage(QWidget* parent = nullptr);

    ZnodeTreeModel& model() { return *m_model; }
    const ZnodeTreeModel& model() const { return *m_model; }
    void setTrees(const tree::Tree& tree, const std::optional<tree::Tree>& other);
    /// Removes all rows and shows the sentence `why` in their place.
    void clear(const QString& why);
    /// Adds the actions to the view's context menu, with their shortcuts.
    void addActions(const QList<QAction*>& actions);

    /// Path of the znode that is chosen in the tree or, if it is open, in the list of those that were found; empty:
    /// none.
    std::string path() const;
    /// Paths of all highlighted znodes, in the order of the rows.
    std::vector<std::string> highlighted() const;
    /// The words of the search whose hits are listed, if it looks into the data; else none.
    QStringList soughtInData() const;
    /// Selects the row of `path` and expands the rows above it. Closes a filter or search that hides the row. False:
    /// there is no such znode.
    bool goTo(const std::string& path);
    /// Selects the row of `path`, unless the filter hides it. Filter and search stay open.
    void follow(const std::string& path);
    void openFilter();
    void openSearch();
    void goToDifference(bool forward);
    void focusTree();
    /// Chooses no znode.
    void chooseNone();

signals:
    void pathChanged();
    /// The user has pressed Enter in the tree, or double-clicked a row.
    void activated();
    /// One sentence for the status line.
    void said(const QString& sentence);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void makeView();
    void sayTooMany();
    void makeResults();
    void fitColumns();
    void find();
    void filter(const QString& text);
    void search(const QString& text);
    void showFound();
    void showCurrent();
    void closeFind();
    void leaveFind();
    std::string folder() const;

    ZnodeTreeModel* m_model;
    SubtreeSearch* m_search;
    FindBar* m_find;
    QStackedWidget* m_stack;
    QTreeView* m_view;
    QTreeView* m_results;
    QLabel* m_empty;
    std::string m_folder;         ///< path of the znode whose children are filtered
    bool m_keepsInSight = false;  ///< the view follows the chosen row while the model lists rows above it
};

}  // namespace qs::app
