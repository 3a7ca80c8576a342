#include "app/client/saved_connection.h"

#include <QSettings>
#include <algorithm>

#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"

namespace qs::client {

using namespace Qt::StringLiterals;

namespace {

const QString Key = u"attach/connections"_s;
constexpr int MaxUnnamed = 10;

void store(const QList<SavedConnection>& connections) {
    QSettings settings;
    settings.remove(Key);
    settings.beginWriteArray(Key);

    for (int i = 0; i < connections.size(); ++i) {
        const SavedConnection& each = connections.at(i);
        settings.setArrayIndex(i);
        settings.setValue(u"address"_s, each.address);
        settings.setValue(u"name"_s, each.name);
        settings.setValue(u"colour"_s, static_cast<int>(each.color));
        settings.setValue(u"tls"_s, each.tls.enabled);
        settings.setValue(u"authorities"_s, each.tls.caCertificatesPath);
        settings.setValue(u"certificate"_s, each.tls.certificatePath);
        settings.setValue(u"key"_s, each.tls.keyPath);
        settings.setValue(u"checksNames"_s, each.tls.verifyHostname);
    }
    settings.endArray();
}

bool isNamed(const SavedConnection& connection) {
    return !connection.name.isEmpty() || connection.color != SavedConnection::Color::None;
}

SavedConnection::Color colorOf(int number) {
    const bool isKnown = number >= 0 && number < static_cast<int>(SavedConnection::Colors.size());
    return isKnown ? static_cast<SavedConnection::Color>(number) : SavedConnection::Color::None;
}

}  // namespace

QString nameOf(const ServerAddress& server) {
    return u"%1:%2"_s.arg(toQString(server.host), QString::number(server.port));
}

QList<SavedConnection> savedConnections() {
    QSettings settings;
    QList<SavedConnection> out;
    const int count = settings.beginReadArray(Key);
    for (int i = 0; i < count; ++i) {
        settings.setArrayIndex(i);
        SavedConnection each{settings.value(u"address"_s).toString(), settings.value(u"name"_s).toString(),
                             colorOf(settings.value(u"colour"_s).toInt())};
        each.tls = {settings.value(u"tls"_s).toBool(), settings.value(u"authorities"_s).toString(),
                    settings.value(u"certificate"_s).toString(), settings.value(u"key"_s).toString(),
                    settings.value(u"checksNames"_s, true).toBool()};
        if (!each.address.isEmpty()) out.append(each);
    }
    settings.endArray();
    return out;
}

void saveConnection(const SavedConnection& connection) {
    QList<SavedConnection> connections{connection};
    int unnamed = isNamed(connection) ? 0 : 1;
    for (const SavedConnection& each : savedConnections()) {
        if (each.address == connection.address) continue;
        if (isNamed(each) || ++unnamed <= MaxUnnamed) connections.append(each);
    }
    store(connections);
}

void forgetConnection(const QString& address) {
    QList<SavedConnection> connections = savedConnections();
    connections.removeIf([&address](const SavedConnection& each) { return each.address == address; });
    store(connections);
}

SavedConnection connectionFor(const QString& address) {
    const QList<SavedConnection> saved = savedConnections();
    const auto found = std::ranges::find(saved, address, &SavedConnection::address);
    return found == saved.end() ? SavedConnection{address} : *found;
}

QString SavedConnection::shortTitle() const {
    constexpr qsizetype MaxLength = 48;
    const qsizetype chroot = address.contains(u'/') ? address.indexOf(u'/') : address.size();
    const QString firstServer = address.first(chroot).section(u',', 0, 0);
    return abbreviated(name.isEmpty() ? firstServer + address.sliced(chroot) : name, MaxLength);
}

}  // namespace qs::client
