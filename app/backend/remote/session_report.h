// The clients of a ZooKeeper server and what their sessions own, as its four-letter words cons and dump or the commands
// connections and dump of its admin server tell it. Source: ZooKeeper 3.8.0 NIOServerCnxn.dumpConnectionInfo(),
// DataTree.dumpEphemerals(), Commands.ConsCommand and DumpCommand; tried with the answers of that release.
#pragma once

#include <QByteArray>
#include <QList>
#include <QString>
#include <QStringList>
#include <map>
#include <optional>

#include "engine/base/ids.h"

namespace qs::app {

struct ConnectedClient {
    QString address;  ///< "127.0.0.1:39326"
    SessionId session;
    int timeoutMs = 0;      ///< of the session
    qint64 requests = 0;    ///< number received on this connection
    QString lastOperation;  ///< the last one, in the server's word: "SETD", "PING"
    double latencyMs = 0;   ///< mean time to answer on this connection
    qint64 sinceMs = 0;     ///< begin of the connection by the server's clock, in ms since 1970
};
/// Paths of the ephemeral znodes of each session that has one.
using Owners = std::map<SessionId, QStringList>;

/// Connections without a session, such as that of the question itself, are left out.
QList<ConnectedClient> parseConnections(const QByteArray& cons);
Owners parseOwners(const QByteArray& dump);

/// The same for the answers of an admin server, which are JSON. nullopt: it is not such an answer.
std::optional<QList<ConnectedClient>> parseAdminConnections(const QByteArray& json);
std::optional<Owners> parseAdminOwners(const QByteArray& json);

}  // namespace qs::app
