// The ensembles that the user has looked into, each with a name and a colour if he gave it them. They are kept in the
// settings, without any password.
#pragma once

#include <QColor>
#include <QList>
#include <QString>
#include <array>

#include "app/backend/remote/tls_files.h"
#include "engine/client/session/connect_string.h"

namespace qs::app {

struct Connection {
    enum class Color { None, Red, Orange, Green, Blue, Violet };
    static constexpr std::array Colors{Color::None,  Color::Red,  Color::Orange,
                                       Color::Green, Color::Blue, Color::Violet};

    QString address;  ///< as parseConnectString() takes it
    QString name = {};
    Color color = Color::None;
    TlsFiles tls = {};

    /// The name, or else the address.
    QString title() const { return name.isEmpty() ? address : name; }
    /// White text can be read on this colour. Invalid: Color::None.
    QColor shade() const;
};

/// The server as "host:port".
QString nameOf(const client::ServerAddress& server);

/// Latest first. At most ten of them have neither name nor colour.
QList<Connection> savedConnections();
/// Puts the connection first, in place of the one with the same address.
void saveConnection(const Connection& connection);
void forgetConnection(const QString& address);
/// The saved connection with this address, or one that has the address alone.
Connection connectionTo(const QString& address);

}  // namespace qs::app
