#include "app/testing/campaign/campaign.h"

#include <sys/resource.h>
#include <unistd.h>

#include <QJsonArray>
#include <QThread>
#include <QTimer>
#include <cstdio>

#include "app/common/plain_error.h"
#include "app/common/plain_text.h"
#include "app/net/peer_program.h"
#include "app/process/cleanup_process.h"
#include "app/process/diagnostic.h"
#include "app/process/quit_signals.h"
#include "app/testing/campaign/accepted_findings.h"
#include "app/testing/campaign/fault_trial.h"
#include "app/testing/campaign/finding_files.h"
#include "app/testing/run/headless.h"
#include "app/testing/run/report_output.h"

namespace qs::app {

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

QString lastLinesOf(const QString& output) {
    constexpr qsizetype MaxLines = 20;
    constexpr qsizetype MaxLength = 4000;
    const QStringList lines = output.right(MaxLength).trimmed().split(u'\n');
    return lines.last(std::min(MaxLines, lines.size())).join(u'\n');
}

class FaultTest {
    Q_DECLARE_TR_FUNCTIONS(FaultTest)
public:
    FaultTest(const FaultTestOptions& options, QString directory)
        : m_options(options), m_directory(std::move(directory)), m_files(options) {}

    int exec(JunitFile& junit);

private:
    /// The runs to make. A null entry is a run without faults.
    using Work = std::vector<FaultRun*>;
    using Handler = std::function<Result<void>(FaultRun*, const RunResult&, const FaultTrial&)>;

    Result<void> runStages();
    Result<void> learn();
    Result<void> plan();
    Result<void> runControls();
    Result<void> ruleOutOtherCauses();
    void reset(FaultRun& run);
    void addFinalNotes();
    Result<void> accept();
    Result<void> addFaultFreeRun(const RunResult& result);
    Result<void> runWithoutFaults(const QString& stage, std::size_t count, int jobs);
    Result<void> runWithFaults(const QString& stage, const Work& work, int jobs);
    /// Returns the planned runs that have not reached their fault yet.
    Work openRuns();
    Result<void> onAttempt(FaultRun* run, const RunResult& result, const FaultTrial& trial);
    Result<void> runAll(const QString& stage, const Work& work, int jobs, const Handler& handle);
    Result<void> finishTrial(FaultRun* run, const FaultTrial& trial, const Handler& handle);
    VirtualTime limitFor(const FaultRun* run) const;
    bool isInterrupted() const;
    void showProgress(const QString& stage, std::size_t done, std::size_t total);
    void publish(const FaultRun& run);

