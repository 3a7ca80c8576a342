// Reads the history of a cluster's latest run. If the cluster is running, the newest part comes from its daemon,
// because the files lag behind, and do not exist while the disk is full.
#pragma once

#include <memory>

#include "app/cluster/daemon/daemon_connection.h"
#include "app/cluster/directory/cluster_history.h"

namespace qs::cluster {

/// The run of a running cluster. All functions block.
class LatestRun {
public:
    /// Receives the run up to the present. Fails if the daemon is silent for `timeoutMs`.
    static Result<std::shared_ptr<LatestRun>> open(const Cluster& cluster, int timeoutMs);

    /// Returns the part that the daemon continues.
    const HistoryPart& part() const { return m_part; }
    /// Returns the files of this run that precede part(), oldest first.
    const QStringList& earlierPaths() const { return m_earlierPaths; }
    /// Returns true if the reads that set no watch were being recorded when the run was opened.
    bool tracesReads() const { return m_tracesReads; }

    /// Waits for the next block, and appends it to part(). From now on, the recording has only its newest segments.
    /// Fails with Phrase::DaemonUnresponsive after the timeout, and may then be called again.
    Result<void> follow();

private:
    Result<void> catchUp(const Cluster& cluster);
    Result<void> receiveBlock();

    std::unique_ptr<DaemonConnection> m_daemon;
    HistoryPart m_part;
    QStringList m_earlierPaths;
    bool m_tracesReads = false;
};

/// Returns the last part of the latest run, whether the cluster is running or not.
Result<std::shared_ptr<trace::Recording>> readLatestRun(const Cluster& cluster);

}  // namespace qs::cluster
