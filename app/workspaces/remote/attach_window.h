// A window into an ensemble that others run: its servers, its znodes, charts and sessions. Changes nothing until the
// user allows it. An ensemble with a name or a colour has them in the window's frame.
#pragma once

#include <QTimer>
#include <QWidget>

#include "app/backend/remote/connection.h"
#include "app/workspaces/remote/remote_client.h"

class QAction;
class QLabel;
class QTabWidget;

namespace qs::app {

class ElidedLabel;
class RemoteZnodes;
class ServerTable;
class SessionPage;

class AttachWindow : public QWidget {
    Q_OBJECT
public:
    /// The window deletes itself when it is closed. `tls`: as loaded from the connection's files; none: plain TCP.
    /// Requires: the address is valid.
    explicit AttachWindow(const Connection& connection, const std::optional<Tls>& tls = {});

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

    const Connection m_connection;
    const client::ConnectString m_ensemble;
    RemoteClient m_client;
    ServerTable* m_servers;
    ElidedLabel* m_state;
    ElidedLabel* m_messageLabel;
    QLabel* m_accessLabel;  ///< says in the frame, or else beside the buttons, whether changes are allowed
    QAction* m_allow;
    QAction* m_signIn;
    RemoteZnodes* m_znodes;
    SessionPage* m_sessions;
    QTimer m_messageTimer;  ///< takes away what was said
};

/// Opens a window into the ensemble at this address, with the name, the colour and the files that were saved for it. If
/// one of the files is of no use, as its key has a passphrase, a dialog asks. Requires: the address is valid.
void openAttachWindow(const QString& address);
/// Asks for an ensemble, and opens a window into it.
void showConnectDialog(QWidget* parent);
/// Closes every AttachWindow. False: the user has kept one open, because of unsaved text.
bool closeAttachWindows();

}  // namespace qs::app
