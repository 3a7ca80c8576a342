#include "app/cli/headless.h"

#include <QCoreApplication>
#include <QDir>
#include <QTemporaryDir>
#include <algorithm>

#include "app/backend/daemon/daemon_connection.h"
#include "app/backend/simulator/scenario_file.h"
#include "app/cli/cluster_commands.h"
#include "app/cli/diagnostic.h"
#include "app/cli/headless_run.h"
#include "engine/base/format.h"

namespace qs::app {

namespace {

/// Returns the zoo.cfg lines for the settings in which a scenario's ensemble differs from the default one.
QStringList settingLinesOf(const simulator::SimulatorConfig& config) {
    const simulator::SimulatorConfig defaults;
    QStringList out;
    const auto add = [&out](const char* key, auto value, auto usual) {
        if (value != usual) out << QString::fromStdString(fmt::format("{}={}", key, value));
    };
    add("tickTime", config.tickTime.ms(), defaults.tickTime.ms());
    add("initLimit", config.initLimit, defaults.initLimit);
    add("syncLimit", config.syncLimit, defaults.syncLimit);
    add("finalizeWait", config.finalizeWait.ms(), defaults.finalizeWait.ms());
    add("snapCount", std::max<std::size_t>(config.snapCount, 2), defaults.snapCount);  // ZooKeeper's minimum is 2.
    add("readonlymode.enabled", config.isReadOnlyModeEnabled, defaults.isReadOnlyModeEnabled);
    return out;
}

/// Returns false if the scenario has weights or groups that give it other quorums than `members` has.
bool hasQuorumsOf(const simulator::SimulatorConfig& config, const Membership& members) {
    if (config.weights.empty() && config.groups.empty()) return true;
    const Membership wanted = config.membership();
    const std::uint64_t voters = wanted.voters.bits();
    for (std::uint64_t subset = voters; subset != 0; subset = (subset - 1) & voters)
        if (wanted.isQuorum(NodeSet{subset}) != members.isQuorum(NodeSet{subset})) return false;
    return true;
}

/// Creates the backend's options. `directory` receives the directory of a temporary cluster.
Result<AnyBackendOptions> backendFor(const CommandLineOptions& options, const std::optional<scenario::Scenario>& play,
                                     std::optional<QTemporaryDir>& directory) {
    if (!options.clusterName.isEmpty()) {
        const auto cluster = Cluster::open(options.clusterName);
        const auto servers = cluster ? cluster->servers() : cluster.error();
        if (!servers) return servers.error();
        const Membership& members = servers->membership;
        if (play && (play->config.protocol != servers->protocol || play->config.voterCount != members.voters.size() ||
                     play->config.observerCount != members.observers.size()))
            return Error{play->file,
                         fmt::format("the scenario is for another ensemble; cluster '{}' needs the line \"ensemble {} "
                                     "replicas={} observers={}\"",
                                     cluster->name().toStdString(), toString(servers->protocol), members.voters.size(),
                                     members.observers.size())};
        if (play && !hasQuorumsOf(play->config, members))
            return Error{play->file,
                         fmt::format("cluster '{}' lacks the scenario's weights or groups; use --backend local instead",
                                     cluster->name().toStdString())};
        return AnyBackendOptions(DaemonBackendOptions{.cluster = *cluster, .servers = *servers, .readsHistory = false});
    }
    if (!options.usesTemporaryCluster) {
        SimulatorBackendOptions out =
            simulatorOptions(options, options.clientPort.value_or(SimulatorBackendOptions{}.clientPort));
        out.scenario = play;
        out.acceptsSteps = !play;
        out.prefersFreePorts = !options.clientPort;
        return AnyBackendOptions(out);
    }
    ClusterPlan plan = clusterPlanOf(options);
    plan.isTemporary = true;
    if (play) {
        plan.voters = play->config.voterCount;
        plan.observers = play->config.observerCount;
        plan.protocol = play->config.protocol;
        plan.weights = play->config.weights;
        plan.groups = play->config.groups;
        plan.settings = settingLinesOf(play->config) + plan.settings;  // The command line takes precedence.
        if (!traitsOf(plan.protocol).hasZooKeeperFormats && !plan.apacheHome.isEmpty())
            return Error{play->file, "Apache ZooKeeper supports only ZAB"};
    }
    if (!directory.emplace().isValid()) return fileError(QDir::tempPath(), directory->errorString());
    const auto cluster = Cluster::create(QStringLiteral("run"), plan, directory->path());
    const auto servers = cluster ? cluster->servers() : cluster.error();
    if (!servers) return servers.error();
    return AnyBackendOptions(LocalBackendOptions{*servers});
}

/// Runs one ensemble. If `play` is set, plays that scenario and stores its outcome in `result`.
int runOnce(const CommandLineOptions& options, const std::optional<scenario::Scenario>& play,
            std::optional<scenario::ScenarioResult>& result) {
    std::optional<QTemporaryDir> directory;
    const auto backend = backendFor(options, play, directory);
    if (!backend) return failWith(backend.error().message());
    if (const auto* named = std::get_if<DaemonBackendOptions>(&*backend)) {
        if (const auto daemon = DaemonConnection::open(named->cluster); !daemon)
            return failWith(daemon.error().message(), ExitRefused);
    }
    std::unique_ptr<TraceFile> trace;
    if (!options.traceFile.isEmpty()) {
        trace = std::make_unique<TraceFile>(options.traceFile);
        if (!trace->error().empty()) return failWith(trace->error());
    }
    HeadlessRun run(*backend, std::move(trace), play, {options.program, options.terminatesProgram});
    run.start();
    const int status = QCoreApplication::exec();
    run.stop();
    result = run.result();
    if (directory && run.hasEnsembleFailed()) directory->setAutoRemove(false);  // The error refers to a server's log.
    return status == 0 && run.hasOutputError() ? ExitBadInput : status;
}

/// Returns why the branches cannot be played with these options, or an empty string if they can.
std::string checkBranches(const CommandLineOptions& options, const std::vector<scenario::Scenario>& branches) {
    const std::string file = options.scenarioPath.toStdString();
    if (branches.size() > 1 && !options.traceFile.isEmpty())
        return file +
               ": cannot write a trace for a scenario with several branches; select one with quorumscope-sim run "
               "--branch";
    if (branches.size() > 1 && !options.clusterName.isEmpty())
        return file + ": a named cluster cannot play several branches, because its data persists between them";
    if (options.clusterName.isEmpty() && !options.usesTemporaryCluster) return {};
    trace::Coverage coverage = options.apacheHome.isEmpty() ? trace::Coverage() : trace::ProxyCoverage;
    if (!options.clusterName.isEmpty()) {
        const auto cluster = Cluster::open(options.clusterName);
        if (const auto servers = cluster ? cluster->servers() : cluster.error()) coverage = servers->coverage();
    }
    for (const scenario::Scenario& branch : branches)
        if (const auto problem = LocalScenarioRunner::validate(branch, coverage).failure()) return problem->message();
    return {};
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
    simulator.listenAddress = options.listenAddress;
    if (!hasWindow) simulator.busyPortPolicy = BusyPortPolicy::Fail;
    simulator.speed = SpeedSettings{options.startPaused, hasWindow && !options.speed, options.speed.value_or(1.0)};
    return simulator;
}

int runHeadless(const CommandLineOptions& options, JunitFile& junit) {
    std::optional<scenario::ScenarioResult> result;
    if (options.scenarioPath == u"-") return runOnce(options, std::nullopt, result);
    const auto branches = readBranches(options.scenarioPath);
    if (!branches) return failWith(branches.error().message());
    if (const std::string problem = checkBranches(options, *branches); !problem.empty()) return failWith(problem);
    std::vector<scenario::ScenarioResult> played;
    int worst = 0;
    for (const scenario::Scenario& branch : *branches) {
        result.reset();
        const int status = runOnce(options, branch, result);
        if (QuitSignals::lastSignalNumber() != 0 && (!result || &branch != &branches->back()))
            return failWith("interrupted before the scenario finished", 128 + QuitSignals::lastSignalNumber());
        if (!result) return status;
        worst = std::max(worst, status);
        played.push_back(*result);
    }
    const Result<void> saved = junit.save(scenario::toJunitXml(played));
    return saved.ok() ? worst : exitCodeOf(saved);
}

}  // namespace qs::app
