// Parses a ZooKeeper server's clients and their ephemeral znodes from the four-letter words cons and dump, or from the
// AdminServer commands connections and dump. Source: NIOServerCnxn.dumpConnectionInfo(), DataTree.dumpEphemerals(),
// Commands.ConsCommand and DumpCommand in ZooKeeper 3.8.0. Tested against that release.
#pragma once

#include <QByteArray>
#include <QList>
#include <QString>
#include <QStringList>
#include <map>
#include <optional>

#include "engine/base/ids.h"

namespace qs::client {

struct ConnectedClient {
    QString address;  ///< "127.0.0.1:39326"
    SessionId session;
    qint64 requestCount = 0;   ///< requests received on this connection
    QString lastOperation;     ///< as the server abbreviates it: "SETD", "PING"
    double meanLatencyMs = 0;  ///< mean request latency on this connection
};
/// The ephemeral znode paths of each session that owns any.
using EphemeralsBySession = std::map<SessionId, QStringList>;

/// Parses the response to cons. Skips connections without a session, such as the one that sent the query.
QList<ConnectedClient> parseConnections(const QByteArray& cons);
EphemeralsBySession parseEphemerals(const QByteArray& dump);

struct ListedWatch {
    QString path;
    SessionId session;
};
/// Parses the response to wchp or wchc. Both list only data watches and exists watches.
QList<ListedWatch> parseWatches(const QByteArray& response);

/// Parse the AdminServer's JSON responses to the connections and dump commands. Both functions return nullopt if the
/// input is not a valid response.
std::optional<QList<ConnectedClient>> parseAdminConnections(const QByteArray& json);
std::optional<EphemeralsBySession> parseAdminEphemerals(const QByteArray& json);

}  // namespace qs::client
