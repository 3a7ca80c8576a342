// A window for inspecting an external ZooKeeper ensemble: its servers, znodes, charts and sessions. It is read-only
// until the user allows changes. If the connection has a color, the window gets a colored frame with the ensemble's
// name.
#pragma once

#include <QTimer>
#include <QWidget>

#include "app/backend/remote/saved_connection.h"
#include "app/workspaces/remote/remote_client.h"

class QAction;
class QLabel;
class QTabWidget;

namespace qs::app {

class ElidedLabel;
class RemoteZnodePanel;
class ServerTableModel;
class SessionPage;

class AttachWindow : public QWidget {
    Q_OBJECT
public:
    /// The window deletes itself when closed. `tls` is loaded from the connection's files, or is nullopt for plain TCP.
    /// The connection's address must be valid.
    explicit AttachWindow(const SavedConnection& connection, const std::optional<TlsOptions>& tls = {});

protected:
    void closeEvent(QCloseEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    void setUpActions();
    QWidget* createBanner();
    QWidget* createServerTable();
    QTabWidget* createTabs();

    void setChangesAllowed(bool allowed);
    void showState();
    void showSignInDialog();
    void showMessage(const QString& message);

    const SavedConnection m_connection;
    const client::ConnectString m_ensemble;
    RemoteClient m_client;
    ServerTableModel* m_servers;
    ElidedLabel* m_state;
    ElidedLabel* m_messageLabel;
    QLabel* m_accessLabel;  ///< Shows whether changes are allowed, in the banner or next to the buttons.
    QAction* m_allow;
    QAction* m_signIn;
    RemoteZnodePanel* m_znodes;
    SessionPage* m_sessions;
    QTimer m_messageTimer;  ///< Clears the message.
};

/// Opens a window for the ensemble at `address`, using the saved name, color and TLS files. Shows the connect dialog if
/// a file cannot be loaded, for example because the key needs a passphrase. The address must be valid.
void openAttachWindow(const QString& address);
/// Shows the connect dialog and opens a window for the selected ensemble.
void showConnectDialog(QWidget* parent);
/// Closes all AttachWindows. Returns false if the user kept one open because of unsaved changes.
bool closeAttachWindows();

}  // namespace qs::app
