#include "app/backend/remote/connection.h"

#include <QSettings>
#include <algorithm>
#include <array>

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

const QString Key = u"attach/connections"_s;
constexpr int MaxUnnamed = 10;

void store(const QList<Connection>& connections) {
    QSettings settings;
    settings.remove(Key);
    settings.beginWriteArray(Key);
    for (int i = 0; i < connections.size(); ++i) {
        const Connection& each = connections.at(i);
        settings.setArrayIndex(i);
        settings.setValue(u"address"_s, each.address);
        settings.setValue(u"name"_s, each.name);
        settings.setValue(u"colour"_s, static_cast<int>(each.color));
        settings.setValue(u"tls"_s, each.tls.enabled);
        settings.setValue(u"authorities"_s, each.tls.caCertificates);
        settings.setValue(u"certificate"_s, each.tls.certificate);
        settings.setValue(u"key"_s, each.tls.key);
        settings.setValue(u"checksNames"_s, each.tls.verifyHostname);
    }
    settings.endArray();
}

bool isNamed(const Connection& connection) {
    return !connection.name.isEmpty() || connection.color != Connection::Color::None;
}

Connection::Color colorOf(int number) {
    const bool isKnown = number >= 0 && number < static_cast<int>(Connection::Colors.size());
    return isKnown ? static_cast<Connection::Color>(number) : Connection::Color::None;
}

}  // namespace

QString nameOf(const client::ServerAddress& server) {
    return u"%1:%2"_s.arg(QString::fromStdString(server.host), QString::number(server.port));
}

QColor Connection::shade() const {
    constexpr std::array<QRgb, Colors.size()> Shades{0, 0xb3261e, 0xa8560b, 0x2b7148, 0x2a66ab, 0x7448a0};
    return color == Color::None ? QColor() : QColor(Shades.at(static_cast<std::size_t>(color)));
}

QList<Connection> savedConnections() {
    QSettings settings;
    QList<Connection> out;
    const int count = settings.beginReadArray(Key);
    for (int i = 0; i < count; ++i) {
        settings.setArrayIndex(i);
        Connection each{settings.value(u"address"_s).toString(), settings.value(u"name"_s).toString(),
                        colorOf(settings.value(u"colour"_s).toInt())};
        each.tls = {settings.value(u"tls"_s).toBool(), settings.value(u"authorities"_s).toString(),
                    settings.value(u"certificate"_s).toString(), settings.value(u"key"_s).toString(),
                    settings.value(u"checksNames"_s, true).toBool()};
        if (!each.address.isEmpty()) out.append(each);
    }
    settings.endArray();
    return out;
}

void saveConnection(const Connection& connection) {
    QList<Connection> connections{connection};
    int unnamed = isNamed(connection) ? 0 : 1;
    for (const Connection& each : savedConnections()) {
        if (each.address == connection.address) continue;
        if (isNamed(each) || ++unnamed <= MaxUnnamed) connections.append(each);
    }
    store(connections);
}

void forgetConnection(const QString& address) {
    QList<Connection> connections = savedConnections();
    connections.removeIf([&address](const Connection& each) { return each.address == address; });
    store(connections);
}

Connection connectionTo(const QString& address) {
    const QList<Connection> saved = savedConnections();
    const auto found = std::ranges::find(saved, address, &Connection::address);
    return found == saved.end() ? Connection{address} : *found;
}

}  // namespace qs::app
