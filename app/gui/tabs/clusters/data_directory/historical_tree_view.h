// Shows the tree of a data directory after one transaction, with the data, stat and history of the selected znode.
#pragma once

#include <QWidget>

#include "app/cluster/backup/directory_contents.h"
#include "app/gui/views/znodes/editor/latest_async_result.h"

class QLabel;
class QPushButton;
class QTabWidget;

namespace qs::views {
class HistoryModel;
class PathBar;
class StatView;
class TreePage;
class ZnodeEditor;
}  // namespace qs::views

namespace qs::tabs {

class HistoricalTreeView : public QWidget {
    Q_OBJECT
public:
    explicit HistoricalTreeView(cluster::DirectoryContentsPtr contents, QWidget* parent = nullptr);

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
    void showResult();
    void showDetails();

    const cluster::DirectoryContentsPtr m_contents;
    views::LatestAsyncResult<TreeAtZxid> m_result;
    std::string m_path = "/";
    QLabel* m_position;
    views::TreePage* m_tree;
    views::PathBar* m_pathBar;
    QTabWidget* m_details;
    views::ZnodeEditor* m_data;
    views::StatView* m_stat;
    views::HistoryModel* m_history;
    QPushButton* m_export;
};

}  // namespace qs::tabs
