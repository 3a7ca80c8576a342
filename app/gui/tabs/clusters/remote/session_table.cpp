#include "app/gui/tabs/clusters/remote/session_table.h"

#include <QLocale>
#include <QNetworkReply>
#include <QUrl>
#include <algorithm>
#include <utility>

#include "app/client/four_letter_word.h"
#include "app/client/saved_connection.h"
#include "app/common/strings/to_qstring.h"
#include "engine/base/containers.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

namespace {

constexpr int AdminTimeoutMs = 4000;

/// Spells out the common abbreviations of `cons`. Source: ZooKeeper FinalRequestProcessor.
QString operationName(const QString& abbreviation) {
    static const QHash<QString, const char*> names{
        {u"SESS"_s, "connect"}, {u"PING"_s, "ping"},    {u"CREA"_s, "create"},      {u"DELE"_s, "delete"},
        {u"SETD"_s, "setData"}, {u"GETD"_s, "getData"}, {u"GETC"_s, "getChildren"}, {u"EXIS"_s, "exists"},
        {u"GETA"_s, "getACL"},  {u"MULT"_s, "multi"}};
    return names.contains(abbreviation) ? QLatin1String(names[abbreviation]) : abbreviation;
}

}  // namespace

SessionTableModel::SessionTableModel(const std::vector<client::ServerAddress>& servers,
                                     const std::optional<net::TlsOptions>& tls, QObject* parent)
    : RowModel(views::SessionRow::titles() << tr("Requests") << tr("Last request") << tr("Mean latency"), parent),
      m_tls(tls) {
    for (const client::ServerAddress& server : servers)
        m_servers.push_back({server});
}

net::ServerEndpoint SessionTableModel::endpointOf(std::size_t server) const {
    const client::ServerAddress& address = m_servers[server].address;
    return {toQString(address.host), address.port};
}

void SessionTableModel::poll() {
    if (m_pendingServers > 0) return;

    m_hasOwners = false;
    m_limitError.clear();
    m_pendingServers = static_cast<int>(m_servers.size());
    for (std::size_t server = 0; server < m_servers.size(); ++server)
        queryFourLetterWords(server);
}

/// Records only size limit errors, because the server table already shows all other errors.
void SessionTableModel::recordError(std::size_t server, const QString& problem) {
    if (problem != client::responseTooLargeMessage(client::MaxListingResponseBytes)) return;
    m_limitError = tr("%1: %2. This list is incomplete.").arg(nameOf(m_servers[server].address), problem);
}

void SessionTableModel::queryFourLetterWords(std::size_t server) {
    const auto onDump = [this, server](const QByteArray& response, const QString& problem) {
        recordError(server, problem);
        if (response.isEmpty() || client::isWhitelistRejection(response)) {
            m_hasOwners = false;
        } else {
            m_owners = client::parseEphemerals(response);
        }
        finishServer();
    };

    const auto onCons = [this, server, onDump](const QByteArray& response, const QString& problem) {
        recordError(server, problem);
        ServerEntry& entry = m_servers[server];
        entry.clients = client::parseConnections(response);
        entry.isRestricted = client::isWhitelistRejection(response);
        if (entry.isRestricted) return queryAdminServer(server);
        if (response.isEmpty() || m_hasOwners) return finishServer();

        // Every server knows all ephemeral znodes, so one dump is enough.
        m_hasOwners = true;
        client::sendFourLetterWord(endpointOf(server), m_tls, "dump", client::MaxListingResponseBytes, this, onDump);
    };

    client::sendFourLetterWord(endpointOf(server), m_tls, "cons", client::MaxListingResponseBytes, this, onCons);
}

