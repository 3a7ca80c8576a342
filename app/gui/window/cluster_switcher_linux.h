// Provides the real processes that the header's controls select. It resizes the shown cluster if possible. Otherwise,
// it returns to a matching cluster that the window has shown before, or uses a default cluster such as
// "default-raft-5", which it creates on first use. It never deletes a cluster.
#pragma once

#include "app/gui/ui/widgets/single_shot_timer.h"
#include "app/gui/window/cluster_launcher_linux.h"
#include "app/gui/window/main_window.h"

namespace qs::window {

class ClusterSwitcher : public QObject {
    Q_DECLARE_TR_FUNCTIONS(ClusterSwitcher)
public:
    /// `window` owns this object.
    ClusterSwitcher(MainWindow& window, ClusterLauncher& launcher);

    /// Returns the clusters that the window has shown, the latest first.
    const QStringList& shownClusters() const { return m_shownClusters; }

private:
    void noteShownCluster();
    /// Runs one `cluster resize` at a time, until the cluster has the latest target of the controls or one has failed.
    void resize();
    void switchTo(const EnsembleChoice& choice);
    /// Returns the name of a cluster that matches `choice`, or an unused name for one.
    QString clusterNameFor(const EnsembleChoice& choice) const;
    QString apacheHome() const;
    /// Stops the default clusters that `next` replaces, so that processes do not accumulate. Their data is kept.
    void stopReplacedClusters(const OpenRequest& next);
    void stopIfUnused(const QString& name);
    bool mayHaveExternalClients(const cluster::Cluster& cluster) const;

    MainWindow& m_window;
    ClusterLauncher& m_launcher;
    QStringList m_shownClusters;
    QStringList m_stoppingClusters;
    /// How many built-in clients were connected to each cluster when the window left it.
    QHash<QString, int> m_builtInConnections;
    bool m_isCreating = false;
    bool m_isResizing = false;
    ui::SingleShotTimer m_resizeTimer{this, &ClusterSwitcher::resize};
};

}  // namespace qs::window
