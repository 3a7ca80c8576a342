#include "app/workspaces/start/folder_look.h"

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
        out.problem = FolderLook::tr("Choose a folder for the servers' data.");
        return out;
    }
    out.hasDaemon = isDaemonRunning(folder);
    out.inUse = !out.hasDaemon && ServerFiles::inUse(folder).has_value();
    const auto held = ServerFiles::heldIn(folder);
    if (!held) {
        out.problem = QString::fromStdString(held.error().message());
        return out;
    }
    out.held = *held;
    if (out.held) return out;
    const auto set = findServerSet(folder);
    if (set) {
        out.set = *set;
    } else {
        out.problem = QString::fromStdString(set.error().message());
    }
    if (out.set || !out.problem.isEmpty()) return out;
    if (const auto error = ServerFiles::checkFolder(folder)) out.problem = QString::fromStdString(error->message());
    return out;
}

/// The threads that read folders. The pool is never destroyed, because its destructor would wait for a disk that does
/// not answer.
QThreadPool& pool() {
    constexpr int Threads = 8;  // so many, because a thread that waits for a dead disk stays occupied
    static auto* const looks = [] {
        auto* made = new QThreadPool;
        made->setMaxThreadCount(Threads);
        // A thread that runs after the end of the application would use Qt objects that are destroyed then.
        qAddPostRoutine([] {
            constexpr int WaitMs = 500;
            pool().clear();
            pool().waitForDone(WaitMs);
        });
        return made;
    }();
    return *looks;
}

}  // namespace

FolderLook::FolderLook(QObject* parent) : QObject(parent) {
    connect(&m_watcher, &QFutureWatcherBase::finished, this, [this] {
        m_looking = false;
        handoff::takeOver();
        emit looked(*m_info);
    });
}

void FolderLook::look(const QString& folder) {
    m_looking = true;
    m_info = std::make_shared<FolderInfo>();
    const auto promise = std::make_shared<QPromise<void>>();
    m_watcher.setFuture(promise->future());
    std::function<void()> look = [promise, info = m_info, folder] {
        handoff::takeOver();
        promise->start();
        *info = scanFolder(folder);
        handoff::handOver();
        promise->finish();
    };
    handoff::handOver();
    pool().start(std::move(look));
}

}  // namespace qs::app

#include "moc_folder_look.cpp"
