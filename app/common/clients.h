// Plain values about the outside of an ensemble: the ports at which it listens, and the clients that have connected.
#pragma once

#include <QList>
#include <QString>

#include "engine/base/ids.h"

namespace qs::app {

/// The port at which a replica accepts outside clients.
struct Endpoint {
    NodeId node;
    quint16 port = 0;  ///< number of the port; 0: the replica does not listen
    bool operator==(const Endpoint&) const = default;
};

/// The endpoints, in which a replica that does not listen at present has the port that it had `before`: a program needs
/// all replicas to find the ensemble after a crash.
QList<Endpoint> withEarlierPorts(QList<Endpoint> endpoints, const QList<Endpoint>& before);

/// Connect string like "127.0.0.1:2181,127.0.0.1:2182", in the order of the nodes. Those that do not listen are left
/// out. `host`: address of all ports.
QString connectString(QList<Endpoint> endpoints, const QString& host = QStringLiteral("127.0.0.1"));

/// One connected outside client.
struct ExternalClient {
    ConnectionId connection;
    NodeId node;
    QString address;  ///< address and port of the client, like "127.0.0.1:51034"
    bool operator==(const ExternalClient&) const = default;
};

}  // namespace qs::app
