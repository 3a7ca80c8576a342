// Says that the Debug tab shows a simulation, and leads to a real cluster with one click.
#pragma once

#include <QCoreApplication>
#include <functional>

#include "app/gui/ui/widgets/notice.h"

namespace qs::tabs {

/// What the main window knows about real clusters.
struct ClusterHooks {
    std::function<QString()> runningCluster;  ///< Returns the name of a running local cluster, or an empty string.
    std::function<void(const QString&)> openCluster;
    std::function<void()> startCluster;
    /// Returns the address of an ensemble that the Clusters tab is connected to, or an empty string.
    std::function<QString()> remoteAddress;
};

class SimulatorNotice : public ui::Notice {
    Q_DECLARE_TR_FUNCTIONS(SimulatorNotice)
public:
    explicit SimulatorNotice(ClusterHooks hooks);

    /// Looks for clusters again. `isWithheld` means that the tab does not show the simulation.
    void refresh(bool isWithheld);
    ui::PageButton* simulationButton() const { return m_simulation; }

private:
    const ClusterHooks m_hooks;
    ui::PageButton* m_open;
    ui::PageButton* m_simulation;
    QString m_cluster;  ///< The cluster that the button opens, or empty if it starts one.
};

}  // namespace qs::tabs
