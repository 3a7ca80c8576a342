// The Clusters tab. It lists the local clusters and saved connections, and manages the selected cluster or shows the
// selected remote ensemble. It shows changes that are made on the command line as well as its own.
#pragma once

#include <QWidget>
#include <functional>
#include <set>

#include "app/gui/tabs/clusters/cluster_monitor.h"

class QStackedWidget;

namespace qs::ui {
class CopyField;
class Notice;
class PageHeader;
}  // namespace qs::ui

namespace qs::tabs {

class ClusterList;
class ClusterPage;
class RemoteEnsembles;

/// What the tab needs from the main window.
struct ClustersHooks {
    std::function<void()> promptForNewCluster;
    /// Makes the window show the cluster, and starts the cluster if it is stopped.
    std::function<void(const QString& name)> showCluster;
    std::function<void(const QString& name, const QString& tab)> openCluster;
    std::function<void(const QString& file)> openRecording;
    /// Returns the ports that the window's simulator holds.
    std::function<std::set<quint16>()> simulatorPorts;
};

class ClustersTab : public QWidget {
    Q_OBJECT
public:
    ClustersTab(ClustersHooks hooks, std::shared_ptr<RemoteEnsembles> remotes, QWidget* parent = nullptr);
    /// Returns the borrowed pages of remote ensembles, so that they stay connected.
    ~ClustersTab() override;

    /// Selects the cluster as soon as it is listed.
    void selectCluster(const QString& name);
    void showConnection(const QString& address);

private:
    QWidget* createSidebar();
    QWidget* createConnectionPage();
    QWidget* createEmptyPage();
    void onSelected(const QString& cluster, const QString& address);
    void showConnectionPage();
    void start(const cluster::ClusterStatus& cluster);
    void run(const QStringList& arguments);

    const ClustersHooks m_hooks;
    const std::shared_ptr<RemoteEnsembles> m_remotes;
    ClusterMonitor* m_monitor;
    ClusterList* m_list;
    ClusterPage* m_page;
    QStackedWidget* m_pages;
    ui::PageHeader* m_connectionHeader;
    ui::Notice* m_result;  ///< The output or the error of the last command.
    ui::CopyField* m_command;
    QString m_address;  ///< The selected connection, or empty.
};

}  // namespace qs::tabs
