#include "app/testing/fault_test/fault_trial.h"

#include <QCoreApplication>
#include <QDirIterator>
#include <QJsonDocument>
#include <QRegularExpression>

#include "app/backend/recording_files/recording_files.h"
#include "app/cluster/directory/private_settings.h"
#include "app/common/process/diagnostic.h"
#include "app/common/save_file.h"
#include "app/common/strings/plain_error.h"
#include "app/common/strings/to_qstring.h"
#include "app/testing/test_run/headless.h"
#include "engine/base/format.h"
#include "engine/simulation/scenario/step_evaluator.h"
#include "engine/trace/command/tokens.h"

namespace qs::testing {

using namespace Qt::StringLiterals;

namespace {

/// Removes the line of the temporary scenario, which the user never sees.
QString withoutLocation(const std::string& message) {
    static const QRegularExpression location(uR"(^.*/run\.scenario:\d+: )"_s);
    return toQString(message).remove(location);
}

/// Returns the last diagnostic of a run that has ended without a verdict.
Error errorFromOutput(const QString& output) {
    const QString reason = output.section(u"quorumscope: "_s, -1).trimmed();
    return plainError(reason.isEmpty() ? u"a run ended without a result"_s : reason);
}

/// The command that reproduces a finding ends up in reports and in the logs of CI systems.
QString withoutSecret(const QString& setting) {
    return cluster::isPrivateSetting(setting) ? setting.section(u'=', 0, 0) + u"=REPLACE_WITH_SECRET"_s : setting;
}

/// A run gets its settings on standard input, because every user can read a command line. It consumes the input before
/// it starts the program.
QByteArray trialInput(const FaultTestOptions& options) {
    return options.usesFixture ? QByteArray() : options.settings.join(u'\n').toUtf8();
}

QString outputFileFor(const QString& trace) {
    return trace + u".stdout"_s;
}

}  // namespace

QStringList trialCommand(const FaultTestOptions& options, const QString& scenario, const QString& trace) {
    QStringList out;
    const auto add = [&out](const QString& option, const QString& value) {
        if (!value.isEmpty()) out << option + u'=' + value;
    };
    if (options.usesFixture) {
        add(u"--zookeeper-scenario"_s, scenario);
        add(u"--zookeeper-recording"_s, trace);
        return options.program + out;
    }

    const bool isForUser = trace.isEmpty();
    out << (isForUser ? u"quorumscope"_s : QCoreApplication::applicationFilePath()) << u"run"_s << scenario;
    if (!isForUser) out << u"--json"_s;
    if (options.isService()) out << u"--terminate"_s;
    if (options.instanceCount > 0) add(u"--instances"_s, QString::number(options.instanceCount));
    if (options.startsInOrder) out << u"--in-order"_s;
    if (options.stepDownTime) add(u"--step-down"_s, u"%1ms"_s.arg(options.stepDownTime->ms()));

    add(u"--recording"_s, trace);
    if (!isForUser) add(u"--program-output"_s, outputFileFor(trace));
    for (const auto& [probe, command] : options.probes)
        add(optionOf(probe), command);
    if (options.allowsErrors) out << u"--allow-errors"_s;

    add(u"--apache"_s, options.apacheHome);
    if (options.listenAddress != QHostAddress::LocalHost) add(u"--listen"_s, options.listenAddress.toString());
    if (options.isService() && !options.sessionTimeout)
        add(u"--set"_s, u"maxSessionTimeout=%1"_s.arg(options.maxSessionTimeout().ms()));
    if (isForUser) {
        for (const QString& setting : options.settings)
            add(u"--set"_s, withoutSecret(setting));
    } else if (!trialInput(options).isEmpty()) {
        add(u"--set"_s, u"-"_s);
    }
    return out << u"--"_s << options.program;
}

/// By default, a session lasts at most 20 ticks. The other limits are long, so that a busy machine causes no faults of
/// its own.
std::string trialScenario(const FaultTestOptions& options, const std::string& title, const std::string& steps) {
    constexpr int TicksPerSession = 20;
    const VirtualTime sessionTimeout = options.sessionTimeout.value_or(FaultTestOptions::DefaultSessionTimeout);
    return fmt::format("scenario {}\nensemble zab replicas=3 tick={}ms initLimit=100 syncLimit=50\n{}",
                       command::quote(title), sessionTimeout.ms() / TicksPerSession, steps);
}

FaultTrial::FaultTrial(const FaultTestOptions& options, const QString& parent)
    : m_options(options), m_directory(parent + u"/run-XXXXXX"_s) {}

Result<void> FaultTrial::start(const std::string& steps, VirtualTime limit) {
    if (!m_directory.isValid())
        return Error{"cannot create a temporary directory", m_directory.errorString().toStdString()};

    const QString scenario = m_directory.filePath(u"run.scenario"_s);
    QS_TRY(saveFile(scenario, trialScenario(m_options, "Fault test", steps)));

    m_age.start();
    if (m_options.usesFixture) m_deadline.setRemainingTime(limit.ms());  // A fixture cannot end its test.
    return m_process.start({.arguments = trialCommand(m_options, scenario, recordingPath()),
                            .variables = {{TemporaryRootEnvVar, m_directory.path()}},
                            .input = trialInput(m_options),
                            .output = process::ProgramProcess::Output::Captured});
}

bool FaultTrial::poll() {
    constexpr int SizeCheckIntervalMs = 200;
    constexpr int ExitTimeoutMs = 5000;
    if (!m_stopReason && m_process.isRunning() && m_nextSizeCheck.hasExpired()) {
        m_nextSizeCheck.setRemainingTime(SizeCheckIntervalMs);
        if (m_deadline.hasExpired()) m_stopReason = RunResult::Ending::TimedOut;
        m_exceededLimit = findExceededLimit();
        if (!m_exceededLimit.isEmpty()) m_stopReason = RunResult::Ending::TooLarge;
        if (m_stopReason) m_process.requestExit();
    }

    const bool isEnding = m_stopReason || !m_process.isRunning();
    if (isEnding && m_killTime.isForever()) m_killTime.setRemainingTime(ExitTimeoutMs);
    if (m_killTime.hasExpired()) m_process.kill();
    return !m_process.hasProcesses();
}

QString FaultTrial::findExceededLimit() const {
    constexpr qint64 MiB = qint64{1} << 20U;
    constexpr qint64 MaxRecordingMiB = 32;
    constexpr qint64 MaxTotalMiB = 512;
    if (QFileInfo(recordingPath()).size() > MaxRecordingMiB * MiB)
        return tr("the recording exceeded Quorumscope's limit of %1 MiB").arg(MaxRecordingMiB);

    qint64 total = 0;
    for (QDirIterator files(m_directory.path(), QDir::Files, QDirIterator::Subdirectories); files.hasNext();)
        total += files.nextFileInfo().size();
    if (total <= MaxTotalMiB * MiB) return {};
    return tr("the files of the run exceeded Quorumscope's limit of %1 MiB").arg(MaxTotalMiB);
}

std::optional<RunOutcome> FaultTrial::outcome() const {
    if (m_options.usesFixture) return std::nullopt;
    const QByteArray lastLine = m_process.captured(QProcess::StandardOutput).trimmed().split('\n').last();
    return RunOutcome::fromJson(QJsonDocument::fromJson(lastLine).object());
}

bool FaultTrial::hasViolation() const {
    const auto reported = outcome();
    return reported && reported->verdict.kind == VerdictKind::InvariantViolated;
}

bool FaultTrial::wasSkipped() const {
    constexpr int ExitSkipped = 77;  // _fault_test.py has the same number.
    return m_options.usesFixture && m_process.failure() && m_process.failure()->code == ExitSkipped;
}

QByteArray FaultTrial::programOutput() const {
    if (m_options.usesFixture) return m_process.captured(QProcess::StandardOutput);

    QFile file(outputFileFor(recordingPath()));
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

Result<RunResult::Ending> FaultTrial::ending() const {
    using enum RunResult::Ending;
    const QByteArray& errors = m_process.captured(QProcess::StandardError);
    if (m_options.usesFixture) {
        if (!QFile::exists(recordingPath())) return errorFromOutput(QString::fromUtf8(errors + programOutput()));
        return m_stopReason.value_or(m_process.failure() && !wasSkipped() ? Failed : Succeeded);
    }

    const auto reported = outcome();
    const auto ending = reported ? endingOf(*reported) : std::nullopt;
    if (reported && !ending) return plainError(withoutLocation(reported->verdict.message));
    if (m_stopReason) return *m_stopReason;
    if (!reported || reported->exitCode > process::ExitRefused) return errorFromOutput(QString::fromUtf8(errors));
    return *ending;
}

/// `quorumscope run` speaks only English, so its usual verdicts are put into the UI language here.
QString FaultTrial::describe(const RunOutcome& outcome, const ProgramHistory& history) const {
    if (outcome.verdict.kind == VerdictKind::TwoLeaders || outcome.verdict.kind == VerdictKind::InvariantFailed)
        return toQString(outcome.verdict.message);

    const std::size_t instance = outcome.instances.failedInstance;
    if (instance != 0 && outcome.programExitCode)
        return tr("instance %1 exited with code %2").arg(instance).arg(*outcome.programExitCode);
    if (outcome.hasProgramFailed && outcome.programExitCode)
        return tr("the program exited with code %1").arg(*outcome.programExitCode);
    if (outcome.verdict.kind == VerdictKind::ProgramFailed) return withoutLocation(outcome.verdict.message);
    if (outcome.hasProgramFailed) return tr("the program exited");

    if (!outcome.failedStep) {
        const bool hasWorkloadFailed = outcome.failedProbes.contains(Probe::Workload);
        if (hasWorkloadFailed) return tr("the %1 command failed").arg(optionOf(Probe::Workload));
        if (outcome.verdict.kind == VerdictKind::ServiceVanished) return tr("the program never connected again");
        return withoutLocation(outcome.verdict.message);
    }

    if (const auto probe = probeOf(*outcome.failedStep)) {
        if (probe == Probe::IsLeader)
            return tr("the %1 command did not succeed for any working instance").arg(optionOf(*probe));

        const bool hasExited = outcome.failedProbes.contains(*probe);
        return (hasExited ? tr("the %1 command failed") : tr("the %1 command did not finish")).arg(optionOf(*probe));
    }

    const auto* expected = std::get_if<scenario::ExpectProgram>(&*outcome.failedStep);
    if (expected && expected->condition == scenario::ExpectProgram::Condition::Sessions)
        return tr("the program had %n connected session(s) at the time limit, and %1 without faults", nullptr,
                  static_cast<int>(history.connectedSessionCount))
            .arg(history.connectedSessionCount > expected->count ? expected->maxCount.value_or(expected->count)
                                                                 : expected->count);

    // The step also fails if the znode exists, but its owner is gone.
    const auto* znode = std::get_if<scenario::ExpectZnode>(&*outcome.failedStep);
    const std::size_t count = znode ? scenario::znodesMatching(history.lastTree, znode->path).size() : 0;
    if (!znode || count >= znode->minCount) return withoutLocation(outcome.verdict.message);

    const QString path = toQString(znode->path);
    if (count == 0) return tr("%1 did not exist at the time limit").arg(path);
    return tr("%n znode(s) matched %1 at the time limit, and %2 without faults", nullptr, static_cast<int>(count))
        .arg(path, QString::number(znode->minCount));
}

Result<RunResult> FaultTrial::result() const {
    const auto ended = ending();
    QS_TRY(ended);

    const VirtualTime duration = VirtualTime::ofMs(elapsedMs());
    if (*ended == RunResult::Ending::TooLarge) {
        return RunResult{.ending = *ended,
                         .history = {.events = {}, .printedLines = PrintedLines()},
                         .message = m_exceededLimit,
                         .duration = duration};
    }

    auto opened = backend::openTrace(recordingPath());
    QS_TRY(opened);
    trace::Recording recording = std::move(opened).value();
    auto history = readProgramHistory(recording);
    QS_TRY(history);

    const QByteArray printed = programOutput();
    RunResult out{.ending = *ended,
                  .history = std::move(history).value(),
                  .standardOutput = QString::fromUtf8(printed),
                  .standardError = QString::fromUtf8(m_process.captured(QProcess::StandardError)),
                  .duration = duration,
                  .protectedData = ProtectedData::of(recording),
                  .wasSkipped = wasSkipped()};
    // The output of pytest is its report. A test has assertions instead.
    out.history.printedLines = m_options.usesFixture ? PrintedLines() : printedLinesOf(printed);
    if (m_options.usesFixture)
        out.message = out.wasSkipped ? tr("the test was skipped, or was expected to fail") : tr("the test failed");

    if (const auto reported = outcome()) {
        out.failedStep = reported->failedStep;
        out.stepEndTimes = reported->stepEndTimes;
        out.failedProbes = reported->failedProbes;
        for (auto& [probe, output] : out.failedProbes) {
            QFile hidden(probeOutputFile(recordingPath(), probe));
            if (hidden.open(QIODevice::ReadOnly)) output = QString::fromUtf8(hidden.readAll());
        }
        out.instances = reported->instances;
        out.message = describe(*reported, out.history);
    }
    return out;
}

}  // namespace qs::testing
