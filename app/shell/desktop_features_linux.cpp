#include "app/shell/desktop_features.h"

#include <QFileInfo>

#include "app/cluster/files/cluster.h"
#include "app/shell/cluster_switcher_linux.h"
#include "app/shell/main_window.h"
#include "app/shell/window_panels.h"
#include "app/ui/frame/panel_column.h"
#include "app/ui/frame/window_frame.h"
#include "app/views/znodes/browser/znode_panel.h"
#include "app/workspaces/clusters/clusters_tab.h"
#include "app/workspaces/debug/debug.h"
#include "app/workspaces/fault_test/fault_test_session.h"
#include "app/workspaces/remote/remote_ensembles.h"

namespace qs::shell {

using namespace Qt::StringLiterals;

namespace {

void addDebugTab(MainWindow& window, WindowPanels& panels) {
    ui::WindowFrame& frame = window.frame();
    RunFiles& files = window.runFiles();
    model::Run& run = window.context().run;
    const workspaces::DebugHooks debug{
        window.info().clientHost, [&frame] { return frame.panelColumn().releasePanel(u"znodes"_s); },
        [&panels](const std::string& path) { panels.znodePanel().revealZnode(path); },
        [&run](const std::string& path) { emit run.viewState.recipeRequested(command::Recipe::Lock, path); }};
    const workspaces::FaultTestHooks faultTest{window.info().desktop->faultTest,
                                               [&files](const QString& file) { files.openScenarioFile(file, false); },
                                               std::bind_front(&ui::WindowFrame::setEnsembleShown, &frame)};
    const auto startZab = [&files] { files.startSimulator({}); };
    frame.addWorkspace(traitsOf(run.index.settings().protocol).hasLeader
                           ? workspaces::debugWorkspace(window.context(), debug, faultTest)
                           : workspaces::debugPlaceholderWorkspace(startZab, faultTest));
    QObject::connect(&files, &RunFiles::faultTestRequested, &frame, [&frame] {
        frame.open(u"debug"_s);
        workspaces::showFaultTestPage(*frame.currentView());
    });
}

QWidget* makeClustersTab(MainWindow* window, ClusterLauncher* launcher) {
    const WindowInfo& info = window->info();
    RunFiles& files = window->runFiles();
    // A recording in the directory of a cluster belongs to that cluster.
    const QFileInfo owner(QFileInfo(QFileInfo(info.recordingFile).path()).path());
    const QString current = owner.path() == cluster::Cluster::rootDirectory() ? owner.fileName() : info.clusterName;
    return new workspaces::ClustersTab(
        {current, [launcher] { launcher->promptForLocalCluster(u"clusters"_s); },
         [launcher](const QString& name) { launcher->openCluster(name, u"clusters"_s, true); },
         std::bind_front(&MainWindow::exploreCluster, window),
         [&files](const QString& file) { files.openScenarioFile(file, false); },
         [&files] { return files.simulatorPorts(); }},
        info.desktop->remotes);
}

}  // namespace

void addDesktopFeatures(MainWindow& window, WindowPanels& panels) {
    DesktopState& state = *window.info().desktop;
    if (!state.remotes)
        state = {std::make_shared<workspaces::RemoteEnsembles>(), std::make_shared<workspaces::FaultTestSession>()};
    workspaces::RemoteEnsembles* remotes = state.remotes.get();
    auto* launcher = new ClusterLauncher(window.runFiles(), window.context().run, window);
    new ClusterSwitcher(window, *launcher);
    addDebugTab(window, panels);

    constexpr int ClustersTabNumber = 6;
    const auto createTab = std::bind_front(makeClustersTab, &window, launcher);
    window.frame().addWorkspace(
        {u"clusters"_s, MainWindow::tr("Clusters"), ClustersTabNumber, createTab, {}, false, false});
    QObject::connect(&window.runFiles(), &RunFiles::connectDialogRequested, &window,
                     [&window, remotes] { remotes->showConnectDialog(&window); });
    QObject::connect(remotes, &workspaces::RemoteEnsembles::showRequested, &window, [&window](const QString& address) {
        window.frame().open(u"clusters"_s);
        qobject_cast<workspaces::ClustersTab*>(window.frame().currentView())->showConnection(address);
    });
    const auto confirmClose = [&window, launcher, remotes](const std::function<void()>& onConfirmed) {
        launcher->confirmQuit(window.info().clusterName, [remotes, onConfirmed] { remotes->closeAll(onConfirmed); });
    };
    QObject::connect(&window, &MainWindow::closeRequested, launcher, confirmClose);
}

}  // namespace qs::shell