/// Queries a server's AdminServer on the default port. Skips servers that share a host, because the port could belong
/// to any of them.
void SessionTableModel::queryAdminServer(std::size_t server) {
    const std::string& host = m_servers[server].address.host;
    const auto sharesHost = [&host](const ServerEntry& other) { return other.address.host == host; };
    if (std::ranges::count_if(m_servers, sharesHost) > 1) return finishServer();

    queryAdminServer(server, u"connections"_s, [this, server](const QByteArray& response) {
        const auto clients = client::parseAdminConnections(response);
        if (!clients) return finishServer();

        m_servers[server].isRestricted = false;
        m_servers[server].clients = *clients;
        if (std::exchange(m_hasOwners, true)) return finishServer();

        queryAdminServer(server, u"dump"_s, [this](const QByteArray& dump) {
            const auto owners = client::parseAdminEphemerals(dump);
            m_hasOwners = owners.has_value();
            if (owners) m_owners = *owners;
            finishServer();
        });
    });
}

void SessionTableModel::queryAdminServer(std::size_t server, const QString& command,
                                         const std::function<void(const QByteArray&)>& then) {
    QUrl url;
    url.setScheme(u"http"_s);
    url.setHost(endpointOf(server).host);
    url.setPort(AdminPort);
    url.setPath(u"/commands/"_s + command);

    QNetworkRequest request(url);
    request.setTransferTimeout(AdminTimeoutMs);
    request.setAttribute(QNetworkRequest::RedirectPolicyAttribute, QNetworkRequest::ManualRedirectPolicy);
    request.setRawHeader("Accept-Encoding", "identity");  // Turns off automatic decompression.

    QNetworkReply* reply = m_network.get(request);
    reply->setReadBufferSize(client::MaxListingResponseBytes + 1);

    connect(reply, &QNetworkReply::readyRead, this, [this, server, reply] {
        if (reply->bytesAvailable() <= client::MaxListingResponseBytes) return;
        recordError(server, client::responseTooLargeMessage(client::MaxListingResponseBytes));
        reply->abort();
    });
    connect(reply, &QNetworkReply::finished, this, [reply, then] {
        reply->deleteLater();
        then(reply->isOpen() ? reply->readAll() : QByteArray());
    });
}

/// Marks one server's queries as finished. Rebuilds the rows once all servers have finished.
void SessionTableModel::finishServer() {
    if (--m_pendingServers > 0) return;
    if (!m_hasOwners) m_owners.clear();

    std::vector<RemoteSession> rows;
    client::EphemeralsBySession unlistedOwners = m_owners;
    for (const ServerEntry& server : m_servers) {
        for (const client::ConnectedClient& client : server.clients) {
            rows.push_back(rowOf(client, server));
            unlistedOwners.erase(client.session);
        }
    }
    for (const auto& [session, paths] : unlistedOwners)
        rows.push_back({{.id = session, .name = tr("unknown"), .ephemerals = paths}});

    std::ranges::sort(rows, {}, &views::SessionRow::id);
    setRows(std::move(rows));
    emit pollFinished();
}

QStringList SessionTableModel::serversDenyingQueries() const {
    QStringList out;
    for (const ServerEntry& server : m_servers)
        if (server.isRestricted) out << nameOf(server.address);
    return out;
}

QVariant SessionTableModel::data(const QModelIndex& index, int role) const {
    const int statistic = index.column() - RemoteSession::ColumnCount;
    if (statistic < 0) return rowAt(index)->data(index.column(), role);
    return role == Qt::DisplayRole ? rowAt(index)->statistics.value(statistic) : QVariant();
}

RemoteSession SessionTableModel::rowOf(const client::ConnectedClient& client, const ServerEntry& server) const {
    const QLocale locale;
    RemoteSession out{{.id = client.session, .name = client.address, .server = nameOf(server.address)}};
    if (client.session == m_ownSession) out.name = tr("%1 (this window)").arg(client.address);

    out.statistics = {locale.toString(client.requestCount), operationName(client.lastOperation),
                      tr("%1 ms").arg(locale.toString(client.meanLatencyMs, 'f', 0))};
    if (auto* owned = findValue(m_owners, client.session)) out.ephemerals = *owned;
    return out;
}

}  // namespace qs::tabs

#include "moc_session_table.cpp"
