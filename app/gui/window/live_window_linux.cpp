#include "app/gui/window/live_window_linux.h"

#include <QApplication>
#include <QProcess>
#include <QScopeGuard>
#include <QSettings>
#include <memory>

#include "app/backend/recording_files/recording_files.h"
#include "app/backend/server_logs/log_files.h"
#include "app/backend/simulator/scenario_file.h"
#include "app/cluster/daemon/daemon_connection.h"
#include "app/common/net/port_block.h"
#include "app/common/process/diagnostic.h"
#include "app/common/strings/language_manager.h"
#include "app/gui/tabs/clusters/data_directory/data_directory_window.h"
#include "app/gui/ui/frame/window_frame.h"
#include "app/gui/window/main_window.h"
#include "app/gui/window/open_request.h"
#include "app/gui/window/preferences.h"
#include "app/gui/window/run_files.h"
#include "app/gui/window/session_switcher.h"
#include "app/gui/window/theme_manager.h"
#include "engine/base/phrases.h"

namespace qs::window {

using namespace Qt::StringLiterals;

namespace {

/// Saves whether the next launch should start a simulator immediately. If the user last ran a local cluster, the next
/// launch shows the Start tab instead. An empty simulator on the same ports would make it look as if the cluster had
/// lost its data.
void saveStartupMode(const cluster::AnyBackendOptions& backendOptions) {
    if (cluster::capabilitiesOf(backendOptions).isReadOnly) return;
    QSettings().setValue(u"window/started"_s, cluster::capabilitiesOf(backendOptions).isInMemory);
}

constexpr QLatin1StringView ResumeGroup("resume");

/// Saves what the next instance must open to continue with the window's lesson, run or recording.
void saveResumePoint(MainWindow& window) {
    const LessonState* lesson = window.lesson();
    QSettings settings;
    settings.beginGroup(ResumeGroup);
    settings.setValue(u"file"_s, lesson ? lesson->lesson().file : window.runFiles().shownFile());
    if (!lesson) return;

    settings.setValue(u"page"_s, static_cast<int>(lesson->position().pageNumber));
    settings.setValue(u"hasKeptRun"_s, window.runFiles().hasKeptRun());
}

void openResumePoint(RunFiles& files) {
    QSettings settings;
    settings.beginGroup(ResumeGroup);
    const QString file = settings.value(u"file"_s).toString();
    const std::size_t page = std::max(1U, settings.value(u"page"_s).toUInt());
    files.setHasKeptRun(settings.value(u"hasKeptRun"_s).toBool());
    settings.remove(QString());

    if (!file.isEmpty()) files.openScenarioFile(file, /*replay=*/false, page);
}

}  // namespace

int runGuiApplication(const cli::Invocation& invocation) {
    const auto* windowOptions = std::get_if<cli::WindowOptions>(&invocation.options);
    const auto* namedCluster = std::get_if<cli::ClusterOptions>(&invocation.options);
    const auto* remote = std::get_if<cli::ConnectOptions>(&invocation.options);
    const cli::WindowOptions options = windowOptions ? *windowOptions : cli::WindowOptions();

    UiSettings ui(invocation.display.language, invocation.display.theme);
    const bool opensLogs = !options.moreLogs.isEmpty() || backend::looksLikeServerLog(options.path);
    if (!opensLogs && cluster::isDataDirectoryPath(options.path)) {
        (new tabs::DataDirectoryWindow(options.path, Preferences().historyLimits()))->show();
        return QApplication::exec();
    }

    backend::SimulatorBackendOptions simulator = cli::simulatorOptionsOf(options.ensemble, Preferences().clientPort());
    simulator.speed.paused = options.startsPaused;
    simulator.speed.pace = options.ensemble.speed ? Pace::Fixed : Pace::Auto;
    simulator.hasExampleTree = true;

    std::optional<backend::FileBackendOptions> recording;
    if (backend::isRecordedTrace(options.path)) {
        const auto read = backend::readFileBackendOptions(options.path);
        if (!read) return process::failWith(read.error());
        recording = *read;
    } else if (!options.path.isEmpty() && !opensLogs) {
        const auto file = backend::readScenario(options.path, io::PipePolicy::Allow);
        if (!file) return process::failWith(file.error());
        simulator = withScenario(simulator, {.scenario = *file,
                                             .shouldReplay = file->view && !backend::isLesson(*file),
                                             .branch = file->view ? file->view->branch : 0});

        const Text problem =
            net::portRangeError(simulator.clientPort, simulator.scenario->config.membership().allMembers().size());
        if (options.ensemble.clientPort && !problem.empty()) return process::failWith(problem.english);
    }

    cluster::AnyBackendOptions backendOptions = recording ? cluster::AnyBackendOptions(*recording) : simulator;
    if (namedCluster) {
        const auto cluster = cluster::Cluster::open(namedCluster->name);
        const auto servers = cluster ? cluster->servers() : cluster.error();
        if (!servers) return process::failWith(servers.error());
        if (const auto error = cluster::DaemonConnection::checkRunning(*cluster).failure())
            return process::failWith(*error, process::ExitRefused);
        backendOptions = cluster::DaemonBackendOptions{*cluster, *servers};
    }

    // The next instance starts after this one has freed its ports.
    bool restarts = false;
    const QScopeGuard restart([&restarts] {
        if (restarts) QProcess::startDetached(QApplication::applicationFilePath(), {});
    });

    SessionSwitcher sessions(ui, simulator, options.ensemble.clientPort);
    QObject::connect(&sessions.window(), &MainWindow::closed, &sessions, [&restarts, &sessions](bool wantsRestart) {
        restarts = wantsRestart;
        if (restarts) saveResumePoint(sessions.window());
        QApplication::quit();
    });
    QObject::connect(&sessions, &SessionSwitcher::sessionReplaced, saveStartupMode);

    const bool hasUsedSimulator = !remote && !opensLogs && QSettings().value(u"window/started"_s).toBool();
    if (!remote && !opensLogs) saveStartupMode(backendOptions);
    const bool hasChosenEnsemble =
        options.hasChosenEnsemble || simulator.scenario || !cluster::capabilitiesOf(backendOptions).isInMemory;
    using enum LiveSession::StartMode;
    sessions.start(backendOptions, hasUsedSimulator || hasChosenEnsemble ? Immediately : OnDemand);

    RunFiles& files = sessions.window().runFiles();
    if (!hasChosenEnsemble) openResumePoint(files);
    if (opensLogs) files.openFiles(QStringList{options.path} + options.moreLogs);
    if (remote) emit files.connectionRequested(remote->connectString);
    return QApplication::exec();
}

}  // namespace qs::window
