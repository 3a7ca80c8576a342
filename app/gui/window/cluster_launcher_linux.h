// Creates and starts named clusters for the main window, and asks before it stops them.
#pragma once

#include "app/gui/window/ensemble_choice.h"
#include "app/gui/window/run_files.h"

namespace qs::window {

inline constexpr QLatin1String DefaultClusterName("default");

/// What opening a cluster does if its servers are not running.
enum class IfStopped { Start, LeaveStopped };

class ClusterLauncher : public QObject {
    Q_DECLARE_TR_FUNCTIONS(ClusterLauncher)
public:
    /// Handles the requests of `files` for clusters. `window` owns this object and its dialogs.
    ClusterLauncher(RunFiles& files, QWidget& window);

    /// Creates and starts a cluster, and shows it in `tab`, or in the default tab if that is empty.
    void promptForLocalCluster(const QString& tab = {});
    /// Creates a stopped cluster on free ports, and posts a notice if that fails. `apacheHome` applies only to Apache's
    /// servers.
    void createCluster(const QString& name, const EnsembleChoice& choice, const QString& apacheHome,
                       const std::function<void(bool ok)>& done);
    /// Shows a named cluster in `tab`, or in the default tab if that is empty.
    void openCluster(const QString& name, const QString& tab, IfStopped ifStopped);
    /// Like RunFiles::confirmEndRun(), but also asks before the clusters that this window owns stop. `shownCluster` may
    /// be empty.
    void confirmQuit(const QString& shownCluster, const std::function<void()>& onConfirmed);
    /// Returns the names of the connected external clients.
    QStringList connectedClients() const;
    int builtInConnectionCount() const;

private:
    /// Starts the cluster named "default", which is created with three servers if it does not exist.
    void startDefaultCluster();
    void exportConfigs(const tabs::EnsembleOptions& ensemble);

    RunFiles& m_files;
    QWidget& m_window;
    QPointer<QDialog> m_dialog;
    Confirmation m_confirmStop{m_window, QStringLiteral("endServers")};
};

}  // namespace qs::window
