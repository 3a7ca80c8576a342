// The actions that copy, paste, export and delete the selected znode or its subtree, along with their dialogs. They
// work for any ensemble: they read through a TreeReader and write through a WriteBatch.
#pragma once

#include <QAction>
#include <QList>
#include <QObject>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "app/gui/views/znodes/actions/write_batch.h"
#include "app/gui/views/znodes/editor/latest_async_result.h"
#include "app/model/znodes/subtree_file.h"
#include "app/model/znodes/tree_reader.h"

namespace qs::views {

class SubtreeActions : public QObject {
    Q_OBJECT
public:
    /// `selectedZnode` returns the state of the current znode, or null. Dialogs are shown on top of `window`.
    SubtreeActions(WriteBatch& batch, model::TreeReader reader, model::EnsembleAccess access,
                   std::function<const tree::Znode*()> selectedZnode, QWidget* window);

    /// `path` is the current znode, or empty if there is none. `all` lists the selected znodes.
    void setSelection(const std::string& path, std::vector<std::string> all);
    /// Disables writes and uses `reason` as the explanation. An empty string enables writes.
    void setReadOnly(const QString& reason);
    /// All actions and separators, in the order of the menus.
    const QList<QAction*>& allActions() const { return m_all; }

    /// Asks the user for a file to export the subtree at `path` to.
    static void chooseExportFile(QWidget* window, const QString& path,
                                 const std::function<void(const QString&)>& onChosen);
    /// Exports the selected subtree to `file`.
    void exportTo(const QString& file);
    /// Reads the subtree at `path`, and deletes it if the user confirms. The user knows it as `shownPath`.
    void deleteSubtree(const std::string& path, const QString& shownPath);
    /// Sets the ACL of all descendants of `path`.
    void applyAclBelow(const std::string& path, const std::string& acl);

signals:
    /// Emitted before a request that creates `path` is sent, so that the znode can be selected when it appears.
    void aboutToCreate(const std::string& path);
    /// Emitted with the contents of a file that the user chose as the selected znode's data.
    void dataImported(const std::string& bytes);
    /// Emitted with a message to show in the status line.
    void statusMessage(const QString& message);

protected:
    QAction* add(const QString& text, const QString& name, const QKeySequence& keys, std::function<void()> onTriggered);
    void addSeparator();
    /// Enables the actions that apply to the selection.
    virtual void refresh();
    void updateWriteAction(QAction* action, bool possible, const QString& tip);
    /// Deletes the subtrees of `tree` at `paths` if the user confirms. The user knows them as `shownPaths`.
    void confirmDeletion(const tree::Tree& tree, const std::vector<std::string>& paths, const QStringList& shownPaths);
    QStringList selectedPaths() const;
    const tree::Znode* znode() const { return m_path.empty() ? nullptr : m_selectedZnode(); }

    WriteBatch& m_batch;
    QWidget* const m_window;
    std::string m_path;
    std::vector<std::string> m_paths;
    QList<QAction*> m_all;

private:
    /// The contents of an export file.
    struct Export {
        QByteArray bytes;
        int znodeCount = 0;
        QStringList unreadable;  ///< See unreadableLines().
        QStringList unchecked;   ///< See uncheckedLines().
    };
    using ExportHandler = std::function<void(const Export&)>;

    /// Reads the subtree behind a progress dialog. Calls `onRead` unless the user cancels or an error is reported.
    void readSubtree(const model::TreeQuery& query, const std::function<void(const tree::Tree&)>& onRead);
    /// Returns true if the batch `title` can start now. Otherwise reports why not.
    bool checkCanStart(const QString& title);
    /// Exports the subtree behind a progress dialog. Calls `onDone` unless the user cancels or an error is reported.
    void serialize(const std::string& path, const ExportHandler& onDone);
    static Result<Export> exportOf(const tree::Tree& tree, const std::string& path, model::EnsembleAccess access);
    /// Calls `onDone` if the export is complete, or if the user accepts that it omits the unreadable znodes.
    void confirmOmissions(const Export& exported, const ExportHandler& onDone);
    void showDifferences(const model::SubtreeImport& subtreeImport);
    void startRecursiveAcl();
    void copyData();
    void writeDataFile();
    void readDataFile();
    void copySubtree();
    void pasteSubtree();
    /// Creates the znodes that are missing at `target`, and reports those that differ.
    void pasteAt(const std::string& target, const std::shared_ptr<const model::SubtreeFile>& subtree);

    const model::TreeReader m_reader;
    const model::EnsembleAccess m_access;
    const std::function<const tree::Znode*()> m_selectedZnode;
    /// A path and the requests that apply its ACL to its descendants.
    LatestAsyncResult<std::pair<std::string, std::vector<command::ClientRequest>>> m_recursiveAcl{
        [this] { startRecursiveAcl(); }};
    QString m_readOnly;
    QList<QAction*> m_readActions;  ///< The actions that only require the znode to exist.
    QAction* m_copyPath = nullptr;
    QAction* m_pasteTree = nullptr;
    QAction* m_fromFile = nullptr;
};

}  // namespace qs::views
