// The actions on the selected znode for menus, the context menu and shortcuts, along with their dialogs. All writes go
// through the GUI's client, one batch at a time.
#pragma once

#include <QAction>
#include <QList>
#include <QMenu>
#include <QObject>
#include <functional>
#include <string>
#include <vector>

#include "app/model/clients/gui_client.h"
#include "app/views/znodes/actions/pending_dialog_tracker.h"
#include "app/views/znodes/actions/subtree_file.h"
#include "app/views/znodes/actions/write_batch.h"
#include "app/views/znodes/editor/latest_async_result.h"
#include "engine/zookeeper/tree/tree.h"

namespace qs::app {

class AclDialog;

class ZnodeActions : public QObject {
    Q_OBJECT
public:
    /// `tree` returns the currently displayed tree. Dialogs are shown on top of `window`.
    ZnodeActions(GuiClient& client, const RequestTracker& requests, WriteBatch& batch,
                 std::function<const tree::Tree&()> tree, QWidget* window);

    /// `path` is the current znode, or empty if there is none. `all` lists the selected znodes, which can be deleted
    /// together.
    void setSelection(const std::string& path, std::vector<std::string> all);
    void setSaveEnabled(bool savable);
    /// Returns the create and ACL dialogs that are waiting for a response or for the user.
    PendingDialogTracker& pendingDialogs() { return m_dialogs; }
    /// Takes over the dialogs and signed-in identities of an instance that is about to be deleted.
    void takeStateFrom(ZnodeActions& other);
    /// Disables writes and uses `reason` as the explanation. An empty string enables writes.
    void setReadOnly(const QString& reason);

    QAction* createAction() const { return m_create; }
    /// All actions and separators, in the order of the menus.
    const QList<QAction*>& allActions() const { return m_all; }

    /// Exports the selected subtree to `file`.
    void exportTo(const QString& file);
    /// Reads exported znodes from `file` and, once the user confirms, writes them to the ensemble.
    void importFrom(const QString& file);

signals:
    void saveRequested();
    void watchRequested(tree::WatchKind kind);
    void unwatchRequested();
    void historyRequested();
    void goToPathRequested();
    void searchRequested();
    void comparisonRequested();
    /// Emitted before a request that creates `path` is sent, so that the znode can be selected when it appears.
    void aboutToCreate(const std::string& path);
    /// Emitted after the subtree at `from` has been moved to `to`.
    void subtreeMoved(const std::string& from, const std::string& to);
    /// Emitted with the contents of a file that the user chose as the selected znode's data.
    void dataImported(const std::string& bytes);
    /// Emitted with a message to show in the status line.
    void statusMessage(const QString& message);

private:
    QAction* add(const QString& text, const QString& name, const QKeySequence& keys, std::function<void()> f);
    void addSeparator();
    void makeActions();
    void makeWatchMenu();
    const tree::Znode* znode() const;
    bool hasSelection() const { return !m_path.empty(); }
    bool canDelete() const;
    QStringList selectedPaths() const;
    void refresh();
    void updateWriteAction(QAction* action, bool possible, const QString& tip);

    void createChild();
    void deleteSelected();
    void duplicate();
    void move();
    void editAcl();
    void connectAuthSignals(const AclDialog& dialog);
    void send(const RequestDialog& dialog);
    void finishAcl(const RequestDialog& dialog);
    void applyRecursiveAcl();
    void copyData();
    void writeDataFile();
    void readDataFile();
    void copySubtree();
    void pasteSubtree();
    void importInto(const std::string& target, SubtreeFile subtree);
    void promptExport();
    void promptImport();

    QStringList identities() const;

    GuiClient& m_client;
    const RequestTracker& m_requests;
    WriteBatch& m_batch;
    std::function<const tree::Tree&()> m_tree;
    QWidget* m_window;
    PendingDialogTracker m_dialogs;
    /// A path and the requests that apply its ACL to its descendants.
    LatestAsyncResult<std::pair<std::string, std::vector<command::ClientRequest>>> m_recursiveAcl{
        [this] { applyRecursiveAcl(); }};
    /// The identities of the client named by m_signedIn, as maintained by addIdentity().
    QStringList m_identities;
    /// The name of the GUI client that signed in. The identities in m_identities are valid only for that client's
    /// session.
    std::string m_signedIn;
    std::string m_path;
    std::vector<std::string> m_paths;
    bool m_savable = false;
    QString m_readOnly;
    QList<QAction*> m_all;
    QList<QAction*> m_readActions;  ///< The actions that only require the znode to exist.
    QMenu m_watchMenu;
    QAction* m_create = nullptr;
    QAction* m_save = nullptr;
    QAction* m_copyPath = nullptr;
    QAction* m_duplicate = nullptr;
    QAction* m_move = nullptr;
    QAction* m_pasteTree = nullptr;
    QAction* m_fromFile = nullptr;
    QAction* m_import = nullptr;
    QAction* m_acl = nullptr;
    QAction* m_history = nullptr;
    QAction* m_delete = nullptr;
};

}  // namespace qs::app
