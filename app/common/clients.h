// Value types for an ensemble's client ports and its external clients.
#pragma once

#include <QList>
#include <QString>

#include "engine/base/ids.h"

namespace qs::app {

/// The port on which a replica accepts external clients.
struct ReplicaEndpoint {
    NodeId node;
    quint16 port = 0;  ///< 0 if the replica is not listening
    bool operator==(const ReplicaEndpoint&) const = default;
};

/// Fills in the port from `before` for each replica that is not currently listening. A client needs all addresses to
/// find the ensemble after a crash.
QList<ReplicaEndpoint> withLastKnownPorts(QList<ReplicaEndpoint> endpoints, const QList<ReplicaEndpoint>& before);

/// Returns a connect string such as "127.0.0.1:2181,127.0.0.1:2182", in node order. Omits nodes that are not listening.
QString connectString(QList<ReplicaEndpoint> endpoints, const QString& host = QStringLiteral("127.0.0.1"));

/// A connected external client.
struct ExternalClient {
    ConnectionId connection;
    NodeId node;
    QString address;  ///< for example "127.0.0.1:51034"
    bool operator==(const ExternalClient&) const = default;
};

}  // namespace qs::app
