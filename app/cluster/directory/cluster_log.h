// Writes a cluster's own log, and reads it merged with the logs of its servers. All use ZooKeeper's line format:
//   2026-01-31 14:32:04,102 INFO  message
#pragma once

#include <QList>
#include <QString>
#include <map>

#include "app/cluster/directory/cluster.h"

namespace qs::cluster {

struct LogEntry {
    enum class Level { Info, Warn, Error };

    QString time;   ///< Local time, as in the file.
    NodeId server;  ///< Null for the cluster's own log.
    Level level = Level::Info;
    QString message;

    QString levelName() const;
};

/// Appends a line to the cluster's own log, and rotates the log if it is large. Write errors are ignored.
void logToCluster(const Cluster& cluster, LogEntry::Level level, const QString& message);

class ClusterLogReader {
public:
    explicit ClusterLogReader(Cluster cluster) : m_cluster(std::move(cluster)) {}

    /// Returns the complete lines that were added since the last call, ordered by time. Reads at most the last
    /// `maxBytes` of each file. A line without a timestamp, such as the reason for a failed start, is an error.
    QList<LogEntry> read(qint64 maxBytes = qint64{8} << 20);

private:
    void readFile(NodeId server, qint64 maxBytes, QList<LogEntry>& out);

    Cluster m_cluster;
    struct Position {
        qint64 offset = 0;
        LogEntry lastEntry;
    };
    std::map<NodeId, Position> m_files;
};

}  // namespace qs::cluster
