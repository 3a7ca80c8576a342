// The Clients panel. It lists the sessions with their ephemerals and watches, and shows how to connect an external
// client.
#pragma once

#include <QTabWidget>

#include "app/model/clients/gui_client.h"
#include "app/model/run/view_context.h"
#include "app/ui/widgets/single_shot_timer.h"

namespace qs::app {

class ExternalClientPanel;
class SessionView;

class ClientsPanel : public QTabWidget {
    Q_OBJECT
public:
    /// `host` is the ensemble's listen address for external clients.
    ClientsPanel(const ViewContext& context, const QString& host, QWidget* parent = nullptr);

    /// Shows and selects the session.
    void showSession(SessionId session);

signals:
    /// Emitted when the user selects a znode that a session owns or watches.
    void znodeSelected(const std::string& path);

protected:
    void showEvent(QShowEvent* event) override;

private:
    void refreshNow();

    const ViewContext m_context;
    GuiClient m_client;
    SessionView* m_sessions;
    ExternalClientPanel* m_connectionPanel;
    NodeId m_replica;  ///< The replica whose sessions are shown: the current or most recent leader.
    SingleShotTimer m_timer{this, &ClientsPanel::refreshNow};
};

}  // namespace qs::app
