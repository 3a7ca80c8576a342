#include "app/common/net/listen_address.h"

#include <QCoreApplication>
#include <QNetworkInterface>
#include <algorithm>

namespace qs::net {

QString advertisedHost(const QHostAddress& listen) {
    if (listen != QHostAddress(QHostAddress::AnyIPv4)) return listen.toString();

    const QList<QHostAddress> all = QNetworkInterface::allAddresses();
    const auto found = std::ranges::find_if(all, [](const QHostAddress& each) {
        return each.protocol() == QAbstractSocket::IPv4Protocol && !each.isLoopback() && !each.isLinkLocal();
    });
    return (found == all.end() ? listen : *found).toString();
}

QHostAddress localConnectAddress(const QHostAddress& listen) {
    return listen == QHostAddress(QHostAddress::AnyIPv4) ? QHostAddress(QHostAddress::LocalHost) : listen;
}

QString exposureWarning(const QHostAddress& listen) {
    if (listen.isLoopback()) return {};
    return QCoreApplication::translate("ListenAddress",
                                       "Other computers can connect to %1 without authentication. Anyone who can reach "
                                       "this address can read, modify and delete all data.")
        .arg(advertisedHost(listen));
}

}  // namespace qs::net
