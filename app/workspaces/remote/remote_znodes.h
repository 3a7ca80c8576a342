// The znodes of an ensemble that others run: the tree, and the data, stat and ACL of the chosen one. Changes nothing
// until the user allows it.
#pragma once

#include <QWidget>
#include <optional>

#include "app/views/znodes/actions/pending_dialogs.h"
#include "app/views/znodes/actions/subtree.h"
#include "app/views/znodes/actions/write_batch.h"
#include "app/views/znodes/editor/latest_async_result.h"
#include "app/workspaces/remote/remote_client.h"
#include "engine/trace/command/command.h"
#include "engine/zookeeper/tree/tree.h"

class QAction;
class QLabel;
class QLineEdit;
class QStackedWidget;
class QTabWidget;
class QTreeView;

namespace qs::app {

class ClientZnodeSource;
class StatView;
class UnsavedPathsLabel;
class WrappedLabel;
class ZnodeBrowser;
class ZnodeEditor;

class RemoteZnodes : public QWidget {
    Q_OBJECT
public:
    /// `chroot`: that of the client; the user sees whole paths.
    RemoteZnodes(RemoteClient& client, const std::string& chroot, QWidget* parent = nullptr);

    void setChangesAllowed(bool allowed);
    /// Chooses the znode. `path`: as the servers have it.
    void goToServerPath(const QString& path);
    /// Reads the shown znode and the names below it again, as somebody who signs in may see more.
    void reload();
    /// The znodes whose text is not known to be saved, and a deletion that is under way: "/a, /b". Empty: there are
    /// none.
    QString unsavedSummary() const;

signals:
    /// The outcome of the last deed as a sentence; empty: there is nothing to say.
    void statusMessage(const QString& message);
    void sessionRequested(qs::SessionId session);

private:
    void setUpShortcuts();
    QWidget* createToolBar();
    QWidget* createTree();
    QTabWidget* createDetails();
    QWidget* createAclPage();

    void selectZnode(const std::string& path);
    void loadSelected();
    void onDataLoaded(const client::Response& response);
    void onAclLoaded(const client::Response& response);
    void goTo(const std::string& path);
    void continueNavigation();
    void goToNew(const std::string& path);
    void setSearchRoot(const std::string& path);
    void refresh();

    void save(const std::string& path, const std::string& bytes, std::int32_t version, Zxid created);
    void write(const command::ClientRequest& request);
    void finishSave(const std::string& path, const std::string& bytes, const QString& problem, bool isKnown);
    bool hasUnsavedText(const std::string& path) const;
    void selectWithoutRow(const std::string& path);
    void updateUnsavedList();
    QString pendingReason() const;
    void showCreateDialog();
    void prepareDeletion();
    void showDeleteDialog();
    void showAclDialog();
    /// Sends the request of a dialog, and says what became of it. The present ACL is read before a new one is sent.
    void submitDialog(const RequestDialog& dialog);
    /// `present`: the znode with that ACL; none: the request is for a new znode.
    void send(const command::ClientRequest& request, const std::optional<tree::Znode>& current);
    void reportFailure(const command::ClientRequest& request, const QString& problem, bool isKnown,
                       const std::optional<tree::Znode>& current);
    void sendBatchRequest(const command::ClientRequest& request);
    QString serverPath(const std::string& path) const;

    RemoteClient& m_client;
    const std::string m_chroot;
    ClientZnodeSource* m_source;
    WriteBatch m_batch;  ///< the deletion of a subtree
    QLineEdit* m_pathEdit;
    QTreeView* m_view;
    ZnodeBrowser* m_browser;
    UnsavedPathsLabel* m_unsaved;  ///< names what is not saved and not in sight
    LatestAsyncResult<std::pair<std::string, WritePlan>> m_deletion{
        [this] { showDeleteDialog(); }};  ///< a path, and its plan
    PendingDialogs m_dialogs{*this};
    InputMonitor m_input{*this};  ///< since m_targetPath was set, or the request for a new znode was made
    QStackedWidget* m_data;       ///< the editor, or the reason that there is nothing to edit
    QLabel* m_placeholder;
    ZnodeEditor* m_editor;
    StatView* m_stat;
    WrappedLabel* m_acl;
    QAction* m_search;
    QAction* m_create;
    QAction* m_delete;
    QAction* m_changeAcl;
    bool m_changesAllowed = false;
    std::string m_path;                    ///< the chosen znode; empty: none is
    std::optional<tree::Znode> m_znode;    ///< its state as read last
    std::optional<tree::Znode> m_withAcl;  ///< its stat and ACL as read last; none: it may not be read
    std::string m_targetPath;              ///< znode to choose as soon as the names on the way to it are read
};

}  // namespace qs::app
