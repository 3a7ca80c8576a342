// The actions on the selected znode of a traced ensemble, for menus, the context menu and shortcuts, along with their
// dialogs. All writes go through the GUI's client, one batch at a time.
#pragma once

#include <QAction>
#include <QList>
#include <QMenu>
#include <QObject>
#include <functional>
#include <string>

#include "app/gui/views/znodes/actions/pending_dialog_tracker.h"
#include "app/gui/views/znodes/actions/subtree_actions.h"
#include "app/model/clients/gui_client.h"

namespace qs::views {

class AclDialog;

class ZnodeActions : public SubtreeActions {
    Q_OBJECT
public:
    /// `tree` returns the tree that writes apply to. Dialogs are shown on top of `window`.
    ZnodeActions(model::GuiClient& client, const analysis::RequestTracker& requests, WriteBatch& batch,
                 std::function<const tree::Tree&()> tree, QWidget* window);

    void setSaveEnabled(bool savable);
    /// Sets the znode that the Watch menu applies to while none is selected. Takes effect at the next setSelection().
    void setDefaultWatchPath(const std::string& path) { m_defaultWatchPath = path; }
    /// Disables the Watch menu permanently, and shows the reason in its tooltip.
    void disableWatches(const QString& reason);
    /// Returns the create and ACL dialogs that are waiting for a response or for the user.
    PendingDialogTracker& pendingDialogs() { return m_dialogs; }
    QAction* createAction() const { return m_create; }
    QMenu& watchMenu() { return m_watchMenu; }

signals:
    void saveRequested();
    void editorRequested();
    void historyRequested();
    void goToPathRequested();
    void searchRequested();
    void recipeRequested(qs::command::Recipe recipe, const std::string& path);

private:
    void makeActions();
    void makeWatchMenu();
    void makeRecipeMenu();
    bool canDelete() const;
    const std::string& watchPath() const;
    void refresh() override;

    void createChild();
    void deleteSelected();
    void editAcl();
    void connectAuthSignals(const AclDialog& dialog);
    void send(const RequestDialog& dialog);
    void finishAcl(const RequestDialog& dialog);

    QStringList identities() const;

    model::GuiClient& m_client;
    const analysis::RequestTracker& m_requests;
    std::function<const tree::Tree&()> m_tree;
    PendingDialogTracker m_dialogs;
    /// The identities of the client named by m_signedIn, as maintained by addIdentity().
    QStringList m_identities;
    /// The name of the GUI client that signed in. The identities in m_identities are valid only for that client's
    /// session.
    std::string m_signedIn;
    bool m_savable = false;
    QString m_noWatchesReason;  ///< Empty if the ensemble has watches.
    std::string m_defaultWatchPath;
    QMenu m_watchMenu;
    QMenu m_recipeMenu;
    QAction* m_create = nullptr;
    QAction* m_watchTitle = nullptr;
    QAction* m_save = nullptr;
    QAction* m_acl = nullptr;
    QAction* m_history = nullptr;
    QAction* m_delete = nullptr;
};

}  // namespace qs::views