    const FaultTestOptions& m_options;
    const QString m_directory;
    const qint64 m_owner = processKeyOf(m_options.ownerPid);
    const bool m_hasTerminal = ::isatty(STDERR_FILENO) != 0 && !m_options.printsJson;
    QuitSignals m_quit;
    ReportOutput m_output;
    FindingFiles m_files;
    FaultReport m_report;
    QStringList m_accepted;
    std::vector<ProgramHistory> m_faultFreeRuns;
    std::optional<Baseline> m_baseline;
    VirtualTime m_slowest;  ///< The longest duration without faults.
    int m_jobs = 1;
    qint64 m_busyMs = 0;  ///< A run that is older than this is probably waiting, and leaves its core to the next.
    bool m_hasViolation = false;
    QDeadlineTimer m_nextProgressLine{0};
};

int FaultTest::exec(JunitFile& junit) {
    m_report.allowsErrors = m_options.allowsErrors;
    if (const auto error = runStages().failure()) m_report.error = QString::fromStdString(error->message());
    if (m_baseline) addFinalNotes();
    const auto saved = junit.save(m_report.toJunitXml(shellCommand(m_options.program)).toStdString());
    if (!saved.ok() && m_report.error.isEmpty()) m_report.error = QString::fromStdString(saved.error().message());
    int exitCode = m_report.findings().empty() ? 0 : ExitRefused;
    if (!m_report.error.isEmpty()) exitCode = m_hasViolation ? ExitViolation : ExitBadInput;
    if (QuitSignals::lastSignalNumber() != 0) exitCode = 128 + QuitSignals::lastSignalNumber();
    if (m_hasTerminal) std::fputs("\r\033[K", stderr);
    if (m_options.printsJson) {
        QJsonObject report = m_report.toJson();
        report.insert(u"exitCode", exitCode);
        m_output.print("report", report);
    } else if (!m_report.runs.empty()) {
        m_output.print(m_report.toText().toStdString());
    }
    QStringList errorLines = m_report.error.split(u'\n');
    if (!m_report.error.isEmpty()) printError(errorLines.takeFirst().toStdString());
    for (const QString& line : std::as_const(errorLines))
        if (!line.isEmpty()) printDiagnostic(u"  "_s + line);
    return m_output.hasFailed() ? std::max(exitCode, ExitBadInput) : exitCode;
}

Result<void> FaultTest::runStages() {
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
    QS_TRY(ruleOutOtherCauses());
    Work confirmations;
    for (FaultRun& run : m_report.runs)
        for (int i = run.attemptCount; i < AttemptsPerFailure && m_report.counts(run); ++i)
            confirmations.push_back(&run);
    QS_TRY(runWithFaults(tr("Confirming failures"), confirmations, m_jobs));
    const int missed = m_report.countOf(FaultOutcome::NotReached);
    if (missed > 0 && missed + m_report.countOf(FaultOutcome::NotRun) == std::ssize(m_report.runs))
        return plainError(
            tr("nothing was tested: no run reached its fault; the program may behave differently every time"));
    return m_options.acceptsFindings ? accept() : Result<void>();
}

Result<void> FaultTest::learn() {
    constexpr int JobsPerCore = 4;
    constexpr int MaxDefaultJobs = 32;
    const qint64 cpuBefore = childrenCpuMs();
    QS_TRY(runWithoutFaults(tr("Running without faults"), SequentialLearningRuns, 1));
    const qint64 busyMs = std::min<qint64>(m_slowest.ms(), childrenCpuMs() - cpuBefore);
    m_baseline.emplace(m_faultFreeRuns, m_options.ignoredZnodes);
    m_jobs = m_options.jobs > 0 ? m_options.jobs : std::min(JobsPerCore * QThread::idealThreadCount(), MaxDefaultJobs);
    if (m_jobs == 1) return {};
    const VirtualTime slowestAlone = m_slowest;
    const auto differs = [this](const ProgramHistory& run) {
        return !m_options.isService() && !m_baseline->compare(run.data).empty();
    };
    Result<void> parallel = runWithoutFaults(tr("Checking that runs do not collide"), ParallelLearningRuns, m_jobs);
    if (m_hasViolation) return parallel;
    bool collides = !parallel.ok();
    if (collides || std::ranges::any_of(m_faultFreeRuns, differs)) {
        // The difference may also be a variation that the first runs have not shown.
        const std::vector<ProgramHistory> all = m_faultFreeRuns;
        m_faultFreeRuns.resize(SequentialLearningRuns);
        m_slowest = slowestAlone;
        QS_TRY(runWithoutFaults(tr("Running without faults"), ControlRuns, 1));
        m_baseline.emplace(m_faultFreeRuns, m_options.ignoredZnodes);
        collides = collides || std::ranges::any_of(all, differs);
    }
    if (collides) {
        m_jobs = 1;
        m_report.notes << tr(
            "Parallel runs disturb each other, perhaps through a file or a port, so they run one at a time.");
        if (!m_options.printsJson) printDiagnostic(m_report.notes.last());
    }
    m_baseline.emplace(m_faultFreeRuns, m_options.ignoredZnodes);
    m_busyMs = busyMs;
    return {};
}

Result<void> FaultTest::plan() {
    const std::vector<PlannedRun> plans =
        planRuns(findInjectionPoints(m_faultFreeRuns, *m_baseline, m_options), m_options);
    if (plans.empty()) return plainError(tr("nothing was tested: the program sends no requests"));
    // One of many shards can be empty.
    if (std::ranges::none_of(
            plans, [](const PlannedRun& each) { return each.excludedBy.isEmpty() || each.excludedBy == u"--shard"; })) {
        QStringList requests;
        for (const PlannedRun& each : plans)
            requests << requestTitle(each.inject);
        requests.removeDuplicates();
        return plainError(tr("nothing was tested: --only and --faults leave out every run; the requests include:") +
                          u'\n' + lastLinesOf(requests.join(u'\n')));
    }
    QJsonArray runs;
    for (const PlannedRun& each : plans)
        runs << m_report.toJson(m_report.runs.emplace_back(FaultRun{each}));
    if (m_options.printsJson) m_output.print("plan", {{u"runs"_s, runs}});
    return {};
}

/// A failure is a finding only if it needs the fault. These runs also show what changes with time, such as a date.
Result<void> FaultTest::runControls() {
    const Result<void> passed = runWithoutFaults(tr("Running without faults again"), ControlRuns, m_jobs);
    if (!passed.ok() && !isInterrupted() && !m_hasViolation)
        m_report.notes << tr("The program also fails without faults, so these findings may be false.");
    QS_TRY(passed);
    const Baseline before = *std::exchange(m_baseline, Baseline(m_faultFreeRuns, m_options.ignoredZnodes));
    if (before.expectations() == m_baseline->expectations() && before.variablePaths() == m_baseline->variablePaths())
        return {};
    for (FaultRun& run : m_report.runs)
        if (!run.judgment.differences.empty()) reset(run);
    return runWithFaults(tr("Repeating inconclusive runs"), openRuns(), m_jobs);
}

/// Repeats one run of each finding. A hang gets more time. Any other failure runs alone, because a fault can make runs
/// overlap that never collide without it. If the outcome changes, all runs of the finding are made again in that way.
Result<void> FaultTest::ruleOutOtherCauses() {
    const auto editable = [this](const FaultRun* run) { return m_report.runs.data() + (run - m_report.runs.data()); };
    for (const bool isHang : {false, true}) {
        std::vector<FaultReport::Finding> findings = m_report.findings();
        std::erase_if(findings, [isHang](const auto& each) {
            return (each.front()->judgment.outcome == FaultOutcome::Hang) != isHang;
        });
        const QString stage = isHang ? tr("Giving hangs more time") : tr("Repeating failures one at a time");
        Work first;
        for (const FaultReport::Finding& finding : findings)
            first.emplace_back(editable(finding.front()))->hasDoubleLimit = isHang;
        QS_TRY(runWithFaults(stage, first, isHang ? m_jobs : 1));
        Work again;
        for (const FaultReport::Finding& finding : findings) {
            // Without another explanation, a failure that does not recur is a race, and remains a finding.
            const FaultRun& run = *finding.front();
            const bool isExplained = isHang ? run.wasSlow : m_jobs > 1 && !run.judgment.hasKnownCause;
            if (isExplained && run.failureCount < run.attemptCount)
                std::ranges::transform(finding, std::back_inserter(again), editable);
        }
        for (FaultRun* run : first)
            run->hasDoubleLimit = false;
        for (FaultRun* run : again) {
            reset(*run);
            run->hasDoubleLimit = isHang;
        }
        QS_TRY(runWithFaults(stage, again, isHang ? m_jobs : 1));
        QStringList cleared;
        for (const FaultRun* run : again)
            if (!isFailure(run->judgment.outcome)) cleared << run->title();
        const QString note = isHang ? tr("These runs timed out once, but not with more time: %1")
                                    : tr("These runs failed once and then passed alone. To tell a race from a shared "
                                         "file, use --jobs 1: %1");
        if (!cleared.isEmpty()) m_report.notes << note.arg(joinedForNote(cleared));
    }
    return {};
}

void FaultTest::reset(FaultRun& run) {
    FindingFiles::discard(run);
    publish(run = {run.plan});
}

void FaultTest::addFinalNotes() {
    QStringList paths;
    for (const std::string& path : m_baseline->variablePaths())
        if (!m_options.isService()) paths << QString::fromStdString(path);
    if (!paths.isEmpty())
        m_report.notes << tr("These znodes differ even without faults, so they were not fully compared: %1")
                              .arg(joinedForNote(paths));
    QHash<QString, bool> hasPassed;  // By fault and request.
    for (const FaultRun& run : m_report.runs) {
        const QString key = run.acceptanceLine().section(u' ', 1);
        hasPassed.insert(key, hasPassed.value(key, true) && run.judgment.outcome == FaultOutcome::Passed);
    }
    QStringList obsolete = m_accepted;
    obsolete.removeIf([&](const QString& line) { return !hasPassed.value(line.section(u' ', 1)); });
    if (!obsolete.isEmpty())
        m_report.notes << tr("These accepted findings did not occur: %1").arg(joinedForNote(obsolete));
}

Result<void> FaultTest::accept() {
    QStringList lines;
    for (const FaultRun& run : m_report.runs)
        if (m_report.counts(run)) lines << run.acceptanceLine();
    QS_TRY(addAcceptedFindings(m_options.acceptedFile, lines));
    if (!lines.isEmpty()) m_report.notes << tr("Added to %1: %2").arg(m_options.acceptedFile, joinedForNote(lines));
    for (FaultRun& run : m_report.runs)
        run.isAccepted = run.isAccepted || m_report.counts(run);
    return {};
}

// --- Runs

Result<void> FaultTest::addFaultFreeRun(const RunResult& result) {
    using enum RunResult::Ending;
    const bool hasConnected = !result.history.events.empty();
    if (result.ending == Succeeded && hasConnected) {
        m_faultFreeRuns.push_back(result.history);
        m_slowest = std::max(m_slowest, result.duration);
        return {};
    }
    const auto requests =
        static_cast<int>(std::ranges::count(result.history.events, ProgramEvent::Kind::Request, &ProgramEvent::kind));
    QString problem = m_faultFreeRuns.empty()
                          ? tr("the program fails without faults: %1").arg(result.message)
                          : tr("the program passed at first, but then failed without faults: %1").arg(result.message);
    if (!hasConnected && m_faultFreeRuns.empty()) {
        problem = tr("the program never connected; it must use the servers in ZOOKEEPER_HOSTS");
        if (result.ending == Failed)
            problem =
                tr("the program ended before it connected to the servers in ZOOKEEPER_HOSTS: %1").arg(result.message);
    } else if (result.ending == TooLarge) {
        problem =
            tr("the program is too busy to be repeated for every fault, and was stopped after %n request(s); give it "
               "less work",
               nullptr, requests);
    } else if (result.ending == TimedOut) {
        problem = tr("without faults, the program was still running after %1 s and %n request(s); raise --timeout, or "
                     "test it as a service with --ready or --znode",
                     nullptr, requests)
                      .arg(limitFor(nullptr).ms() / 1000);
    }
    return plainError(problem + u'\n' + lastLinesOf(result.output));
}

Result<void> FaultTest::runWithoutFaults(const QString& stage, std::size_t count, int jobs) {
    return runAll(stage, Work(count), jobs,
                  [this](FaultRun*, const RunResult& result, const FaultTrial&) { return addFaultFreeRun(result); });
}

Result<void> FaultTest::runWithFaults(const QString& stage, const Work& work, int jobs) {
    return runAll(stage, work, jobs, std::bind_front(&FaultTest::onAttempt, this));
}

FaultTest::Work FaultTest::openRuns() {
    Work out;
    for (FaultRun& run : m_report.runs)
        if (run.plan.excludedBy.isEmpty() && run.attemptCount == 0) out.push_back(&run);
    return out;
}

Result<void> FaultTest::onAttempt(FaultRun* run, const RunResult& result, const FaultTrial& trial) {
    const Judgment judgment = judge(run->plan.inject, result, m_faultFreeRuns, *m_baseline, m_options.isService());
    const bool isFirst = run->attemptCount == 0;
    if (isFirst) {
        run->judgment = judgment;
        run->output = lastLinesOf(result.output);
        run->isAccepted = m_accepted.contains(run->acceptanceLine());
    }
    run->wasSlow = result.duration.us > limitFor(run).us / 4;
    if (judgment.outcome != FaultOutcome::NotReached) ++run->attemptCount;
    if (isFailure(judgment.outcome) && judgment.outcome == run->judgment.outcome) ++run->failureCount;
    if (isFirst && isFailure(judgment.outcome))
        QS_TRY(m_files.keep(*run, result, trial.recordingPath(), limitFor(run)));
    publish(*run);
    return {};
}

VirtualTime FaultTest::limitFor(const FaultRun* run) const {
    if (!run) return m_options.timeout.value_or(DefaultLearningLimit);
    const VirtualTime limit = timeLimitFor(run->plan.inject.fault, m_slowest, m_options);
    return run->hasDoubleLimit && !m_options.timeout ? limit + limit : limit;
}

bool FaultTest::isInterrupted() const {
    return QuitSignals::lastSignalNumber() != 0 || m_output.hasFailed() ||
           (m_options.ownerPid != 0 && !isProcessRunning(m_owner));
}

/// Stops at the first error, and kills the runs that are in progress.
Result<void> FaultTest::runAll(const QString& stage, const Work& work, int jobs, const Handler& handle) {
    constexpr int WakeUpIntervalMs = 20;
    QTimer wakeUp;
    wakeUp.start(WakeUpIntervalMs);
    std::map<std::size_t, FaultTrial> trials;  // By their index in `work`.
    const auto isBusy = [this](const auto& each) { return each.second.elapsedMs() < m_busyMs; };
    if (!work.empty()) showProgress(stage, 0, work.size());
    for (std::size_t next = 0; next < work.size() || !trials.empty();) {
        if (isInterrupted()) return plainError(tr("the test was interrupted, so the results are incomplete"));
        if (next < work.size() && std::ssize(trials) < jobs &&
            std::ranges::count_if(trials, isBusy) < QThread::idealThreadCount()) {
            const FaultRun* run = work[next];
            FaultTrial& trial = trials.try_emplace(next++, m_options, m_directory).first->second;
            QS_TRY(
                trial.start(scenarioSteps(run ? &run->plan.inject : nullptr, limitFor(run), m_options), limitFor(run)));
        } else if (const auto ended = std::ranges::find_if(trials, [](auto& each) { return each.second.poll(); });
                   ended != trials.end()) {
            QS_TRY(finishTrial(work[ended->first], ended->second, handle));
            trials.erase(ended);
            showProgress(stage, next - trials.size(), work.size());
        } else {
            QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
        }
    }
    return {};
}

Result<void> FaultTest::finishTrial(FaultRun* run, const FaultTrial& trial, const Handler& handle) {
    const Result<RunResult> result = trial.result();
    if (result) return handle(run, *result, trial);
    m_hasViolation = trial.hasViolation();
    const auto kept = m_hasViolation ? m_files.keepRecording(trial.recordingPath(), u"violation"_s) : Error{};
    return kept ? Error{kept->toStdString(), result.error().text} : result.error();
}

// --- Output

/// A terminal gets one line that changes. A log gets a line now and then, so that CI does not take the job for dead.
void FaultTest::showProgress(const QString& stage, std::size_t done, std::size_t total) {
    constexpr int LineIntervalMs = 30'000;
    const QString text = done == 0 ? tr("%1: %n run(s)", nullptr, static_cast<int>(total)).arg(stage)
                                   : tr("%1: %2 of %3").arg(stage).arg(done).arg(total);
    const auto count = static_cast<int>(m_report.findings().size());
    const QString line = count == 0 ? text : tr("%1 (%n finding(s) so far)", nullptr, count).arg(text);
    if (m_options.printsJson) {
        m_output.print("progress",
                       {{u"text"_s, line}, {u"done"_s, static_cast<int>(done)}, {u"total"_s, static_cast<int>(total)}});
    } else if (m_hasTerminal) {
        std::fprintf(stderr, "\r\033[K%s", done == total ? "" : qUtf8Printable(line));
    } else if (done == 0 || m_nextProgressLine.hasExpired()) {
        m_nextProgressLine.setRemainingTime(LineIntervalMs);
        printDiagnostic(line);
    }
}

void FaultTest::publish(const FaultRun& run) {
    if (m_options.printsJson) m_output.print("run", m_report.toJson(run));
}

}  // namespace

int runFaultTest(const FaultTestOptions& options, JunitFile& junit) {
    const auto directory = createTemporaryDirectory(DirectoryPlacement::PreferMemory);
    if (!directory) return failWith(directory.error().message());
    const QString path = (*directory)->path();
    const CleanupProcess cleanup(path);
    return FaultTest(options, path).exec(junit);
}

}  // namespace qs::app
