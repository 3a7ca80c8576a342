// The parts of the main window that need processes or sockets: local clusters, remote ensembles and fault tests.
#pragma once

#include <QStringList>
#include <map>
#include <memory>

namespace qs::tabs {
class FaultTestSession;
class RemoteEnsembles;
struct DebugTabState;
}  // namespace qs::tabs

namespace qs::window {

class MainWindow;
class WindowPanels;

/// What these features keep when the main window is replaced. addDesktopFeatures() creates the members.
struct DesktopState {
    std::shared_ptr<tabs::RemoteEnsembles> remotes;
    std::shared_ptr<tabs::FaultTestSession> faultTest;
    std::shared_ptr<tabs::DebugTabState> debugTab;
    QStringList shownClusters = {};     ///< The clusters that the window has shown, the latest first.
    QStringList stoppingClusters = {};  ///< The clusters that ClusterSwitcher is stopping.
    QStringList shownRemotes = {};      ///< The addresses of the remote ensembles that have been shown.
    /// How many built-in clients were connected to each cluster when the window left it.
    std::map<QString, int> builtInConnections = {};
};

/// Adds the Debug and Clusters tabs, and handles the requests that RunFiles emits for them. In a build without local
/// clusters, each tab says what the desktop application adds.
void addDesktopFeatures(MainWindow& window, WindowPanels& panels);

/// Returns true if a local cluster with this name exists, even if it is stopped.
bool hasLocalCluster(const QString& name);

}  // namespace qs::window
