#include "app/cli/entry_point.h"

#include <QDir>
#include <QFileInfo>
#include <algorithm>
#include <csignal>
#include <cstdio>
#include <cstring>

#include "app/cli/cluster_actions.h"
#include "app/cli/znode_actions.h"
#include "app/cluster/daemon/daemon_main.h"
#include "app/cluster/files/cluster_config.h"
#include "app/common/built_in_scenarios.h"
#include "app/common/language_manager.h"
#include "app/process/diagnostic.h"
#include "app/process/reaper.h"
#include "app/recording/recording_files.h"
#include "app/testing/campaign/campaign.h"
#include "app/testing/run/headless.h"
#include "engine/base/io/standard_streams.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

void setApplicationInfo() {
    QCoreApplication::setApplicationName(u"quorumscope"_s);
    QCoreApplication::setOrganizationName(u"Quorumscope"_s);
    QCoreApplication::setApplicationVersion(QStringLiteral(QS_VERSION));
}

/// Overwrites the value of a secret zoo.cfg key in a command-line argument, because any user can read arguments with
/// ps.
void maskSecret(char* argument) {
    constexpr std::string_view Prefix = "--set=";
    char* setting = std::string_view(argument).starts_with(Prefix) ? argument + Prefix.size() : argument;
    char* equals = std::strchr(setting, '=');
    if (equals && isSecretSetting(QString::fromLatin1(setting))) std::memset(equals + 1, 'x', std::strlen(equals + 1));
}

RunOptions runOptionsOf(const CommandLineOptions& options) {
    RunOptions out;
    if (!options.clusterName.isEmpty()) {
        out.ensemble = NamedCluster{options.clusterName};
    } else if (options.usesTemporaryCluster) {
        out.ensemble = clusterPlanOf(options);
    } else {
        SimulatorBackendOptions simulator =
            simulatorOptions(options, options.clientPort.value_or(SimulatorBackendOptions{}.clientPort));
        simulator.prefersFreePorts = !options.clientPort;
        out.ensemble = simulator;
    }
    out.scenarioPath = options.scenarioPath;
    out.program = options.program;
    out.terminatesProgram = options.terminatesProgram;
    out.readyCommand = options.faultTest.readyCommand;
    out.checkCommand = options.faultTest.checkCommand;
    out.ownerPid = options.ownerPid;
    out.traceFile = options.traceFile;
    out.failureTraceFile = options.failureTraceFile;
    out.printsJson = options.printsJson;
    out.isVerbose = options.isVerbose;
    return out;
}

FaultTestOptions faultTestOptionsOf(const CommandLineOptions& options) {
    FaultTestOptions out = options.faultTest;
    out.program = options.program;
    out.apacheHome = options.apacheHome;
    out.settings = options.settings;
    out.ownerPid = options.ownerPid;
    out.printsJson = options.printsJson;
    return out;
}

