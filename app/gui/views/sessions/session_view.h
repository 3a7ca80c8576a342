// Shows the sessions with their remaining time, connections, ephemerals and watches. Clicking a path selects the znode.
// Selecting a session selects its client in all views.
#pragma once

#include <QWidget>

#include "app/gui/views/sessions/session_model.h"
#include "app/model/clients/gui_client.h"
#include "app/model/store/view_state.h"

class QAction;
class QLabel;

namespace qs::views {

class SessionView : public QWidget {
    Q_OBJECT
public:
    SessionView(const model::TraceIndex& index, const model::ClientInfo& clientState, model::ViewState& state,
                model::GuiClient& client, QWidget* parent = nullptr);

    /// Sets the text that is shown while there are no sessions.
    void setPlaceholderText(const QString& text);
    void refresh(NodeId replica);
    int connectedProgramCount() const { return m_model->connectedProgramCount(); }
    /// Disables the editing actions and shows `reason` as their tooltip. An empty reason enables them.
    void setReadOnly(const QString& reason);

signals:
    void znodeSelected(const std::string& path);

protected:
    void changeEvent(QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void fitColumns();
    void showColumnsThatFit();
    void createActions();
    void syncWithViewState();
    void refreshActions();
    /// Returns a session with a null ID if none is selected.
    RunSession current() const;
    std::string currentBuiltInClient() const;
    std::string currentClientName() const;
    /// Returns the command that expires the selected session. If no session is selected, the command has a null session
    /// ID.
    command::ExpireSession expireCommand() const { return {{}, current().id}; }
    void fillMenu(QMenu* menu);
    std::optional<command::Command> disconnectCommand() const;

    const model::TraceIndex& m_index;
    const model::ClientInfo& m_clientState;
    model::ViewState& m_state;
    model::GuiClient& m_client;
    SessionModel* m_model;
    QLabel* m_placeholder;
    SessionList* m_view;
    QAction* m_rename;
    QAction* m_reset;
    QAction* m_close;
    QAction* m_expire;
    QString m_readOnlyReason;
    bool m_refreshing = false;  ///< True while the current row changes programmatically.
};

}  // namespace qs::views
