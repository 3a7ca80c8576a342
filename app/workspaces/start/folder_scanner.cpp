#include "app/workspaces/start/folder_scanner.h"

#include <QCoreApplication>
#include <QPromise>
#include <QThreadPool>
#include <functional>
#include <memory>

#include "app/backend/daemon/daemon_socket.h"
#include "app/common/handoff.h"

namespace qs::app {

namespace {

FolderInfo scanFolder(const QString& folder) {
    FolderInfo out;
    if (folder.isEmpty()) {
        out.error = FolderScanner::tr("Choose a folder for the servers' data.");
        return out;
    }
    out.hasDaemon = isDaemonRunning(folder);
    out.isInUse = !out.hasDaemon && ServerFiles::checkNotInUse(folder).has_value();
    const auto managedCluster = ServerFiles::readClusterInfo(folder);
    if (!managedCluster) {
        out.error = QString::fromStdString(managedCluster.error().message());
        return out;
    }
    out.managedCluster = *managedCluster;
    if (out.managedCluster) return out;
    const auto set = findServerSet(folder);
    if (set) {
        out.externalServers = *set;
    } else {
        out.error = QString::fromStdString(set.error().message());
    }
    if (out.externalServers || !out.error.isEmpty()) return out;
    if (const auto error = ServerFiles::checkDirectory(folder)) out.error = QString::fromStdString(error->message());
    return out;
}

/// Returns the thread pool for scans. It is never destroyed, because its destructor could hang on an unresponsive disk.
QThreadPool& pool() {
    constexpr int Threads = 8;  // generous, because a thread that hangs on a dead disk is never freed
    static auto* const instance = [] {
        auto* made = new QThreadPool;
        made->setMaxThreadCount(Threads);
        // Wait for running scans at shutdown, because a thread that outlives the application would use destroyed Qt
        // objects.
        qAddPostRoutine([] {
            constexpr int WaitMs = 500;
            pool().clear();
            pool().waitForDone(WaitMs);
        });
        return made;
    }();
    return *instance;
}

}  // namespace

FolderScanner::FolderScanner(QObject* parent) : QObject(parent) {
    connect(&m_watcher, &QFutureWatcherBase::finished, this, [this] {
        m_isScanning = false;
        handoff::acquireFence();
        emit finished(*m_info);
    });
}

void FolderScanner::scan(const QString& folder) {
    m_isScanning = true;
    m_info = std::make_shared<FolderInfo>();
    const auto promise = std::make_shared<QPromise<void>>();
    m_watcher.setFuture(promise->future());
    std::function<void()> task = [promise, info = m_info, folder] {
        handoff::acquireFence();
        promise->start();
        *info = scanFolder(folder);
        handoff::releaseFence();
        promise->finish();
    };
    handoff::releaseFence();
    pool().start(std::move(task));
}

}  // namespace qs::app

#include "moc_folder_scanner.cpp"
