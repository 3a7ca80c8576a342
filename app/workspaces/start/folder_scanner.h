// Inspects a folder on a worker thread, because the disk, or a daemon that uses the folder, may be slow to respond.
#pragma once

#include <QFuture>
#include <QFutureWatcher>
#include <QObject>
#include <memory>
#include <optional>

#include "app/backend/local/server_files.h"
#include "app/backend/local/server_set.h"

namespace qs::app {

/// What a folder contains that is relevant to a local cluster.
struct FolderInfo {
    QString error;  ///< Why a cluster cannot start in the folder, or empty if no problem was found.
    std::optional<ServerFiles::ClusterInfo> managedCluster;  ///< A cluster that Quorumscope configured.
    std::optional<ServerSet> externalServers;  ///< Servers whose zoo.cfg files were not written by Quorumscope.
    bool hasDaemon = false;                    ///< A daemon is already running the servers.
    bool isInUse = false;                      ///< This window or another one is running the servers.
};

class FolderScanner : public QObject {
    Q_OBJECT
public:
    explicit FolderScanner(QObject* parent = nullptr);

    /// Starts scanning the folder and emits finished() with the result. A later call supersedes an unfinished one.
    /// Never blocks, even on an unresponsive disk.
    void scan(const QString& folder);
    bool isScanning() const { return m_isScanning; }

signals:
    void finished(const qs::app::FolderInfo& info);

private:
    QFutureWatcher<void> m_watcher;
    std::shared_ptr<FolderInfo> m_info;  ///< The result, which the worker thread writes until m_watcher finishes.
    bool m_isScanning = false;
};

}  // namespace qs::app
