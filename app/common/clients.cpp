#include "app/common/clients.h"

#include <QStringList>
#include <algorithm>

namespace qs::app {

QList<Endpoint> withLastKnownPorts(QList<Endpoint> endpoints, const QList<Endpoint>& before) {
    for (Endpoint& each : endpoints) {
        const auto had = std::ranges::find(before, each.node, &Endpoint::node);
        if (each.port == 0 && had != before.end()) each.port = had->port;
    }
    return endpoints;
}

QString connectString(QList<Endpoint> endpoints, const QString& host) {
    std::ranges::sort(endpoints, {}, &Endpoint::node);
    QStringList hosts;
    for (const Endpoint& each : endpoints)
        if (each.port != 0) hosts << QStringLiteral("%1:%2").arg(host, QString::number(each.port));
    return hosts.join(u',');
}

}  // namespace qs::app
