// The panel of clients: the sessions with what hangs on them, and how a program of one's own connects.
#pragma once

#include <QTabWidget>
#include <QTimer>

#include "app/model/clients/gui_client.h"
#include "app/model/run/context.h"

namespace qs::app {

class ConnectionPanel;
class SessionView;

class ClientsPanel : public QTabWidget {
    Q_OBJECT
public:
    /// `host`: the address at which the ensemble listens for programs outside.
    ClientsPanel(const Context& context, const QString& host, QWidget* parent = nullptr);

    /// Shows and selects the session.
    void showSession(SessionId session);

signals:
    /// The user chose a znode that belongs to a session.
    void znodeSelected(const std::string& path);

protected:
    void showEvent(QShowEvent* event) override;

private:
    void refreshNow();

    const Context m_context;
    GuiClient m_client;
    SessionView* m_sessions;
    ConnectionPanel* m_connectionPanel;
    NodeId m_replica;  ///< replica whose sessions are shown: the leader, or the last one
    QTimer m_timer;
};

}  // namespace qs::app
