// Inspects a local cluster's folder on a worker thread, because the disk or a daemon that uses the folder may be slow
// to respond.
#pragma once

#include <QFuture>
#include <QFutureWatcher>
#include <QObject>
#include <memory>
#include <optional>

#include "app/backend/local/server_files.h"
#include "app/backend/local/server_set.h"

namespace qs::app {

/// The result of scanning a folder for a local cluster.
struct FolderInfo {
    QString error;  ///< Why a cluster cannot start in the folder, or empty if no problem was found.
    std::optional<ServerFiles::ExistingClusterInfo> managedCluster;  ///< A cluster that Quorumscope configured.
    std::optional<ServerSet> externalServers;  ///< Servers whose zoo.cfg files were not written by Quorumscope.
    bool hasDaemon = false;                    ///< A daemon is already running the servers.
    bool isInUse = false;                      ///< True if a Quorumscope window is running the servers in this folder.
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
    /// The scan result. Only the worker thread may access it until m_watcher finishes.
    std::shared_ptr<FolderInfo> m_info;
    bool m_isScanning = false;
};

}  // namespace qs::app
