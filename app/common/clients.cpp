#include "app/common/clients.h"

#include <QStringList>
#include <algorithm>

namespace qs {

QList<ReplicaEndpoint> withLastKnownPorts(QList<ReplicaEndpoint> endpoints, const QList<ReplicaEndpoint>& before) {
    for (ReplicaEndpoint& each : endpoints) {
        const auto earlier = std::ranges::find(before, each.node, &ReplicaEndpoint::node);
        if (each.port == 0 && earlier != before.end()) each.port = earlier->port;
    }
    return endpoints;
}

QString connectString(QList<ReplicaEndpoint> endpoints, const QString& host) {
    std::ranges::sort(endpoints, {}, &ReplicaEndpoint::node);
    QStringList hosts;
    for (const ReplicaEndpoint& each : endpoints)
        if (each.port != 0) hosts << QStringLiteral("%1:%2").arg(host, QString::number(each.port));
    return hosts.join(u',');
}

}  // namespace qs
