#include "app/testing/campaign/fault_trial.h"

#include <QCoreApplication>
#include <QDirIterator>
#include <QJsonDocument>
#include <QRegularExpression>

#include "app/common/plain_error.h"
#include "app/common/save_file.h"
#include "app/process/diagnostic.h"
#include "app/recording/recording_files.h"
#include "app/testing/run/headless.h"
#include "engine/base/format.h"
#include "engine/trace/command/tokens.h"

namespace qs::testing {

using namespace Qt::StringLiterals;

namespace {

/// Removes the line of the temporary scenario, which the user never sees.
QString withoutLocation(const std::string& message) {
    static const QRegularExpression location(uR"(^.*/run\.scenario:\d+: )"_s);
    return QString::fromStdString(message).remove(location);
}

/// Returns the last diagnostic of a run that has ended without a verdict.
Error errorFromOutput(const QString& output) {
    const QString reason = output.section(u"quorumscope: "_s, -1).trimmed();
    return plainError(reason.isEmpty() ? u"a run ended without a result"_s : reason);
}

bool hasZnode(const tree::Tree& tree, const std::string& pattern) {
    bool isFound = false;
    tree.forEach(
        [&](std::string_view path, const tree::Znode&) { isFound = isFound || matchesPathGlob(path, pattern); });
    return isFound;
}

}  // namespace

QStringList trialCommand(const FaultTestOptions& options, const QString& scenario, const QString& trace) {
    QStringList out;
    const auto add = [&out](const QString& option, const QString& value) {
        if (!value.isEmpty()) out << option + u'=' + value;
    };
    if (options.usesFixture) {
        add(u"--zookeeper-scenario"_s, scenario);
        add(u"--zookeeper-trace"_s, trace);
        return options.program + out;
    }

    const bool isForUser = trace.isEmpty();
    out << (isForUser ? u"quorumscope"_s : QCoreApplication::applicationFilePath()) << u"run"_s << scenario;
    if (!isForUser) out << u"--json"_s;
    if (options.isService()) out << u"--terminate"_s;
    add(u"--trace"_s, trace);
    add(u"--ready"_s, options.readyCommand);
    add(u"--check"_s, options.checkCommand);
    add(u"--apache"_s, options.apacheHome);
    for (const QString& setting : options.settings)
        add(u"--set"_s, setting);
    return out << u"--"_s << options.program;
}

/// A session lasts at most 20 ticks. The other limits are long, so that a busy machine causes no faults of its own.
std::string trialScenario(const FaultTestOptions& options, const std::string& title, const std::string& steps) {
    return fmt::format("scenario {}\nensemble zab replicas=3 tick={}ms initLimit=100 syncLimit=50\n{}",
                       command::quote(title), options.sessionTimeout.ms() / 20, steps);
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
                            .output = process::ProgramProcess::Output::Captured});
}

bool FaultTrial::poll() {
    constexpr int SizeCheckIntervalMs = 200;
    constexpr int ExitTimeoutMs = 5000;
    if (!m_stopReason && m_process.isRunning() && m_nextSizeCheck.hasExpired()) {
        m_nextSizeCheck.setRemainingTime(SizeCheckIntervalMs);
        if (m_deadline.hasExpired()) m_stopReason = RunResult::Ending::TimedOut;
        if (isTooLarge()) m_stopReason = RunResult::Ending::TooLarge;
        if (m_stopReason) m_process.requestExit();
    }

    const bool isEnding = m_stopReason || !m_process.isRunning();
    if (isEnding && m_killTime.isForever()) m_killTime.setRemainingTime(ExitTimeoutMs);
    if (m_killTime.hasExpired()) m_process.kill();
    return !m_process.hasProcesses();
}

bool FaultTrial::isTooLarge() const {
    constexpr qint64 MaxRecordingBytes = qint64{8} << 20U;
    constexpr qint64 MaxTotalBytes = qint64{256} << 20U;
    qint64 total = 0;
    for (QDirIterator files(m_directory.path(), QDir::Files, QDirIterator::Subdirectories); files.hasNext();)
        total += files.nextFileInfo().size();
    return total > MaxTotalBytes || QFileInfo(recordingPath()).size() > MaxRecordingBytes;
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

QString FaultTrial::output() const {
    QByteArray out = m_process.captured(QProcess::StandardError);
    if (m_options.usesFixture) out += m_process.captured(QProcess::StandardOutput);
    return QString::fromUtf8(out);
}

Result<RunResult::Ending> FaultTrial::ending() const {
    using enum RunResult::Ending;
    if (m_options.usesFixture) {
        if (!QFile::exists(recordingPath())) return errorFromOutput(output());
        return m_stopReason.value_or(m_process.failure() ? Failed : Succeeded);
    }

    const auto reported = outcome();
    const auto ending = reported ? endingOf(*reported) : std::nullopt;
    if (reported && !ending) return plainError(withoutLocation(reported->verdict.message));
    if (m_stopReason) return *m_stopReason;
    if (!reported || reported->exitCode > process::ExitRefused) return errorFromOutput(output());
    return *ending;
}

/// `quorumscope run` speaks only English, so its usual verdicts are put into the UI language here.
QString FaultTrial::describe(const RunOutcome& outcome, const ProgramHistory& history) const {
    if (outcome.verdict.kind == VerdictKind::ProgramFailed && outcome.programExitCode)
        return tr("the program exited with code %1").arg(*outcome.programExitCode);

    if (outcome.verdict.kind == VerdictKind::StepFailed && outcome.failedStep) {
        using enum scenario::ExpectProgram::Condition;
        const auto* probe = std::get_if<scenario::ExpectProgram>(&*outcome.failedStep);
        if (probe && probe->condition == Ready) return tr("the %1 command failed").arg(u"--ready");
        if (probe && probe->condition == Check) return tr("the %1 command failed").arg(u"--check");

        // The step also fails if the znode exists, but its owner is gone.
        const auto* znode = std::get_if<scenario::ExpectZnode>(&*outcome.failedStep);
        if (znode && !outcome.hasProgramFailed && !hasZnode(history.lastTree, znode->path))
            return tr("%1 did not exist at the time limit").arg(QString::fromStdString(znode->path));
    }
    return withoutLocation(outcome.verdict.message);
}

Result<RunResult> FaultTrial::result() const {
    const auto ended = ending();
    QS_TRY(ended);
    auto opened = recording::openTrace(recordingPath());
    QS_TRY(opened);
    trace::Recording recording = std::move(opened).value();
    auto history = readProgramHistory(recording);
    QS_TRY(history);

    RunResult out{.ending = *ended,
                  .history = std::move(history).value(),
                  .output = output(),
                  .duration = VirtualTime::ofMs(elapsedMs())};
    if (m_options.usesFixture) out.message = tr("the test failed");
    if (const auto reported = outcome()) out.message = describe(*reported, out.history);
    return out;
}

}  // namespace qs::testing
