// Prints the state, settings and logs of named clusters, as text or as JSON. Each function returns an exit code.
#pragma once

#include <QJsonDocument>
#include "app/cluster/directory/cluster.h"

namespace qs::cli {

/// Writes a line to standard output, with control characters escaped.
void printLine(const QString& line);
void printJson(const QJsonValue& json, QJsonDocument::JsonFormat format = QJsonDocument::Indented);
/// Aligns the columns. Requires: all rows have as many cells as the first.
void printTable(const QList<QStringList>& rows);

int printClusterList(bool asJson);
int printClusterStatus(const cluster::Cluster& cluster, bool asJson);
int printClusterAddress(const cluster::Cluster& cluster, bool asJson);
/// Prints the settings with these keys, or all settings if there are no keys.
int printClusterConfig(const cluster::Cluster& cluster, const QStringList& keys, bool asJson);
/// Prints the log of one server, or all logs if `server` is null.
int printClusterLogs(const cluster::Cluster& cluster, NodeId server, bool follows, bool asJson);
/// Prints a warning if the running cluster has started without some of its acknowledged writes.
void warnOfDataLoss(const cluster::Cluster& cluster);

}  // namespace qs::cli
