// Browses the znodes of an external ensemble. It shows the tree and the data, stat and ACL of the selected znode. It is
// read-only until the user allows changes.
#pragma once

#include <QWidget>
#include <optional>

#include "app/client/remote_client.h"
#include "app/gui/ui/widgets/master_list.h"
#include "app/gui/views/znodes/actions/pending_dialog_tracker.h"
#include "app/gui/views/znodes/actions/write_batch.h"
#include "app/model/znodes/subtree.h"
#include "engine/trace/command/command.h"
#include "engine/zookeeper/tree/tree.h"

class QAction;
class QLabel;
class QLineEdit;
class QStackedWidget;
class QTabWidget;
class QTreeView;

namespace qs::ui {
class WrappedLabel;
}

namespace qs::views {
class StatView;
class SubtreeActions;
class UnsavedPathsLabel;
class ZnodeBrowser;
class ZnodeEditor;
}  // namespace qs::views

namespace qs::tabs {

class ClientZnodeSource;

class RemoteZnodePanel : public QWidget {
    Q_OBJECT
public:
    /// `chroot` is the client's chroot. Paths shown to the user include it.
    RemoteZnodePanel(client::RemoteClient& client, const std::string& chroot, QWidget* parent = nullptr);

    void setChangesAllowed(bool allowed);
    /// Selects a znode by its server-side path, which includes the chroot.
    void goToServerPath(const QString& path);
    /// Reloads the selected znode and its children, for example after signing in has changed the permissions.
    void reload();
    /// Returns a comma-separated list of the znodes that have unsaved changes or are being written, such as "/a, /b".
    /// Returns an empty string if there are none.
    QString unsavedChangesSummary() const;

signals:
    /// Reports the result of the last action. An empty message clears the status.
    void statusMessageChanged(const QString& message);
    void showSessionRequested(qs::SessionId session);

private:
    void setUpActions();
    QWidget* createToolBar();
    QWidget* createTree();
    QTabWidget* createDetails();
    QWidget* createAclPage();

    void selectZnode(const std::string& path);
    void loadSelected();
    void loadAcl();
    void onDataLoaded(const client::Response& response);
    void onAclLoaded(const client::Response& response);
    void goTo(const std::string& path);
    void continueNavigation();
    void goToCreatedZnode(const std::string& path);
    void setSearchRoot(const std::string& path);
    void refresh();

    void save(const std::string& path, const std::string& bytes, std::int32_t version, Zxid created);
    void write(const command::ClientRequest& request);
    void finishSave(const std::string& path, const std::string& bytes, const QString& problem,
                    bool isOutcomeKnown = true);
    bool hasUnsavedText(const std::string& path) const;
    void selectWithoutRow(const std::string& path);
    void updateUnsavedList();
    QString pendingReason() const;
    void showCreateDialog();
    /// Opens the dialog that changes the ACL. Requires: m_withAcl is set.
    void showAclDialog();
    /// Sends a dialog's request and reports the result. Before an ACL is changed, the current ACL is read.
    void submitDialog(const views::RequestDialog& dialog);
    /// Sends the request to the server. `current` is the target znode with its current ACL, or nullopt if the request
    /// creates a znode.
    void send(const command::ClientRequest& request, const std::optional<tree::Znode>& current);
    void reportFailure(const command::ClientRequest& request, const QString& problem,
                       const std::optional<tree::Znode>& current, bool isOutcomeKnown = true);
    void sendBatchRequest(const command::ClientRequest& request, const client::Request& exact);
    QString serverPath(const std::string& path) const;

    client::RemoteClient& m_client;
    const std::string m_chroot;
    ClientZnodeSource* m_source;
    views::WriteBatch m_batch;  ///< The batch of requests that deletes, copies or imports a subtree.
    QLineEdit* m_pathEdit;
    QTreeView* m_view;
    views::ZnodeBrowser* m_browser;
    views::UnsavedPathsLabel* m_unsaved;  ///< Lists unsaved znodes other than the visible one.
    views::PendingDialogTracker m_dialogs{*this};
    views::InputMonitor m_input{*this};  ///< Detects user input while a navigation or create request is pending.
    QStackedWidget* m_data;  ///< Shows the editor, or a placeholder that explains why there is nothing to edit.
    QLabel* m_placeholder;
    views::ZnodeEditor* m_editor;
    views::StatView* m_stat;
    ui::WrappedLabel* m_acl;
    ui::MasterList* m_aclEntries;
    QAction* m_search;
    QAction* m_create;
    QAction* m_delete;
    QAction* m_changeAcl;
    views::SubtreeActions* m_actions;
    bool m_changesAllowed = false;
    std::string m_path;                  ///< The selected znode, or empty if there is none.
    std::optional<tree::Znode> m_znode;  ///< The most recently read state of the selected znode.
    /// The most recently read stat and ACL of the selected znode, or nullopt if access was denied.
    std::optional<tree::Znode> m_withAcl;
    std::string m_batchTarget;  ///< The znode that m_batch creates, or empty.
    std::string m_targetPath;   ///< The znode to select once its ancestors have been listed.
};

}  // namespace qs::tabs
