#include "app/client/session_report.h"

#include <QHash>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <algorithm>

namespace qs::client {

using namespace Qt::StringLiterals;

namespace {

SessionId sessionOf(const QByteArray& hex) {
    return SessionId{static_cast<std::int64_t>(hex.toULongLong(nullptr, 16))};
}

/// Calls `visit` for each non-empty part of `text`. QByteArray::split() would allocate all parts at once, so a
/// malicious response could consume many times its size in memory.
template <class Visit>
void forEachPart(const QByteArray& text, char separator, Visit visit) {
    for (qsizetype begin = 0; begin < text.size();) {
        const qsizetype found = text.indexOf(separator, begin);
        const qsizetype end = found < 0 ? text.size() : found;
        if (end > begin) visit(text.sliced(begin, end - begin));
        begin = end + 1;
    }
}

/// Returns the JSON object if it is a successful response to `command`. The AdminServer echoes the command name.
std::optional<QJsonObject> parseAdminResponse(QLatin1StringView command, const QByteArray& json) {
    QJsonObject out = QJsonDocument::fromJson(json).object();
    if (out.value("command"_L1).toString() != command || !out.value("error"_L1).isNull()) return std::nullopt;
    return out;
}

}  // namespace

/// Example line: " /127.0.0.1:39326[1](queued=0,recved=24,sent=24,sid=0x100019db9f00000,lop=SETD,...)".
QList<ConnectedClient> parseConnections(const QByteArray& cons) {
    QList<ConnectedClient> out;
    forEachPart(cons, '\n', [&out](const QByteArray& line) {
        const qsizetype slash = line.indexOf('/');
        const qsizetype open = line.indexOf("](");
        const qsizetype bracket = line.lastIndexOf('[', open);
        if (slash < 0 || open < 0 || bracket < slash || !line.trimmed().endsWith(')')) return;

        QHash<QByteArray, QByteArray> fields;
        forEachPart(line.mid(open + 2, line.lastIndexOf(')') - open - 2), ',', [&fields](const QByteArray& field) {
            fields.insert(field.left(field.indexOf('=')), field.mid(field.indexOf('=') + 1));
        });

        ConnectedClient client;
        client.session = sessionOf(fields.value("sid"));
        if (client.session == SessionId{}) return;
        client.address = QString::fromUtf8(line.mid(slash + 1, bracket - slash - 1));
        client.requestCount = fields.value("recved").toLongLong();
        client.lastOperation = QString::fromUtf8(fields.value("lop"));
        client.meanLatencyMs = fields.value("avglat").toDouble();
        out.append(client);
    });
    return out;
}

/// After "Sessions with Ephemerals (2):", each session starts with a line such as "0x100019db9f00000:", followed by its
/// tab-indented paths.
EphemeralsBySession parseEphemerals(const QByteArray& dump) {
    EphemeralsBySession out;
    SessionId owner;
    const qsizetype begin = dump.indexOf("Sessions with Ephemerals");
    forEachPart(dump.mid(std::max<qsizetype>(begin, 0)), '\n', [&](const QByteArray& line) {
        if (line.startsWith("0x")) {
            owner = sessionOf(line.left(line.indexOf(':')));
        } else if (line.startsWith("\t/") && owner != SessionId{}) {
            out[owner].append(QString::fromUtf8(line.mid(1)));
        } else if (!line.startsWith('\t')) {
            owner = {};
        }
    });
    return out;
}

/// Each group is a line with a path or a session, followed by indented lines with the other kind.
QList<ListedWatch> parseWatches(const QByteArray& response) {
    QList<ListedWatch> out;
    ListedWatch watch;
    for (const QByteArray& line : response.split('\n')) {
        const bool isIndented = line.startsWith('\t');
        const QByteArray value = line.mid(isIndented ? 1 : 0);
        if (!isIndented) watch = {};

        if (value.startsWith('/')) {
            watch.path = QString::fromUtf8(value);
        } else {
            watch.session = sessionOf(value);
        }
        if (isIndented && watch.session && !watch.path.isEmpty()) out.append(watch);
    }
    return out;
}

std::optional<QList<ConnectedClient>> parseAdminConnections(const QByteArray& json) {
    const auto response = parseAdminResponse("connections"_L1, json);
    if (!response) return std::nullopt;

    QList<ConnectedClient> out;
    for (const auto list : {"connections"_L1, "secure_connections"_L1}) {
        for (const QJsonValue each : (*response)[list].toArray()) {
            ConnectedClient client;
            client.session = SessionId{each["session_id"_L1].toInteger()};
            if (client.session == SessionId{}) continue;
            client.address = each["remote_socket_address"_L1].toString();
            client.requestCount = each["packets_received"_L1].toInteger();
            client.lastOperation = each["last_operation"_L1].toString();
            client.meanLatencyMs = each["avg_latency"_L1].toDouble();
            out.append(client);
        }
    }
    return out;
}

std::optional<EphemeralsBySession> parseAdminEphemerals(const QByteArray& json) {
    const auto response = parseAdminResponse("dump"_L1, json);
    if (!response) return std::nullopt;

    EphemeralsBySession out;
    const QJsonObject owners = (*response)["session_id_to_ephemeral_paths"_L1].toObject();
    for (auto each = owners.begin(); each != owners.end(); ++each)
        for (const QJsonValue path : each->toArray())
            out[SessionId{each.key().toLongLong()}].append(path.toString());
    return out;
}

}  // namespace qs::client
