// Item model of the sessions in one replica's tree. The sessions of a process are adjacent. An isolated client keeps
// the row of its expired session, because the client has not been notified of the expiry.
#pragma once

#include <map>
#include <string>
#include <tuple>
#include <vector>

#include "app/model/clients/client_info.h"
#include "app/model/clients/placed_clients.h"
#include "app/ui/widgets/table_model.h"
#include "app/views/clients/session_owners.h"

namespace qs::views {

class SessionModel : public ui::TableModel {
    Q_OBJECT
public:
    enum Column { NameColumn, StateColumn, ServerColumn, EphemeralsColumn, WatchesColumn, ProcessColumn, ColumnCount };
    /// TimeoutFractionRole is the remaining fraction of the session timeout, a double from 0 to 1. The value is invalid
    /// unless the session is counting down to expiry. PathsRole is a QStringList of the znode paths in an Ephemerals or
    /// Watches cell.
    enum SessionRole { TimeoutFractionRole = Qt::UserRole, PathsRole };

    SessionModel(const model::TraceIndex& index, const model::ClientInfo& clientState, QObject* parent = nullptr);

    /// Loads the sessions of `replica` at the displayed time.
    void refresh(NodeId replica);

    /// Returns the number of external processes that have a connection. A session whose process is unknown counts as
    /// one.
    int connectedProgramCount() const;
    /// Returns true if the row belongs to an expired session.
    bool hasExpired(const QModelIndex& index) const;
    SessionId sessionAt(const QModelIndex& index) const;
    /// Returns the session's connection if it belongs to an external client, or a null ID otherwise.
    ConnectionId externalConnectionOf(SessionId session) const;
    /// Returns the session's row, or an invalid index if the session is not listed.
    QModelIndex indexOf(SessionId session) const;
    /// Returns the row of the client's newest session, or an invalid index if the client has no session.
    QModelIndex indexOf(const std::string& client) const;

    std::size_t size() const override { return m_sessions.size(); }
    QVariant data(const QModelIndex& index, int role) const override;
    /// Marks the name of a connected external client as editable, so that the user can rename the client.
    Qt::ItemFlags flags(const QModelIndex& index) const override;
    bool setData(const QModelIndex& index, const QVariant& value, int role) override;

signals:
    /// Emitted when the user renames the external client on `connection`.
    void renameRequested(qs::ConnectionId connection, const std::string& name);

private:
    struct Session {
        SessionId id;
        QString name;
        std::int32_t timeoutMs = 0;  ///< 0 if the replica no longer has the session.
        model::SessionLifetime lifetime;
        model::ClientLinkState linkState =
            model::ClientLinkState::Good;      ///< State of the link between the client and its node.
        NodeId node = {};                      ///< The node of the newest connection, or a null ID.
        ConnectionId externalConnection = {};  ///< Null unless an external client is connected.
        QStringList ephemerals = {};
        QStringList watches = {};
        /// The ID of the client's first session. Rows are sorted by this ID so that a reconnecting client keeps its
        /// position.
        SessionId firstSessionId = {};
        analysis::ClientProcess owner = {};
        int sessionCountOfProcess = 0;  ///< Set only in the first row of a known process.
        bool isOneOfMany = false;       ///< Such sessions come last, so that a leak does not hide the other programs.

        std::tuple<bool, SessionId, SessionId> sortKey() const { return {isOneOfMany, firstSessionId, id}; }
    };
    using Connections = std::multimap<SessionId, ConnectionId>;

    Session makeSession(SessionId id, std::int32_t timeoutMs, const tree::Tree& tree,
                        const Connections& connections) const;
    void addIsolatedClients(std::vector<Session>& sessions) const;
    void sortSessions(std::vector<Session>& sessions) const;
    void groupByProcess(std::vector<Session>& sessions) const;
    static QString processText(const Session& session, int role);
    /// Returns the session's row, or m_sessions.size() if the session is not listed.
    std::size_t rowOf(SessionId session) const;
    static QStringList pathsOf(const Session& session, int column);
    QVariant sessionData(const Session& session, int column, int role) const;

    const model::TraceIndex& m_index;
    const model::ClientInfo& m_clientState;
    SessionOwners m_owners;
    std::vector<Session> m_sessions;  ///< Sorted by sortKey().
};

}  // namespace qs::views
