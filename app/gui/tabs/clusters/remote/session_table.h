// Table model of the clients of an external ensemble and their ephemeral znodes. It sends the four-letter command
// `cons` to every server and `dump` to one server. If a server does not allow these commands, the model falls back to
// the AdminServer on the default port.
#pragma once

#include <QNetworkAccessManager>
#include <vector>

#include "app/client/session_report.h"
#include "app/common/net/server_socket.h"
#include "app/gui/ui/widgets/row_model.h"
#include "app/gui/views/sessions/session_list.h"
#include "engine/client/session/connect_string.h"

namespace qs::tabs {

struct RemoteSession : views::SessionRow {
    QStringList statistics = {};  ///< The texts of the columns that follow those of SessionRow.
};

class SessionTableModel : public ui::RowModel<RemoteSession> {
    Q_OBJECT
public:
    static constexpr int AdminPort = 8080;  ///< ZooKeeper's default.

    SessionTableModel(const std::vector<client::ServerAddress>& servers, const std::optional<net::TlsOptions>& tls,
                      QObject* parent = nullptr);

    /// Polls all servers, unless a poll is already in progress.
    void poll();
    /// Sets this window's own session, which is marked in the table.
    void setOwnSession(SessionId session) { m_ownSession = session; }
    /// Returns the "host:port" addresses of the servers that do not allow session queries.
    QStringList serversDenyingQueries() const;
    /// Returns a message if a response was discarded because of its size, or an empty string otherwise.
    const QString& sizeLimitError() const { return m_limitError; }

    QVariant data(const QModelIndex& index, int role) const override;

signals:
    /// Emitted when every server has responded or timed out.
    void pollFinished();

private:
    struct ServerEntry {
        client::ServerAddress address;
        bool isRestricted = false;  ///< True if the server does not allow session queries.
        QList<client::ConnectedClient> clients = {};
    };

    net::ServerEndpoint endpointOf(std::size_t server) const;
    void recordError(std::size_t server, const QString& problem);
    void queryFourLetterWords(std::size_t server);
    void queryAdminServer(std::size_t server);
    void queryAdminServer(std::size_t server, const QString& command,
                          const std::function<void(const QByteArray&)>& then);
    void finishServer();
    RemoteSession rowOf(const client::ConnectedClient& client, const ServerEntry& server) const;

    std::vector<ServerEntry> m_servers;
    const std::optional<net::TlsOptions> m_tls;
    QNetworkAccessManager m_network;
    int m_pendingServers = 0;  ///< Number of servers with queries in flight.
    /// True once the owners of ephemeral znodes have been requested or received in the current poll.
    bool m_hasOwners = false;
    client::EphemeralsBySession m_owners;
    QString m_limitError;
    SessionId m_ownSession;
};

}  // namespace qs::tabs
