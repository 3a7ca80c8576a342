// quorumscope: reads the command line and starts the window, the headless ensemble, the screenshot or the worksheet.
#include <QApplication>
#include <QRegularExpression>
#include <cstdio>
#include <cstring>

#include "app/compare/compare_report.h"
#include "app/ensemble/kept_socket.h"
#include "app/ensemble/scenario_file.h"
#include "app/headless/diagnostic.h"
#include "app/headless/headless.h"
#include "app/headless/server_play.h"
#include "app/shell/language_choice.h"
#include "app/shell/live_window.h"
#include "app/shell/local_options.h"
#include "app/shell/options.h"
#include "app/shell/print_worksheet.h"
#include "app/shell/screenshot.h"
#include "app/shell/settings_file.h"
#include "app/widgets/theme.h"
#include "engine/base/overload.h"

namespace {

using namespace qs::app;
using namespace Qt::StringLiterals;

constexpr int ExitBadArguments = 2;

void nameTheApplication() {
    QCoreApplication::setApplicationName(u"quorumscope"_s);
    QCoreApplication::setOrganizationName(u"Quorumscope"_s);
    QCoreApplication::setApplicationVersion(QStringLiteral(QS_VERSION));
}

/// Overwrites the value of a secret zoo.cfg key in a command-line argument, which every user can read with ps.
void maskSecret(char* argument) {
    static const QRegularExpression secretKey(uR"((?:^|^--?set=|\n)\s*[\w.]*(?:secret|password|digest)\s*[=:\s])"_s,
                                              QRegularExpression::CaseInsensitiveOption);
    const QRegularExpressionMatch match = secretKey.match(QString::fromLatin1(argument));
    if (!match.hasMatch()) return;
    char* value = argument + match.capturedEnd();
    std::memset(value, 'x', std::strlen(value));
}

LabEnsembleOptions headlessLab(const Options& options, quint16 clientPort) {
    LabEnsembleOptions lab;
    lab.lab.protocol = options.protocol;
    lab.lab.voters = options.replicas;
    lab.lab.observers = options.observers;
    lab.lab.seed = options.seed;
    lab.clientPort = clientPort;
    lab.listen = options.listen;
    lab.whenBusy = WhenBusy::Refuse;
    lab.pace = Pace{false, false, options.speed.value_or(1.0)};
    return lab;
}

int refuse(const std::string& why) {
    printError(why);
    return ExitBadArguments;
}

/// Plays each future of a scenario without a window, in a Lab or with server processes.
int play(Options options, quint16 port) {
    const auto futures = readFutures(options.scenario);
    if (!futures) return refuse(futures.error().message());
    const qs::scenario::Scenario& first = futures->front();
    options.replicas = first.config.voters;
    options.observers = first.config.observers;
    options.ensembleChosen = true;
    const auto local = localOptions(options, port);
    if (!local) return refuse(local.error().message());
    const std::string file = options.scenario.toStdString();
    if (futures->size() > 1 && !options.traceFile.isEmpty())
        return refuse(file + ": a trace is of one future; choose one with quorumscope-sim run --branch");
    if (futures->size() > 1 && *local) return refuse(file + ": servers play no branches, for they keep their data");
    if (*local) {
        if (const std::string problem = ServerPlay::problemOf(first); !problem.empty()) return refuse(problem);
    }
    std::vector<HeadlessPlay> plays;
    for (const qs::scenario::Scenario& future : *futures) {
        LabEnsembleOptions lab = headlessLab(options, port);
        lab.scenario = future;
        plays.push_back({*local ? World(**local) : World(lab), future});
    }
    return playHeadless(plays, options.traceFile, options.junit);
}

int headless(int argc, char** argv, const Options& options) {
    const QCoreApplication application(argc, argv);
    const quint16 port = options.clientPort.value_or(LabEnsembleOptions{}.clientPort);
    if (!options.scenario.isEmpty()) return play(options, port);
    const auto local = localOptions(options, port);
    if (!local) return refuse(local.error().message());
    World world = headlessLab(options, port);
    if (*local) {
        LocalEnsembleOptions servers = **local;
        const bool alreadyKept = isKept(folderOf(servers));
        if (alreadyKept && options.keepRunning) {
            printError("the servers in " + folderOf(servers).toStdString() + " are kept running already");
            return ExitBadArguments;
        }
        servers.keepRunning = alreadyKept;  // true: take over the running servers; false: run them from this process
        world = servers;
    }
    return runHeadless(world, options.traceFile, options.keepRunning);
}

/// Plays a comparison, and writes its report.
int report(const Options& options) {
    const LanguageChoice language(options.language);
    applyTheme(lightTheme());
    const QString problem = playAndReport(options.comparison, options.report);
    if (problem.isEmpty()) return 0;
    printError(problem.toStdString());
    return ExitBadArguments;
}

/// Does `work` in place of a window, and needs no display.
int withoutDisplay(int argc, char** argv, const Options& options, int (*work)(const Options&)) {
    qputenv("QT_QPA_PLATFORM", "offscreen");
    const QApplication application(argc, argv);
    return work(options);
}

/// True if no display is configured. Qt would abort then, so the caller prints an error message instead of starting Qt.
bool displayMissing() {
    return qEnvironmentVariableIsEmpty("DISPLAY") && qEnvironmentVariableIsEmpty("WAYLAND_DISPLAY") &&
           qEnvironmentVariableIsEmpty("QT_QPA_PLATFORM");
}

int window(int argc, char** argv, const Options& options) {
    if (displayMissing()) {
        std::fputs("quorumscope: no display: set DISPLAY, or use --headless or --screenshot\n", stderr);
        return ExitBadArguments;
    }
    const QApplication application(argc, argv);
    importIniSettings();
    return options.connect.isEmpty() ? runWindow(options) : runAttached(options);
}

int run(int argc, char** argv, const Options& options) {
    if (!options.report.isEmpty()) return withoutDisplay(argc, argv, options, report);
    if (options.headless) return headless(argc, argv, options);
    if (!options.worksheet.isEmpty()) return withoutDisplay(argc, argv, options, printWorksheet);
    if (!options.screenshot.isEmpty()) return withoutDisplay(argc, argv, options, renderScreenshot);
    return window(argc, argv, options);
}

}  // namespace

int main(int argc, char** argv) {
    escapeQtMessages();
    nameTheApplication();
    useJsonSettings();
    QStringList arguments;
    for (int i = 0; i < argc; ++i) {
        arguments.append(QString::fromLocal8Bit(argv[i]));
        maskSecret(argv[i]);
    }
    return std::visit(qs::overload{
                          [&](const Options& options) { return run(argc, argv, options); },
                          [&](HelpAsked) {
                              const QCoreApplication application(argc, argv);
                              std::fputs(qPrintable(helpText()), stdout);
                              return 0;
                          },
                          [](VersionAsked) {
                              std::puts("quorumscope " QS_VERSION);
                              return 0;
                          },
                          [](const BadArguments& bad) {
                              printError(bad.line.toStdString());
                              return ExitBadArguments;
                          },
                      },
                      parseArguments(arguments));
}
