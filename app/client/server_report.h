// A ZooKeeper server's status, as reported by the four-letter word srvr. Source: SrvrCommand and ServerStats.toString()
// in ZooKeeper 3.8.0. Versions before 3.5 use the same format.
#pragma once

#include <QByteArray>
#include <QString>
#include <optional>

#include "engine/base/ids.h"

namespace qs::client {

struct ServerReport {
    QString version;           ///< "3.8.0"
    QString mode;              ///< "leader", "follower", "observer", "standalone" or "read-only"
    Zxid zxid;                 ///< the server's last zxid
    double meanLatencyMs = 0;  ///< mean request latency since the server started
    qint64 maxLatencyMs = 0;
    int connectionCount = 0;
    int outstandingRequests = 0;  ///< requests that are awaiting a response
    qint64 znodeCount = 0;
};

/// Parses a srvr response. Returns nullopt for any other text, such as the error sent when srvr is not whitelisted or
/// the server is not serving requests.
std::optional<ServerReport> parseServerReport(const QByteArray& response);

/// Returns how many transactions `server` is behind `leader`, or nullopt if their last zxids are from different epochs.
/// The result is approximate, because the two reports are not taken at the same instant.
std::optional<qint64> lagBehind(const ServerReport& leader, const ServerReport& server);

}  // namespace qs::client
