// Shows the tree of a data directory after one transaction, with the data, stat and history of the selected znode.
#pragma once

#include <QWidget>

#include "app/cluster/backup/directory_contents.h"
#include "app/views/znodes/editor/latest_async_result.h"

class QLabel;
class QPushButton;
class QTabWidget;

namespace qs::app {

class HistoryModel;
class PathBar;
class StatView;
class TreePage;
class ZnodeEditor;

class HistoricalTreeView : public QWidget {
    Q_OBJECT
public:
    explicit HistoricalTreeView(DirectoryContentsPtr contents, QWidget* parent = nullptr);

    /// Computes the tree after DirectoryHistory::txns[index] in the background, and then shows it.
    void showTreeAfter(std::size_t index);
    /// Selects a znode. Its history is shown even if it does not exist in this tree.
    void selectPath(const std::string& path);
    const std::string& selectedPath() const { return m_path; }
    /// Saves the selected znode and its descendants, as they are in the shown tree. See subtree_file.md.
    void exportTo(const QString& file);

signals:
    void zxidActivated(qs::Zxid zxid);
    void sessionActivated(qs::SessionId session);

private:
    struct TreeAtZxid {
        Zxid zxid;
        std::optional<storage::HistoricalTree> state;
    };

    QWidget* createHistoryPage();
    void promptForExport();
    void showResult();
    void showDetails();

    const DirectoryContentsPtr m_contents;
    LatestAsyncResult<TreeAtZxid> m_result;
    std::string m_path = "/";
    QLabel* m_position;
    TreePage* m_tree;
    PathBar* m_pathBar;
    QTabWidget* m_details;
    ZnodeEditor* m_data;
    StatView* m_stat;
    HistoryModel* m_history;
    QPushButton* m_export;
};

}  // namespace qs::app
