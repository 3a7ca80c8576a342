// A window that shows a ZooKeeper data directory read-only: its transactions, and the tree after any of them.
//
// The files do not record roles, messages or commits. A data directory is therefore not a backend of the main window,
// whose views would have to make those up.
#pragma once

#include <QPointer>
#include <QWidget>

#include "app/cluster/backup/directory_contents.h"
#include "app/common/history_extent.h"

class QBoxLayout;
class QLabel;
class QLineEdit;
class QPlainTextEdit;
class QPushButton;
class QTableView;

namespace qs::ui {
class BackgroundTask;
}

namespace qs::tabs {

class HistoricalTreeView;
class TxnListModel;

class DataDirectoryWindow : public QWidget {
    Q_OBJECT
public:
    /// Starts reading the directory. The window deletes itself when it is closed.
    DataDirectoryWindow(const QString& path, const HistoryLimits& limits);

    /// Shows the tree after the last transaction with at most this zxid, reading the files again if necessary.
    void goToZxid(Zxid zxid);

private:
    /// Replaces the contents if `paths` can be read, and then shows `zxid`.
    void load(const QStringList& paths, Zxid zxid);
    void showContents(const cluster::DirectoryContentsPtr& contents);
    QWidget* createTxnList();
    QLayout* createTxnTools(QWidget* parent);
    void showProblems(const QStringList& problems);
    void promptForDirectory();
    void showTxn(std::size_t index);
    void selectShownTxn();

    const std::size_t m_maxBytes;
    QStringList m_paths;
    cluster::DirectoryContentsPtr m_contents;
    QStringList m_contentProblems;
    std::size_t m_txnIndex = 0;
    QPointer<ui::BackgroundTask> m_task;
    QLabel* m_summary;
    QPushButton* m_addDirectory;
    QPlainTextEdit* m_problems;
    QBoxLayout* m_layout;
    // The following are replaced with the contents.
    QWidget* m_body;
    HistoricalTreeView* m_treeView = nullptr;
    TxnListModel* m_txns = nullptr;
    QTableView* m_txnView = nullptr;
    QLineEdit* m_filter = nullptr;
};

}  // namespace qs::tabs
