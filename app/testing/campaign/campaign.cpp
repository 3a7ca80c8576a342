#include "app/testing/campaign/campaign.h"

#include <sys/resource.h>

#include <QThread>

#include "app/common/plain_error.h"
#include "app/common/plain_text.h"
#include "app/net/peer_program.h"
#include "app/process/cleanup_process.h"
#include "app/process/diagnostic.h"
#include "app/process/quit_signals.h"
#include "app/testing/campaign/accepted_findings.h"
#include "app/testing/campaign/campaign_output.h"
#include "app/testing/campaign/finding_files.h"
#include "app/testing/campaign/trial_pool.h"
#include "app/testing/run/headless.h"

namespace qs::testing {

using namespace Qt::StringLiterals;

namespace {

constexpr std::size_t SequentialLearningRuns = 2;
constexpr std::size_t ParallelLearningRuns = 3;
constexpr std::size_t ControlRuns = 3;
constexpr int AttemptsPerFailure = 3;
constexpr VirtualTime DefaultLearningLimit = VirtualTime::ofMs(60'000);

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
          m_files(options),
          m_pool(options, directory, [this] { return isInterrupted(); }) {}

    int exec(JunitFile& junit);

private:
    using Runs = std::vector<FaultRun*>;
    using Handler = std::function<Result<void>(std::size_t, const RunResult&, const FaultTrial&)>;

    // The stages, in order.
    Result<void> runStages();
    Result<void> learn();
    Result<void> checkParallelRuns();
    Result<void> plan();
    Result<void> runControls();
    Result<void> ruleOutCollisions();
    Result<void> ruleOutSlowness();
    Result<void> confirmFailures();
    Result<void> accept();
    void noteVariableZnodes();
    void noteObsoleteAcceptances();
    int exitCode() const;

    Result<void> runWithoutFaults(const QString& stage, std::size_t count, int jobs);
    Result<void> addFaultFreeRun(const RunResult& result);
    QString explainFailureWithoutFaults(const RunResult& result) const;
    void updateBaseline() { m_baseline.emplace(m_faultFreeRuns, m_options.ignoredZnodes); }

    Result<void> runWithFaults(const QString& stage, const Runs& runs, int jobs);
    Result<void> onAttempt(FaultRun& run, const RunResult& result, const FaultTrial& trial);
    /// Returns the planned runs that have not reached their fault yet.
    Runs openRuns();
    /// Returns the findings that are hangs, or all others.
    std::vector<Runs> findings(bool areHangs);
    void reset(FaultRun& run);
    /// Adds `note` with the titles of the runs that no longer fail, if there are any.
    void noteClearedRuns(const Runs& runs, const QString& note);

    Result<void> runTasks(const QString& stage, const std::vector<TrialPool::Task>& tasks, int jobs,
                          const Handler& handle);
    VirtualTime learningLimit() const { return m_options.timeout.value_or(DefaultLearningLimit); }
    VirtualTime limitFor(const FaultRun& run) const;
    bool isInterrupted() const;
    QString spell(const QString& option) const { return spellOption(option, m_options.usesFixture); }

    const FaultTestOptions& m_options;
    const qint64 m_owner = net::processKeyOf(m_options.ownerPid);
    process::QuitSignals m_quit;
    FaultReport m_report;
    CampaignOutput m_output;
    FindingFiles m_files;
    TrialPool m_pool;
    QStringList m_accepted;
    std::vector<ProgramHistory> m_faultFreeRuns;
    std::optional<Baseline> m_baseline;
    VirtualTime m_slowest;  ///< The longest duration without faults.
    int m_jobs = 1;
    bool m_hasViolation = false;
};

int Campaign::exec(JunitFile& junit) {
    m_report.allowsErrors = m_options.allowsErrors;
    m_report.usesFixture = m_options.usesFixture;
    if (const auto error = runStages().failure()) m_report.error = QString::fromStdString(error->message());
    if (m_baseline) {
        noteVariableZnodes();
        noteObsoleteAcceptances();
    }

    const auto saved = junit.save(m_report.toJunitXml(shellCommand(m_options.program)).toStdString());
    if (!saved.ok() && m_report.error.isEmpty()) m_report.error = QString::fromStdString(saved.error().message());

    const int code = exitCode();
    m_output.printReport(code);
    return m_output.hasFailed() ? std::max(code, process::ExitBadInput) : code;
}

int Campaign::exitCode() const {
    if (const int signal = process::QuitSignals::lastSignalNumber()) return 128 + signal;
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
    QS_TRY(plan());
    QS_TRY(runWithFaults(tr("Injecting faults"), openRuns(), m_jobs));
    // A race can keep a run from reaching its request.
    QS_TRY(runWithFaults(tr("Repeating inconclusive runs"), openRuns(), m_jobs));

    if (!m_report.findings().empty()) QS_TRY(runControls());
    QS_TRY(ruleOutCollisions());
    QS_TRY(ruleOutSlowness());
    QS_TRY(confirmFailures());

    const int missed = m_report.countOf(FaultOutcome::NotReached);
    const bool hasMissedAll =
        missed > 0 && missed + m_report.countOf(FaultOutcome::NotRun) == std::ssize(m_report.runs);
    if (hasMissedAll)
        return plainError(
            tr("nothing was tested: no run reached its fault; the program may behave differently every time"));
    return m_options.acceptsFindings ? accept() : Result<void>();
}

Result<void> Campaign::learn() {
    const qint64 cpuBefore = childrenCpuMs();
    QS_TRY(runWithoutFaults(tr("Running without faults"), SequentialLearningRuns, 1));
    const qint64 busyMs = std::min<qint64>(m_slowest.ms(), childrenCpuMs() - cpuBefore);
    updateBaseline();

    m_jobs = m_options.jobs > 0 ? m_options.jobs : defaultJobCount();
    if (m_jobs == 1) return {};
    QS_TRY(checkParallelRuns());
    updateBaseline();
    m_pool.setBusyTime(busyMs);
    return {};
}

/// Falls back to one run at a time if parallel runs fail, or leave other data than sequential ones.
Result<void> Campaign::checkParallelRuns() {
    const VirtualTime slowestAlone = m_slowest;
    const auto differs = [this](const ProgramHistory& run) {
        return !m_options.isService() && !m_baseline->compare(run.data).empty();
    };
    Result<void> parallel = runWithoutFaults(tr("Checking that runs do not collide"), ParallelLearningRuns, m_jobs);
    if (m_hasViolation) return parallel;
    if (parallel.ok() && std::ranges::none_of(m_faultFreeRuns, differs)) return {};

    // The difference may also be a variation that the first runs have not shown.
    const std::vector<ProgramHistory> runsSoFar = m_faultFreeRuns;
    m_faultFreeRuns.resize(SequentialLearningRuns);
    m_slowest = slowestAlone;
    QS_TRY(runWithoutFaults(tr("Running without faults"), ControlRuns, 1));
    updateBaseline();
    if (parallel.ok() && std::ranges::none_of(runsSoFar, differs)) return {};

    m_jobs = 1;
    m_report.notes << tr(
        "Parallel runs disturb each other, perhaps through a file or a port, so they run one at a time.");
    m_output.printNote(m_report.notes.last());
    return {};
}

Result<void> Campaign::plan() {
    const std::vector<InjectionPoint> points = findInjectionPoints(m_faultFreeRuns, *m_baseline, m_options);
    const std::vector<PlannedRun> plans = planRuns(points, m_options);
    if (plans.empty()) return plainError(tr("nothing was tested: the program sends no requests"));

    // One of many shards can be empty.
    const auto isInAnyShard = [](const PlannedRun& each) {
        return each.isSelected() || each.exclusion == Exclusion::Shard;
    };
    if (std::ranges::none_of(plans, isInAnyShard)) {
        QStringList requests;
        for (const PlannedRun& each : plans)
            requests << requestTitle(each.inject);
        requests.removeDuplicates();
        const QString problem = tr("nothing was tested: %1 and %2 leave out every run; the requests include:")
                                    .arg(spell(u"only"_s), spell(u"faults"_s));
        return plainError(problem + u'\n' + lastLinesOf(requests.join(u'\n')));
    }

    for (const PlannedRun& each : plans)
        m_report.runs.push_back({each});
    m_output.printPlan();
    return {};
}

/// A failure is a finding only if it needs the fault. These runs also show what changes with time, such as a date.
Result<void> Campaign::runControls() {
    const Result<void> passed = runWithoutFaults(tr("Running without faults again"), ControlRuns, m_jobs);
    if (!passed.ok() && !isInterrupted() && !m_hasViolation)
        m_report.notes << tr("The program also fails without faults, so these findings may be false.");
    QS_TRY(passed);

    const Baseline before = *m_baseline;
    updateBaseline();
    const bool isUnchanged =
        before.expectations() == m_baseline->expectations() && before.variablePaths() == m_baseline->variablePaths();
    if (isUnchanged) return {};

    for (FaultRun& run : m_report.runs)
        if (!run.judgment.differences.empty()) reset(run);
    return runWithFaults(tr("Repeating inconclusive runs"), openRuns(), m_jobs);
}

/// Repeats one run of each finding alone, because a fault can make runs overlap that never collide without it. If that
/// run passes, all runs of its finding are made again in that way.
Result<void> Campaign::ruleOutCollisions() {
    const QString stage = tr("Repeating failures one at a time");
    const std::vector<Runs> suspects = findings(false);
    Runs samples;
    for (const Runs& finding : suspects)
        samples.push_back(finding.front());
    QS_TRY(runWithFaults(stage, samples, 1));

    Runs repeated;
    for (const Runs& finding : suspects) {
        // Without another explanation, a failure that does not recur is a race, and remains a finding.
        const FaultRun& sample = *finding.front();
        const bool mayHaveCollided = m_jobs > 1 && !sample.judgment.hasKnownCause();
        if (mayHaveCollided && sample.failureCount < sample.attemptCount)
            repeated.insert(repeated.end(), finding.begin(), finding.end());
    }
    for (FaultRun* run : repeated)
        reset(*run);
    QS_TRY(runWithFaults(stage, repeated, 1));

    const QString oneJob = m_options.usesFixture ? u"jobs=1"_s : u"--jobs 1"_s;
    noteClearedRuns(
        repeated,
        tr("These runs failed once and then passed alone. To tell a race from a shared file, use %1: %2").arg(oneJob));
    return {};
}

/// Repeats one run of each hang with more time. If that run is slow but passes, all runs of its finding are made again
/// in that way.
Result<void> Campaign::ruleOutSlowness() {
    const QString stage = tr("Giving hangs more time");
    const std::vector<Runs> suspects = findings(true);
    Runs samples;
    for (const Runs& finding : suspects) {
        finding.front()->hasDoubleLimit = true;
        samples.push_back(finding.front());
    }
    QS_TRY(runWithFaults(stage, samples, m_jobs));

    Runs repeated;
    for (const Runs& finding : suspects) {
        FaultRun& sample = *finding.front();
        sample.hasDoubleLimit = false;
        if (sample.wasSlow && sample.failureCount < sample.attemptCount)
            repeated.insert(repeated.end(), finding.begin(), finding.end());
    }
    for (FaultRun* run : repeated) {
        reset(*run);
        run->hasDoubleLimit = true;
    }
    QS_TRY(runWithFaults(stage, repeated, m_jobs));

    noteClearedRuns(repeated, tr("These runs timed out once, but not with more time: %1"));
    return {};
}

Result<void> Campaign::confirmFailures() {
    Runs attempts;
    for (FaultRun& run : m_report.runs) {
        if (!m_report.counts(run)) continue;
        for (int attempt = run.attemptCount; attempt < AttemptsPerFailure; ++attempt)
            attempts.push_back(&run);
    }
    return runWithFaults(tr("Confirming failures"), attempts, m_jobs);
}

Result<void> Campaign::accept() {
    QStringList lines;
    for (const FaultRun& run : m_report.runs)
        if (m_report.counts(run)) lines << run.acceptanceLine();
    QS_TRY(addAcceptedFindings(m_options.acceptedFile, lines));

    if (!lines.isEmpty()) m_report.notes << tr("Added to %1: %2").arg(m_options.acceptedFile, joinedForNote(lines));
    for (FaultRun& run : m_report.runs)
        if (m_report.counts(run)) run.isAccepted = true;
    return {};
}

void Campaign::noteVariableZnodes() {
    if (m_options.isService() || m_baseline->variablePaths().empty()) return;
    QStringList paths;
    for (const std::string& path : m_baseline->variablePaths())
        paths << QString::fromStdString(path);
    m_report.notes
        << tr("These znodes differ even without faults, so they were not fully compared: %1").arg(joinedForNote(paths));
}

void Campaign::noteObsoleteAcceptances() {
    const auto withoutOutcome = [](const QString& line) { return line.section(u' ', 1); };
    QHash<QString, bool> hasPassed;  // By fault and request.
    for (const FaultRun& run : m_report.runs) {
        const QString key = withoutOutcome(run.acceptanceLine());
        hasPassed.insert(key, hasPassed.value(key, true) && run.judgment.outcome == FaultOutcome::Passed);
    }

    QStringList obsolete = m_accepted;
    obsolete.removeIf([&](const QString& line) { return !hasPassed.value(withoutOutcome(line)); });
    if (!obsolete.isEmpty())
        m_report.notes << tr("These accepted findings did not occur: %1").arg(joinedForNote(obsolete));
}

// --- Runs without faults

Result<void> Campaign::runWithoutFaults(const QString& stage, std::size_t count, int jobs) {
    const TrialPool::Task task{scenarioSteps(nullptr, learningLimit(), m_options), learningLimit()};
    return runTasks(
        stage, std::vector(count, task), jobs,
        [this](std::size_t, const RunResult& result, const FaultTrial&) { return addFaultFreeRun(result); });
}

Result<void> Campaign::addFaultFreeRun(const RunResult& result) {
    const bool hasConnected = !result.history.events.empty();
    if (!result.hasProgramSucceeded() || !hasConnected)
        return plainError(explainFailureWithoutFaults(result) + u'\n' + lastLinesOf(result.output));

    m_faultFreeRuns.push_back(result.history);
    m_slowest = std::max(m_slowest, result.duration);
    return {};
}

QString Campaign::explainFailureWithoutFaults(const RunResult& result) const {
    using enum RunResult::Ending;
    const bool isFirst = m_faultFreeRuns.empty();
    if (isFirst && result.history.events.empty()) {
        if (result.ending != Failed)
            return tr("the program never connected; it must use the servers in ZOOKEEPER_HOSTS");
        return tr("the program ended before it connected to the servers in ZOOKEEPER_HOSTS: %1").arg(result.message);
    }

    const auto requests =
        static_cast<int>(std::ranges::count(result.history.events, ProgramEvent::Kind::Request, &ProgramEvent::kind));
    if (result.ending == TooLarge)
        return tr(
            "the program is too busy to be repeated for every fault, and was stopped after %n request(s); give it "
            "less work",
            nullptr, requests);
    if (result.ending == TimedOut) {
        const QString advice = m_options.usesFixture
                                   ? tr("raise timeout=")
                                   : tr("raise --timeout, or test it as a service with --ready or --znode");
        return tr("without faults, the program was still running after %1 s and %n request(s); %2", nullptr, requests)
            .arg(QString::number(learningLimit().ms() / 1000), advice);
    }

    if (isFirst) return tr("the program fails without faults: %1").arg(result.message);
    return tr("the program passed at first, but then failed without faults: %1").arg(result.message);
}

// --- Runs with faults

Result<void> Campaign::runWithFaults(const QString& stage, const Runs& runs, int jobs) {
    std::vector<TrialPool::Task> tasks;
    for (const FaultRun* run : runs)
        tasks.push_back({scenarioSteps(&run->plan.inject, limitFor(*run), m_options), limitFor(*run)});
    return runTasks(stage, tasks, jobs, [&](std::size_t index, const RunResult& result, const FaultTrial& trial) {
        return onAttempt(*runs[index], result, trial);
    });
}

Result<void> Campaign::onAttempt(FaultRun& run, const RunResult& result, const FaultTrial& trial) {
    const Judgment judgment = judge(run.plan.inject, result, m_faultFreeRuns, *m_baseline, m_options.isService());
    const bool isFirst = run.attemptCount == 0;
    if (isFirst) {
        run.judgment = judgment;
        run.explanation = explain(judgment, run.plan.inject, result, m_options);
        run.output = lastLinesOf(result.output);
        run.isAccepted = m_accepted.contains(run.acceptanceLine());
    }

    run.wasSlow = result.duration.us > limitFor(run).us / 4;
    if (judgment.outcome != FaultOutcome::NotReached) ++run.attemptCount;
    if (isFailure(judgment.outcome) && judgment.outcome == run.judgment.outcome) ++run.failureCount;

    if (isFirst && isFailure(judgment.outcome)) QS_TRY(m_files.keep(run, result, trial.recordingPath(), limitFor(run)));
    m_output.printRun(run);
    return {};
}

Campaign::Runs Campaign::openRuns() {
    Runs out;
    for (FaultRun& run : m_report.runs)
        if (run.plan.isSelected() && run.attemptCount == 0) out.push_back(&run);
    return out;
}

std::vector<Campaign::Runs> Campaign::findings(bool areHangs) {
    std::vector<Runs> out;
    for (const FaultReport::Finding& finding : m_report.findings()) {
        const bool isHang = finding.front()->judgment.outcome == FaultOutcome::Hang;
        if (isHang != areHangs) continue;

        Runs& runs = out.emplace_back();
        for (const FaultRun* run : finding)
            runs.push_back(&m_report.runs[m_report.indexOf(*run)]);
    }
    return out;
}

void Campaign::reset(FaultRun& run) {
    FindingFiles::discard(run);
    run = {run.plan};
    m_output.printRun(run);
}

void Campaign::noteClearedRuns(const Runs& runs, const QString& note) {
    QStringList cleared;
    for (const FaultRun* run : runs)
        if (!isFailure(run->judgment.outcome)) cleared << run->title();
    if (!cleared.isEmpty()) m_report.notes << note.arg(joinedForNote(cleared));
}

// --- All runs

Result<void> Campaign::runTasks(const QString& stage, const std::vector<TrialPool::Task>& tasks, int jobs,
                                const Handler& handle) {
    if (tasks.empty()) return {};
    std::size_t done = 0;
    m_output.printProgress(stage, done, tasks.size());

    return m_pool.run(tasks, jobs, [&](std::size_t index, const FaultTrial& trial) -> Result<void> {
        const Result<RunResult> result = trial.result();
        if (!result && trial.hasViolation()) {
            m_hasViolation = true;
            const auto kept = m_files.keepRecording(trial.recordingPath(), u"violation"_s);
            if (kept) return Error{kept->toStdString(), result.error().text};
        }
        QS_TRY(result);

        QS_TRY(handle(index, *result, trial));
        m_output.printProgress(stage, ++done, tasks.size());
        return {};
    });
}

VirtualTime Campaign::limitFor(const FaultRun& run) const {
    const VirtualTime limit = timeLimitFor(run.plan.inject.fault, m_slowest, m_options);
    return run.hasDoubleLimit && !m_options.timeout ? limit + limit : limit;
}

bool Campaign::isInterrupted() const {
    const bool hasLostOwner = m_options.ownerPid != 0 && !net::isProcessRunning(m_owner);
    return process::QuitSignals::lastSignalNumber() != 0 || m_output.hasFailed() || hasLostOwner;
}

}  // namespace

int runFaultTest(const FaultTestOptions& options, JunitFile& junit) {
    const auto directory = createTemporaryDirectory(DirectoryPlacement::PreferMemory);
    if (!directory) return process::failWith(directory.error().message());

    const QString path = (*directory)->path();
    const process::CleanupProcess cleanup(path);
    return Campaign(options, path).exec(junit);
}

}  // namespace qs::testing
