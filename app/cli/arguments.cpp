#include "app/cli/arguments.h"

#include <QFileInfo>
#include <QRegularExpression>
#include <filesystem>
#include <functional>
#include <map>

#include "app/cluster/files/cluster.h"
#include "app/common/built_in_scenarios.h"
#include "app/common/save_file.h"
#include "app/net/port_block.h"
#include "engine/base/cli/command_line.h"
#include "engine/base/enum_names.h"
#include "engine/client/session/connect_string.h"
#include "engine/server/control/apache_installation.h"
#include "engine/simulation/simulator/simulator_bounds.h"
#include "engine/trace/command/tokens.h"
#include "engine/zookeeper/tree/acl_text.h"
#include "engine/zookeeper/tree/tree.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

/// Parses "1280x800". Returns nullopt for any other text and for sizes outside 640x480 to 7680x4320.
std::optional<QSize> parseSize(const QString& text) {
    static const QRegularExpression pattern(u"^(\\d{1,5})x(\\d{1,5})$"_s);
    const auto match = pattern.match(text);
    if (!match.hasMatch()) return std::nullopt;
    const QSize size(match.captured(1).toInt(), match.captured(2).toInt());
    const bool fits = size.width() >= 640 && size.height() >= 480 && size.width() <= 7680 && size.height() <= 4320;
    return fits ? std::optional(size) : std::nullopt;
}

using cli::OptionValue;

/// `store` returns false if the value is invalid.
OptionValue storedBy(std::function<bool(const QString&)> store, const QString& expected = {}) {
    return {[store = std::move(store)](const std::string& text) { return store(QString::fromStdString(text)); },
            expected.toStdString()};
}

OptionValue anyText(QString& out) {
    return storedBy([&out](const QString& text) { return out = text, true; });
}

OptionValue fileName(QString& out) {
    return storedBy([&out](const QString& text) { return !(out = text).isEmpty(); }, u"a file name"_s);
}

OptionValue shellText(QString& out) {
    return storedBy([&out](const QString& text) { return !(out = text.trimmed()).isEmpty(); }, u"a shell command"_s);
}

OptionValue znodePatterns(std::vector<std::string>& out) {
    return {[&out](const std::string& text) { return tree::validatePath(out.emplace_back(text)) == nullptr; },
            "a path such as /services/*"};
}

OptionValue appendedTo(QStringList& out) {
    return storedBy([&out](const QString& text) { return out.append(text), true; });
}

OptionValue oneOf(QString& out, const QStringList& choices) {
    return storedBy([&out, choices](const QString& text) { return choices.contains(out = text); },
                    choices.join(u" or "_s));
}

template <class Out, class Number>
OptionValue integer(Out& out, simulator::Bounds<Number> bounds) {
    return cli::integer([&out](std::uint64_t value) { out = static_cast<Number>(value); },
                        static_cast<std::uint64_t>(bounds.min), static_cast<std::uint64_t>(bounds.max));
}

/// `parse` returns nullopt for an invalid value.
template <class Out, class Value>
OptionValue parsedBy(Out& out, std::optional<Value> (*parse)(const QString&), const QString& expected) {
    const auto store = [&out, parse](const QString& text) {
        const std::optional<Value> value = parse(text);
        if (value) out = *value;
        return value.has_value();
    };
    return storedBy(store, expected);
}

struct UsageError {
    QString message;
};

/// Throws a UsageError if `condition` is false.
void requireThat(bool condition, const QString& message) {
    if (!condition) throw UsageError{message};
}

