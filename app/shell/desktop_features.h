// The parts of the main window that need processes or sockets: local clusters, remote ensembles and fault tests.
#pragma once

#include <QStringList>
#include <memory>

namespace qs::app {

class FaultTestSession;
class MainWindow;
class RemoteEnsembles;
class WindowPanels;

/// What these features keep when the main window is replaced. addDesktopFeatures() creates the members.
struct DesktopState {
    std::shared_ptr<RemoteEnsembles> remotes;
    std::shared_ptr<FaultTestSession> faultTest;
    QStringList shownClusters = {};     ///< The clusters that the window has shown, the latest first.
    QStringList stoppingClusters = {};  ///< The clusters that ClusterSwitcher is stopping.
};

/// Adds the Debug and Clusters tabs, and handles the requests that RunFiles emits for them. In a build without local
/// clusters, each tab says what the desktop application adds.
void addDesktopFeatures(MainWindow& window, WindowPanels& panels);

}  // namespace qs::app
