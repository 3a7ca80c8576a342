#include "app/gui/window/desktop_features.h"

#include <QFileInfo>
#include <QProcess>
#include <QSettings>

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

/// The new instance reads its geometry from the settings, so an offset position is stored there first.
void openNewWindow(const QWidget& window) {
    constexpr int CascadeOffset = 40;
    QWidget other;
    other.setGeometry(window.normalGeometry().translated(CascadeOffset, CascadeOffset));

    QSettings settings;
    settings.setValue(WindowGeometryKey, other.saveGeometry());
    settings.sync();
    QProcess::startDetached(QCoreApplication::applicationFilePath(), {});
}

/// The window owns this object.
class DesktopFeatures : public QObject {
public:
    explicit DesktopFeatures(MainWindow& window);

private:
    void connectRequests();
    void addDebugTab();
    tabs::ClusterHooks clusterHooks();
    QWidget* makeClustersTab();
    /// Returns the cluster that the window shows, or to which its recording belongs. May be empty.
    QString currentCluster() const;

    MainWindow& m_window;
    ui::WindowFrame& m_frame = m_window.frame();
    RunFiles& m_files = m_window.runFiles();
    ClusterLauncher* m_launcher = new ClusterLauncher(m_files, m_window);
    ClusterSwitcher* m_switcher = new ClusterSwitcher(m_window, *m_launcher);
    const std::shared_ptr<tabs::RemoteEnsembles> m_remotes = std::make_shared<tabs::RemoteEnsembles>();
    const std::shared_ptr<tabs::FaultTestSession> m_faultTest = std::make_shared<tabs::FaultTestSession>();
    const std::shared_ptr<tabs::DebugTabState> m_debugState = std::make_shared<tabs::DebugTabState>();
    QStringList m_shownRemotes;  ///< The addresses of the remote ensembles that have been shown.
};

DesktopFeatures::DesktopFeatures(MainWindow& window) : QObject(&window), m_window(window) {
    constexpr int ClustersTabNumber = 6;
    constexpr int MinClustersWidth = 800;
    m_frame.addTab({.name = u"clusters"_s,
                    .title = MainWindow::tr("Clusters"),
                    .shortcutDigit = ClustersTabNumber,
                    .createView = [this] { return makeClustersTab(); },
                    .hasPanels = false,
                    .hasTimeBar = false,
                    .minViewSize = {MinClustersWidth, 0},
                    .outlivesRun = true});

    connect(&window, &MainWindow::runAdded, this, &DesktopFeatures::addDebugTab);
    connectRequests();
}

void DesktopFeatures::connectRequests() {
    connect(&m_files, &RunFiles::newWindowRequested, this, [this] { openNewWindow(m_window); });
    connect(&m_files, &RunFiles::faultTestRequested, this, [this] {
        tabs::DebugTab& tab = openDebugTab(m_frame);
        tab.showPage(tabs::DebugTab::Page::FaultTest);
        tab.setFocus();
    });

    connect(&m_files, &RunFiles::connectDialogRequested, this, [this] { m_remotes->showConnectDialog(&m_window); });
    connect(&m_files, &RunFiles::connectionRequested, this,
            [this](const QString& connectString) { m_remotes->connectTo(connectString, &m_window); });
    connect(m_remotes.get(), &tabs::RemoteEnsembles::showRequested, this, [this](const QString& address) {
        if (!m_shownRemotes.contains(address)) m_shownRemotes << address;
        m_frame.open(u"clusters"_s);
        qobject_cast<tabs::ClustersTab*>(m_frame.currentView())->showConnection(address);
    });

    connect(&m_window, &MainWindow::closeRequested, this, [this](const std::function<void()>& onConfirmed) {
        m_launcher->confirmQuit(m_window.info().clusterName, [this, onConfirmed] { m_remotes->closeAll(onConfirmed); });
    });
}