/// Runs a subcommand that needs no display.
int runInTerminal(int argc, char** argv, const CommandLineOptions& options, JunitFile& junit) {
    if (options.subcommand == Subcommand::Cluster && options.clusterAction == ClusterAction::Daemon) {
        const auto cluster = Cluster::open(options.clusterName);
        return cluster ? runDaemon(*cluster, argc, argv) : failWith(cluster.error().message());
    }
    const QCoreApplication application(argc, argv);
    if (options.subcommand == Subcommand::Run) return runHeadless(runOptionsOf(options), junit);
    const LanguageManager language(options.language.isEmpty() ? u"en"_s : options.language);
    if (options.subcommand == Subcommand::FaultTest) return runFaultTest(faultTestOptionsOf(options), junit);
    return options.subcommand == Subcommand::Znode ? runZnodeCommand(options.znode, options.printsJson)
                                                   : runClusterCommand(options);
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

/// Returns the name of the built-in scenario whose start and end match most of `typed`, or an empty string.
QString similarScenarioName(const QString& typed) {
    QString out;
    qsizetype best = typed.size() * 2 / 3;
    for (const QString& file : QDir(builtInScenarioDirectory()).entryList(QStringList{u"*.scenario"_s})) {
        const QString name = file.section(u'.', 0, 0);
        const auto head = std::mismatch(typed.begin(), typed.end(), name.begin(), name.end()).first;
        const auto tail = std::mismatch(typed.rbegin(), typed.rend(), name.rbegin(), name.rend()).first;
        const qsizetype matching = (head - typed.begin()) + (tail - typed.rbegin());
        if (matching <= best) continue;
        best = matching;
        out = name;
    }
    return out;
}

/// Fails if the FILE argument is a bare word that names nothing. Other paths get their errors when they are read.
Result<void> checkScenarioName(const QString& typed) {
    if (typed.isEmpty() || typed == u"-" || typed.contains(u'.') || typed.contains(u'/') || QFileInfo::exists(typed))
        return {};
    const QString similar = similarScenarioName(typed.toLower().replace(u'-', u'_'));
    const QString hint = similar.isEmpty() ? u"see 'quorumscope --help'"_s : u"did you mean '%1'?"_s.arg(similar);
    return Error{typed.toStdString(), "no such file or built-in scenario; " + hint.toStdString()};
}

int dispatch(int argc, char** argv, const ParsedArguments& parsed, DrawingCommand draw) {
    const auto* options = std::get_if<CommandLineOptions>(&parsed);
    const auto* bad = std::get_if<BadArguments>(&parsed);
    if (!options && !bad) {
        std::fputs(std::get<TextRequested>(parsed).text.c_str(), stdout);
        return 0;
    }
    JunitFile junit(options ? options->junitReportPath : bad->junitReportPath);
    if (const int exitCode = exitCodeOf(junit.renameEarlierReport())) return exitCode;
    if (!options) return failWith(bad->message.toStdString());
    if (const int exitCode = exitCodeOf(checkScenarioName(options->scenarioPath))) return exitCode;
    resetSignals();
    const bool isTerminal =
        options->subcommand == Subcommand::Run || options->subcommand == Subcommand::FaultTest ||
        options->subcommand == Subcommand::Znode ||
        (options->subcommand == Subcommand::Cluster && options->clusterAction != ClusterAction::Open);
    const bool needsScenario = isTerminal || !options->worksheetPath.isEmpty() || !options->screenshotPath.isEmpty();
    if (needsScenario && isRecordedTrace(options->scenarioPath))
        return failWith(options->scenarioPath.toStdString() +
                        ": expected a scenario; a recording can be opened in the window or exported");
    return isTerminal ? runInTerminal(argc, argv, *options, junit) : draw(argc, argv, *options);
}

}  // namespace

SimulatorBackendOptions simulatorOptions(const CommandLineOptions& options, quint16 clientPort) {
    const bool hasWindow = options.subcommand != Subcommand::Run;
    SimulatorBackendOptions simulator;
    simulator.config.protocol = options.protocol;
    simulator.config.voterCount = options.voterCount;
    simulator.config.observerCount = options.observerCount;
    simulator.config.seed = options.seed;
    simulator.clientPort = clientPort;
    simulator.listenAddress = options.listenAddress.toString();
    if (!hasWindow) simulator.busyPortPolicy = BusyPortPolicy::Fail;
    simulator.speed = SpeedSettings{options.startPaused, hasWindow && !options.speed, options.speed.value_or(1.0)};
    return simulator;
}

int runCommandLine(int argc, char** argv, DrawingCommand draw) {
    if (argc > 3 && argv[1] == ReaperOption) return runReaper(QByteArray(argv[2]).toInt(), argv + 3);
    io::prepareStandardStreams();
    escapeQtMessages();
    setApplicationInfo();
    QStringList arguments;
    for (int i = 0; i < argc; ++i) {
        arguments.append(QString::fromLocal8Bit(argv[i]));
        maskSecret(argv[i]);
    }
    return io::finishStandardOutput("quorumscope", dispatch(argc, argv, parseArguments(arguments), draw));
}

}  // namespace qs::app
