#include "app/client/server_report.h"

#include <QHash>
#include <algorithm>

namespace qs::client {

std::optional<ServerReport> parseServerReport(const QByteArray& response) {
    QHash<QByteArray, QByteArray> lines;
    for (const QByteArray& line : response.split('\n')) {
        const qsizetype colon = line.indexOf(": ");
        if (colon > 0) lines.insert(line.left(colon), line.mid(colon + 2).trimmed());
    }

    const QByteArray version = lines.value("Zookeeper version");
    if (version.isEmpty() || !lines.contains("Mode")) return std::nullopt;

    ServerReport out;
    out.version = QString::fromUtf8(version.left(version.indexOf('-')));
    out.mode = QString::fromUtf8(lines.value("Mode"));
    out.zxid = Zxid{lines.value("Zxid").toULongLong(nullptr, 16)};

    const QList<QByteArray> latency = lines.value("Latency min/avg/max").split('/');
    // Limits the reported latency, because the charts cannot scale an axis to infinity or NaN.
    constexpr double MaxLatencyMs = 1e12;
    if (const double ms = latency.value(1).toDouble(); ms >= 0 && ms <= MaxLatencyMs) out.meanLatencyMs = ms;
    out.maxLatencyMs = latency.value(2).toLongLong();

    // The server also counts the connection that requested this report.
    out.connectionCount = std::max(1, lines.value("Connections").toInt()) - 1;
    out.outstandingRequests = lines.value("Outstanding").toInt();
    out.znodeCount = lines.value("Node count").toLongLong();
    return out;
}

std::optional<qint64> lagBehind(const ServerReport& leader, const ServerReport& server) {
    // A leader reports its new epoch at once. A learner that is serving has its history, but not yet a zxid of that
    // epoch.
    if (leader.zxid.counter() == 0) return 0;
    if (server.zxid.epoch() != leader.zxid.epoch()) return std::nullopt;
    return std::max<qint64>(0, qint64{leader.zxid.counter()} - server.zxid.counter());
}

}  // namespace qs::client
