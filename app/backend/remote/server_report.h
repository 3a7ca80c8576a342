// The state of a ZooKeeper server as its four-letter word srvr tells it. Source: ZooKeeper 3.8.0, SrvrCommand and
// ServerStats.toString(); Apache ZooKeeper before 3.5 answers in the same form.
#pragma once

#include <QByteArray>
#include <QString>
#include <optional>

#include "engine/base/ids.h"

namespace qs::app {

struct ServerReport {
    QString version;          ///< "3.8.0"
    QString mode;             ///< "leader", "follower", "observer", "standalone" or "read-only"
    Zxid zxid;                ///< last transaction that it knows
    double latencyMs = 0;     ///< mean time to answer a request since the server started
    qint64 maxLatencyMs = 0;  ///< the greatest
    qint64 received = 0;      ///< number of requests since the server started
    int connections = 0;
    int outstanding = 0;  ///< requests that wait for an answer
    qint64 znodes = 0;
};

/// nullopt: the answer is not that of srvr, which is so if the server does not allow the word or does not serve.
std::optional<ServerReport> parseReport(const QByteArray& response);

/// The mean time to answer a request between two reports of a server, in ms. A server tells the mean since its start
/// with four decimals. nullopt: it has started anew, or answered too few requests for that.
std::optional<double> latencyBetween(const ServerReport& before, const ServerReport& now);

}  // namespace qs::app
