#include "app/cli/cluster_command.h"

#include <QRegularExpression>

#include "app/cli/option_values.h"
#include "app/cli/usage.h"
#include "app/common/strings/to_qstring.h"
#include "engine/base/containers.h"
#include "engine/base/overload.h"
#include "engine/simulation/executor/membership_manager.h"
#include "engine/trace/command/tokens.h"

namespace qs::cli {

using namespace Qt::StringLiterals;
using executor::MembershipManager;

namespace {

constexpr const char* ManageGroup = "Manage clusters";
constexpr const char* UseGroup = "Use clusters";

constexpr const char* ClusterHelp =
    "Examples:\n"
    "  quorumscope cluster create demo --start\n"
    "  quorumscope cluster status demo\n"
    "  quorumscope cluster exec demo kill leader\n"
    "  quorumscope cluster remove demo\n\n"
    "Clusters are stored in $QUORUMSCOPE_HOME/clusters, by default in\n"
    "~/.local/share/quorumscope/clusters.";

/// Joins the words of a scenario command. A single argument is the whole command, and needs no quoting.
QString joinedCommand(QStringList words) {
    static const QRegularExpression needsQuotes(uR"(^$|[\s"#])"_s);
    for (QString& word : words)
        if (words.size() > 1 && word.contains(needsQuotes)) word = toQString(command::quote(word.toStdString()));
    return words.join(u' ');
}

}  // namespace

ClusterParser::ClusterParser(Command program, DisplayOptions& display)
    : m_display(display),
      m_command(program.addCommand("cluster", "Create, start, inspect and remove local clusters",
                                   std::string(ClusterHelp) + ExitCodesHelp)) {
    addCreate();
    addLifecycleActions();
    addOtherActions();
}

Command ClusterParser::addAction(const ClusterAction& action, const char* name, const char* group,
                                 const char* description, const char* examples) {
    const Command app = m_command.addCommand(name, description, std::string("Examples:\n") + examples, group);
    m_actions[app] = action;
    if (!isOneOf<ListClusters>(action))
        app.addOption("NAME", "", "Name of the cluster", anyText(m_options.name)).required();

    // The window uses these options when it runs a command.
    addLanguageOption(app, m_display).group("");
    if (isOneOf<CreateCluster, StartCluster>(action))
        app.addOption("--owner", "PID", "If this command starts the cluster, stop it when process PID exits",
                      processId(m_options.ownerPid));

    if (isOneOf<StartCluster, ShowLogs>(action))
        app.addOption("SERVER", "", "ID of one server (default: all)", serverId());
    if (isOneOf<StopCluster, RestartCluster>(action))
        app.addOption("SERVER", "", "ID of one server, or leader (default: all)", serverIdOrLeader());
    return app;
}

OptionValue ClusterParser::serverId() {
    return integer(m_options.server, simulator::Bounds<int>{1, NodeId::MaxTraceableId});
}

OptionValue ClusterParser::serverIdOrLeader() {
    const OptionValue id = serverId();
    const auto store = [this, id](const std::string& text) {
        m_options.selectsLeader = text == "leader";
        return m_options.selectsLeader || id.store(text);
    };
    return {store, id.expected + ", or leader"};
}

void ClusterParser::addCreate() {
    const Command create =
        addAction(CreateCluster{}, "create", ManageGroup, "Create a cluster",
                  "  quorumscope cluster create demo --start\n"
                  "  quorumscope cluster create big --servers 5 --observers 2 --set tickTime=500\n"
                  "  quorumscope cluster create real --apache /opt/apache-zookeeper-3.8.0-bin\n"
                  "  quorumscope cluster create kafka --from-configs ~/kafka/config\n"
                  "  quorumscope cluster create copy --restore backup/data --zxid 0x100000005\n\n"
                  "Without --port, the cluster gets the first free ports from 2181 on that no other\n"
                  "cluster has. \"--set -\" reads settings from standard input, which keeps secrets\n"
                  "off the command line.");
    auto& out = std::get<CreateCluster>(m_actions[create]);

    create.addFlag("--start", "Start the cluster and print its connect string", out.startsCluster);
    create.addOption("--from-configs", "DIR", "Use the existing ZooKeeper configuration files in DIR, or one file",
                     fileName(m_existingConfigs));

    const Option restore =
        create
            .addOption("--restore", "PATH",
                       "Start from a snapshot file or a server's data directory, which is only read. Repeat the option "
                       "to add a separate dataLogDir",
                       appendedTo(out.restorePaths))
            .repeatable();
    const auto zxid = [&out](const QString& text) {
        return (out.restoreZxid = parseZxid(text.toStdString())).has_value();
    };
    create
        .addOption("--zxid", "ZXID", "With --restore: the last transaction to restore (default: the newest)",
                   storedBy(zxid, u"a zxid such as 1:5 or 0x100000005"_s))
        .needs(restore);

    const auto history = [this](const QString& text) {
        bool isNumber = false;
        m_historyMiB = text.toInt(&isNumber);
        return isNumber && m_historyMiB >= 0;
    };
    create.addOption("--history-size", "MIB", "The disk space for the cluster's history, in MiB (default: 512)",
                     storedBy(history, u"a number of MiB, or 0 for no history"_s));

    // The window passes this option, because its own simulator may still hold the ports.
    create.addFlag("--skip-port-check", "", m_skipsPortCheck).group("");
    addEnsembleOptions(create, m_ensemble, EnsembleKinds::ProcessesOnly);
    addServerOptions(create, m_ensemble);
}

void ClusterParser::addLifecycleActions() {
    addAction(StartCluster{}, "start", ManageGroup, "Start a cluster or one server, and wait until it is serving",
              "  quorumscope cluster start demo\n  quorumscope cluster start demo 2");
    addAction(StopCluster{}, "stop", ManageGroup, "Shut down a cluster or one server gracefully, and keep its data",
              "  quorumscope cluster stop demo\n  quorumscope cluster stop demo 2");

    const Command restart =
        addAction(RestartCluster{}, "restart", ManageGroup, "Restart a running cluster or one server",
                  "  quorumscope cluster restart demo --rolling\n  quorumscope cluster restart demo leader");
    restart.addFlag("--rolling", "Restart one server at a time, the leader last, without losing the quorum",
                    std::get<RestartCluster>(m_actions[restart]).isRolling);

    const Command add = addAction(AddServer{}, "add-server", ManageGroup, "Add a server to a running cluster",
                                  "  quorumscope cluster add-server demo\n"
                                  "  quorumscope cluster add-server demo --observer\n\n"
                                  "The server gets the next unused ID and the settings of the others. It joins by\n"
                                  "dynamic reconfiguration, so clients can keep writing. This requires ZAB. If the\n"
                                  "cluster has sites, the server joins the first one.");
    add.addFlag("--observer", "Add an observer instead of a voter", std::get<AddServer>(m_actions[add]).isObserver);

    const Command remove = addAction(RemoveServer{}, "remove-server", ManageGroup,
                                     "Remove a server from a running cluster, and delete its data",
                                     "  quorumscope cluster remove-server demo 4\n\n"
                                     "At least two voters must remain. Removing the leader causes an election.");
    remove.addOption("SERVER", "", "ID of the server, or leader", serverIdOrLeader()).required();

    const Command resize =
        addAction(ResizeCluster{}, "resize", ManageGroup, "Add or remove voters until a running cluster has this many",
                  "  quorumscope cluster resize demo --servers 5\n\n"
                  "This repeats add-server or remove-server. It removes the servers that are not serving\n"
                  "first, and then the followers with the highest IDs. Observers stay.");
    constexpr simulator::Bounds<int> Sizes{MembershipManager::MinVoters, MembershipManager::MaxVoters};
    resize
        .addOption("--servers", "N", "Number of replicas that vote, 2 to 9",
                   integer(std::get<ResizeCluster>(m_actions[resize]).voterCount, Sizes))
        .required();

    const Command config =
        addAction(ConfigureCluster{}, "config", ManageGroup, "Show or change the settings in the zoo.cfg files",
                  "  quorumscope cluster config demo\n"
                  "  quorumscope cluster config demo tickTime\n"
                  "  quorumscope cluster config demo maxSessionTimeout=60000\n"
                  "  quorumscope cluster config demo metricsProvider.httpPort=7000   # Prometheus\n"
                  "  quorumscope cluster config demo admin.serverPort=8080           # admin server\n\n"
                  "You can also edit the files. \"quorumscope cluster status NAME\" shows where they are.");
    auto& configuration = std::get<ConfigureCluster>(m_actions[config]);
    config
        .addOption("SETTING", "", "KEY to show, KEY=VALUE to set, or - to read settings from standard input",
                   appendedTo(configuration.settings))
        .variadic();
    config.addOption("--unset", "KEY", "Remove a setting; may be repeated", appendedTo(configuration.removedKeys))
        .repeatable();
    config.addFlag("--json", "Print JSON", m_options.printsJson);

    const Command removal = addAction(RemoveCluster{}, "remove", ManageGroup, "Stop a cluster and delete its data",
                                      "  quorumscope cluster remove demo");
    removal.addFlag("--if-exists", "Succeed if there is no such cluster",
                    std::get<RemoveCluster>(m_actions[removal]).ignoresMissing);

    addAction(RunDaemon{}, "daemon", "", "Start the daemon of a cluster", "");
}

void ClusterParser::addOtherActions() {
    const auto addQuery = [this](const ClusterAction& action, const char* name, const char* help,
                                 const char* examples) {
        const Command app = addAction(action, name, UseGroup, help, examples);
        app.addFlag("--json", "Print JSON", m_options.printsJson);
        return app;
    };

    addQuery(ListClusters{}, "list", "List all clusters", "  quorumscope cluster list --json");
    addQuery(ShowStatus{}, "status", "Show the state of a cluster's servers",
             "  quorumscope cluster status demo\n"
             "  quorumscope cluster status zk1:2181,zk2:2181,zk3:2181\n\n"
             "With a connect string, the exit code is 1 if no server is serving with a\n"
             "quorum, if several are listed and none leads, or if they are not one ensemble.\n\n"
             "Otherwise, it is 0 if a leader and a quorum are serving, 1 if the cluster is\n"
             "stopped or has no quorum, and 3 if an invariant was violated or data was lost.");
    addQuery(ShowAddress{}, "address", "Print the connect string of a running cluster",
             "  zkCli.sh -server \"$(quorumscope cluster address demo)\"");

    const Command logs = addQuery(ShowLogs{}, "logs", "Print the logs of all servers, merged by time",
                                  "  quorumscope cluster logs demo --follow\n  quorumscope cluster logs demo 2");
    logs.addFlag("-f,--follow", "Keep printing new lines", std::get<ShowLogs>(m_actions[logs]).follows);

    const Command exec =
        addAction(ExecuteCommand{}, "exec", UseGroup, "Inject a fault, or run any other scenario command",
                  "  quorumscope cluster exec demo kill leader\n"
                  "  quorumscope cluster exec demo freeze 2\n"
                  "  quorumscope cluster exec demo 'cut 1<->2'\n"
                  "  quorumscope cluster exec demo heal all\n"
                  "  quorumscope cluster exec demo expire client billing.py\n"
                  "  quorumscope cluster exec demo help");
    exec.addOption("COMMAND", "", "The command; \"help\" lists all commands", anyText(m_options.command));

    const Command reads =
        addAction(RecordReads{}, "record-reads", UseGroup, "Also record the reads that set no watch, or stop doing so",
                  "  quorumscope cluster record-reads demo on\n\n"
                  "This slows down a busy cluster, and shortens its history. The setting lasts until\n"
                  "the cluster stops. \"quorumscope history requests NAME\" lists the reads.");
    const auto onOrOff = [&isOn = std::get<RecordReads>(m_actions[reads]).isOn](const QString& text) {
        isOn = text == u"on";
        return isOn || text == u"off";
    };
    reads.addOption("STATE", "", "on or off", storedBy(onOrOff, u"on or off"_s)).required();

    const Command open = addAction(OpenCluster{}, "open", UseGroup, "Show a running cluster in the window",
                                   "  quorumscope cluster open demo");
    addThemeOption(open, m_display);
}

bool ClusterParser::takesCluster(Command subcommand) const {
    auto* found = findValue(m_actions, subcommand);
    return found && !isOneOf<CreateCluster, ListClusters>(*found);
}

void ClusterParser::takeScenarioCommand(QStringList& arguments) {
    if (arguments.mid(0, 2) != QStringList{u"cluster"_s, u"exec"_s}) return;

    // The command follows "cluster exec [--language LANGUAGE] NAME [--]".
    const qsizetype start = arguments.value(2) == u"--language" ? 5 : 3;
    if (arguments.value(start) == u"--") arguments.removeAt(start);
    if (start >= arguments.size() || arguments.at(start).startsWith(u'-')) return;

    m_options.command = joinedCommand(arguments.mid(start));
    arguments.resize(start);
}

cluster::ClusterPlan ClusterParser::finishPlan(Command create, bool startsCluster) const {
    requireThat(startsCluster || !isGiven(create, "--owner"), u"--owner requires --start"_s);
    if (isGiven(create, "--from-configs")) {
        forbid(create,
               {"--servers", "--observers", "--protocol", "--port", "--listen", "--set", "--production-times",
                "--skip-port-check", "--apache", "--restore"},
               u"--from-configs, whose files define the ensemble"_s);
    }

    requireThat(traitsOf(m_ensemble.protocol).hasZooKeeperFormats || !isGiven(create, "--restore"),
                u"--restore requires --protocol zab"_s);
    checkEnsembleOptions(create, m_ensemble);

    cluster::ClusterPlan out = clusterPlanOf(m_ensemble);
    out.checksPorts = !m_skipsPortCheck;
    out.existingConfigs = m_existingConfigs;
    out.historyMiB = m_historyMiB;
    return out;
}

ClusterOptions ClusterParser::finish() const {
    const Command subcommand = requireSubcommand(m_command);

    ClusterOptions out = m_options;
    out.action = m_actions.at(subcommand);

    requireThat(!isOneOf<ExecuteCommand>(out.action) || !out.command.isEmpty(),
                u"expected a command, such as 'kill leader'"_s);
    const auto* restart = std::get_if<RestartCluster>(&out.action);
    if (restart && restart->isRolling) forbid(subcommand, {"SERVER"}, u"--rolling, which restarts all servers"_s);
    if (out.server != 0) forbid(subcommand, {"--owner"}, u"a single server"_s);

    if (auto* create = std::get_if<CreateCluster>(&out.action))
        create->plan = finishPlan(subcommand, create->startsCluster);
    return out;
}

}  // namespace qs::cli
