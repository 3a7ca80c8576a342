#include "app/shell/live_window.h"

#include <QApplication>
#include <QIcon>
#include <QSettings>
#include <QTimer>
#include <memory>

#include "app/backend/daemon/daemon_connection.h"
#include "app/backend/net/port_block.h"
#include "app/backend/recording/recording_files.h"
#include "app/backend/simulator/scenario_file.h"
#include "app/cli/diagnostic.h"
#include "app/cli/headless.h"
#include "app/common/language_manager.h"
#include "app/shell/host_window.h"
#include "app/shell/live_session.h"
#include "app/shell/main_window.h"
#include "app/shell/open_request.h"
#include "app/shell/preferences.h"
#include "app/shell/theme_manager.h"
#include "app/ui/frame/window_frame.h"
#include "app/workspaces/data_directory/data_directory_window.h"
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

/// The theme and language. Changes made in the GUI are saved, while command-line values apply only to this launch.
struct UiSettings {
    explicit UiSettings(const CommandLineOptions& options)
        : language(options.language.isEmpty() ? QSettings().value(u"window/language"_s).toString() : options.language) {
        QApplication::setWindowIcon(QIcon(u":/quorumscope.svg"_s));
        theme.setTheme(options.theme.isEmpty() ? QSettings().value(u"window/theme"_s).toString() : options.theme);
        QObject::connect(&theme, &ThemeManager::themeChanged, &theme,
                         [this] { QSettings().setValue(u"window/theme"_s, theme.themeName()); });
        QObject::connect(&language, &LanguageManager::languageChanged, &language,
                         [this] { QSettings().setValue(u"window/language"_s, language.languageName()); });
    }

    LanguageManager language;
    ThemeManager theme;
};

}  // namespace

int runGuiApplication(const CommandLineOptions& options) {
    UiSettings ui(options);
    if (isDataDirectoryPath(options.scenarioPath)) {
        (new DataDirectoryWindow(options.scenarioPath, Preferences().historyLimits()))->show();
        return QApplication::exec();
    }
    SimulatorBackendOptions simulator =
        simulatorOptions(options, options.clientPort.value_or(Preferences().clientPort()));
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
    // The port from the command line applies until the user selects another one.
    std::optional<quint16> port = options.clientPort;
    HostWindow screen;
    std::unique_ptr<LiveSession> session;
    const LiveSession::ReopenCallback reopen = [&](const OpenRequest& what) {
        const auto* wanted = std::get_if<EnsembleOptions>(&what);
        if (wanted && wanted->clientPort != 0 && wanted->clientPort != port) port.reset();
        backendOptions = backendOptionsFor(what, simulator);
        saveStartupMode(backendOptions);
        const auto* cluster = std::get_if<ClusterRequest>(&what);
        QTimer::singleShot(0, qApp, [&, workspace = cluster ? cluster->workspace : QString()] {
            session->saveLayout();
            session->stopEnsemble();  // frees its ports for the next session
            session = std::make_unique<LiveSession>(backendOptions, screen, ui.theme, ui.language, reopen,
                                                    LiveSession::StartMode::Immediately, port);
            if (!workspace.isEmpty()) session->window().frame().open(workspace);
        });
    };
    const bool isRemote = !options.connectString.isEmpty();
    const bool startsImmediately = !isRemote && QSettings().value(u"window/started"_s).toBool();
    if (!isRemote) saveStartupMode(backendOptions);
    const bool chosen = options.hasEnsembleOptions || simulator.scenario || !capabilitiesOf(backendOptions).isInMemory;
    session = std::make_unique<LiveSession>(
        backendOptions, screen, ui.theme, ui.language, reopen,
        startsImmediately || chosen ? LiveSession::StartMode::Immediately : LiveSession::StartMode::OnDemand, port);
    if (isRemote) screen.remoteEnsembles()->connectTo(options.connectString, &screen);
    return QApplication::exec();
}

}  // namespace qs::app