tabs::ClusterHooks DesktopFeatures::clusterHooks() {
    const auto runningCluster = [this] {
        for (const QString& name : m_switcher->shownClusters() + cluster::Cluster::names()) {
            const auto cluster = cluster::Cluster::open(name);
            if (cluster && cluster->state() == cluster::Cluster::State::Running) return name;
        }
        return QString();
    };
    const auto remoteAddress = [this] {
        for (const QString& address : std::as_const(m_shownRemotes))
            if (m_remotes->find(address)) return address;
        return QString();
    };

    return {.runningCluster = runningCluster,
            .openCluster =
                [this](const QString& name) { m_launcher->openCluster(name, u"debug"_s, IfStopped::LeaveStopped); },
            .startCluster = [this] { emit m_files.defaultClusterRequested(); },
            .remoteAddress = remoteAddress};
}

void DesktopFeatures::addDebugTab() {
    const WindowInfo& info = m_window.info();
    WindowPanels& panels = m_window.runViews().panels();
    model::Run& run = m_window.context().run;
    const tabs::ProgramsHooks programs{[this] { return m_frame.panelColumn().releasePanel(u"znodes"_s); },
                                       [&panels](const std::string& path) { panels.znodePanel().revealZnode(path); }};

    const auto replayFrom = [this](VirtualTime time) {
        m_window.openPage(u"explore"_s);
        if (m_window.info().logs) m_frame.panelColumn().open(u"events"_s);  // Logs have no znodes.
        m_window.playbackController().replayFrom(time);
    };

    m_frame.addTab(tabs::DebugTab::describe(
        m_window.context(), {.programs = programs,
                             .clusters = clusterHooks(),
                             .host = info.clientHost,
                             .earlierRuns = std::bind_front(earlierRunsOf, info.clusterName),
                             .history = info.history,
                             .logs = info.logs,
                             .faultTest = m_faultTest,
                             .openFile = [this](const QString& file) { m_files.openScenarioFile(file); },
                             .replayFrom = replayFrom,
                             .startZab = [this] { m_files.startSimulator({}); },
                             .setEnsembleShown = std::bind_front(&ui::WindowFrame::setEnsembleShown, &m_frame),
                             .state = m_debugState}));

    connect(&panels, &WindowPanels::sessionListRequested, this,
            [this] { openDebugTab(m_frame).showPage(tabs::DebugTab::Page::Programs); });

    // A lesson keeps its student on the Learn tab.
    if (run.index.traits().hasLeader && !m_window.lesson())
        m_window.runViews().captionController().setExplainer(
            [this](const model::CaptionSubject& subject) { openDebugTab(m_frame).explain(subject); });
}

QWidget* DesktopFeatures::makeClustersTab() {
    auto* tab = new tabs::ClustersTab(
        {.promptForNewCluster = [this] { m_launcher->promptForLocalCluster(u"clusters"_s); },
         .showCluster = [this](const QString& name) { m_launcher->openCluster(name, u"clusters"_s, IfStopped::Start); },
         .openCluster = std::bind_front(&MainWindow::openCluster, &m_window),
         .openRecording = [this](const QString& file) { m_files.openScenarioFile(file); },
         .simulatorPorts = [this] { return m_files.simulatorPorts(); }},
        m_remotes);

    const auto selectCurrent = [this, tab] { tab->selectCluster(currentCluster()); };
    connect(&m_window, &MainWindow::runAdded, tab, selectCurrent);
    selectCurrent();
    return tab;
}

QString DesktopFeatures::currentCluster() const {
    const QFileInfo owner(QFileInfo(QFileInfo(m_window.info().recordingFile).path()).path());
    return owner.path() == cluster::Cluster::rootDirectory() ? owner.fileName() : m_window.info().clusterName;
}

}  // namespace

void addDesktopFeatures(MainWindow& window) {
    new DesktopFeatures(window);
}

bool hasLocalCluster(const QString& name) {
    return cluster::Cluster::names().contains(name);
}

}  // namespace qs::window
