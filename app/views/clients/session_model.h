// Item model of the sessions in one replica's tree. Below each session are its connection, its ephemerals and its
// watches. For a wide view, columns of the session's own row have the same. A client that is cut off keeps the row of
// its expired session, because it has not heard of the end.
#pragma once

#include <QAbstractItemModel>
#include <map>
#include <string>
#include <vector>

#include "app/model/clients/client_info.h"
#include "app/model/clients/placed_clients.h"

namespace qs::app {

/// One row below a session.
struct SessionDetail {
    enum class Kind { Connection, Ephemeral, Watch };
    Kind kind = Kind::Connection;
    NodeId node;              ///< for Connection: the replica that the connection leads to
    ConnectionId connection;  ///< for Connection: number of the connection
    std::string path;         ///< for Ephemeral and Watch: path of the znode
    tree::WatchKind watch{};
    tree::WatcherType tables{};  ///< for Watch: the server's tables that have it
    bool operator==(const SessionDetail&) const = default;
};

class SessionModel : public QAbstractItemModel {
    Q_OBJECT
public:
    enum Column { NameColumn, StateColumn, ServerColumn, EphemeralsColumn, WatchesColumn, ColumnCount };
    /// FractionRole: part of the session timeout that is left, a double from 0 to 1; invalid: the session does not run
    /// out, because it has a connection, there is no leader, or it has expired. PathsRole: a QStringList of the znodes
    /// that the cell names, in the columns Owns and Watches.
    enum ExtraRole { FractionRole = Qt::UserRole, PathsRole };

    SessionModel(const TraceIndex& index, const ClientInfo& clientState, QObject* parent = nullptr);

    /// Shows the sessions of `replica` at the moment that the index shows.
    void refresh(NodeId replica);

    /// Number of rows whose sessions the replica has.
    int openSessionCount() const { return m_openSessionCount; }
    /// Whether the row is that of a session which has expired.
    bool hasExpired(const QModelIndex& index) const;
    SessionId sessionAt(const QModelIndex& index) const;
    /// The connection of the session, if a program outside has it; else none.
    ConnectionId externalConnectionOf(SessionId session) const;
    /// The connection, ephemeral or watch in that row; null: the row is a session.
    const SessionDetail* detailAt(const QModelIndex& index) const;
    /// Index of the session's row; invalid: there is no such session.
    QModelIndex indexOf(SessionId session) const;
    /// Index of the row of that client's newest session; invalid: it has none.
    QModelIndex indexOf(const std::string& client) const;

    QModelIndex index(int row, int column, const QModelIndex& parent = {}) const override;
    QModelIndex parent(const QModelIndex& child) const override;
    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& = {}) const override { return ColumnCount; }
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;
    /// Outside clients that are connected can be renamed.
    Qt::ItemFlags flags(const QModelIndex& index) const override;
    bool setData(const QModelIndex& index, const QVariant& value, int role) override;

signals:
    /// The user gives the outside client of this connection another name.
    void renameRequested(qs::ConnectionId connection, const std::string& name);

private:
    struct Session {
        SessionId id;
        QString name;
        std::int32_t timeoutMs = 0;  ///< 0: the replica no longer has the session
        SessionLifetime life;
        ClientLink link = ClientLink::Good;  ///< the fault between the client and its node
        std::vector<SessionDetail> details;
        SessionId first = {};  ///< the first session of its client, which gives the row its place

        std::pair<SessionId, SessionId> sortKey() const { return {first, id}; }
    };
    using Connections = std::multimap<SessionId, SessionDetail>;

    Session makeSession(SessionId id, std::int32_t timeoutMs, const tree::Tree& tree,
                        const Connections& connections) const;
    void addIsolatedClients(std::vector<Session>& sessions) const;
    void sortSessions(std::vector<Session>& sessions) const;
    /// Row of the session; m_sessions.size() if there is none.
    std::size_t rowOf(SessionId session) const;
    /// The connection of an outside client; none: another client, or it is not connected.
    ConnectionId activeExternalConnection(SessionId session) const;
    void setDetails(std::size_t row, std::vector<SessionDetail> details);
    static QStringList pathsOf(const Session& session, int column);
    static QString serverText(const Session& session);
    QString detailText(const SessionDetail& detail, int column) const;
    QVariant sessionData(const Session& session, int column, int role) const;

    const TraceIndex& m_index;
    const ClientInfo& m_clientState;
    std::vector<Session> m_sessions;                 ///< all sessions, sorted by sortKey()
    std::map<SessionId, SessionId> m_firstSessions;  ///< Session::first of each of m_sessions
    int m_openSessionCount = 0;                      ///< see openSessionCount()
};

}  // namespace qs::app
