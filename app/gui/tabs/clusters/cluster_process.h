// Runs `quorumscope cluster` commands for the GUI. The GUI has no other way to change a cluster, so the command that it
// shows for an action is the one that it runs.
#pragma once

#include <QObject>
#include <QStringList>
#include <functional>

namespace qs::tabs {

/// Runs the command in the background. `arguments` follow the word "cluster", or "history" for `record`. `done`
/// receives the command's output, or its error message, unless `context` has been deleted. The command then still runs
/// to its end.
void runClusterProcess(const QStringList& arguments, QObject* context,
                       const std::function<void(bool ok, const QString& message)>& done);
/// Returns the command as a user would type it in a shell. Secrets are left out.
QString clusterCommandLine(const QStringList& arguments);

/// Whether the clusters that this window starts keep running after it closes. The setting is saved.
bool keepsClustersRunning();
void setKeepsClustersRunning(bool on);
/// Returns the arguments that start the cluster from this window.
QStringList clusterStartArguments(const QString& name);

}  // namespace qs::tabs
