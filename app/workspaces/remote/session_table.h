// Item model of the clients of an ensemble that others run, with what their sessions own. Each server is asked for its
// own clients, and one of them for the ephemeral znodes, by the four-letter words cons and dump. A server that does not
// allow them is asked through its admin server, if it has one at the usual port.
#pragma once

#include <QNetworkAccessManager>
#include <vector>

#include "app/backend/net/server_socket.h"
#include "app/backend/remote/session_report.h"
#include "app/ui/widgets/table_model.h"
#include "engine/client/session/connect_string.h"

namespace qs::app {

class SessionTable : public TableModel {
    Q_OBJECT
public:
    enum Column { Client, Server, Session, Ephemerals, Requests, LastRequest, Latency };
    static constexpr int AdminPort = 8080;  ///< as in ZooKeeper's default configuration

    SessionTable(const std::vector<client::ServerAddress>& servers, const std::optional<Tls>& tls,
                 QObject* parent = nullptr);

    /// Asks all servers, unless answers are still missing.
    void poll();
    /// The session of this window, which is marked.
    void setOwnSession(SessionId session) { m_ownSession = session; }
    /// The servers that do not allow to be asked, as "host:port".
    QStringList restrictedServers() const;
    /// Returns a message if a response was discarded because of its size, or an empty string otherwise.
    const QString& limitError() const { return m_limitError; }

    SessionId sessionAt(int row) const { return m_rows[static_cast<std::size_t>(row)].client.session; }
    /// The row of the session; -1: there is none.
    int rowOf(SessionId session) const;
    /// Paths of the ephemeral znodes of the session, as the servers have them.
    QStringList ephemeralsOf(SessionId session) const;

    std::size_t size() const override { return m_rows.size(); }
    QVariant data(const QModelIndex& index, int role) const override;

signals:
    /// All servers have answered, or have let the time for it pass.
    void updated();

private:
    struct ServerEntry {
        client::ServerAddress address;
        bool isRestricted = false;  ///< does not allow to be asked
        QList<ConnectedClient> clients = {};
    };
    struct Row {
        ConnectedClient client;
        QString server;  ///< empty: no server tells who has the session
    };

    ServerEndpoint endpointOf(std::size_t server) const;
    void recordError(std::size_t server, const QString& problem);
    void queryFourLetterWords(std::size_t server);
    void queryAdminServer(std::size_t server);
    void queryAdminServer(std::size_t server, const QString& command,
                          const std::function<void(const QByteArray&)>& then);
    void finishServer();
    QString cellText(const Row& row, int column) const;

    std::vector<ServerEntry> m_servers;
    const std::optional<Tls> m_tls;
    QNetworkAccessManager m_network;
    int m_pendingServers = 0;  ///< number of questions under way
    bool m_hasOwners = false;  ///< m_owners is from the present round of questions, or on its way
    Owners m_owners;
    QString m_limitError;
    SessionId m_ownSession;
    std::vector<Row> m_rows;  ///< by session
};

}  // namespace qs::app
