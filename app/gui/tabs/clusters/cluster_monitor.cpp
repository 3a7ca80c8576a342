#include "app/gui/tabs/clusters/cluster_monitor.h"

#include <QDir>
#include <QPromise>
#include <QThreadPool>
#include <QWidget>

#include "app/common/handoff.h"
#include "app/gui/ui/style/event_watcher.h"

namespace qs::tabs {

namespace {

/// Returns the thread pool for polls. It is never destroyed, because its destructor could hang on an unresponsive disk.
QThreadPool& pool() {
    constexpr int Threads = 8;  // generous, because a thread that hangs on a dead disk is never freed
    static auto* const instance = [] {
        auto* made = new QThreadPool;
        made->setMaxThreadCount(Threads);
        // Wait for running polls at shutdown, because a thread that outlives the application would use destroyed Qt
        // objects.
        qAddPostRoutine([] {
            constexpr int WaitMs = 15'000;  // longer than a poll of an unresponsive daemon
            pool().clear();
            pool().waitForDone(WaitMs);
        });
        return made;
    }();
    return *instance;
}

}  // namespace

ClusterMonitor::ClusterMonitor(QWidget& view) : QObject(&view), m_view(view) {
    ui::onEvent(&view, QEvent::Show, [this] { m_timer.start(0); });
    connect(&m_watcher, &QFutureWatcherBase::finished, this, &ClusterMonitor::onPolled);
}

void ClusterMonitor::select(const QString& name) {
    m_next = std::make_shared<Poll>();
    if (!name.isEmpty()) {
        m_next->selected.emplace(cluster::Cluster::rootDirectory() + u'/' + name);
        m_next->log.emplace(*m_next->selected);
    }
    poll();
}

void ClusterMonitor::poll() {
    if (m_running || !m_view.isVisible()) return;

    m_running = m_next;
    const auto promise = std::make_shared<QPromise<void>>();
    m_watcher.setFuture(promise->future());

    std::function<void()> task = [promise, running = m_running] {
        handoff::acquireFence();
        promise->start();
        running->run();
        handoff::releaseFence();
        promise->finish();
    };

    handoff::releaseFence();
    pool().start(std::move(task));
}

void ClusterMonitor::Poll::run() {
    constexpr int DaemonTimeoutMs = 4'000;  // A daemon does not respond while it waits for a server to stop.
    constexpr qint64 MaxLogBytes = 128 << 10;

    clusters = cluster::readAllClusters();
    details = {};
    if (!selected) return;

    details.status = cluster::readClusterStatus(*selected, DaemonTimeoutMs);
    details.directory = selected->directory();
    details.ownerPid = selected->owner();
    if (const auto command = cluster::FileLock::holderOf(selected->commandLockPath())) {
        details.isBusy = true;
        details.progress = cluster::RestartProgress::fromNote(command->note);
    }

    if (const auto servers = selected->servers()) {
        details.servers = *servers;
        if (const auto entries = cluster::readConfigEntries(*servers)) details.settings = *entries;
    } else if (!details.status.error) {
        details.status.error = servers.error();
    }

    for (const QString& folder : {selected->recordingsDirectory(), selected->historyDirectory()})
        details.recordings += QDir(folder).entryInfoList({QStringLiteral("*.qsrec")}, QDir::Files, QDir::Time);
    details.newLogEntries = log->read(MaxLogBytes);
}

void ClusterMonitor::onPolled() {
    constexpr int DetailsIntervalMs = 250;
    constexpr int ListIntervalMs = 1'000;

    handoff::acquireFence();
    const std::shared_ptr<Poll> done = m_running;
    emit clustersRead(done->clusters);
    if (done == m_next && done->selected) emit detailsRead(done->details);
    m_running.reset();

    const bool isOutdated = done != m_next;
    const int intervalMs = done->selected ? DetailsIntervalMs : ListIntervalMs;
    m_timer.start(isOutdated ? 0 : intervalMs);
}

}  // namespace qs::tabs

#include "moc_cluster_monitor.cpp"
