#include "app/shell/live_window_linux.h"

#include <QApplication>
#include <QSettings>
#include <memory>

#include "app/backend/simulator/scenario_file.h"
#include "app/cli/entry_point.h"
#include "app/cluster/daemon/daemon_connection.h"
#include "app/common/language_manager.h"
#include "app/net/port_block.h"
#include "app/process/diagnostic.h"
#include "app/recording/recording_files.h"
#include "app/shell/main_window.h"
#include "app/shell/open_request.h"
#include "app/shell/preferences.h"
#include "app/shell/session_switcher.h"
#include "app/shell/theme_manager.h"
#include "app/ui/frame/window_frame.h"
#include "app/workspaces/data_directory/data_directory_window.h"
#include "app/workspaces/remote/remote_ensembles.h"
#include "engine/base/phrases.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

/// Saves whether the next launch should start a simulator immediately. If the user last ran a local cluster, the next
/// launch shows the Start tab instead. An empty simulator on the same ports would make it look as if the cluster had
/// lost its data.
void saveStartupMode(const AnyBackendOptions& backendOptions) {
    if (capabilitiesOf(backendOptions).isReadOnly) return;
    QSettings().setValue(u"window/started"_s, capabilitiesOf(backendOptions).isInMemory);
}

}  // namespace

int runGuiApplication(const CommandLineOptions& options) {
    UiSettings ui(options.language, options.theme);
    if (isDataDirectoryPath(options.scenarioPath)) {
        (new DataDirectoryWindow(options.scenarioPath, Preferences().historyLimits()))->show();
        return QApplication::exec();
    }
    SimulatorBackendOptions simulator =
        simulatorOptions(options, options.clientPort.value_or(Preferences().clientPort()));
    simulator.hasExampleTree = true;
    std::optional<FileBackendOptions> recording;
    if (isRecordedTrace(options.scenarioPath)) {
        const auto read = readFileBackendOptions(options.scenarioPath);
        if (!read) return failWith(read.error().message());
        recording = *read;
    } else if (!options.scenarioPath.isEmpty()) {
        const auto file = readScenario(options.scenarioPath, io::PipePolicy::Allow);
        if (!file) return failWith(file.error().message());
        simulator =
            withScenario(simulator, {*file, file->view && !isLesson(*file), 1, file->view ? file->view->branch : 0});
        const Text problem =
            portRangeError(simulator.clientPort, simulator.scenario->config.membership().allMembers().size());
        if (options.clientPort && !problem.empty()) return failWith(problem.english);
    }
    AnyBackendOptions backendOptions = recording ? AnyBackendOptions(*recording) : simulator;
    if (options.subcommand == Subcommand::Cluster) {
        const auto cluster = Cluster::open(options.clusterName);
        const auto servers = cluster ? cluster->servers() : cluster.error();
        if (!servers) return failWith(servers.error().message());
        if (const auto error = DaemonConnection::checkRunning(*cluster).failure())
            return failWith(error->message(), ExitRefused);
        backendOptions = DaemonBackendOptions{*cluster, *servers};
    }
    SessionSwitcher sessions(ui, simulator, options.clientPort);
    QObject::connect(&sessions, &SessionSwitcher::sessionReplaced, saveStartupMode);
    const bool isRemote = !options.connectString.isEmpty();
    const bool startsImmediately = !isRemote && QSettings().value(u"window/started"_s).toBool();
    if (!isRemote) saveStartupMode(backendOptions);
    const bool chosen = options.hasEnsembleOptions || simulator.scenario || !capabilitiesOf(backendOptions).isInMemory;
    sessions.start(backendOptions, startsImmediately || chosen ? LiveSession::StartMode::Immediately
                                                               : LiveSession::StartMode::OnDemand);
    HostWindow& window = sessions.hostWindow();
    if (isRemote) window.desktopState()->remotes->connectTo(options.connectString, &window);
    return QApplication::exec();
}

}  // namespace qs::app
