#include "app/cli/remote_status.h"

#include <QEventLoop>
#include <QJsonArray>

#include <QHostInfo>
#include "app/cli/cluster_queries.h"
#include "app/cli/history_output.h"
#include "app/client/four_letter_word.h"
#include "app/client/server_report.h"
#include "app/common/process/diagnostic.h"
#include "app/common/strings/to_qstring.h"
#include "engine/client/session/connect_string.h"

namespace qs::cli {

using namespace Qt::StringLiterals;

namespace {

struct RemoteServer {
    net::ServerEndpoint endpoint;
    std::optional<client::ServerReport> report = {};
    QString problem = {};  ///< Why there is no report.
    QList<QHostAddress> addresses = QHostInfo::fromName(endpoint.host).addresses();
    /// The lines of its response to conf, by key. Empty if conf is not whitelisted.
    QMap<QByteArray, QByteArray> settings = {};

    QString address() const {
        return (endpoint.host.contains(u':') ? u"[%1]:%2"_s : u"%1:%2"_s).arg(endpoint.host).arg(endpoint.port);
    }
    bool hasMode(QStringView mode) const { return report && report->mode == mode; }
    bool isSameAs(const RemoteServer& other) const {
        const bool hasSameHost = endpoint.host == other.endpoint.host ||
                                 std::ranges::find_first_of(addresses, other.addresses) != addresses.end();
        return hasSameHost && endpoint.port == other.endpoint.port;
    }
};

void storeReport(RemoteServer& server, const QByteArray& response, const QString& error) {
    server.report = client::parseServerReport(response);
    server.problem = error;
    if (server.report || !error.isEmpty()) return;

    server.problem = u"not a ZooKeeper server, or it requires TLS"_s;
    if (response.contains("not currently serving")) server.problem = u"running, but not part of a quorum"_s;
    if (client::isWhitelistRejection(response)) server.problem = u"srvr is not in 4lw.commands.whitelist"_s;
}

void storeSettings(RemoteServer& server, const QByteArray& response, const QString&) {
    for (const QByteArray& line : response.split('\n'))
        if (const qsizetype equals = line.indexOf('='); equals > 0)
            server.settings.insert(line.left(equals), line.mid(equals + 1));
}

/// A server's own line may have a wildcard address, and the client addresses after a semicolon may differ too.
bool haveDifferentLists(const RemoteServer& a, const RemoteServer& b) {
    const QByteArrayList ownKeys{"server." + a.settings.value("serverId"), "server." + b.settings.value("serverId")};
    if (!a.settings.contains(ownKeys[0]) || !b.settings.contains(ownKeys[1])) return false;

    return std::ranges::any_of(a.settings.keys(), [&](const QByteArray& key) {
        const auto lineOf = [&key](const RemoteServer& server) {
            return server.settings.value(key).split(';').first();
        };
        return key.startsWith("server.") &&
               (!b.settings.contains(key) || (!ownKeys.contains(key) && lineOf(a) != lineOf(b)));
    });
}

/// Asks the servers at the same time.
void ask(const std::vector<RemoteServer*>& servers, const QByteArray& word, decltype(&storeReport) store) {
    QEventLoop loop;
    std::size_t pending = servers.size();
    for (RemoteServer* server : servers) {
        const auto done = [&, server](const QByteArray& response, const QString& error) {
            store(*server, response, error);
            if (--pending == 0) loop.quit();
        };
        client::sendFourLetterWord(server->endpoint, {}, word, client::MaxSrvrResponseBytes, &loop, done);
    }
    if (pending > 0) loop.exec();
}

/// Returns why the two servers cannot be members of one ensemble, or an empty string.
QString conflictOf(const RemoteServer& leader, const RemoteServer& other) {
    if (haveDifferentLists(leader, other)) return u"their lists of servers differ"_s;
    if (!leader.hasMode(u"leader") || !other.report) return {};
    if (other.hasMode(u"leader")) return u"both are leaders"_s;
    if (!other.hasMode(u"follower") && !other.hasMode(u"observer")) return {};

    return other.report->zxid > leader.report->zxid ? u"the follower is ahead of the leader"_s : QString();
}

QStringList warningsOf(const std::vector<RemoteServer>& servers) {
    QStringList out;
    for (const RemoteServer& server : servers)
        if (servers.size() > 1 && server.hasMode(u"standalone"))
            out << u"%1 is standalone, so it shares no data with the other servers"_s.arg(server.address());

    for (const RemoteServer& first : servers) {
        for (const RemoteServer& second : servers) {
            const QString conflict = &first == &second ? QString() : conflictOf(first, second);
            if (conflict.isEmpty()) continue;

            return out << u"%1 and %2 seem to belong to different ensembles, because %3"_s.arg(
                       first.address(), second.address(), conflict);
        }
    }
    return out;
}

bool hasLeader(const std::vector<RemoteServer>& servers) {
    return std::ranges::any_of(servers, [](const RemoteServer& each) { return each.hasMode(u"leader"); });
}

/// Returns why the servers are not known to accept writes, or an empty string. One server speaks only for itself.
std::string problemOf(const std::vector<RemoteServer>& servers) {
    const auto unknownCount = std::ranges::count_if(servers, [](const RemoteServer& each) { return !each.report; });
    if (unknownCount == std::ssize(servers)) return "no server reports that it is serving";
    if (servers.size() == 1)
        return servers.front().hasMode(u"read-only") ? "the server is read-only, because it has no quorum" : "";
    if (hasLeader(servers)) return {};

    if (unknownCount == 0) return "none of the servers is the leader; if the ensemble has more servers, list them all";
    return "no server reports that it is the leader";
}

void print(const std::vector<RemoteServer>& servers, const QStringList& warnings, bool asJson) {
    QList<QStringList> rows{{u"SERVER"_s, u"MODE"_s, u"VERSION"_s, u"ZXID"_s, u"CONNECTIONS"_s, u"ZNODES"_s, {}}};
    QJsonArray json;
    for (const RemoteServer& server : servers) {
        const QString none = u"-"_s;
        if (!server.report) {
            rows << QStringList{server.address(), none, none, none, none, none, server.problem};
            json << QJsonObject{{u"address"_s, server.address()}, {u"error"_s, server.problem}};
            continue;
        }

        const client::ServerReport& report = *server.report;
        const QString zxid = toQString(toHex(report.zxid));
        rows << QStringList{server.address(),
                            report.mode,
                            report.version,
                            zxid,
                            QString::number(report.connectionCount),
                            QString::number(report.znodeCount),
                            {}};
        json << QJsonObject{{u"address"_s, server.address()},
                            {u"mode"_s, report.mode},
                            {u"version"_s, report.version},
                            {u"zxid"_s, zxid},
                            {u"connectionCount"_s, report.connectionCount},
                            {u"znodeCount"_s, report.znodeCount}};
    }

    if (!asJson) return printTable(rows);
    printJson(QJsonObject{{u"servers"_s, json},
                          {u"hasLeader"_s, hasLeader(servers)},
                          {u"warnings"_s, QJsonArray::fromStringList(warnings)}});
}

}  // namespace

int printRemoteStatus(const QString& connectString, bool asJson) {
    const auto parsed = client::parseConnectString(connectString.toStdString());
    if (!parsed) return process::failWith("'" + connectString.toStdString() + "': " + parsed.error().message());

    std::vector<RemoteServer> servers;
    for (const client::ServerAddress& each : parsed->servers) {
        const RemoteServer server{{toQString(each.host), each.port}};
        if (std::ranges::none_of(servers, std::bind_front(&RemoteServer::isSameAs, &server))) servers.push_back(server);
    }

    std::vector<RemoteServer*> asked;
    asked.reserve(servers.size());
    for (RemoteServer& server : servers)
        asked.push_back(&server);
    ask(asked, "srvr", storeReport);
    std::erase_if(asked, [](const RemoteServer* each) { return !each->report; });
    ask(asked, "conf", storeSettings);

    // A leader that is asked last cannot be behind its followers.
    std::erase_if(asked, [](const RemoteServer* each) { return !each->hasMode(u"leader"); });
    ask(asked, "srvr", storeReport);

    const QStringList warnings = warningsOf(servers);
    print(servers, warnings, asJson);
    std::fflush(stdout);
    for (const QString& warning : warnings)
        process::failWith("warning: " + warning.toStdString());

    if (const std::string problem = problemOf(servers); !problem.empty())
        return process::failWith(problem, process::ExitRefused);
    return warnings.isEmpty() ? 0 : process::ExitRefused;
}

}  // namespace qs::cli
