#include "app/cli/entry_point.h"

#include <csignal>
#include <cstdio>
#include <cstring>

#include "app/backend/recording_files/recording_files.h"
#include "app/backend/simulator/scenario_file.h"
#include "app/cli/cluster_actions.h"
#include "app/cli/history_actions.h"
#include "app/cli/scenario_argument.h"
#include "app/cli/settings_input.h"
#include "app/cli/znode_actions.h"
#include "app/cluster/daemon/daemon_main.h"
#include "app/cluster/directory/private_settings.h"
#include "app/common/process/diagnostic.h"
#include "app/common/process/reaper.h"
#include "app/common/strings/language_manager.h"
#include "app/common/strings/to_qstring.h"
#include "app/testing/fault_test/campaign.h"
#include "app/testing/test_run/headless.h"
#include "engine/base/io/standard_streams.h"
#include "engine/base/overload.h"

namespace qs::cli {

using namespace Qt::StringLiterals;

namespace {

constexpr const char* ProgramName = "quorumscope";

void setApplicationInfo() {
    QCoreApplication::setApplicationName(u"quorumscope"_s);
    QCoreApplication::setOrganizationName(u"Quorumscope"_s);
    QCoreApplication::setApplicationVersion(QStringLiteral(QS_VERSION));
}

/// Overwrites the value of a private setting in an argument, because any user can read the arguments with ps.
/// The value is visible until then, so Quorumscope passes settings to its own processes on standard input.
void maskSecret(char* argument) {
    constexpr std::string_view Prefix = "--set=";
    char* setting = std::string_view(argument).starts_with(Prefix) ? argument + Prefix.size() : argument;
    char* equals = std::strchr(setting, '=');
    if (equals && cluster::isPrivateSetting(QString::fromLatin1(setting)))
        std::memset(equals + 1, 'x', std::strlen(equals + 1));
}

/// A parent may have blocked or ignored signals. That would keep this process and its children from stopping, or hide
/// how a child has exited.
void resetSignals() {
    sigset_t none;
    ::sigemptyset(&none);
    ::sigprocmask(SIG_SETMASK, &none, nullptr);
    std::signal(SIGCHLD, SIG_DFL);
}

/// Checks the name of the file that the command reads, and that it is no recording if a scenario is required.
Result<void> checkInputFile(const Invocation& invocation) {
    QString path;
    if (const auto* run = std::get_if<testing::RunOptions>(&invocation.options)) {
        path = run->scenarioPath;
    } else if (const auto* fastRun = std::get_if<FastRunOptions>(&invocation.options)) {
        path = toQString(fastRun->scenarioFile);
    } else if (const auto* window = std::get_if<WindowOptions>(&invocation.options)) {
        return checkScenarioName(window->path);
    }

    QS_TRY(checkScenarioName(path));
    if (!backend::isRecordedTrace(path)) return {};
    return Error{path.toStdString(), "expected a scenario; a recording can be opened in the window or exported"};
}

Result<int> playFast(const FastRunOptions& options) {
    const auto branches = backend::readBranches(toQString(options.scenarioFile), options.selection);
    QS_TRY(branches);
    return playAtFullSpeed(options, *branches);
}

/// Has one overload for the options of each command. Each returns the exit code.
struct CommandRunner {
    int argc;
    char** argv;
    const Invocation& invocation;
    testing::JunitFile& junit;
    DrawingCommand draw;

    int operator()(const WindowOptions&) { return runInGui(); }
    int operator()(const ExportOptions&) { return runInGui(); }
    int operator()(const ConnectOptions&) { return runInGui(); }
    int operator()(const Action& action) { return runAction(ProgramName, action); }

    int operator()(const FastRunOptions& options) {
        return runAction(ProgramName, [&options] { return playFast(options); });
    }

    int operator()(const CompareOptions& options) {
        return options.slidePath.isEmpty() ? runAction(ProgramName, options.printResult) : runInGui();
    }

    int operator()(testing::RunOptions options) {
        if (auto* plan = std::get_if<cluster::ClusterPlan>(&options.ensemble)) {
            const SettingsEnd end = options.readsStatements() ? SettingsEnd::EmptyLine : SettingsEnd::EndOfInput;
            if (const int exitCode = process::exitCodeOf(readSettingsFromInput(plan->settings, end))) return exitCode;
        }

        resetSignals();
        const QCoreApplication application(argc, argv);
        return testing::runHeadless(options, junit);
    }

    int operator()(testing::FaultTestOptions options) {
        if (const int exitCode = process::exitCodeOf(readSettingsFromInput(options.settings))) return exitCode;

        return runTranslated([&] { return testing::runFaultTest(options, junit); });
    }

    int operator()(const ZnodeOptions& options) {
        return runTranslated([&] { return runZnodeCommand(options); });
    }

    int operator()(const HistoryOptions& options) {
        HistoryOutput output(process::standardOutput(), process::standardError());
        return runTranslated([&] { return runHistoryCommand(options, output); });
    }

    int operator()(const ClusterOptions& options) {
        if (isOneOf<OpenCluster>(options.action)) return runInGui();
        if (!isOneOf<RunDaemon>(options.action)) return runTranslated([&] { return runClusterCommand(options); });

        resetSignals();
        const auto cluster = cluster::Cluster::open(options.name);
        return cluster ? cluster::runDaemon(*cluster, argc, argv) : process::failWith(cluster.error());
    }

    int runInGui() {
        resetSignals();
        return draw(argc, argv, invocation);
    }

    /// Runs a command in the terminal, in English unless --language selects another language.
    int runTranslated(const std::function<int()>& command) {
        resetSignals();
        const QCoreApplication application(argc, argv);
        const QString& chosen = invocation.display.language;
        const LanguageManager language(chosen.isEmpty() ? u"en"_s : chosen);
        return command();
    }
};

int dispatch(int argc, char** argv, const ParsedArguments& parsed, DrawingCommand draw) {
    if (const auto* requested = std::get_if<TextRequested>(&parsed)) {
        std::fputs(requested->text.c_str(), stdout);
        return 0;
    }

    const auto* bad = std::get_if<BadArguments>(&parsed);
    testing::JunitFile junit(bad ? bad->junitReportPath : std::get<Invocation>(parsed).junitReportPath);
    if (const int exitCode = process::exitCodeOf(junit.renameEarlierReport())) return exitCode;
    if (bad) return process::failWith(bad->message.toStdString());

    const auto& invocation = std::get<Invocation>(parsed);
    if (const int exitCode = process::exitCodeOf(checkInputFile(invocation))) return exitCode;
    return std::visit(CommandRunner{argc, argv, invocation, junit, draw}, invocation.options);
}

}  // namespace

int runCommandLine(int argc, char** argv, DrawingCommand draw) {
    if (argc > 3 && argv[1] == process::ReaperOption) return process::runReaper(QByteArray(argv[2]).toInt(), argv + 3);

    io::prepareStandardStreams();
    process::escapeQtMessages();
    setApplicationInfo();

    // A command that starts the desktop application passes on the originals.
    std::vector<std::string> originals(argv, argv + argc);
    std::vector<char*> originalArgv;
    QStringList arguments;
    for (std::string& argument : originals) {
        originalArgv.push_back(argument.data());
        arguments.append(QString::fromLocal8Bit(argument.c_str()));
    }
    originalArgv.push_back(nullptr);
    for (int i = 1; i < argc; ++i)
        maskSecret(argv[i]);

    const int exitCode = dispatch(argc, originalArgv.data(), parseArguments(arguments), draw);
    return io::finishStandardOutput(ProgramName, exitCode, process::standardOutput().error());
}

}  // namespace qs::cli
