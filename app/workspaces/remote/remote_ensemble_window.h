// A window for inspecting an external ZooKeeper ensemble: its servers, znodes, charts and sessions. The window is
// read-only until the user allows changes. If the user assigned a color to the connection, the window has a frame in
// that color that shows the ensemble's name.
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
class RemoteSessionPage;

class RemoteEnsembleWindow : public QWidget {
    Q_OBJECT
public:
    /// The window deletes itself when closed. `tls` is loaded from the connection's files, or is nullopt for plain TCP.
    /// The connection's address must be valid.
    explicit RemoteEnsembleWindow(const SavedConnection& connection, const std::optional<TlsOptions>& tls = {});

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
    RemoteSessionPage* m_sessions;
    QTimer m_messageTimer;  ///< Clears the status message after a delay.
};

/// Opens a window for the ensemble at `address`, using the saved name, color and TLS files. Shows the connect dialog if
/// a file cannot be loaded, for example because the key needs a passphrase. The address must be valid.
void openRemoteEnsembleWindow(const QString& address);
/// Shows the connect dialog and opens a window for the selected ensemble.
void showConnectDialog(QWidget* parent);
/// Closes all remote ensemble windows. Returns false if the user kept a window open because of unsaved changes.
bool closeRemoteEnsembleWindows();

}  // namespace qs::app