/// Joins the words of a scenario command. A single argument is the whole command, and needs no quoting.
QString joinedCommand(QStringList words) {
    static const QRegularExpression needsQuotes(uR"(^$|[\s"#])"_s);
    for (QString& word : words)
        if (words.size() > 1 && word.contains(needsQuotes))
            word = QString::fromStdString(command::quote(word.toStdString()));
    return words.join(u' ');
}

constexpr const char* ExitCodesHelp =
    "\n\nExit codes:\n"
    "  0  Success\n"
    "  1  The command was refused, or an expectation failed\n"
    "  2  The input is invalid, or the output cannot be written\n"
    "  3  An invariant was violated";

class ArgumentParser {
public:
    ArgumentParser();
    ParsedArguments parse(QStringList arguments);

private:
    cli::Command addCommand(const char* name, const char* description, const std::string& examples) const;
    /// Adds a subcommand of `cluster`. All except `list` take the cluster's name.
    cli::Command addAction(ClusterAction action, const char* name, const char* group, const char* description,
                           const char* examples);
    OptionValue serverId() { return integer(m_options.server, simulator::Bounds<int>{1, NodeId::MaxTraceableId}); }
    OptionValue serverIdOrLeader();
    OptionValue ownerPid() {
        return integer(m_options.ownerPid, simulator::Bounds<qint64>{1, std::numeric_limits<int>::max()});
    }
    void addEnsembleOptions(cli::Command app, bool includesSimulator);
    void addSettingOptions(cli::Command app, bool includesTimes = true);
    void addAppearanceOptions(cli::Command app, bool includesTheme);
    void addWindowOptions();
    void addRun();
    void addFaultTest();
    void addFaultTestLimits(cli::Command app);
    void addExport();
    void addLifecycleActions();
    void addOtherActions();
    void addZnodeActions();

    bool given(const char* name) const { return m_line.selected().valueOf(name).has_value(); }
    /// Rejects each of the options. `context` completes the sentence "--seed cannot be used with ...".
    void forbid(std::initializer_list<const char*> names, const QString& context) const;
    void takeTrailingArguments(QStringList& arguments);
    void checkSubcommand();
    void checkEnsemble();
    void checkRun() const;
    void checkZnode();
    void checkFiles();
    std::string complete(const QStringList& words) const;

    cli::CommandLine m_line{"quorumscope",
                            "Runs and visualizes a ZooKeeper-compatible ensemble on this machine.\n"
                            "Without a subcommand, it opens the window.",
                            std::string("Examples:\n"
                                        "  quorumscope --servers 5\n"
                                        "  quorumscope cluster create demo --start\n"
                                        "  quorumscope fault-test -- ./my-program\n"
                                        "  quorumscope run test.scenario -- ./my-program") +
                                ExitCodesHelp};
    const cli::Command m_app = m_line.root();
    const cli::Command m_cluster =
        addCommand("cluster", "Create, start, inspect and remove local clusters",
                   std::string("  quorumscope cluster create demo --start\n"
                               "  quorumscope cluster status demo\n"
                               "  quorumscope cluster exec demo kill leader\n"
                               "  quorumscope cluster remove demo\n\n"
                               "Clusters are stored in $QUORUMSCOPE_HOME/clusters, by default in\n"
                               "~/.local/share/quorumscope/clusters.") +
                       ExitCodesHelp);
    std::map<cli::Command, ClusterAction> m_actions;
    std::map<cli::Command, ZnodeAction> m_znodeActions;
    CommandLineOptions m_options;
    QString m_backend;
    QString m_protocol = u"zab"_s;
    QString m_file;
};

ArgumentParser::ArgumentParser() {
    addWindowOptions();
    addLifecycleActions();
    addOtherActions();
    addZnodeActions();
    addRun();
    addFaultTest();
    addExport();
    const cli::Command connect = addCommand("connect", "Inspect a running ZooKeeper ensemble in a window",
                                            "  quorumscope connect zk1:2181,zk2:2181/app");
    connect
        .addOption("ADDRESS", "", "HOST:PORT[,...][/CHROOT]. The window is read-only until you allow changes",
                   anyText(m_options.connectString))
        .required();
    addAppearanceOptions(connect, true);
    const cli::Command compare = addCommand("compare", "Run a comparison of two systems and write a report",
                                            "  quorumscope compare partition.comparison --report report.html");
    compare.addOption("FILE", "", "Comparison file", fileName(m_options.comparisonPath)).required();
    compare.addOption("--report", "OUT", "The report, as HTML or PDF", fileName(m_options.reportPath)).required();
    addAppearanceOptions(compare, false);
}

cli::Command ArgumentParser::addCommand(const char* name, const char* description, const std::string& examples) const {
    return m_app.addCommand(name, description, "Examples:\n" + examples);
}

cli::Command ArgumentParser::addAction(ClusterAction action, const char* name, const char* group,
                                       const char* description, const char* examples) {
    const cli::Command app = m_cluster.addCommand(name, description, std::string("Examples:\n") + examples, group);
    m_actions[app] = action;
    if (action != ClusterAction::List)
        app.addOption("NAME", "", "Name of the cluster", anyText(m_options.clusterName)).required();
    // The window uses these options when it runs a command.
    app.addOption("--language", "LANGUAGE", "", oneOf(m_options.language, {u"en"_s, u"zh_CN"_s})).group("");
    if (action == ClusterAction::Create || action == ClusterAction::Start)
        app.addOption("--owner", "PID", "If this command starts the cluster, stop it when process PID exits",
                      ownerPid());
    if (action == ClusterAction::Start || action == ClusterAction::Logs)
        app.addOption("SERVER", "", "ID of one server (default: all)", serverId());
    if (action == ClusterAction::Stop || action == ClusterAction::Restart)
        app.addOption("SERVER", "", "ID of one server, or leader (default: all)", serverIdOrLeader());
    return app;
}

OptionValue ArgumentParser::serverIdOrLeader() {
    const OptionValue id = serverId();
    return {
        [this, id](const std::string& text) { return (m_options.selectsLeader = text == "leader") || id.store(text); },
        id.expected + ", or leader"};
}

void ArgumentParser::addEnsembleOptions(cli::Command app, bool includesSimulator) {
    CommandLineOptions& out = m_options;
    const auto address = [&out](const QString& text) {
        return out.listenAddress.setAddress(text) && out.listenAddress.protocol() == QAbstractSocket::IPv4Protocol;
    };
    const auto speed = [&out](const QString& text) {
        out.speed = text.toDouble();
        return *out.speed >= 0.001 && *out.speed <= 1000;
    };
    const auto add = [app](const auto&... arguments) { app.addOption(arguments...).group("Ensemble"); };
    add("--servers,--replicas", "N", "Number of voters, 1 to 9 (default: 3)",
        integer(out.voterCount, simulator::bounds::VoterCountRange));
    add("--observers", "K", "Number of observers, 0 to 9 (default: 0)",
        integer(out.observerCount, simulator::bounds::ObserverCountRange));
    const auto capability = includesSimulator ? &ProtocolTraits::hasZnodes : &ProtocolTraits::hasLeader;
    QStringList protocols;
    for (const Protocol each : protocolsWith(capability))
        protocols << QString::fromUtf8(toString(each));
    add("--protocol", "PROTOCOL",
        (protocolKeywords(capability) + " (default: zab)" +
         (includesSimulator ? "; eventual is an AP store, in the simulator only" : ""))
            .c_str(),
        oneOf(m_protocol, protocols));
    add("--port,--client-port", "P",
        "Client port of server 1; the others use consecutive ports (default: 2181, or any free ports for run). The "
        "servers of a named cluster talk to each other on free ports from about P+100",
        integer(out.clientPort, simulator::Bounds<quint16>{1, MaxPort}));
    add("--listen", "ADDRESS",
        "Listen address for clients, or 0.0.0.0 for all interfaces (default: 127.0.0.1).\n"
        "A non-loopback address gives other computers unauthenticated access",
        storedBy(address, u"an IPv4 address such as 192.168.1.7 or 0.0.0.0"_s));
    if (!includesSimulator) return;
    add("--seed", "N", "Random seed for the simulator (default: 1)",
        integer(out.seed, simulator::Bounds<quint64>{0, std::numeric_limits<quint64>::max()}));
    add("--speed", "X", "Virtual seconds per real second (default: 1, or automatic in the window)",
        storedBy(speed, u"a number from 0.001 to 1000"_s));
}

void ArgumentParser::addSettingOptions(cli::Command app, bool includesTimes) {
    const auto home = [this](const QString& text) {
        m_options.apacheHome = text.isEmpty() ? QString::fromStdString(control::defaultApacheHome()) : text;
        return true;
    };
    app.addOption("--apache", "[HOME]",
                  "Run Apache ZooKeeper from the directory HOME (default: $ZOOKEEPER_HOME, or Debian's package)",
                  storedBy(home))
        .valueOptional()
        .group("Ensemble");
    app.addOption("--set", "KEY=VALUE", "Add a setting to each server's zoo.cfg; may be repeated",
                  appendedTo(m_options.settings))
        .repeatable()
        .group("Ensemble");
    if (!includesTimes) return;
    app.addFlag("--production-times", "Use production timeouts: ticks of 2 s, and sessions of 4 to 40 s",
                m_options.usesProductionTimeouts)
        .group("Ensemble");
}

void ArgumentParser::addAppearanceOptions(cli::Command app, bool includesTheme) {
    if (includesTheme)
        app.addOption("--theme", "THEME", "light or dark", oneOf(m_options.theme, {u"light"_s, u"dark"_s}));
    app.addOption("--language", "LANGUAGE", "en or zh_CN", oneOf(m_options.language, {u"en"_s, u"zh_CN"_s}));
}

void ArgumentParser::addWindowOptions() {
    CommandLineOptions& out = m_options;
    m_app.addOption(
        "FILE", "",
        "Scenario, lesson, saved run, recording, trace or data directory to open, or the name of a built-in lesson",
        anyText(m_file));
    m_app.addOption("--scenario", "FILE", "Same as FILE", anyText(out.scenarioPath));
    addAppearanceOptions(m_app, true);
    addEnsembleOptions(m_app, true);
    const cli::Option paused = m_app.addFlag("--paused", "Start paused", out.startPaused).group("Ensemble");
    const auto add = [this](const auto&... arguments) {
        return m_app.addOption(arguments...).group("Images and documents");
    };
    const cli::Option screenshot = add("--screenshot", "OUT.png", "Render the window to a PNG file, without a display",
                                       fileName(out.screenshotPath));
    const cli::Option at = add("--at", "T", "With --screenshot: the virtual time, such as 3s or 2500ms",
                               parsedBy(out.screenshotTime, parseDuration, u"a time such as 3s or 2500ms"_s));
    screenshot.needs(at.needs(screenshot)).excludes(paused);
    add("--size", "WxH", "With --screenshot: the window size (default: 1440x900)",
        parsedBy(out.screenshotSize, parseSize, u"WIDTHxHEIGHT from 640x480 to 7680x4320"_s))
        .needs(screenshot);
    add("--worksheet", "OUT.pdf", "Export a lesson's questions and answers to a PDF file", fileName(out.worksheetPath))
        .excludes(screenshot);
}

void ArgumentParser::addRun() {
    const cli::Command run =
        addCommand("run", "Run a scenario in headless mode, for example in CI",
                   "  quorumscope run test.scenario --junit result.xml -- ./my-test\n"
                   "  quorumscope run test.scenario --cluster demo\n"
                   "  printf 'kill leader\\nexpect leader\\n' | quorumscope run -\n\n"
                   "The program after \"--\" gets the connect string in ZOOKEEPER_HOSTS. A scenario calls\n"
                   "its sessions program, program#2 and so on. The run fails if the program fails or\n"
                   "never connects, or if a fault reaches nobody. It then keeps a recording.\n\n"
                   "A scenario has one step per line. The steps below \"on\" run at an exact moment. This\n"
                   "scenario lets a write commit but drops its response, and then kills the leader:\n\n"
                   "  ensemble zab replicas=3\n"
                   "  on leader proposed path=/order within 60s\n"
                   "    drop response client program\n"
                   "  expect present path=/order on leader\n"
                   "  kill leader\n"
                   "  expect leader\n\n"
                   "Exit codes:\n"
                   "  0  The test passed\n"
                   "  1  The test failed\n"
                   "  2  The test could not run\n"
                   "  3  An invariant was violated");
    run.addOption("FILE", "", "Scenario file, name of a built-in scenario, or - to read statements from standard input",
                  fileName(m_options.scenarioPath))
        .required();
    run.addOption("--backend", "BACKEND",
                  "sim (the simulator) or local (a temporary local cluster). The default is local with a program, "
                  "--owner or --apache, and sim otherwise",
                  oneOf(m_backend, {u"sim"_s, u"local"_s}));
    run.addOption("--cluster", "NAME", "Use this running cluster", anyText(m_options.clusterName));
    run.addOption("--junit", "OUT", "Write the result as JUnit XML", fileName(m_options.junitReportPath));
    run.addOption("--trace", "FILE", "Write a recording of the run to FILE", anyText(m_options.traceFile));
    run.addOption("--failure-trace", "FILE",
                  "Keep the recording of a failed run as FILE (default: in ./quorumscope-failures)",
                  fileName(m_options.failureTraceFile));
    run.addFlag("--terminate",
                "Stop the program with SIGTERM once the scenario has ended and the program has had time to react",
                m_options.terminatesProgram);
    run.addOption("--ready", "COMMAND", "The shell command of the step \"expect ready\"",
                  shellText(m_options.faultTest.readyCommand));
    run.addOption("--check", "COMMAND", "The shell command of the step \"expect check\"",
                  shellText(m_options.faultTest.checkCommand));
    run.addOption("--owner", "PID", "Test the running process PID instead of starting a program, and end when it exits",
                  ownerPid());
    run.addFlag("--verbose", "Also print the connect string and the status of every invariant", m_options.isVerbose);
    run.addFlag("--json", "Print one JSON object per line", m_options.printsJson);
    addEnsembleOptions(run, true);
    addSettingOptions(run);
}

void ArgumentParser::addFaultTest() {
    const cli::Command app =
        addCommand("fault-test", "Try every fault at every request of a program, and report what breaks it",
                   "  quorumscope fault-test -- ./my-program\n"
                   "  quorumscope fault-test --faults response-lost --junit result.xml -- ./my-program\n\n"
                   "The program after \"--\" must connect to the servers in ZOOKEEPER_HOSTS. It runs once\n"
                   "for each pair of a request and a fault, each time on a new cluster. A run fails if\n"
                   "the program leaves different data, hangs, or exits with an error.\n"
                   "For a service that never exits, use --ready or --znode.\n\n"
                   "In a PATTERN, * matches any text, and # matches a number.\n\n"
                   "Exit codes:\n"
                   "  0  There are no findings\n"
                   "  1  There are findings\n"
                   "  2  The test could not run\n"
                   "  3  An invariant was violated");
    FaultTestOptions& out = m_options.faultTest;
    const auto judging = [app](const auto&... arguments) {
        return app.addOption(arguments...).group("What counts as a failure");
    };
    judging("--check", "COMMAND",
            "A shell command that must succeed after the program has exited, or after a service has had the fault",
            shellText(out.checkCommand));
    judging("--ready", "COMMAND", "Test a service, which is ready when this shell command succeeds",
            shellText(out.readyCommand));
    judging("--znode", "PATTERN", "Test a service, which is ready when this znode exists; may be repeated",
            znodePatterns(out.requiredZnodes))
        .repeatable();
    judging("--ignore", "PATTERN", "Do not compare these znodes and their descendants; may be repeated",
            znodePatterns(out.ignoredZnodes))
        .repeatable();
    const cli::Option accepted =
        judging("--accepted", "FILE", "The findings in FILE do not fail the test", fileName(out.acceptedFile));
    app.addFlag("--accept", "Add all findings to the --accepted file", out.acceptsFindings)
        .needs(accepted)
        .group("What counts as a failure");
    app.addFlag("--allow-errors", "A program that exits with an error does not fail the test", out.allowsErrors)
        .group("What counts as a failure");
    addFaultTestLimits(app);
    app.addOption(
        "--output", "DIR",
        "Keep the scenarios, recordings and output of failed runs in DIR (default: in ./quorumscope-failures)",
        fileName(out.outputDirectory));
    app.addOption("--junit", "OUT", "Write the results as JUnit XML", fileName(m_options.junitReportPath));
    app.addFlag("--json", "Print one JSON object per line", m_options.printsJson);
    const auto sessionTimeout = [&out](const QString& text) {
        out.sessionTimeout = parseDuration(text).value_or(VirtualTime());
        return out.sessionTimeout.ms() >= 1000 && out.sessionTimeout.ms() <= 120'000;
    };
    app.addOption("--session-timeout", "TIME", "The longest session timeout that the servers grant (default: 4s)",
                  storedBy(sessionTimeout, u"a time from 1s to 120s"_s))
        .group("Ensemble");
    addSettingOptions(app, false);
    // The window and the pytest plugin use these options.
    app.addOption("--language", "LANGUAGE", "", oneOf(m_options.language, {u"en"_s, u"zh_CN"_s})).group("");
    app.addOption("--owner", "PID", "", ownerPid()).group("");
    app.addFlag("--pytest", "", out.usesFixture).group("");
}

void ArgumentParser::addFaultTestLimits(cli::Command app) {
    FaultTestOptions& out = m_options.faultTest;
    const auto faults = [&out](const QString& text) {
        return std::ranges::all_of(text.split(u','), [&out](const QString& name) {
            const auto fault = parseEnum<RequestFault>(name.toStdString());
            if (fault) out.faults.insert(*fault);
            return fault.has_value();
        });
    };
    const auto shard = [&out](const QString& text) {
        out.shard = text.section(u'/', 0, 0).toUInt();
        out.shardCount = text.section(u'/', 1).toUInt();
        return out.shard >= 1 && out.shard <= out.shardCount;
    };
    const auto timeout = [&out](const QString& text) {
        out.timeout = parseDuration(text);
        return out.timeout && out.timeout->ms() > 0 && out.timeout->ms() <= 86'400'000;
    };
    const auto add = [app](const auto&... arguments) { return app.addOption(arguments...).group("Limits"); };
    add("--only", "PATTERN",
        "Test only these requests, such as setData, '/lock/*' or 'delete /lock/*'; may be repeated",
        cli::appendedTo(out.only))
        .repeatable();
    add("--faults", "LIST",
        "Inject only these faults: request-lost, response-lost, disconnect, session-expired, leader-crash, outage",
        storedBy(faults, u"a list of faults, such as request-lost,response-lost"_s));
    add("--max-runs", "N", "Try at most N pairs of a request and a fault (default: 1000)",
        cli::integer(out.maxRuns, 1, 100'000));
    add("--shard", "I/N", "Split the runs into N parts, and make only those of part I",
        storedBy(shard, u"a part such as 1/4"_s));
    add("--jobs", "N", "Make at most N runs at a time (default: four per core, because most runs wait)",
        cli::integer(out.jobs, 1, 64));
    add("--timeout", "TIME",
        "How long the program may take (default: 60s without faults; after a fault, derived from those runs)",
        storedBy(timeout, u"a time such as 90s"_s));
    app.addFlag("--housekeeping", "Also test closeSession and the requests for /zookeeper", out.includesHousekeeping)
        .group("Limits");
}

void ArgumentParser::addExport() {
    const cli::Command app =
        addCommand("export", "Export a picture, diagram, animation or web page from a run",
                   "  quorumscope export run.scenario slide.png --at 4.2s\n"
                   "  quorumscope export run.scenario election.svg --sequence --from 4s --to 4.5s\n"
                   "  quorumscope export run.scenario failover.gif --from 4s\n"
                   "  quorumscope export run.scenario handout.html\n\n"
                   "The extension of OUT selects the format:\n"
                   "  .png .svg .pdf  The view with its caption, or with --sequence the sequence diagram\n"
                   "  .mmd            The sequence diagram as Mermaid text\n"
                   "  .gif            An animation\n"
                   "  .html           A self-contained page that steps through the events");
    CommandLineOptions& out = m_options;
    const auto time = [](std::optional<VirtualTime>& value) {
        return parsedBy(value, parseDuration, u"a time such as 3s or 2500ms"_s);
    };
    app.addOption("FILE", "", "Scenario, lesson, saved run or recording", fileName(out.scenarioPath)).required();
    app.addOption("OUT", "", "The file to write", fileName(out.exportPath)).required();
    app.addOption("--at", "T", "The time of the view (default: as saved, or the end)", time(out.exportTime));
    app.addFlag("--sequence", "Export the sequence diagram of the span", out.exportsSequenceDiagram);
    app.addOption("--from", "T", "The start of the span (default: 0s)", time(out.exportFrom));
    app.addOption("--to", "T", "The end of the span (default: the end of the run)", time(out.exportTo));
    app.addOption("--branch", "NAME", "The branch to export (default: as saved, or the first)", anyText(out.branch));
    app.addOption("--beside", "NAME", "Show this branch side by side", anyText(out.besideBranch));
    addAppearanceOptions(app, true);
}

void ArgumentParser::addLifecycleActions() {
    using enum ClusterAction;
    constexpr const char* Group = "Manage clusters";
    const cli::Command create =
        addAction(Create, "create", Group, "Create a cluster",
                  "  quorumscope cluster create demo --start\n"
                  "  quorumscope cluster create big --servers 5 --observers 2 --set tickTime=500\n"
                  "  quorumscope cluster create real --apache /opt/apache-zookeeper-3.8.0-bin\n"
                  "  quorumscope cluster create kafka --from-configs ~/kafka/config\n"
                  "  quorumscope cluster create copy --restore backup/data --zxid 0x100000005\n\n"
                  "Without --port, the cluster gets the first free ports from 2181 on that no other\n"
                  "cluster has. \"--set -\" reads settings from standard input, which keeps secrets\n"
                  "off the command line.");
    create.addFlag("--start", "Start the cluster and print its connect string", m_options.startsCluster);
    create.addOption("--from-configs", "DIR", "Use the existing ZooKeeper configuration files in DIR, or one file",
                     fileName(m_options.existingConfigs));
    const cli::Option restore =
        create
            .addOption("--restore", "PATH",
                       "Start from a snapshot file or a server's data directory, which is only read. Repeat the option "
                       "to add a separate dataLogDir",
                       appendedTo(m_options.restorePaths))
            .repeatable();
    const auto zxid = [this](const QString& text) {
        return (m_options.restoreZxid = parseZxid(text.toStdString())).has_value();
    };
    create
        .addOption("--zxid", "ZXID", "With --restore: the last transaction to restore (default: the newest)",
                   storedBy(zxid, u"a zxid such as 1:5 or 0x100000005"_s))
        .needs(restore);
    const auto history = [this](const QString& text) {
        bool isNumber = false;
        return (m_options.historyMiB = text.toInt(&isNumber)) >= 0 && isNumber;
    };
    create.addOption("--history", "MIB", "The disk space for the cluster's history, in MiB (default: 512)",
                     storedBy(history, u"a number of MiB, or 0 for no history"_s));
    create.addFlag("--skip-port-check", "Create the cluster even if its client ports are in use",
                   m_options.skipsPortCheck);
    addEnsembleOptions(create, false);
    addSettingOptions(create);
    addAction(Start, "start", Group, "Start a cluster or one server, and wait until it is serving",
              "  quorumscope cluster start demo\n  quorumscope cluster start demo 2");
    addAction(Stop, "stop", Group, "Shut down a cluster or one server gracefully, and keep its data",
              "  quorumscope cluster stop demo\n  quorumscope cluster stop demo 2");
    const cli::Command restart =
        addAction(Restart, "restart", Group, "Restart a running cluster or one server",
                  "  quorumscope cluster restart demo --rolling\n  quorumscope cluster restart demo leader");
    restart.addFlag("--rolling", "Restart one server at a time, the leader last, without losing the quorum",
                    m_options.isRolling);
    const cli::Command add =
        addAction(AddServer, "add-server", Group, "Add a server to a running cluster",
                  "  quorumscope cluster add-server demo\n"
                  "  quorumscope cluster add-server demo --observer\n\n"
                  "The server gets the next unused ID and the settings of the others. It joins by\n"
                  "dynamic reconfiguration, so clients can keep writing. This requires ZAB.");
    add.addFlag("--observer", "Add an observer instead of a voter", m_options.addsObserver);
    const cli::Command remove =
        addAction(RemoveServer, "remove-server", Group, "Remove a server from a running cluster, and delete its data",
                  "  quorumscope cluster remove-server demo 4\n\n"
                  "At least two voters must remain. Removing the leader causes an election.");
    remove.addOption("SERVER", "", "ID of the server, or leader", serverIdOrLeader()).required();
    const cli::Command config =
        addAction(Config, "config", Group, "Show or change the settings in the zoo.cfg files",
                  "  quorumscope cluster config demo\n"
                  "  quorumscope cluster config demo tickTime\n"
                  "  quorumscope cluster config demo maxSessionTimeout=60000\n"
                  "  quorumscope cluster config demo metricsProvider.httpPort=7000   # Prometheus\n"
                  "  quorumscope cluster config demo admin.serverPort=8080           # admin server\n\n"
                  "You can also edit the files. \"quorumscope cluster status NAME\" shows where they are.");
    config
        .addOption("SETTING", "", "KEY to show, KEY=VALUE to set, or - to read settings from standard input",
                   appendedTo(m_options.settings))
        .variadic();
    config.addOption("--unset", "KEY", "Remove a setting; may be repeated", appendedTo(m_options.removedKeys))
        .repeatable();
    config.addFlag("--json", "Print JSON", m_options.printsJson);
    addAction(Remove, "remove", Group, "Stop a cluster and delete its data", "  quorumscope cluster remove demo")
        .addFlag("--if-exists", "Succeed if there is no such cluster", m_options.ignoresMissing);
    addAction(Daemon, "daemon", "", "Start the daemon of a cluster", "");
}

void ArgumentParser::addOtherActions() {
    using enum ClusterAction;
    constexpr const char* Group = "Use clusters";
    const auto addQuery = [this](ClusterAction action, const char* name, const char* help, const char* examples) {
        const cli::Command app = addAction(action, name, Group, help, examples);
        app.addFlag("--json", "Print JSON", m_options.printsJson);
        return app;
    };
    addQuery(List, "list", "List all clusters", "  quorumscope cluster list --json");
    addQuery(Status, "status", "Show the state of a cluster's servers",
             "  quorumscope cluster status demo\n\n"
             "The exit code is 0 if a leader and a quorum are serving, 1 if the cluster is\n"
             "stopped or has no quorum, and 3 if an invariant was violated.");
    addQuery(Address, "address", "Print the connect string of a running cluster",
             "  zkCli.sh -server \"$(quorumscope cluster address demo)\"");
    const cli::Command logs = addQuery(Logs, "logs", "Print the logs of all servers, merged by time",
                                       "  quorumscope cluster logs demo --follow\n  quorumscope cluster logs demo 2");
    logs.addFlag("-f,--follow", "Keep printing new lines", m_options.follows);
    const cli::Command exec = addAction(Exec, "exec", Group, "Inject a fault, or run any other scenario command",
                                        "  quorumscope cluster exec demo kill leader\n"
                                        "  quorumscope cluster exec demo freeze 2\n"
                                        "  quorumscope cluster exec demo 'cut 1<->2'\n"
                                        "  quorumscope cluster exec demo heal all\n"
                                        "  quorumscope cluster exec demo expire client python3\n"
                                        "  quorumscope cluster exec demo help");
    exec.addOption("COMMAND", "", "The command; \"help\" lists all commands", anyText(m_options.command));
    const cli::Command record =
        addAction(Record, "record", Group, "Save the stored history of the latest run, also after a stop or a crash",
                  "  quorumscope cluster record demo failover.qsrec\n  quorumscope failover.qsrec");
    record.addOption("FILE", "", "The recording to write", fileName(m_options.recordingPath)).required();
    const cli::Command open =
        addAction(Open, "open", Group, "Show a running cluster in the window", "  quorumscope cluster open demo");
    open.addOption("--theme", "THEME", "light or dark", oneOf(m_options.theme, {u"light"_s, u"dark"_s}));
}

void ArgumentParser::addZnodeActions() {
    using enum ZnodeAction;
    ZnodeOptions& out = m_options.znode;
    const cli::Command znode =
        addCommand("znode", "Read and write the znodes of a cluster or any other ensemble",
                   std::string("  quorumscope znode create demo /app hello\n"
                               "  quorumscope znode ls demo / --recursive\n"
                               "  quorumscope znode get 127.0.0.1:2181 /app") +
                       "\n\nExit codes:\n"
                       "  0  Success\n"
                       "  1  The request failed, its outcome is unknown, or a copy is not faithful\n"
                       "  2  The input is invalid, or the output cannot be written");
    const auto add = [&](ZnodeAction action, const char* name, const char* help, const char* examples) {
        const cli::Command app = znode.addCommand(name, help, std::string("Examples:\n") + examples);
        m_znodeActions[app] = action;
        app.addOption("ENSEMBLE", "", "Name of a running cluster, or HOST:PORT[,...][/CHROOT]", anyText(out.ensemble))
            .required();
        if (action != Import) app.addOption("PATH", "", "Path of the znode", anyText(out.path)).required();
        app.addOption("--auth", "FILE", "Authenticate with the digest credentials USER:PASSWORD in FILE",
                      fileName(out.authFile));
        if (action != Export) app.addFlag("--json", "Print JSON", m_options.printsJson);
        return app;
    };
    const auto addData = [&out](cli::Command app) {
        const cli::Option data = app.addOption("DATA", "", "The data, as text",
                                               storedBy([&out](const QString& text) { return out.data = text, true; }));
        app.addOption("--file", "FILE", "Read the data from FILE, or - for standard input", fileName(out.file))
            .excludes(data);
    };
    const auto addVersion = [&out](cli::Command app) {
        return app.addOption("--if-version", "N", "Fail unless the znode has this data version",
                             integer(out.version, simulator::Bounds<int>{0, std::numeric_limits<int>::max()}));
    };
    add(List, "ls", "List the children of a znode",
        "  quorumscope znode ls demo /\n  quorumscope znode ls demo /app -R")
        .addFlag("-R,--recursive", "List the paths of the znode and its descendants, except /zookeeper",
                 out.isRecursive);
    add(Get, "get", "Write the exact data of a znode to standard output",
        "  quorumscope znode get demo /app > app.bin");
    const cli::Command set = add(Set, "set", "Replace the data of a znode",
                                 "  quorumscope znode set demo /app hello\n"
                                 "  quorumscope znode set demo /app --file app.bin --if-version 1");
    addData(set);
    addVersion(set);
    const cli::Command create = add(Create, "create", "Create a znode, and print its path",
                                    "  quorumscope znode create demo /app/jobs/job- first --parents --sequential");
    addData(create);
    create.addFlag("-p,--parents", "Also create the missing ancestors", out.createsParents);
    const cli::Option sequential =
        create.addFlag("-s,--sequential", "Append a sequence number to the name", out.isSequential);
    const cli::Option ttl =
        create.addOption("--ttl", "MS", "Delete the znode after it has been unchanged and childless for MS ms",
                         integer(out.ttlMs, simulator::Bounds<qint64>{1, tree::MaxTtlMs}));
    create.addFlag("--container", "Delete the znode after its last child", out.isContainer)
        .excludes(sequential)
        .excludes(ttl);
    const auto acl = [&out](const QString& text) { return tree::parseAcl((out.acl = text).toStdString()).has_value(); };
    create.addOption("--acl", "ACL", "SCHEME:ID:PERMS[,...] (default: world:anyone:cdrwa)",
                     storedBy(acl, u"an ACL such as world:anyone:r"_s));
    const cli::Command remove =
        add(Delete, "delete", "Delete a znode", "  quorumscope znode delete demo /app --recursive");
    remove.addFlag("-R,--recursive", "Also delete all its descendants", out.isRecursive).excludes(addVersion(remove));
    add(Stat, "stat", "Show the metadata of a znode", "  quorumscope znode stat demo /app --json");
    const cli::Command save = add(Export, "export", "Save a subtree as JSON, with mode 0600",
                                  "  quorumscope znode export demo /app app.json");
    save.addOption("FILE", "", "The file to write (default: standard output)", fileName(out.file));
    save.addFlag("--skip-unreadable", "Save the rest if some znodes cannot be read; the exit code is still 1",
                 out.skipsUnreadable);
    const cli::Command load =
        add(Import, "import", "Create the znodes of an exported subtree",
            "  quorumscope znode import demo app.json /copy\n\n"
            "Lists what it could not reproduce, such as ephemeral znodes, and then exits with 1.\n"
            "An import is not atomic. Repeat it after an interruption.");
    load.addOption("FILE", "", "The exported subtree, or - for standard input", fileName(out.file)).required();
    load.addOption("PATH", "", "The new root of the subtree (default: the exported path)", anyText(out.path));
    load.addFlag("--overwrite", "Replace the data and ACLs of existing znodes, except ephemeral ones", out.overwrites);
}

/// Removes the arguments that CLI11 must not interpret: the program under test and the command of `cluster exec`.
void ArgumentParser::takeTrailingArguments(QStringList& arguments) {
    if (const qsizetype dashes = arguments.indexOf(u"--");
        dashes > 0 && (arguments.first() == u"run" || arguments.first() == u"fault-test")) {
        m_options.program = arguments.mid(dashes + 1);
        arguments.resize(dashes);
        requireThat(!m_options.program.isEmpty(), u"expected a program after --"_s);
    }
    if (arguments.mid(0, 2) != QStringList{u"cluster"_s, u"exec"_s}) return;
    qsizetype start = arguments.value(2) == u"--language" ? 5 : 3;
    if (arguments.value(start) == u"--") arguments.removeAt(start);
    if (start >= arguments.size() || arguments.at(start).startsWith(u'-')) return;
    m_options.command = joinedCommand(arguments.mid(start));
    arguments.resize(start);
}

ParsedArguments ArgumentParser::parse(QStringList arguments) try {
    if (arguments.value(0) == u"--complete") return TextRequested{complete(arguments.mid(1))};
    takeTrailingArguments(arguments);
    std::vector<std::string> tokens;
    for (const QString& argument : std::as_const(arguments))
        tokens.push_back(argument.toStdString());
    const Result<std::string> text = m_line.parse(tokens);
    if (!text) throw UsageError{QString::fromStdString(text.error().message())};
    if (!text->empty()) return TextRequested{*text};
    checkSubcommand();
    checkEnsemble();
    checkRun();
    checkZnode();
    checkFiles();
    return m_options;
} catch (const UsageError& error) {
    const std::optional<std::string> report = given("--help") ? std::nullopt : m_line.selected().valueOf("--junit");
    return BadArguments{error.message, QString::fromStdString(report.value_or(""))};
}

void ArgumentParser::forbid(std::initializer_list<const char*> names, const QString& context) const {
    for (const char* name : names)
        requireThat(!given(name), u"%1 cannot be used with %2"_s.arg(QLatin1String(name), context));
}

void ArgumentParser::checkSubcommand() {
    CommandLineOptions& out = m_options;
    const std::optional<cli::Command> subcommand = m_app.selectedCommand();
    if (!subcommand) {
        const auto isAction = [this](const auto& each) { return each.first.name() == m_file.toStdString(); };
        requireThat(std::ranges::none_of(m_actions, isAction) || QFileInfo::exists(m_file),
                    u"'%1' is neither a file nor a subcommand; did you mean 'quorumscope cluster %1'?"_s.arg(m_file));
        return;
    }
    const std::string name = subcommand->name();
    for (const std::string& early : m_app.givenOptions()) {
        requireThat(early == "--theme" || early == "--language",
                    u"%1 cannot precede the subcommand '%2'"_s.arg(QString::fromStdString(early),
                                                                   QString::fromStdString(name)));
    }
    out.subcommand = name == "run"          ? Subcommand::Run
                     : name == "fault-test" ? Subcommand::FaultTest
                     : name == "cluster"    ? Subcommand::Cluster
                     : name == "znode"      ? Subcommand::Znode
                     : name == "connect"    ? Subcommand::Connect
                     : name == "export"     ? Subcommand::Export
                                            : Subcommand::Compare;
    const bool prefersServers = out.subcommand == Subcommand::Run && !given("--cluster") &&
                                (!out.program.isEmpty() || given("--owner") || given("--apache"));
    out.usesTemporaryCluster = m_backend.isEmpty() ? prefersServers : m_backend == u"local";
    if (out.subcommand == Subcommand::Connect) {
        if (const auto address = client::parseConnectString(out.connectString.toStdString()); !address)
            requireThat(false, u"'%1': %2"_s.arg(out.connectString, QString::fromStdString(address.error().message())));
    }
    if (out.subcommand != Subcommand::Cluster) return;
    requireThat(m_line.selected() != m_cluster, u"expected a subcommand; see 'quorumscope cluster --help'"_s);
    out.clusterAction = m_actions.at(m_line.selected());
    requireThat(out.clusterAction != ClusterAction::Exec || !out.command.isEmpty(),
                u"expected a command, such as 'kill leader'"_s);
    if (out.isRolling) forbid({"SERVER"}, u"--rolling, which restarts all servers"_s);
    if (out.server != 0) forbid({"--owner"}, u"a single server"_s);
    requireThat(out.clusterAction != ClusterAction::Create || out.startsCluster || !given("--owner"),
                u"--owner requires --start"_s);
    if (given("--from-configs")) {
        forbid({"--servers", "--observers", "--protocol", "--port", "--listen", "--set", "--production-times",
                "--skip-port-check", "--apache", "--restore"},
               u"--from-configs, whose files define the ensemble"_s);
    }
}

void ArgumentParser::checkEnsemble() {
    CommandLineOptions& out = m_options;
    out.protocol = parseProtocol(m_protocol.toStdString()).value_or(DefaultProtocol);
    if (!traitsOf(out.protocol).hasLeader) {
        requireThat(!out.usesTemporaryCluster, u"--protocol %1 requires --backend sim"_s.arg(m_protocol));
        forbid({"--observers"}, u"--protocol %1, which has no observers"_s.arg(m_protocol));
    }
    requireThat(traitsOf(out.protocol).hasZooKeeperFormats || !given("--restore"),
                u"--restore requires --protocol zab"_s);
    if (given("--apache")) {
        requireThat(traitsOf(out.protocol).hasZooKeeperFormats, u"--apache requires --protocol zab"_s);
        requireThat(out.listenAddress == QHostAddress::LocalHost,
                    u"--listen cannot be used with --apache, whose proxies accept only local connections"_s);
    }
    const int port = out.clientPort.value_or(1);
    const int nodes = out.voterCount + out.observerCount;
    requireThat(port + nodes - 1 <= MaxPort,
                u"--port %1 is too high for %2 servers; the highest port is 65535"_s.arg(port).arg(nodes));
    out.hasEnsembleOptions = given("--servers") || given("--observers") || given("--seed") || given("--protocol");
}

void ArgumentParser::checkRun() const {
    requireThat(m_options.subcommand != Subcommand::FaultTest || !m_options.program.isEmpty(),
                u"expected a program after --, as in 'quorumscope fault-test -- python3 worker.py'"_s);
    if (m_options.subcommand != Subcommand::Run) return;
    requireThat(!m_options.terminatesProgram || !m_options.program.isEmpty(), u"--terminate requires a program"_s);
    if (given("--cluster")) {
        requireThat(!m_options.clusterName.isEmpty(), u"--cluster expects a name"_s);
        forbid({"--backend", "--servers", "--observers", "--protocol", "--port", "--listen", "--seed", "--speed",
                "--set", "--production-times", "--apache"},
               u"--cluster, because that cluster is already running"_s);
    } else if (m_options.usesTemporaryCluster) {
        forbid({"--seed", "--speed"}, u"--backend local, which runs in real time; add --backend sim"_s);
    } else {
        forbid({"--set", "--production-times", "--apache"}, u"the simulator; add --backend local"_s);
    }
    if (!m_options.program.isEmpty()) forbid({"--owner"}, u"a program"_s);
    if (m_options.readsStatements()) forbid({"--junit"}, u"standard input; use a scenario file"_s);
}

void ArgumentParser::checkZnode() {
    if (m_options.subcommand != Subcommand::Znode) return;
    ZnodeOptions& out = m_options.znode;
    requireThat(m_znodeActions.contains(m_line.selected()), u"expected a subcommand; see 'quorumscope znode --help'"_s);
    out.action = m_znodeActions.at(m_line.selected());
    requireThat(out.action != ZnodeAction::Set || out.data || given("--file"), u"expected DATA or --file"_s);
    if (!given("PATH")) return;
    // The server appends the sequence number, so the name may be empty.
    if (const char* problem = tree::validatePath(out.path.toStdString() + (out.isSequential ? "0" : "")))
        throw UsageError{u"'%1' is not a valid path: %2"_s.arg(out.path, QLatin1String(problem))};
}

void ArgumentParser::checkFiles() {
    CommandLineOptions& out = m_options;
    requireThat(!given("FILE") || !given("--scenario"), u"use either FILE or --scenario, not both"_s);
    if (!m_file.isEmpty()) out.scenarioPath = m_file;
    if (!QFileInfo::exists(out.scenarioPath) && QFileInfo::exists(builtInScenarioFile(out.scenarioPath)))
        out.scenarioPath = builtInScenarioFile(out.scenarioPath);
    const QString& input = out.subcommand == Subcommand::Compare ? out.comparisonPath : out.scenarioPath;
    for (const char* name :
         {"--trace", "--failure-trace", "--junit", "--report", "--screenshot", "--worksheet", "OUT"}) {
        if (!given(name)) continue;
        const QString output = QString::fromStdString(m_line.selected().valueOf(name).value_or(""));
        std::error_code missing;
        requireThat(!std::filesystem::equivalent(nativePath(input), nativePath(output), missing),
                    u"%1 would overwrite the input file %2"_s.arg(QLatin1String(name), input));
    }
    if (out.scenarioPath.isEmpty()) {
        requireThat(!given("--screenshot"), u"--screenshot requires --scenario FILE"_s);
        requireThat(!given("--worksheet"), u"--worksheet requires a lesson FILE"_s);
    } else if (out.scenarioPath != u"-") {
        forbid({"--servers", "--observers", "--seed", "--protocol"},
               u"a scenario; use its first line instead, such as \"ensemble zab replicas=5\""_s);
    }
}

/// Returns nothing where a file name is expected, which the shell then completes itself.
std::string ArgumentParser::complete(const QStringList& words) const {
    const QString partial = words.value(words.size() - 1);
    const QString previous = words.value(words.size() - 2);
    cli::Command app = m_app;
    for (const QString& word : words.mid(0, words.size() - 1))
        for (const cli::Command each : app.visibleCommands())
            if (each.name() == word.toStdString()) app = each;
    const auto action = m_actions.find(app);
    const bool takesCluster =
        m_znodeActions.contains(app) ||
        (action != m_actions.end() && action->second != ClusterAction::Create && action->second != ClusterAction::List);
    const bool needsCluster = takesCluster && previous.toStdString() == app.name();
    QStringList out;
    if (partial.startsWith(u'-')) {
        for (const std::string& option : app.visibleOptions())
            out << QString::fromStdString(option);
    } else if (needsCluster || previous == u"--cluster") {
        out = Cluster::names();
    } else if (!previous.startsWith(u'-')) {
        for (const cli::Command each : app.visibleCommands())
            out << QString::fromStdString(each.name());
    }
    out.removeIf([&](const QString& word) { return !word.startsWith(partial); });
    return (out << QString()).join(u'\n').toStdString();
}

}  // namespace

ParsedArguments parseArguments(const QStringList& arguments) {
    return ArgumentParser().parse(arguments.mid(1));
}

std::optional<VirtualTime> parseDuration(const QString& text) {
    static const QRegularExpression pattern(u"^(\\d{1,9})(?:\\.(\\d{1,3}))?(s|ms)$"_s);
    const auto match = pattern.match(text);
    if (!match.hasMatch()) return std::nullopt;
    const qint64 whole = match.captured(1).toLongLong();
    const qint64 fraction = match.captured(2).leftJustified(3, u'0').toLongLong();
    const qint64 unitUs = match.captured(3) == u"s" ? 1'000'000 : 1'000;
    return VirtualTime{whole * unitUs + fraction * unitUs / 1000};
}

}  // namespace qs::app
