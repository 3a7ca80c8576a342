// Runs the subcommands of `quorumscope history`.
#pragma once

#include "app/cli/history_command.h"
#include "app/cli/history_output.h"
#include "app/cluster/directory/cluster.h"

namespace qs::cli {

/// Returns the exit code.
int runHistoryCommand(const HistoryOptions& options, HistoryOutput& output);

/// Returns one line for each of the three newest incidents of the last hour, newest first. Reads only the files of that
/// hour, and skips what is unreadable. Asks the daemon only if there are no files.
QStringList readRecentIncidents(const cluster::Cluster& cluster);

struct DataLossReport {
    QString incidentId;
    QString text;  ///< What was lost, in whole sentences.
};
/// Returns the loss with which the cluster's current run has begun, or nullopt if there is none or it is not running.
std::optional<DataLossReport> readDataLoss(const cluster::Cluster& cluster);

}  // namespace qs::cli
