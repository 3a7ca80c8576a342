#include "app/testing/fault_test/campaign.h"

#include <sys/resource.h>

#include <QThread>

#include <algorithm>
#include <ranges>
#include "app/common/net/peer_program.h"
#include "app/common/process/cleanup_process.h"
#include "app/common/process/diagnostic.h"
#include "app/common/process/quit_signals.h"
#include "app/common/strings/formatting.h"
#include "app/common/strings/plain_error.h"
#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/testing/fault_test/accepted_findings.h"
#include "app/testing/fault_test/campaign_notes.h"
#include "app/testing/fault_test/campaign_output.h"
#include "app/testing/fault_test/finding_files.h"
#include "app/testing/fault_test/footprint.h"
#include "app/testing/fault_test/shareable_run.h"
#include "app/testing/fault_test/trial_pool.h"
#include "app/testing/fault_test/trial_steps.h"
#include "app/testing/test_run/headless.h"
#include "app/testing/test_run/report_output.h"

namespace qs::testing {

using namespace Qt::StringLiterals;

namespace {

/// How many runs show whether parallel runs collide.
constexpr std::size_t ParallelLearningRuns = 3;
/// How many runs show what each instance does when it runs a second time.
constexpr std::size_t SecondRuns = 3;
/// How many runs show that the program still passes without faults.
constexpr std::size_t ControlRuns = 3;
constexpr int AttemptsPerFinding = 3;
/// A fault can make runs overlap that never collide without it, so shorter runs than this are repeated one at a time.
constexpr VirtualTime MinParallelRepetition = VirtualTime::ofMs(10'000);

/// Returns the CPU time of all child processes that have exited, and of their children.
qint64 childrenCpuMs() {
    rusage usage{};
    ::getrusage(RUSAGE_CHILDREN, &usage);
    return (usage.ru_utime.tv_sec + usage.ru_stime.tv_sec) * 1000 +
           (usage.ru_utime.tv_usec + usage.ru_stime.tv_usec) / 1000;
}

/// A run spends most of its time waiting, so each core can serve several.
int defaultJobCount() {
    constexpr int JobsPerCore = 4;
    constexpr int MaxDefaultJobs = 32;
    return std::min(JobsPerCore * QThread::idealThreadCount(), MaxDefaultJobs);
}

QString lastLinesOf(const QString& output) {
    constexpr qsizetype MaxLines = 20;
    constexpr qsizetype MaxLength = 4000;
    const QStringList lines = output.right(MaxLength).trimmed().split(u'\n');
    return lines.last(std::min(MaxLines, lines.size())).join(u'\n');
}

class Campaign {
    Q_DECLARE_TR_FUNCTIONS(Campaign)
public:
    Campaign(const FaultTestOptions& options, const QString& directory)
        : m_options(options),
          m_output(m_report, options.printsJson),
          m_files(m_options),
          m_pool(m_options, directory, [this] { return isInterrupted(); }) {}

    int exec(JunitFile& junit);

private:
    using Runs = std::vector<FaultRun*>;
    using Need = TrialPool::Need;
    using Handler = std::function<Result<void>(std::size_t, const RunResult&, const FaultTrial&)>;

    // The stages, in order.
    Result<void> runStages();
    Result<void> learn();
    Result<void> checkParallelRuns();
    Result<void> plan();
    Result<void> learnRestarts(const std::vector<InjectionPoint>& points, ProgramTraits& traits);
    Result<void> fireDoubtfulWatches();
    Result<void> rehearseEnding(const ProgramTraits& traits);
    void learnFootprint();
    Result<void> injectFaults();
    Result<void> raceWorkloads();
    Result<void> repeatStaleFootprints();
    Result<void> runControls();
    Result<void> repeatStaleDifferences();
    Result<void> confirmFindings();
    /// Returns the attempts that confirm the findings so far: those that are made one at a time, and the others.
    std::pair<Runs, Runs> confirmations();
    /// Returns how long the whole test probably still takes, if the runs with faults take `search`.
    VirtualTime timeLeftAfter(VirtualTime search);
    Result<void> checkCoverage() const;
    Error outOfTimeError() const;
    Result<void> accept();
    int exitCode() const;

    /// Returns how many of the runs were made before the end of --max-time.
    Result<std::size_t> runWithoutFaults(const QString& stage, const std::vector<TrialPool::Task>& tasks, int jobs);
    Result<void> runToLearn(const QString& stage, std::size_t count, int jobs);
    Result<void> addFaultFreeRun(const RunResult& result);
    Error errorWithoutFaults(const RunResult& result);
    ProgramHistory historyOf(const RunResult& result) const;
    ProgramTraits traits() const;

    Result<void> runWithFaults(const QString& stage, const Runs& runs, int jobs, Need need = Need::MustFinish);
    Result<void> onAttempt(FaultRun& run, const RunResult& result, const FaultTrial& trial);
    /// Stores the first attempt in the run, without its protected values.
    void describeAttempt(FaultRun& run, const Judgment& judgment, const RunResult& result,
                         const ProtectedData& secrets);
    void reserveTimeToConfirm(const FaultRun& run);
    std::vector<TrialPool::Task> tasksFor(const Runs& runs, Need need = Need::Optional) const;
    /// Returns the selected runs that have not reached their fault yet, the most valuable one first.
    Runs openRuns();

    /// Returns how many tasks --max-time has left out or killed.
    Result<std::size_t> runTasks(const QString& stage, const std::vector<TrialPool::Task>& tasks, int jobs,
                                 const Handler& handle, const TrialPool::Rank& rankOf = {});
    TrialSteps steps() const { return {m_options, m_profile}; }
    CampaignNotes notes() const { return {m_options, m_profile}; }
    Baseline::Options baselineOptions() const { return {m_options.ignoredZnodes, m_options.ignoredLines}; }
    bool isInterrupted() const;
    QString spell(const QString& option) const { return spellOption(option, m_options.usesFixture); }

    FaultTestOptions m_options;
    const qint64 m_owner = net::processKeyOf(m_options.ownerPid);
    process::QuitSignals m_quit;
    FaultReport m_report;
    CampaignOutput m_output;
    FindingFiles m_files;
    TrialPool m_pool;
    QStringList m_accepted;
    /// The accepted lines that quote a protected value, and the lines that accept the same findings without it.
    std::map<QString, QString> m_revealingLines;
    ProtectedData m_secrets;  ///< Of the runs without faults.
    std::vector<ProgramHistory> m_faultFreeRuns;
    std::optional<Baseline> m_baseline;
    RestartBaselines m_restarts;
    std::vector<ProgramHistory> m_footprintRuns;
    std::set<WatchTarget> m_doubtfulWatches;  ///< Those to whose events the service has not reacted.
    std::optional<ProgramHistory> m_handoverRun;
    std::optional<QString> m_failedHandover;  ///< How the election failed when its leaders were taken away.
    ProgramProfile m_profile;
    int m_jobs = 1;
    bool m_isSearching = false;  ///< The runs with faults are being made for the first time.
    bool m_hasViolation = false;
    bool m_hasHiddenFailure = false;  ///< The report of some failed run leaves out protected values.
    bool m_hasLongOutput = false;     ///< The output of some run was too long to be compared.
};

int Campaign::exec(JunitFile& junit) {
    m_report.allowsErrors = m_options.allowsErrors;
    m_report.usesFixture = m_options.usesFixture;

    if (const auto error = runStages().failure()) m_report.error = toQString(error->message());
    if (m_baseline) {
        m_report.notes << notes().aboutLimits(*m_baseline, m_restarts, m_hasLongOutput, m_secrets);
        m_report.notes << CampaignNotes::aboutAcceptances(m_accepted, m_report.runs);
    }

    if (m_hasHiddenFailure) {
        m_report.notes << tr(
            "The program uses ACLs or credentials, so this report hides protected values and the program's output. "
            "The files of each finding have them, and only you can read those files.");
    }
    if (!m_revealingLines.empty()) {
        m_report.notes << tr("%1 quotes protected values or output. Accept the findings again to replace those lines.")
                              .arg(m_options.acceptedFile);
    }

    const bool showsArguments =
        hasShareableArguments(m_options, m_hasHiddenFailure ? ProtectedData::everything() : m_secrets);
    const QString suiteName = shellCommand(showsArguments ? m_options.program : m_options.program.first(1));
    const auto saved = junit.save(m_report.toJunitXml(suiteName).toStdString());
    if (!saved.ok() && m_report.error.isEmpty()) m_report.error = toQString(saved.error().message());

    const bool wasCutShort = m_output.abortCode() != 0 && !m_report.error.isEmpty();
    if (wasCutShort) return m_output.abortCode();

    const int code = exitCode();
    m_output.printReport(code);
    return code;
}

int Campaign::exitCode() const {
    if (const int signal = process::QuitSignals::lastSignalNumber()) return SignalExitBase + signal;
    if (!m_report.error.isEmpty()) return m_hasViolation ? process::ExitViolation : process::ExitBadInput;
    return m_report.findings().empty() ? 0 : process::ExitRefused;
}

// --- Stages

Result<void> Campaign::runStages() {
    if (!m_options.acceptedFile.isEmpty()) {
        const auto accepted = readAcceptedFindings(m_options.acceptedFile);
        QS_TRY(accepted);
        m_accepted = *accepted;
    }

    QS_TRY(learn());
    if (m_options.hasLeader() && !m_profile.hasSeenLeader) return plainError(CampaignNotes::aboutMissingLeader());
    QS_TRY(plan());
    if (m_options.isDryRun) return {};

    QS_TRY(injectFaults());
    QS_TRY(raceWorkloads());
    QS_TRY(repeatStaleFootprints());
    if (!m_report.findings().empty()) {
        QS_TRY(runControls());
        QS_TRY(repeatStaleDifferences());
        QS_TRY(confirmFindings());
    }
    QS_TRY(checkCoverage());
    return m_options.acceptsFindings ? accept() : Result<void>();
}

Result<void> Campaign::learn() {
    m_jobs = m_options.jobs > 0 ? m_options.jobs : defaultJobCount();
    // Two runs show which data varies. A service is slow to observe, and its data is not compared.
    const std::size_t count = m_options.isService() && m_jobs > 1 ? 1 : 2;

    const qint64 cpuBefore = childrenCpuMs();
    const bool wasService = m_options.isService();
    const Result<void> learned = runToLearn(tr("Running without faults"), count, 1);
    if (wasService != m_options.isService()) return learn();
    QS_TRY(learned);

    const auto hasInstance = [](const ProgramEvent& each) { return command::instanceOf(each.client) != 0; };
    const bool isStartedByDaemon = std::ranges::none_of(m_faultFreeRuns.front().events, hasInstance);
    if (m_options.hasLeader() && isStartedByDaemon && !std::exchange(m_options.startsInOrder, true)) {
        m_faultFreeRuns.clear();
        m_profile = {};
        return learn();
    }

    const qint64 cpuPerRun = (childrenCpuMs() - cpuBefore) / static_cast<qint64>(count);
    // A run may have to share its core with another one.
    const qint64 busyMs = std::min<qint64>(m_profile.duration.ms(), 2 * cpuPerRun);
    if (m_jobs == 1) return {};

    QS_TRY(checkParallelRuns());
    m_pool.setBusyTime(busyMs);
    return {};
}

/// Falls back to one run at a time if parallel runs fail, or have other results than sequential ones.
Result<void> Campaign::checkParallelRuns() {
    const ProgramProfile profileAlone = m_profile;
    const Baseline baselineAlone = *m_baseline;
    const auto agreesWith = [this](const Baseline& baseline, const std::vector<ProgramHistory>& runs) {
        const auto agrees = [&baseline](const ProgramHistory& run) { return baseline.compare(run).isEmpty(); };
        return m_options.isService() || std::ranges::all_of(runs, agrees);
    };

    Result<void> parallel = runToLearn(tr("Checking that runs do not collide"), ParallelLearningRuns, m_jobs);
    if (m_hasViolation) return parallel;
    if (parallel.ok() && agreesWith(baselineAlone, m_faultFreeRuns)) return {};

    // The difference may also be a variation that the first runs have not shown.
    const std::vector<ProgramHistory> runsSoFar = std::exchange(m_faultFreeRuns, baselineAlone.runs());
    m_profile = profileAlone;
    QS_TRY(runToLearn(tr("Running without faults"), m_options.isService() ? 1 : ControlRuns, 1));
    if (parallel.ok() && agreesWith(*m_baseline, runsSoFar)) return {};

    m_jobs = 1;
    m_report.notes << tr(
        "Parallel runs failed or had other results, so the runs are made one at a time. If they share a file or a "
        "port, use QUORUMSCOPE_RUN_DIR or QUORUMSCOPE_RUN_ADDRESS.");
    m_output.printNote(m_report.notes.last());
    return {};
}

ProgramTraits Campaign::traits() const {
    ProgramTraits out{.hasRivals = m_options.instanceCount > 1,
                      .mayGiveUp = !m_options.isService() && !m_options.hasLeader(),
                      .acceptsSignals = !m_options.usesFixture && !m_profile.hasForeignSession};
    for (const ProgramEvent& event : m_faultFreeRuns.front().events) {
        if (m_options.usesFixture && event.client != command::programName(1)) out.hasRivals = true;
        if (event.write && !ephemeralsCreatedBy(*event.write).empty()) out.usesEphemerals = true;
        if (m_options.startsInOrder && command::instanceOf(event.client) == 0) out.hasKnownInstances = false;
    }
    return out;
}

Result<void> Campaign::plan() {
    ProgramTraits traits = this->traits();
    const std::vector<InjectionPoint> points = findInjectionPoints(*m_baseline, m_options, traits);
    QS_TRY(learnRestarts(points, traits));

    const std::vector<PlannedRun> plans = planRuns(points, m_options, traits);
    if (plans.empty()) return plainError(tr("nothing was tested: the program sends no requests"));

    const QStringList inapplicable = notes().aboutInapplicableFaults(plans, traits);
    m_report.notes << inapplicable;

    // One of many shards can be empty.
    const auto isInAnyShard = [](const PlannedRun& each) {
        return each.isSelected() || each.exclusion == Exclusion::Shard;
    };
    if (std::ranges::none_of(plans, isInAnyShard)) {
        const auto hasSelectedFault = [this](const PlannedRun& each) { return m_options.selects(each.inject.fault); };
        if (std::ranges::none_of(plans, hasSelectedFault) && !inapplicable.isEmpty())
            return plainError(tr("nothing was tested: none of the selected faults applies") + u'\n' +
                              inapplicable.join(u'\n'));

        const auto isRole = [](const std::string& each) { return each == "leader" || each == "standby"; };
        if (!traits.hasKnownInstances && std::ranges::any_of(m_options.only, isRole))
            return plainError(tr("nothing was tested: %1").arg(CampaignNotes::aboutUnknownInstances()));

        QStringList requests;
        for (const PlannedRun& each : plans)
            requests << requestTitle(each.inject);
        requests.removeDuplicates();
        const QString problem = tr("nothing was tested: %1 and %2 leave out every run; the requests include:")
                                    .arg(spell(u"only"_s), spell(u"faults"_s));
        return plainError(problem + u'\n' + lastLinesOf(requests.join(u'\n')));
    }

    if (m_options.isService()) {
        QS_TRY(fireDoubtfulWatches());
        QS_TRY(rehearseEnding(traits));
    }
    m_report.comparesNothing = !m_options.isService() && m_options.probes.empty() && m_baseline->isEmpty();

    for (const PlannedRun& each : plans)
        m_report.runs.push_back({.plan = each, .duration = steps().estimateFor(each.inject.fault)});
    if (m_options.isDryRun) m_report.dryRunEstimate = m_pool.estimate(tasksFor(openRuns()), m_jobs);
    m_output.printPlan();
    return {};
}

/// A crash makes a program run again, so these runs show what a second run does without any crash.
Result<void> Campaign::learnRestarts(const std::vector<InjectionPoint>& points, ProgramTraits& traits) {
    const auto isCrash = [](const PlannedRun& each) { return each.isSelected() && killsInstance(each.inject.fault); };
    if (m_options.isService() || std::ranges::none_of(planRuns(points, m_options, traits), isCrash)) return {};

    std::set<std::size_t> instances;
    for (const ProgramEvent& event : m_faultFreeRuns.front().events)
        instances.insert(command::instanceOf(event.client));

    // After a crash, the old session has expired too.
    const bool awaitsExpiry = !clientsWithOpenSession(m_faultFreeRuns.front()).empty();
    std::vector<TrialPool::Task> tasks;
    std::vector<std::size_t> instanceOfTask;
    for (const std::size_t instance : instances) {
        tasks.insert(tasks.end(), SecondRuns,
                     {steps().forSecondRun(instance, awaitsExpiry), steps().limitFor(RequestFault::Crash)});
        instanceOfTask.insert(instanceOfTask.end(), SecondRuns, instance);
    }

    std::map<std::size_t, std::vector<ProgramHistory>> passed;
    const auto keep = [&](std::size_t index, const RunResult& result, const FaultTrial&) {
        m_secrets.merge(result.protectedData);
        const bool hasAllowedError =
            m_options.allowsErrors && result.ending == RunResult::Ending::Failed && result.failedProbes.empty();
        if (result.hasPassed() || hasAllowedError) passed[instanceOfTask[index]].push_back(result.history);
        return Result<void>();
    };
    const auto leftOut = runTasks(tr("Running the program twice in a row"), tasks, m_jobs, keep);
    QS_TRY(leftOut);
    if (*leftOut > 0) return outOfTimeError();

    for (const std::size_t instance : instances) {
        if (passed[instance].size() < SecondRuns) {
            traits.unrepeatableInstances.insert(instance);
        } else {
            m_restarts.try_emplace(instance, m_faultFreeRuns, passed[instance], baselineOptions());
        }
    }
    return {};
}

/// Only an event shows whether a service follows a znode, or has left its watch behind. Each watch gets its own run.
Result<void> Campaign::fireDoubtfulWatches() {
    constexpr std::size_t MaxRuns = 20;
    constexpr std::size_t MaxDataBytes = 10'000;  // The data is part of a step.
    m_doubtfulWatches = findDoubtfulWatches(*m_baseline);

    std::vector<std::string> paths;
    std::vector<TrialPool::Task> tasks;
    for (const WatchTarget& watch : m_doubtfulWatches) {
        std::optional<std::string> data;
        if (const tree::Znode* znode = m_faultFreeRuns.front().lastTree.find(watch.path)) data = dataOf(*znode);
        if (tasks.size() == MaxRuns || (data && data->size() > MaxDataBytes)) continue;

        paths.push_back(watch.path);
        tasks.push_back({steps().forWatchEvent(watch.path, data), steps().limitFor(std::nullopt)});
    }

    const auto keep = [&](std::size_t index, const RunResult& result, const FaultTrial&) {
        if (reactsToEvent(result.history, paths[index], *m_baseline)) m_doubtfulWatches.erase({paths[index]});
        return Result<void>();
    };
    const auto leftOut = runTasks(tr("Checking which watches the service needs"), tasks, m_jobs, keep);
    QS_TRY(leftOut);
    if (*leftOut > 0) return outOfTimeError();

    m_report.notes << CampaignNotes::aboutDoubtfulWatches(m_doubtfulWatches);
    return {};
}

/// A run ends by using the service again, and by letting each instance lead. That may cause a finding only if it works
/// without a fault.
Result<void> Campaign::rehearseEnding(const ProgramTraits& traits) {
    const bool hasWorkload = m_options.probes.contains(Probe::Workload);
    const bool hasElection = m_options.hasLeader() && traits.hasKnownInstances;
    const VirtualTime limit = steps().limitFor(std::nullopt);
    std::vector<TrialPool::Task> tasks;
    if (hasElection) tasks.push_back({steps().forHandover(), limit});
    if (hasWorkload) tasks.insert(tasks.end(), m_jobs > 1 ? SecondRuns : 1, {steps().forSecondWorkload(), limit});

    std::optional<QString> handoverFailure;
    std::optional<QString> workloadFailure;
    m_footprintRuns = m_faultFreeRuns;
    const auto keep = [&](std::size_t index, const RunResult& result, const FaultTrial&) {
        using enum RunResult::Ending;
        const bool isHandover = hasElection && index == 0;
        if (!result.hasPassed()) (isHandover ? handoverFailure : workloadFailure) = result.message;
        if (!isHandover) m_footprintRuns.push_back(historyOf(result));
        if (isHandover && result.hasPassed()) m_handoverRun = historyOf(result);

        // A larger group may rightly stop without a majority of its instances.
        const bool isUnsafe = result.ending == TwoLeaders || result.ending == InvariantFailed;
        if (isHandover && !result.hasPassed() && (isUnsafe || m_options.instanceCount == 2))
            m_failedHandover = result.message;
        return Result<void>();
    };
    const auto leftOut = runTasks(tr("Trying the end of a run without faults"), tasks, m_jobs, keep);
    QS_TRY(leftOut);
    if (*leftOut > 0) return outOfTimeError();

    if (handoverFailure) {
        m_report.notes
            << tr("Not tested: whether each instance can still take over after a fault. Without any other fault, "
                  "taking away one leader after the other ended like this: %1.")
                   .arg(*handoverFailure);
    }
    if (workloadFailure) {
        m_footprintRuns = m_faultFreeRuns;
        m_report.notes << tr("Not tested: whether the service can be used again after a fault during its workload. "
                             "Even without one, a second workload ended like this: %1.")
                              .arg(*workloadFailure);
    }

    m_profile.canHandOver = hasElection && !handoverFailure;
    m_profile.canRepeatWorkload = hasWorkload && !workloadFailure;
    learnFootprint();
    return {};
}

void Campaign::learnFootprint() {
    // Each one is a step in every run, and in the scenario of a finding.
    constexpr std::size_t MaxSteps = 200;
    m_profile.footprint =
        footprintOf(Baseline(m_footprintRuns, baselineOptions()), m_handoverRun, m_doubtfulWatches, m_options);
    if (m_profile.footprint.size() <= MaxSteps) return;

    m_report.notes << tr("Not tested: whether the service regains its ephemeral znodes and watches in %1 of %2 places.")
                          .arg(m_profile.footprint.size() - MaxSteps)
                          .arg(m_profile.footprint.size());
    m_report.notes.removeDuplicates();
    m_profile.footprint.resize(MaxSteps);
}

Result<void> Campaign::injectFaults() {
    m_isSearching = true;
    QS_TRY(runWithFaults(tr("Injecting faults"), openRuns(), m_jobs));
    m_isSearching = false;

    // A race can keep a run from reaching its request, and a service may connect only when it is used.
    for (FaultRun* run : openRuns())
        run->plan.followsWorkload = !momentOf(run->plan.inject).empty();
    return runWithFaults(tr("Repeating inconclusive runs"), openRuns(), m_jobs);
}

/// A slow response matters if its znode changes meanwhile, and only the workload can make a valid change. A run keeps
/// its first result if that attempt does not succeed.
Result<void> Campaign::raceWorkloads() {
    Runs repeated;
    std::map<FaultRun*, FaultRun> earlier;
    for (FaultRun& run : m_report.runs) {
        if (!run.judgment.hasLateWrite || !m_profile.canRepeatWorkload) continue;

        earlier.emplace(&run, run);
        run = {.plan = run.plan, .duration = run.duration};
        run.plan.racesWorkload = true;
        repeated.push_back(&run);
    }

    const Result<void> result = runWithFaults(tr("Repeating inconclusive runs"), repeated, m_jobs);

    for (const auto& [run, before] : earlier) {
        if (run->attemptCount > 0) continue;
        *run = before;
        m_output.printRun(*run);
    }
    return result;
}

/// A run with a fault lasts longer than those without, and what a service holds may change with time alone. These runs
/// decide whether a failure is real, so --max-time does not apply to them.
Result<void> Campaign::repeatStaleFootprints() {
    Runs failed;
    VirtualTime longest;
    for (FaultRun& run : m_report.runs) {
        if (!run.judgment.missesLearnedCount) continue;
        failed.push_back(&run);
        longest = std::max(longest, run.duration);
    }
    if (failed.empty()) return {};

    const std::string stepsBefore = steps().forControl();
    const TrialPool::Task task{.steps = steps().forIdleTime(longest),
                               .limit = steps().limitFor(std::nullopt),
                               .estimate = longest,
                               .need = Need::MustRun};
    const auto keep = [this](std::size_t, const RunResult& result, const FaultTrial&) {
        if (!result.hasPassed()) return Result<void>();

        m_footprintRuns.push_back(historyOf(result));
        m_profile.add(m_footprintRuns.back(), m_profile.duration, m_options);
        return Result<void>();
    };
    QS_TRY(runTasks(tr("Running without faults again"), {task}, 1, keep));

    learnFootprint();
    if (steps().forControl() == stepsBefore) return {};

    // A young service that has lost a session would pass for an old one that has closed it.
    m_profile.settlingTime = longest;
    for (FaultRun* run : failed) {
        m_files.discard(*run);
        *run = {.plan = run->plan, .duration = run->duration};
        m_output.printRun(*run);
    }
    return runWithFaults(tr("Repeating inconclusive runs"), failed, m_jobs, Need::MustRun);
}

/// A failure is a finding only if it needs the fault. These runs also show what changes with time, such as a date.
Result<void> Campaign::runControls() {
    m_pool.setReserve({});
    const TrialPool::Task task{steps().forControl(), steps().limitFor(std::nullopt), steps().estimateFor(std::nullopt)};
    const auto count = runWithoutFaults(tr("Running without faults again"), std::vector(ControlRuns, task), m_jobs);
    if (!count && !isInterrupted() && !m_hasViolation)
        m_report.notes << tr("The program also fails without faults, so these findings may be false.");
    QS_TRY(count);

    if (*count == 0)
        m_report.notes
            << tr("%1 left no time to confirm that the program still passes without faults.").arg(spell(u"max-time"_s));
    return {};
}

/// Repeats the runs with a difference that the control runs have shown too. A run that also has other differences
/// remains a failure, even if those do not recur.
Result<void> Campaign::repeatStaleDifferences() {
    Runs repeated;
    std::map<FaultRun*, FaultRun> stillFailing;  // With their earlier state.
    QStringList cleared;
    for (FaultRun& run : m_report.runs) {
        if (killsInstance(run.plan.inject.fault)) continue;  // Its differences are from another baseline.

        const Differences& differences = run.judgment.differences;
        const std::size_t validCount = m_baseline->countValid(differences);
        if (validCount == differences.data.size() + differences.output.size()) continue;

        if (validCount > 0) {
            stillFailing.emplace(&run, run);
        } else {
            m_files.discard(run);
            cleared << run.title();
        }
        run = {.plan = run.plan, .duration = run.duration};
        m_output.printRun(run);
        repeated.push_back(&run);
    }

    if (!cleared.isEmpty()) {
        m_report.notes << tr("These runs were repeated, because they differed only in values that later changed "
                             "without faults too: %1")
                              .arg(joinedForNote(cleared));
    }

    const Result<void> result = runWithFaults(tr("Repeating inconclusive runs"), repeated, m_jobs);

    for (auto& [run, before] : stillFailing) {
        if (isFailure(run->judgment.outcome)) continue;
        before.attemptCount += run->attemptCount;
        *run = before;
        m_output.printRun(*run);
    }

    return result;
}

std::pair<Campaign::Runs, Campaign::Runs> Campaign::confirmations() {
    Runs shortRuns;
    Runs longRuns;
    for (const FaultReport::Finding& finding : m_report.findings()) {
        FaultRun& run = m_report.runs[m_report.indexOf(*finding.front())];
        Runs& runs = run.duration < MinParallelRepetition ? shortRuns : longRuns;
        for (int attempt = run.attemptCount; attempt < AttemptsPerFinding; ++attempt)
            runs.push_back(&run);
    }
    return {shortRuns, longRuns};
}

VirtualTime Campaign::timeLeftAfter(VirtualTime search) {
    const auto [shortRuns, longRuns] = confirmations();
    VirtualTime out = search + m_pool.estimate(tasksFor(shortRuns), 1) + m_pool.estimate(tasksFor(longRuns), m_jobs);
    if (!shortRuns.empty() || !longRuns.empty()) out = out + steps().estimateFor(std::nullopt);
    return m_pool.withinMaxTime(out);
}

/// Repeats one run of each finding.
Result<void> Campaign::confirmFindings() {
    m_pool.setReserve({});
    const auto [shortRuns, longRuns] = confirmations();
    QS_TRY(runWithFaults(tr("Confirming findings"), shortRuns, 1, Need::Optional));
    QS_TRY(runWithFaults(tr("Confirming findings"), longRuns, m_jobs, Need::Optional));

    if (m_jobs > 1 && std::ranges::any_of(m_report.runs, &FaultRun::isFlaky)) {
        const QString oneJob = m_options.usesFixture ? u"jobs=1"_s : u"--jobs 1"_s;
        m_report.notes << tr("A flaky finding may be a race in the program. To rule out that parallel runs share a "
                             "file or a port, use %1.")
                              .arg(oneJob);
    }
    return {};
}

Result<void> Campaign::checkCoverage() const {
    if (!m_report.findings().empty()) return {};

    const auto hasFailed = [](const FaultRun& run) { return isFailure(run.judgment.outcome); };
    const auto isInOtherShard = [](const FaultRun& run) { return run.plan.exclusion == Exclusion::Shard; };
    auto takeovers =
        m_report.runs | std::views::filter([](const FaultRun& run) { return disablesInstance(run.plan.inject.fault); });

    // Every shard with such a run answers for the failure, because none can know that another one reports it.
    const bool isLeftToOtherShards = !takeovers.empty() && std::ranges::all_of(takeovers, isInOtherShard);
    if (m_failedHandover && std::ranges::none_of(m_report.runs, hasFailed) && !isLeftToOtherShards)
        return plainError(
            tr("the program failed when its leader was taken away: %1; the faults crash and isolate show how")
                .arg(*m_failedHandover));

    const int attempted = m_report.attemptedCount();
    if (m_report.hasReachedEnough()) {
        // Only a shard may be empty.
        const auto lacksTime = [](const FaultRun& run) { return run.plan.exclusion == Exclusion::MaxTime; };
        if (attempted == 0 && std::ranges::any_of(m_report.runs, lacksTime)) return outOfTimeError();
        return {};
    }

    if (const int count = m_report.countOf(FaultOutcome::NotTested); count > m_report.countOf(FaultOutcome::NotReached))
        return plainError(tr("too little was tested: %1 of %2 runs had to be stopped").arg(count).arg(attempted));

    const QString problem =
        tr("too little was tested: %1 of %2 runs did not reach their fault; the program may behave "
           "differently every time, so select its reliable requests with %3");
    return plainError(problem.arg(m_report.countOf(FaultOutcome::NotReached)).arg(attempted).arg(spell(u"only"_s)));
}

Error Campaign::outOfTimeError() const {
    return plainError(tr("nothing was tested: %1 left no time for a run with a fault").arg(spell(u"max-time"_s)));
}

Result<void> Campaign::accept() {
    QStringList lines;
    for (const FaultRun& run : m_report.runs)
        if (m_report.counts(run)) lines << run.acceptanceLine();
    QS_TRY(addAcceptedFindings(m_options.acceptedFile, lines, m_revealingLines));
    m_revealingLines.clear();

    if (!lines.isEmpty()) m_report.notes << tr("Added to %1: %2").arg(m_options.acceptedFile, joinedForNote(lines));
    for (FaultRun& run : m_report.runs)
        if (m_report.counts(run)) run.isAccepted = true;
    return {};
}

// --- Runs without faults

Result<std::size_t> Campaign::runWithoutFaults(const QString& stage, const std::vector<TrialPool::Task>& tasks,
                                               int jobs) {
    const std::size_t countBefore = m_faultFreeRuns.size();
    QS_TRY(runTasks(stage, tasks, jobs, [this](std::size_t, const RunResult& result, const FaultTrial&) {
        return addFaultFreeRun(result);
    }));

    if (!m_faultFreeRuns.empty()) m_baseline.emplace(m_faultFreeRuns, baselineOptions());
    return m_faultFreeRuns.size() - countBefore;
}

Result<void> Campaign::runToLearn(const QString& stage, std::size_t count, int jobs) {
    const TrialPool::Task task{steps().forLearning(), steps().limitFor(std::nullopt)};
    const auto made = runWithoutFaults(stage, std::vector(count, task), jobs);
    QS_TRY(made);
    if (*made < count) return outOfTimeError();
    return {};
}

Result<void> Campaign::addFaultFreeRun(const RunResult& result) {
    const bool mayExit = m_faultFreeRuns.empty() && !m_options.probes.contains(Probe::Workload);
    const bool hasExitedNormally = result.ending == RunResult::Ending::Failed && result.instances.failedInstance == 0;
    if (mayExit && hasExitedNormally) m_options.hasSeenProgramExit = true;

    const ProgramHistory history = historyOf(result);
    m_secrets.merge(result.protectedData);
    if (!result.hasPassed() || history.events.empty()) return errorWithoutFaults(result);

    // The runs with faults keep the limits and the steps with which they have started.
    if (m_report.runs.empty()) m_profile.add(history, result.duration, m_options);
    if (result.instances.hasForeignSession) m_profile.hasForeignSession = true;
    if (result.instances.lanes.hasLeader()) m_profile.hasSeenLeader = true;
    m_faultFreeRuns.push_back(history);
    return {};
}

Error Campaign::errorWithoutFaults(const RunResult& result) {
    const QString problem = notes().aboutFailureWithoutFaults(result, m_faultFreeRuns.empty());
    if (!m_secrets.isEmpty()) {
        const auto log = m_files.keepOutput(result, u"without-faults"_s);
        if (!log) return log.error();
        return plainError(problem + u'\n' + tr("The output may have protected values, so it is only in %1").arg(*log));
    }

    QStringList lines{problem, lastLinesOf(result.output())};

    // The command shows whether the user's shell has expanded its variables too early.
    std::map<Probe, QString> probes = result.failedProbes;
    if (result.instances.leaders.size() > 1) probes[Probe::IsLeader].clear();
    for (const auto& [probe, output] : probes)
        lines << optionOf(probe) + u' ' + shellCommand({m_options.probes.at(probe)}) << lastLinesOf(output);
    return plainError(lines.join(u'\n'));
}

ProgramHistory Campaign::historyOf(const RunResult& result) const {
    ProgramHistory out = result.history;
    const std::size_t readyStepCount = steps().readyStepCount();
    if (m_options.isService() && result.stepEndTimes.size() >= readyStepCount)
        out.readyTime = result.stepEndTimes[readyStepCount - 1];
    return out;
}

// --- Runs with faults

std::vector<TrialPool::Task> Campaign::tasksFor(const Runs& runs, Need need) const {
    std::vector<TrialPool::Task> out;
    for (const FaultRun* run : runs)
        out.push_back({steps().forFault(run->plan), steps().limitFor(run->plan.inject.fault), run->duration,
                       run->plan.kind(), need});
    return out;
}

Result<void> Campaign::runWithFaults(const QString& stage, const Runs& runs, int jobs, Need need) {
    // A run that resembles failed ones probably repeats their finding. It still precedes the setup of a service.
    std::vector<int> ranks;
    for (const FaultRun* run : runs)
        ranks.push_back(run->plan.isSetup ? 2 * static_cast<int>(runs.size()) : 0);

    const auto handle = [&](std::size_t index, const RunResult& result, const FaultTrial& trial) {
        FaultRun& run = *runs[index];
        Result<void> out = onAttempt(run, result, trial);
        for (std::size_t other = 0; other < runs.size(); ++other)
            if (isFailure(run.judgment.outcome) && run.plan.resembles(runs[other]->plan)) ++ranks[other];
        return out;
    };
    QS_TRY(runTasks(stage, tasksFor(runs, need), jobs, handle, [&ranks](std::size_t index) { return ranks[index]; }));

    for (FaultRun* run : runs) {
        if (run->judgment.outcome != FaultOutcome::NotRun) continue;
        run->plan.exclusion = Exclusion::MaxTime;
        m_output.printRun(*run);
    }
    return {};
}

Result<void> Campaign::onAttempt(FaultRun& run, const RunResult& result, const FaultTrial& trial) {
    // A workload may rightly fail if the service has not finished the previous one.
    const bool hasRaced = result.history.hasRace() && !result.failedProbes.contains(Probe::Workload);
    const Judgment judgment = run.plan.racesWorkload && !hasRaced
                                  ? Judgment{FaultOutcome::NotReached}
                                  : judge(run.plan.inject, result, *m_baseline, m_options, m_restarts);
    const bool isFirst = run.attemptCount == 0;

    // The other runs with faults do not count, because an accepted line must not depend on the order of the runs.
    ProtectedData secrets = result.protectedData;
    if (!secrets.isEmpty() || !m_secrets.isEmpty()) secrets.merge(m_secrets);
    if (isFirst) describeAttempt(run, judgment, result, secrets);

    if (judgment.outcome != FaultOutcome::NotReached) ++run.attemptCount;
    if (isFailure(judgment.outcome) && judgment.outcome == run.judgment.outcome) ++run.failureCount;

    if (isFirst && isFailure(judgment.outcome))
        QS_TRY(m_files.keep(run, result, trial.recordingPath(), steps().forFault(run.plan, judgment.differences),
                            secrets));
    if (isFirst && m_report.counts(run)) reserveTimeToConfirm(run);
    m_output.printRun(run);
    return {};
}

void Campaign::describeAttempt(FaultRun& run, const Judgment& judgment, const RunResult& result,
                               const ProtectedData& secrets) {
    const command::Inject& inject = run.plan.inject;
    const Judgment shown =
        secrets.isEmpty() ? judgment : judge(inject, result, *m_baseline, m_options, m_restarts, secrets);
    const RunResult shownResult = shareableRun(result, *m_baseline, secrets);
    if (!secrets.isEmpty() && isFailure(judgment.outcome)) m_hasHiddenFailure = true;

    run.explanation = explain(shown, inject, shownResult, shareableOptions(m_options, secrets));
    run.output = lastLinesOf(shownResult.output());
    run.duration = result.duration;
    run.wasWorkloadInterrupted = result.instances.wasWorkloadInterrupted;
    run.undecidedProbes = result.instances.undecidedProbes;

    // A line with the values also accepts the finding. It can date from before the program had ACLs.
    run.judgment = judgment;
    const QString exactLine = run.acceptanceLine();
    run.judgment.damage = shown.damage;
    const QString line = run.acceptanceLine();
    run.isAccepted = m_accepted.contains(line) || m_accepted.contains(exactLine);
    if (line != exactLine && m_accepted.contains(exactLine)) m_revealingLines[exactLine] = line;
}

/// A finding needs control runs and repetitions, but most of --max-time remains for the search.
void Campaign::reserveTimeToConfirm(const FaultRun& run) {
    constexpr std::int64_t MaxShare = 4;
    if (!m_options.maxTime) return;

    const VirtualTime needed = steps().estimateFor(std::nullopt) + run.duration + run.duration;
    m_pool.setReserve(std::max(m_pool.reserve(), std::min(needed, VirtualTime{m_options.maxTime->us / MaxShare})));
}

Campaign::Runs Campaign::openRuns() {
    Runs out;
    for (const std::size_t index : m_report.selectedRuns())
        if (m_report.runs[index].attemptCount == 0) out.push_back(&m_report.runs[index]);
    return out;
}

// --- All runs

Result<std::size_t> Campaign::runTasks(const QString& stage, const std::vector<TrialPool::Task>& tasks, int jobs,
                                       const Handler& handle, const TrialPool::Rank& rankOf) {
    if (tasks.empty()) return 0UZ;

    std::size_t done = 0;
    const auto printProgress = [&](VirtualTime search) {
        m_output.printProgress(stage, done, tasks.size(),
                               m_isSearching ? std::optional(timeLeftAfter(search)) : std::nullopt);
    };
    printProgress(m_pool.estimate(tasks, jobs));

    const auto onEnded = [&](std::size_t index, const FaultTrial& trial) -> Result<void> {
        const Result<RunResult> result = trial.result();
        if (!result && trial.hasViolation()) {
            m_hasViolation = true;
            const auto kept = m_files.keepRecording(trial.recordingPath(), u"violation"_s);
            if (kept) return Error{kept->toStdString(), result.error().text};
        }
        // The lines after the first one can be output of the program.
        if (!result && !m_secrets.isEmpty())
            return plainError(toQString(result.error().message()).section(u'\n', 0, 0));
        QS_TRY(result);

        if (!result->history.printedLines) m_hasLongOutput = true;
        QS_TRY(handle(index, *result, trial));
        ++done;
        printProgress(m_pool.timeLeft());
        return {};
    };
    return m_pool.run(tasks, jobs, onEnded, rankOf);
}

bool Campaign::isInterrupted() const {
    const bool hasLostOwner = m_options.ownerPid != 0 && !net::isProcessRunning(m_owner);
    return process::QuitSignals::lastSignalNumber() != 0 || m_output.abortCode() != 0 || hasLostOwner;
}

}  // namespace

int runFaultTest(const FaultTestOptions& options, JunitFile& junit) {
    const auto directory = createTemporaryDirectory(DirectoryPlacement::PreferMemory);
    if (!directory) return process::failWith(directory.error());

    const QString path = (*directory)->path();
    const process::CleanupProcess cleanup(path);
    return Campaign(options, path).exec(junit);
}

}  // namespace qs::testing
