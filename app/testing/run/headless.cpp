#include "app/testing/run/headless.h"

#include <unistd.h>
#include <QCoreApplication>
#include <QDir>
#include <QStorageInfo>
#include <QTemporaryDir>
#include <algorithm>

#include "app/backend/simulator/scenario_file.h"
#include "app/cluster/daemon/daemon_connection.h"
#include "app/common/temporary_directory.h"
#include "app/net/peer_program.h"
#include "app/process/cleanup_process.h"
#include "app/process/diagnostic.h"
#include "app/testing/run/headless_run.h"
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

/// Creates the backend's options. `directory` is the directory of a temporary cluster.
Result<AnyBackendOptions> backendFor(const RunOptions& options, const std::optional<scenario::Scenario>& play,
                                     const QString& directory) {
    if (const auto* named = std::get_if<NamedCluster>(&options.ensemble)) {
        const auto cluster = Cluster::open(named->name);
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
            return Error{
                play->file,
                fmt::format(
                    "cluster '{}' lacks the scenario's weights or groups; replace --cluster with --backend local",
                    cluster->name().toStdString())};
        return AnyBackendOptions(DaemonBackendOptions{.cluster = *cluster, .servers = *servers, .readsHistory = false});
    }
    if (const auto* simulator = std::get_if<SimulatorBackendOptions>(&options.ensemble)) {
        SimulatorBackendOptions out = *simulator;
        out.scenario = play;
        out.program = programUnderTest(options);
        out.acceptsSteps = !play;
        return AnyBackendOptions(out);
    }
    ClusterPlan plan = std::get<ClusterPlan>(options.ensemble);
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
    const auto cluster = Cluster::create(QStringLiteral("run"), plan, directory);
    const auto servers = cluster ? cluster->servers() : cluster.error();
    if (!servers) return servers.error();
    return AnyBackendOptions(LocalBackendOptions{*servers});
}

scenario::Scenario withProgramNames(scenario::Scenario play, const QString& program) {
    const std::string prefix = "wait client ";
    for (scenario::ScenarioStep& step : play.steps.detach()) {
        if (auto* command = std::get_if<scenario::RunCommand>(&step.action))
            command->text = withProgramName(command->text, program);
        if (auto* wait = std::get_if<scenario::WaitForClient>(&step.action))
            wait->client = withProgramName(prefix + wait->client, program).substr(prefix.size());
    }
    return play;
}

/// A run must not remove the faults that a user has injected, but they can change its result.
void warnOfEarlierFaults(const Cluster& cluster) {
    const auto daemon = DaemonConnection::open(cluster);
    const auto report = daemon ? (*daemon)->report() : daemon.error();
    if (!report) return;
    QStringList faults = report->faults;
    for (const ServerStatus& server : report->servers)
        if (!server.isHealthy()) faults << QStringLiteral("server %1 is not serving").arg(server.id.value);
    if (!faults.isEmpty())
        printDiagnostic(QStringLiteral("warning: the cluster already has faults: ") + faults.join(u"; "));
}

/// The logs of a temporary cluster are about to be deleted.
void printEndsOfLogs(const ServerSet& servers) {
    constexpr qsizetype MaxLines = 5;
    for (const auto& [id, server] : servers.servers) {
        QFile log(server.logPath);
        if (!log.open(QIODevice::ReadOnly)) continue;
        const QStringList lines = QString::fromUtf8(log.readAll()).split(u'\n', Qt::SkipEmptyParts);
        for (const QString& line : lines.last(std::min(MaxLines, lines.size())))
            printDiagnostic(QStringLiteral("log of server %1: %2").arg(id.value).arg(line));
    }
}

/// Runs one ensemble. If `play` is set, plays that scenario and stores its outcome in `result`.
int runOnce(const RunOptions& options, const std::optional<scenario::Scenario>& play,
            std::optional<scenario::ScenarioResult>& result) {
    std::unique_ptr<QTemporaryDir> directory;
    if (isOneOf<ClusterPlan>(options.ensemble)) {
        auto created = createTemporaryDirectory(options.hasProgram() ? DirectoryPlacement::PreferMemory
                                                                     : DirectoryPlacement::Default);
        if (!created) return failWith(created.error().message());
        directory = std::move(created).value();
    }
    const QString path = directory ? directory->path() : QString();
    std::optional<CleanupProcess> cleanup;
    if (directory || !options.program.isEmpty()) cleanup.emplace(path);
    const auto backend = backendFor(options, play, path);
    if (!backend) return failWith(backend.error().message());
    const auto* named = std::get_if<DaemonBackendOptions>(&*backend);
    if (named) {
        if (const auto daemon = DaemonConnection::open(named->cluster); !daemon)
            return failWith(daemon.error().message());
    }
    std::unique_ptr<TraceFile> trace;
    if (!options.traceFile.isEmpty()) {
        trace = std::make_unique<TraceFile>(options.traceFile);
        if (!trace->error().empty()) return failWith(trace->error());
    }
    HeadlessRun run(options, *backend, std::move(trace), play);
    if (named && !options.program.isEmpty())
        QObject::connect(&run, &HeadlessRun::begun, [named] { warnOfEarlierFaults(named->cluster); });
    const int status = run.exec();
    result = run.result();
    if (directory && run.hasEnsembleFailed()) printEndsOfLogs(std::get<LocalBackendOptions>(*backend).servers);
    return status;
}

