// Helpers for the address on which an ensemble listens for clients. The default is 127.0.0.1, which allows only local
// connections.
#pragma once

#include <QHostAddress>
#include <QString>

namespace qs::net {

/// Returns the address that remote clients use to reach a server listening on `listen`. For 0.0.0.0, this is the
/// machine's first network address, if it has one.
QString advertisedHost(const QHostAddress& listen);
/// Returns the address that Quorumscope itself uses to connect to a server listening on `listen`.
QHostAddress localConnectAddress(const QHostAddress& listen);
/// Returns a translated warning if other computers can connect, or an empty string otherwise.
QString exposureWarning(const QHostAddress& listen);

}  // namespace qs::net
