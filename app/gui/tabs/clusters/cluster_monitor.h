// Polls the local clusters on a worker thread while a widget is visible, because the disk or a daemon may be slow.
#pragma once

#include <QFileInfo>
#include <QFutureWatcher>
#include <memory>

#include "app/cluster/daemon/daemon_connection.h"
#include "app/cluster/directory/cluster_config.h"
#include "app/cluster/directory/cluster_log.h"
#include "app/gui/ui/widgets/single_shot_timer.h"

namespace qs::tabs {

struct ClusterDetails {
    cluster::ClusterStatus status;  ///< The name is empty if no cluster is selected.
    QString directory;
    backend::ServerSet servers;  ///< Empty if the configuration files cannot be read.
    qint64 ownerPid = 0;
    bool isBusy = false;  ///< Whether a command is changing the cluster.
    cluster::RestartProgress progress;
    QList<cluster::ConfigEntry> settings;
    QFileInfoList recordings;  ///< Those of each folder are ordered newest first. Their sizes and times are cached.
    QList<cluster::LogEntry> newLogEntries;
};

class ClusterMonitor : public QObject {
    Q_OBJECT
public:
    /// `view` becomes the parent.
    explicit ClusterMonitor(QWidget& view);

    /// Selects the cluster whose details are read. Its log is reported from the start again.
    void select(const QString& name);
    void poll();

signals:
    void clustersRead(const QList<qs::cluster::ClusterStatus>& clusters);
    void detailsRead(const qs::tabs::ClusterDetails& details);

private:
    /// Only the worker thread may access this while a poll is in progress.
    struct Poll {
        std::optional<cluster::Cluster> selected;
        std::optional<cluster::ClusterLogReader> log;
        QList<cluster::ClusterStatus> clusters;
        ClusterDetails details;

        void run();
    };

    void onPolled();

    QWidget& m_view;
    ui::SingleShotTimer m_timer{this, &ClusterMonitor::poll};
    QFutureWatcher<void> m_watcher;
    std::shared_ptr<Poll> m_next = std::make_shared<Poll>();
    std::shared_ptr<Poll> m_running;  ///< Null between polls.
};

}  // namespace qs::tabs