/// Returns why the branches cannot be played with these options, or an empty string if they can.
std::string checkBranches(const RunOptions& options, const std::vector<scenario::Scenario>& branches) {
    const std::string file = options.scenarioPath.toStdString();
    if (branches.size() > 1 && !options.traceFile.isEmpty())
        return file +
               ": cannot write a trace for a scenario with several branches; select one with quorumscope-sim run "
               "--branch";
    if (branches.size() > 1 && isOneOf<NamedCluster>(options.ensemble))
        return file + ": a named cluster cannot play several branches, because its data persists between them";
    using enum scenario::ExpectProgram::Condition;
    for (const auto& [condition, name, command] :
         {std::tuple(Ready, "ready", options.readyCommand), {Check, "check", options.checkCommand}}) {
        bool isUsed = false;
        for (const scenario::Scenario& branch : branches)
            for (const scenario::ScenarioStep& step : branch.steps)
                if (const auto* expect = std::get_if<scenario::ExpectProgram>(&step.action))
                    isUsed = isUsed || expect->condition == condition;
        if (isUsed == command.isEmpty())
            return fmt::format("{0}: the option --{1} and the step \"expect {1}\" require each other", file, name);
    }
    if (isOneOf<SimulatorBackendOptions>(options.ensemble)) {
        for (const scenario::Scenario& branch : branches)
            for (const scenario::ScenarioStep& step : branch.steps)
                if (isOneOf<scenario::ExpectLogLine>(step.action))
                    return fmt::format("{}:{}: only server processes have a log{}", file, step.line,
                                       traitsOf(branch.config.protocol).hasLeader ? "; use --backend local" : "");
        return {};
    }
    const auto* plan = std::get_if<ClusterPlan>(&options.ensemble);
    trace::Coverage coverage = plan && !plan->apacheHome.isEmpty() ? trace::ProxyCoverage : trace::Coverage();
    if (const auto* named = std::get_if<NamedCluster>(&options.ensemble)) {
        const auto cluster = Cluster::open(named->name);
        if (const auto servers = cluster ? cluster->servers() : cluster.error()) coverage = servers->coverage();
    }
    const bool needsProcesses = !plan || !plan->apacheHome.isEmpty() || !plan->settings.isEmpty();
    const bool suggestsSimulator = !options.program.isEmpty() && !needsProcesses;
    for (const scenario::Scenario& branch : branches)
        if (const auto problem = LocalScenarioRunner::validate(branch, coverage).failure())
            return problem->message() + (suggestsSimulator ? " (--backend sim selects the simulator)" : "");
    return {};
}

}  // namespace

Result<std::unique_ptr<QTemporaryDir>> createTemporaryDirectory(DirectoryPlacement placement) {
    constexpr qint64 MinFreeBytes = qint64{2} << 30U;
    const QString memory = QStringLiteral("/dev/shm");
    const bool usesMemory = placement == DirectoryPlacement::PreferMemory && qEnvironmentVariableIsEmpty("TMPDIR") &&
                            QStorageInfo(memory).bytesAvailable() >= MinFreeBytes;
    const auto root =
        findTrustedTemporaryRoot(qEnvironmentVariable(TemporaryRootEnvVar, usesMemory ? memory : QString()));
    if (!root) return root.error();

    auto out = std::make_unique<QTemporaryDir>(*root + QStringLiteral("/quorumscope-XXXXXX"));
    if (!out->isValid())
        return fileError(*root, out->errorString() + QStringLiteral("; set TMPDIR to another directory"));
    return out;
}

int runHeadless(const RunOptions& options, JunitFile& junit) {
    if (options.ownerPid != 0) {
        if (processKeyOf(options.ownerPid) == 0)
            return failWith(fmt::format("--owner: there is no process {}", options.ownerPid));
        ::setsid();  // The owner ends the run, also after Ctrl+C.
    }
    std::optional<scenario::ScenarioResult> result;
    if (options.readsStatements()) return runOnce(options, std::nullopt, result);
    const auto branches = readBranches(options.scenarioPath);
    if (!branches) return failWith(branches.error().message());
    if (const std::string problem = checkBranches(options, *branches); !problem.empty()) return failWith(problem);
    std::vector<scenario::ScenarioResult> played;
    int worst = 0;
    for (const scenario::Scenario& branch : *branches) {
        result.reset();
        const int status = runOnce(options, withProgramNames(branch, options.program.value(0)), result);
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
