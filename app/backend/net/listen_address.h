// The address of this computer at which an ensemble accepts clients, and how it is reached. Usually 127.0.0.1: then
// only programs on this computer can connect.
#pragma once

#include <QHostAddress>
#include <QString>

namespace qs::app {

/// The address that clients on other computers use for a server that listens at `listen`. For 0.0.0.0 it is the first
/// address of this computer in a network, if it is in one.
QString advertisedHost(const QHostAddress& listen);
/// The address at which this program itself connects to that server.
QHostAddress localConnectAddress(const QHostAddress& listen);
/// A warning that other computers can connect, in the language of the program; empty: they cannot.
QString exposureWarning(const QHostAddress& listen);

}  // namespace qs::app
