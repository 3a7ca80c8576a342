// Runs the subcommands of `quorumscope history`.
#pragma once

#include <QJsonArray>

#include "app/cli/history_command.h"
#include "app/cli/history_output.h"
#include "app/cluster/files/cluster.h"

namespace qs::cli {

/// Returns the exit code.
int runHistoryCommand(const HistoryOptions& options, HistoryOutput& output);

/// What `cluster status` says about the incidents of the last hour.
struct RecentIncidents {
    static constexpr qsizetype MaxListed = 3;

    QStringList lines;  ///< The newest MaxListed, newest first.
    QJsonArray json;    ///< The same incidents.
};
/// Reads only the files of the last hour, and skips what is unreadable. Asks the daemon only if there are no files.
RecentIncidents readRecentIncidents(const cluster::Cluster& cluster);

}  // namespace qs::cli
