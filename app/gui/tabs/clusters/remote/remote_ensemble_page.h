// The page of the Clusters tab for an external ZooKeeper ensemble: its topology, znodes, charts, sessions and watches.
// The page is read-only until the user allows changes. If the user assigned a color to the connection, the page has a
// frame in that color.
#pragma once

#include <QTimer>
#include <QWidget>

#include "app/client/remote_client.h"
#include "app/client/saved_connection.h"
#include "app/gui/ui/style/tone.h"

class QAction;
class QTabWidget;

namespace qs::ui {
class Notice;
class PageButton;
class PageHeader;
}  // namespace qs::ui

namespace qs::tabs {

class RemoteZnodePanel;
class ServerTableModel;
class RemoteSessionPage;

class RemoteEnsemblePage : public QWidget {
    Q_OBJECT
public:
    /// The page deletes itself when it is closed, which ends its session. `tls` is loaded from the connection's files,
    /// or is nullopt for plain TCP. The connection's address must be valid.
    explicit RemoteEnsemblePage(const client::SavedConnection& connection,
                                const std::optional<net::TlsOptions>& tls = {});

    const client::SavedConnection& connection() const { return m_connection; }
    /// Returns one word for the state of the session.
    ui::Tag state() const;

    bool hasUnsavedInput() const;
    /// Closes the page and calls `onClosed`, after asking whether to discard any unsaved editor text. If a dialog has
    /// unsaved input, that dialog shows its own prompt and the page stays open.
    void confirmClose(const std::function<void()>& onClosed);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    void setUpActions();
    QWidget* createServerTable();
    QWidget* createTopology();
    QTabWidget* createTabs(const std::optional<net::TlsOptions>& tls);

    int servingCount() const;
    void showState();
    void showSignInDialog();
    void showMessage(const QString& message);

    const client::SavedConnection m_connection;
    const client::ConnectString m_ensemble;
    client::RemoteClient m_client;
    ServerTableModel* m_servers;
    ui::PageHeader* m_header;
    ui::PageButton* m_allowButton;
    ui::Notice* m_message;
    ui::Notice* m_outdated;
    bool m_hasConnected = false;
    QAction* m_allow;
    QAction* m_signIn;
    RemoteZnodePanel* m_znodes;
    RemoteSessionPage* m_sessions;
    QTimer m_messageTimer;  ///< Clears the status message after a delay.
};

}  // namespace qs::tabs
