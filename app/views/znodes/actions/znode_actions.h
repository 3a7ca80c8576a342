// Actions on the chosen znode for menus, context menu and shortcuts, with their dialogs. All writes go through the
// window's client, one series at a time.
#pragma once

#include <QAction>
#include <QList>
#include <QMenu>
#include <QObject>
#include <functional>
#include <string>
#include <vector>

#include "app/model/clients/gui_client.h"
#include "app/views/znodes/actions/pending_dialogs.h"
#include "app/views/znodes/actions/subtree_file.h"
#include "app/views/znodes/actions/write_batch.h"
#include "app/views/znodes/editor/latest_async_result.h"
#include "engine/zookeeper/tree/tree.h"

namespace qs::app {

class AclDialog;

class ZnodeActions : public QObject {
    Q_OBJECT
public:
    /// `tree` returns the tree that is shown at the time of the call. Dialogs open over `window`.
    ZnodeActions(GuiClient& client, const RequestTracker& requests, WriteBatch& batch,
                 std::function<const tree::Tree&()> tree, QWidget* window);

    /// `path`: the chosen znode; empty: none is chosen. `all`: those that are highlighted, which can be deleted
    /// together.
    void setPaths(const std::string& path, std::vector<std::string> all);
    void setSavable(bool savable);
    /// The dialogs for a new znode or an ACL that wait for an answer, or for the user.
    PendingDialogs& dialogs() { return m_dialogs; }
    /// Takes over the dialogs, and the users who have signed in, of actions that are about to be deleted.
    void takeOver(ZnodeActions& other);
    /// `why`: reason that nothing can be written, as a sentence; empty: writing is possible.
    void setReadOnly(const QString& reason);

    QAction* create() const { return m_create; }
    /// All actions and separators, in the order of the menus.
    const QList<QAction*>& all() const { return m_all; }

    /// Writes the chosen znode and everything below it to `file`.
    void exportTo(const QString& file);
    /// Reads the exported znodes in `file`, and after a confirmation by the user writes them to the ensemble.
    void importFrom(const QString& file);

signals:
    void saveRequested();
    void watchRequested(tree::WatchKind kind);
    void unwatchRequested();
    void historyRequested();
    void goToPathRequested();
    void searchRequested();
    void comparisonRequested();
    /// A request that creates `path` is about to be sent; the znode should be selected as soon as it appears.
    void aboutToCreate(const std::string& path);
    /// The znode `from`, with all below it, now stands at `to`.
    void moved(const std::string& from, const std::string& to);
    /// The user has chosen a file with data for the chosen znode.
    void dataImported(const std::string& bytes);
    /// One sentence for the status line.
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
    PendingDialogs m_dialogs;
    /// A path, and the requests that give its ACL to the znodes below it.
    LatestAsyncResult<std::pair<std::string, std::vector<command::ClientRequest>>> m_recursiveAcl{
        [this] { applyRecursiveAcl(); }};
    QStringList m_identities;  ///< those of the client m_signedIn, as addIdentity() lists them
    std::string m_signedIn;    ///< a client of the window; its users go with its session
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
