// How far a cluster has come, which reveals data and history that are missing later. The daemon keeps this apart from
// the history, because the history can be turned off, be deleted, or have no room.
#pragma once

#include <QFile>

#include "app/cluster/directory/cluster.h"
#include "engine/analysis/history/last_write.h"

namespace qs::cluster {

inline constexpr QLatin1String ProgressFileName("progress.json");

struct ClusterProgress {
    analysis::LastWrite lastWrite;
    /// The number of the history's file that has the newest records, or that would have them if they were stored.
    int historyFile = 0;
    std::uint32_t labelCount = 0;  ///< The number of labels that processes have got.

    bool operator==(const ClusterProgress&) const = default;
};

/// Returns nullopt if the file is damaged or missing. A cluster from an earlier release has none until it starts.
std::optional<ClusterProgress> readProgress(const Cluster& cluster);

/// Overwrites the file in place, so that saving needs no free space. The file is not synced. After a power failure, it
/// can be behind the data, which hides a loss of the newest writes but never invents one.
class ProgressWriter {
public:
    explicit ProgressWriter(const Cluster& cluster) : m_file(cluster.directory() + u'/' + ProgressFileName) {}

    /// Does nothing if the file already has this value. After an error, the next call tries again.
    void save(const ClusterProgress& progress);

private:
    QFile m_file;
    std::optional<ClusterProgress> m_saved;
};

}  // namespace qs::cluster
