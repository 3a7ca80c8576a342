// Finds out on another thread what a folder holds. The disk, or a process that keeps servers running there, may be slow
// to answer.
#pragma once

#include <QFuture>
#include <QFutureWatcher>
#include <QObject>
#include <memory>
#include <optional>

#include "app/backend/local/server_files.h"
#include "app/backend/local/server_set.h"

namespace qs::app {

/// The contents of a folder, as far as they matter for an ensemble of server processes.
struct FolderInfo {
    QString error;  ///< reason why no ensemble can start in the folder; empty: none was found
    std::optional<ServerFiles::ClusterInfo> managedCluster;  ///< an ensemble that this program has configured
    std::optional<ServerSet> externalServers;                ///< servers whose zoo.cfg files were written by others
    bool hasDaemon = false;                                  ///< a keeper (daemon_socket.h) runs the servers already
    bool inUse = false;                                      ///< another window runs the servers, or this one does
};

class FolderScanner : public QObject {
    Q_OBJECT
public:
    explicit FolderScanner(QObject* parent = nullptr);

    /// Starts to read the folder; emits finished() with the result. A later call replaces an earlier one that has not
    /// ended. Never blocks, not even on a disk that does not answer.
    void scan(const QString& folder);
    bool isScanning() const { return m_isScanning; }

signals:
    void finished(const qs::app::FolderInfo& info);

private:
    QFutureWatcher<void> m_watcher;
    std::shared_ptr<FolderInfo> m_info;  ///< the result; another thread writes it until m_watcher has finished
    bool m_isScanning = false;
};

}  // namespace qs::app
