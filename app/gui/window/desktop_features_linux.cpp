#include "app/gui/window/desktop_features.h"

#include <QFileInfo>

#include "app/backend/recording_files/recording_files.h"
#include "app/cluster/directory/cluster.h"
#include "app/cluster/directory/cluster_history.h"
#include "app/gui/tabs/clusters/clusters_tab.h"
#include "app/gui/tabs/clusters/remote/remote_ensembles.h"
#include "app/gui/tabs/debug/debug.h"
#include "app/gui/tabs/debug/fault_test/fault_test_session.h"
#include "app/gui/ui/frame/panel_column.h"
#include "app/gui/ui/frame/window_frame.h"
#include "app/gui/views/playback/caption_controller.h"
#include "app/gui/views/playback/playback_controller.h"
#include "app/gui/views/znodes/browser/znode_panel.h"
#include "app/gui/window/cluster_switcher_linux.h"
#include "app/gui/window/main_window.h"
#include "app/gui/window/window_panels.h"

namespace qs::window {

using namespace Qt::StringLiterals;

namespace {

tabs::ClusterHooks clusterHooksOf(MainWindow& window, ClusterLauncher& launcher) {
    const std::shared_ptr<DesktopState> state = window.info().desktop;
    const auto runningCluster = [state] {
        for (const QString& name : state->shownClusters + cluster::Cluster::names()) {
            const auto cluster = cluster::Cluster::open(name);
            if (cluster && cluster->state() == cluster::Cluster::State::Running) return name;
        }
        return QString();
    };
    const auto remoteAddress = [state] {
        for (const QString& address : std::as_const(state->shownRemotes))
            if (state->remotes->find(address)) return address;
        return QString();
    };

    return {.runningCluster = runningCluster,
            .openCluster =
                [&launcher](const QString& name) { launcher.openCluster(name, u"debug"_s, IfStopped::LeaveStopped); },
            .startCluster = [&window] { emit window.runFiles().defaultClusterRequested(); },
            .remoteAddress = remoteAddress};
}

/// Returns the parts of a run, newest first. Each is opened again on demand, so that its files are not kept open.
std::vector<tabs::RunOpener> partsOf(QStringList paths, std::vector<Error>& unreadable) {
    std::vector<tabs::RunOpener> out;
    while (!paths.isEmpty()) {
        const QStringList upToPart = paths;
        if (const auto last = cluster::takeLastPart(paths); !last) {
            if (QFileInfo::exists(upToPart.last()))
                unreadable.push_back(last.error());  // The daemon deletes old files.
            continue;
        }

        out.emplace_back([upToPart]() -> Result<std::shared_ptr<trace::Recording>> {
            QStringList files = upToPart;
            const Result<cluster::HistoryPart> part = cluster::takeLastPart(files);
            QS_TRY(part);
            return part->recording;
        });
    }
    return out;
}

tabs::EarlierHistory earlierRunsOf(const QString& name, std::int64_t startUnixMs) {
    const auto cluster = cluster::Cluster::open(name);
    if (!cluster || startUnixMs == 0) return {};

    tabs::EarlierHistory out;
    const cluster::MissingFiles missing(*cluster);
    if (missing.precede(startUnixMs)) out.runsAfterMissingFiles.insert(startUnixMs);
    for (const cluster::StoredRun& run : cluster::groupByRun(cluster::historyFiles(cluster->historyDirectory()))) {
        if (run.startUnixMs == startUnixMs) break;

        if (missing.precede(run.startUnixMs)) out.runsAfterMissingFiles.insert(run.startUnixMs);
        out.runs.insert_range(out.runs.begin(), partsOf(run.paths, out.unreadableFiles));
    }
    return out;
}

tabs::DebugTab& openDebugTab(ui::WindowFrame& frame) {
    frame.open(u"debug"_s);
    return *qobject_cast<tabs::DebugTab*>(frame.currentView());
}

void addDebugTab(MainWindow& window, WindowPanels& panels, ClusterLauncher& launcher) {
    ui::WindowFrame& frame = window.frame();
    RunFiles& files = window.runFiles();
    model::Run& run = window.context().run;
    const tabs::DebugHooks programs{
        [&frame] { return frame.panelColumn().releasePanel(u"znodes"_s); },
        [&panels](const std::string& path) { panels.znodePanel().revealZnode(path); },
        [&run](const std::string& path) { emit run.viewState.recipeRequested(command::Recipe::Lock, path); }};

    const auto replayFrom = [&window](VirtualTime time) {
        window.openPage(u"explore"_s);
        if (window.info().logs) window.frame().panelColumn().open(u"events"_s);  // Logs have no znodes.
        window.playbackController().replayFrom(time);
    };

    frame.addTab(tabs::DebugTab::describe(
        window.context(), {.programs = programs,
                           .clusters = clusterHooksOf(window, launcher),
                           .host = window.info().clientHost,
                           .earlierRuns = std::bind_front(earlierRunsOf, window.info().clusterName),
                           .history = window.info().history,
                           .logs = window.info().logs,
                           .faultTest = window.info().desktop->faultTest,
                           .openFile = [&files](const QString& file) { files.openScenarioFile(file); },
                           .replayFrom = replayFrom,
                           .startZab = [&files] { files.startSimulator({}); },
                           .setEnsembleShown = std::bind_front(&ui::WindowFrame::setEnsembleShown, &frame),
                           .state = window.info().desktop->debugTab}));

    using Page = tabs::DebugTab::Page;
    QObject::connect(&files, &RunFiles::faultTestRequested, &frame, [&frame] {
        tabs::DebugTab& tab = openDebugTab(frame);
        tab.showPage(Page::FaultTest);
        tab.setFocus();
    });
    QObject::connect(&panels, &WindowPanels::sessionListRequested, &frame,
                     [&frame] { openDebugTab(frame).showPage(Page::Programs); });

    // A lesson keeps its student on the Learn tab.
    if (run.index.traits().hasLeader && !window.lesson())
        window.captionController().setExplainer(
            [&frame](const model::CaptionSubject& subject) { openDebugTab(frame).explain(subject); });
}

QWidget* makeClustersTab(MainWindow* window, ClusterLauncher* launcher) {
    const WindowInfo& info = window->info();
    RunFiles& files = window->runFiles();

    // A recording in the directory of a cluster belongs to that cluster.
    const QFileInfo owner(QFileInfo(QFileInfo(info.recordingFile).path()).path());
    const QString current = owner.path() == cluster::Cluster::rootDirectory() ? owner.fileName() : info.clusterName;
    return new tabs::ClustersTab(
        {current, [launcher] { launcher->promptForLocalCluster(u"clusters"_s); },
         [launcher](const QString& name) { launcher->openCluster(name, u"clusters"_s, IfStopped::Start); },
         std::bind_front(&MainWindow::openCluster, window),
         [&files](const QString& file) { files.openScenarioFile(file); }, [&files] { return files.simulatorPorts(); }},
        info.desktop->remotes);
}

}  // namespace

void addDesktopFeatures(MainWindow& window, WindowPanels& panels) {
    DesktopState& state = *window.info().desktop;
    if (!state.remotes) {
        state = {.remotes = std::make_shared<tabs::RemoteEnsembles>(),
                 .faultTest = std::make_shared<tabs::FaultTestSession>(),
                 .debugTab = std::make_shared<tabs::DebugTabState>()};
    }

    tabs::RemoteEnsembles* remotes = state.remotes.get();
    auto* launcher = new ClusterLauncher(window.runFiles(), window.context().run, window);
    new ClusterSwitcher(window, *launcher);
    addDebugTab(window, panels, *launcher);

    constexpr int ClustersTabNumber = 6;
    constexpr int MinClustersWidth = 800;
    const auto createTab = std::bind_front(makeClustersTab, &window, launcher);
    window.frame().addTab({.name = u"clusters"_s,
                           .title = MainWindow::tr("Clusters"),
                           .shortcutDigit = ClustersTabNumber,
                           .createView = createTab,
                           .hasPanels = false,
                           .hasTimeBar = false,
                           .minViewSize = {MinClustersWidth, 0}});

    QObject::connect(&window.runFiles(), &RunFiles::connectDialogRequested, &window,
                     [&window, remotes] { remotes->showConnectDialog(&window); });
    QObject::connect(remotes, &tabs::RemoteEnsembles::showRequested, &window, [&window](const QString& address) {
        QStringList& shown = window.info().desktop->shownRemotes;
        if (!shown.contains(address)) shown << address;
        window.frame().open(u"clusters"_s);
        qobject_cast<tabs::ClustersTab*>(window.frame().currentView())->showConnection(address);
    });

    const auto confirmClose = [&window, launcher, remotes](const std::function<void()>& onConfirmed) {
        launcher->confirmQuit(window.info().clusterName, [remotes, onConfirmed] { remotes->closeAll(onConfirmed); });
    };
    QObject::connect(&window, &MainWindow::closeRequested, launcher, confirmClose);
}

bool hasLocalCluster(const QString& name) {
    return cluster::Cluster::names().contains(name);
}

}  // namespace qs::window
