// The parts of the main window that need processes or sockets: local clusters, remote ensembles and fault tests.
#pragma once

#include <QString>

namespace qs::window {

class MainWindow;

/// Adds the Debug and Clusters tabs, and handles the requests that RunFiles emits for them. In a build without local
/// clusters, each tab says what the desktop application adds. Call it once, before the window shows a run.
void addDesktopFeatures(MainWindow& window);

/// Returns true if a local cluster with this name exists, even if it is stopped.
bool hasLocalCluster(const QString& name);

}  // namespace qs::window
