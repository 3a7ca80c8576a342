// Item model of the sessions in one replica's tree. The sessions of a process are adjacent. An isolated client keeps
// the row of its expired session, because the client has not been notified of the expiry.
#pragma once

#include <map>
#include <string>
#include <tuple>
#include <vector>

#include "app/gui/ui/widgets/row_model.h"
#include "app/gui/views/sessions/session_list.h"
#include "app/gui/views/sessions/session_owners.h"
#include "app/model/clients/client_info.h"
#include "app/model/clients/placed_clients.h"

namespace qs::views {

/// A session of a run.
struct RunSession : SessionRow {
    std::int32_t timeoutMs = 0;  ///< 0 if the replica no longer has the session.
    model::SessionLifetime lifetime;
    ConnectionId externalConnection;  ///< Null unless an external client is connected.
    /// The session that determines this row's position. It is the first session of the row's program, so that a
    /// reconnecting client keeps its position. If the process is known, all of its rows share the earliest such anchor.
    SessionId anchorId;
    analysis::ClientProcess owner;
    int sessionCountOfProcess = 0;  ///< Set only in the first row of a known process.
    bool isOneOfMany = false;       ///< Such sessions come last, so that a leak does not hide the other programs.

    std::tuple<bool, SessionId, SessionId> sortKey() const { return {isOneOfMany, anchorId, id}; }
};

class SessionModel : public ui::RowModel<RunSession> {
    Q_OBJECT
public:
    /// The remaining fraction of the session timeout, a double from 0 to 1. The value is invalid unless the session is
    /// counting down to expiry.
    static constexpr int TimeoutFractionRole = SessionRow::PathsRole + 1;

    SessionModel(const model::TraceIndex& index, const model::ClientInfo& clientState, QObject* parent = nullptr);

    /// Loads the sessions of `replica` at the displayed time.
    void refresh(NodeId replica);

    /// Returns the number of external processes that have a connection. A session whose process is unknown counts as
    /// one.
    int connectedProgramCount() const;
    /// Returns the row of the client's newest session, or an invalid index if the client has no session.
    QModelIndex indexOf(const std::string& client) const;

    QVariant data(const QModelIndex& index, int role) const override;
    /// Marks the name of a connected external client as editable, so that the user can rename the client.
    Qt::ItemFlags flags(const QModelIndex& index) const override;
    bool setData(const QModelIndex& index, const QVariant& value, int role) override;

signals:
    /// Emitted when the user renames the external client on `connection`.
    void renameRequested(qs::ConnectionId connection, const std::string& name);

private:
    using Connections = std::multimap<SessionId, ConnectionId>;

    RunSession makeSession(SessionId id, std::int32_t timeoutMs, const tree::Tree& tree,
                           const Connections& connections) const;
    void addIsolatedClients(std::vector<RunSession>& sessions) const;
    void sortByProgram(std::vector<RunSession>& sessions) const;
    void groupByProcess(std::vector<RunSession>& sessions) const;
    static QString processText(const RunSession& session, int role);

    const model::TraceIndex& m_index;
    const model::ClientInfo& m_clientState;
    SessionOwners m_owners;
};

}  // namespace qs::views
