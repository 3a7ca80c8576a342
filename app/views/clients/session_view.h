// View of the sessions with their remaining time, connections, ephemerals and watches. Activating a row below a session
// selects its znode or its server. A wide view has all of a session in one row, where a click on a path selects the
// znode. The client of the chosen session is selected in all views.
#pragma once

#include <QWidget>

#include "app/model/clients/gui_client.h"
#include "app/model/store/view_state.h"
#include "app/views/clients/session_model.h"

class QAction;
class QLabel;
class QMenu;
class QTreeView;

namespace qs::app {

class SessionView : public QWidget {
    Q_OBJECT
public:
    SessionView(const TraceIndex& index, const ClientInfo& clientState, ViewState& state, GuiClient& client,
                QWidget* parent = nullptr);

    /// Shows each session in one row. `placeholder`: the text that stands here while there is no session.
    void setWideMode(const QString& placeholder);
    void refresh(NodeId replica);
    void select(SessionId session);
    /// `why`: reason that nothing can be written, as a sentence; empty: writing is possible.
    void setReadOnly(const QString& reason);

signals:
    void znodeSelected(const std::string& path);

protected:
    bool event(QEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    void fitColumns();
    void createActions();
    void activate(const QModelIndex& index);
    void addPathActions(QMenu& menu);
    void syncWithViewState();
    void refreshActions();
    SessionId currentSession() const;
    std::string currentClient() const;
    std::string currentClientName() const;
    /// The command that lets the chosen session expire; without a session, if none is chosen.
    command::ExpireSession expireCommand() const { return {{}, currentSession()}; }
    void openMenu(QPoint pos);
    std::optional<command::Command> disconnectCommand() const;

    const TraceIndex& m_index;
    const ClientInfo& m_clientState;
    ViewState& m_state;
    GuiClient& m_client;
    SessionModel* m_model;
    QLabel* m_count;
    QTreeView* m_view;
    QAction* m_rename;
    QAction* m_reset;
    QAction* m_close;
    QAction* m_expire;
    QString m_readOnlyReason;
    QString m_placeholder;      ///< not empty: the view is wide
    bool m_refreshing = false;  ///< the current row may change without the user
};

}  // namespace qs::app
