// The quorumscope entry point. It parses the command line and then starts the GUI, runs a subcommand, or renders a
// screenshot or worksheet.
#include <QApplication>
#include <QFontMetrics>
#include <QPixmap>
#include <algorithm>
#include <csignal>
#include <cstdio>
#include <cstring>

#include "app/backend/cluster/cluster_config.h"
#include "app/backend/recording/recording_files.h"
#include "app/backend/simulator/scenario_file.h"
#include "app/cli/cluster_commands.h"
#include "app/cli/daemon_main.h"
#include "app/cli/diagnostic.h"
#include "app/cli/headless.h"
#include "app/cli/options.h"
#include "app/cli/znode_commands.h"
#include "app/common/save_file.h"
#include "app/shell/export_command.h"
#include "app/shell/language_manager.h"
#include "app/shell/live_window.h"
#include "app/shell/settings_file.h"
#include "app/shell/snapshot_window.h"
#include "app/ui/style/theme.h"
#include "app/workspaces/compare/compare_report.h"
#include "app/workspaces/learn/worksheet.h"
#include "engine/base/io/standard_streams.h"
#include "engine/base/phrases.h"
#include "engine/base/platform/platform.h"

namespace {

using namespace qs::app;
using namespace Qt::StringLiterals;

constexpr const char* Program = "quorumscope";

void setApplicationInfo() {
    QCoreApplication::setApplicationName(u"quorumscope"_s);
    QCoreApplication::setOrganizationName(u"Quorumscope"_s);
    QCoreApplication::setApplicationVersion(QStringLiteral(QS_VERSION));
}

/// Makes the fonts of the relocatable bundle available. Does nothing in other installations. Must be called before the
/// QApplication is created.
void useBundledFonts() {
    const auto config = qs::platform::executablePath().parent_path() / "../share/quorumscope/fonts/fonts.conf";
    std::error_code error;
    if (!config.is_absolute() || !std::filesystem::exists(config, error)) return;
    if (!qEnvironmentVariableIsSet("FONTCONFIG_FILE"))
        qputenv("FONTCONFIG_FILE", QByteArray::fromStdString(config.string()));
    // Qt would otherwise embolden the bold instance of the variable Chinese font a second time.
    qputenv("QT_NO_SYNTHESIZED_BOLD", "1");
}

/// Overwrites the value of a secret zoo.cfg key in a command-line argument, because any user can read arguments with
/// ps.
void maskSecret(char* argument) {
    constexpr std::string_view Prefix = "--set=";
    char* setting = std::string_view(argument).starts_with(Prefix) ? argument + Prefix.size() : argument;
    char* equals = std::strchr(setting, '=');
    if (equals && isSecretSetting(QString::fromLatin1(setting))) std::memset(equals + 1, 'x', std::strlen(equals + 1));
}

/// Runs a subcommand that needs no display.
int runInTerminal(int argc, char** argv, const CommandLineOptions& options, JunitFile& junit) {
    if (options.subcommand == Subcommand::Cluster && options.clusterAction == ClusterAction::Daemon) {
        const auto cluster = Cluster::open(options.clusterName);
        return cluster ? runDaemon(*cluster, argc, argv) : failWith(cluster.error().message());
    }
    const QCoreApplication application(argc, argv);
    if (options.subcommand == Subcommand::Run) return runHeadless(options, junit);
    const LanguageManager language(options.language.isEmpty() ? u"en"_s : options.language);
    return options.subcommand == Subcommand::Znode ? runZnodeCommand(options.znode, options.printsJson)
                                                   : runClusterCommand(options);
}

/// Runs a comparison and writes its report.
int report(const CommandLineOptions& options) {
    const LanguageManager language(options.language);
    applyTheme(lightTheme());
    return exitCodeOf(runAndWriteReport(options.comparisonPath, options.reportPath));
}

/// Renders the main window at one virtual time of a scenario to a PNG file. No display, clock or thread is involved, so
/// the image is reproducible. Returns 0 on success, 1 if the file cannot be written, or 2 for an invalid scenario.
int renderScreenshot(const CommandLineOptions& options) {
    const auto scene = SnapshotWindow::open(
        {options.scenarioPath, options.screenshotTime, options.theme, options.language, options.screenshotSize});
    if (!scene) return failWith(scene.error().message());
    const QPixmap image = (*scene)->window().grab();
    return exitCodeOf(saveFile(options.screenshotPath, [&image](QIODevice& out) { image.save(&out, "PNG"); }), 1);
}

/// Writes the worksheet of a lesson to a PDF file. Returns 0 on success, 1 if the file cannot be written, or 2 if the
/// scenario is invalid or has no questions.
int printWorksheet(const CommandLineOptions& options) {
    const LanguageManager language(options.language);
    applyTheme(lightTheme());
    const auto scenario = readScenario(options.scenarioPath, qs::io::PipePolicy::Allow);
    if (!scenario) return failWith(scenario.error().message());
    if (!isLesson(*scenario))
        return failWith(options.scenarioPath.toStdString() +
                        ": cannot create a worksheet because the scenario has no questions");
    return exitCodeOf(saveWorksheet(*scenario, options.worksheetPath), 1);
}

/// Returns whether the installed fonts can render the UI in `language`. Checking the list of font families is not
/// enough, because it contains aliases such as "Sans Serif" even if no font is installed.
bool hasFontFor(const QString& language) {
    const LanguageManager choice(language);
    const QString translatedSample = LanguageManager::availableLanguages().first().second;
    const QFontMetrics metrics(QApplication::font());
    return std::ranges::all_of(translatedSample, [&](QChar letter) { return metrics.inFont(letter); });
}

/// Renders a report, an export, a worksheet or a screenshot. Needs no display.
int render(int argc, char** argv, const CommandLineOptions& options) {
    qputenv("QT_QPA_PLATFORM", "offscreen");
    const QApplication application(argc, argv);
    if (!hasFontFor(options.language))
        return failWith(
            "no font is installed for this language; on Debian, install fonts-dejavu-core and fonts-noto-cjk");
    if (!options.reportPath.isEmpty()) return report(options);
    if (options.subcommand == Subcommand::Export) return runExport(options);
    return options.worksheetPath.isEmpty() ? renderScreenshot(options) : printWorksheet(options);
}

/// Returns whether no display is configured. Qt would abort in that case, so the caller prints an error instead.
bool displayMissing() {
    return qEnvironmentVariableIsEmpty("DISPLAY") && qEnvironmentVariableIsEmpty("WAYLAND_DISPLAY") &&
           qEnvironmentVariableIsEmpty("QT_QPA_PLATFORM");
}

int window(int argc, char** argv, const CommandLineOptions& options) {
    if (displayMissing()) return failWith("no display: set DISPLAY, or use a subcommand such as 'run' or 'cluster'");
    const QApplication application(argc, argv);
    importIniSettings();
    return runGuiApplication(options);
}

/// A parent may have blocked or ignored signals. That would keep this process and its children from stopping, or hide
/// how a child has exited.
void resetSignals() {
    sigset_t none;
    ::sigemptyset(&none);
    ::sigprocmask(SIG_SETMASK, &none, nullptr);
    std::signal(SIGCHLD, SIG_DFL);
    std::signal(SIGPIPE, SIG_IGN);  // Writing to a closed pipe returns an error instead of killing the process.
}

int run(int argc, char** argv, const CommandLineOptions& options, JunitFile& junit) {
    resetSignals();
    const bool isTerminal = options.subcommand == Subcommand::Run || options.subcommand == Subcommand::Znode ||
                            (options.subcommand == Subcommand::Cluster && options.clusterAction != ClusterAction::Open);
    if (!isTerminal) useBundledFonts();  // The program that `run` starts must not inherit them.
    if (!options.reportPath.isEmpty()) return render(argc, argv, options);
    const bool opensWindow = !isTerminal && options.exportPath.isEmpty() && options.worksheetPath.isEmpty() &&
                             options.screenshotPath.isEmpty();
    if (!opensWindow && options.subcommand != Subcommand::Export && isRecordedTrace(options.scenarioPath))
        return failWith(options.scenarioPath.toStdString() +
                        ": expected a scenario; a recording can be opened in the window or exported");
    if (isTerminal) return runInTerminal(argc, argv, options, junit);
    return opensWindow ? window(argc, argv, options) : render(argc, argv, options);
}

int dispatch(int argc, char** argv, const ParsedArguments& parsed) {
    const auto* options = std::get_if<CommandLineOptions>(&parsed);
    const auto* bad = std::get_if<BadArguments>(&parsed);
    if (!options && !bad) {
        std::fputs(std::get<TextRequested>(parsed).text.c_str(), stdout);
        return 0;
    }
    JunitFile junit(options ? options->junitReportPath : bad->junitReportPath);
    if (const int exitCode = exitCodeOf(junit.renameEarlierReport())) return exitCode;
    return options ? run(argc, argv, *options, junit) : failWith(bad->message.toStdString());
}

}  // namespace

// NOLINTNEXTLINE(bugprone-exception-escape): An exception is a bug, which should produce a core dump.
int main(int argc, char** argv) {
    qs::io::prepareStandardStreams();
    escapeQtMessages();
    setApplicationInfo();
    useJsonSettings();
    QStringList arguments;
    for (int i = 0; i < argc; ++i) {
        arguments.append(QString::fromLocal8Bit(argv[i]));
        maskSecret(argv[i]);
    }
    return qs::io::finishStandardOutput(Program, dispatch(argc, argv, parseArguments(arguments)));
}
