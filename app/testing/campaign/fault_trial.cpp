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

namespace qs::app {

using namespace Qt::StringLiterals;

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
    out << (trace.isEmpty() ? u"quorumscope"_s : QCoreApplication::applicationFilePath()) << u"run"_s << scenario;
    if (!trace.isEmpty()) out << u"--json"_s;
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
    return m_process.start({trialCommand(m_options, scenario, recordingPath()),
                            {{TemporaryRootEnvVar, m_directory.path()}},
                            false,
                            ProgramProcess::Output::Captured});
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
    if ((m_stopReason || !m_process.isRunning()) && m_killTime.isForever()) m_killTime.setRemainingTime(ExitTimeoutMs);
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

QJsonObject FaultTrial::verdict() const {
    return QJsonDocument::fromJson(m_process.captured(QProcess::StandardOutput).trimmed().split('\n').last()).object();
}

bool FaultTrial::hasViolation() const {
    return verdict().value(u"exitCode") == ExitViolation;
}

RunResult::Ending FaultTrial::ending() const {
    using enum RunResult::Ending;
    if (m_stopReason) return *m_stopReason;
    if (!m_process.failure()) return Succeeded;
    const QString step = verdict().value(u"failedStep").toString();
    if (m_options.usesFixture || verdict().value(u"programFailed").toBool()) return Failed;
    if (step.isEmpty()) return Succeeded;  // Only the audit has failed, and the history shows what was tested.
    return step.startsWith(u"expect exit") ? TimedOut : CheckFailed;
}

/// `quorumscope run` speaks only English, so its usual verdicts are put into the UI language here.
QString FaultTrial::message() const {
    if (m_options.usesFixture) return tr("the test failed");
    QString text = verdict().value(u"message").toString().remove(QRegularExpression(uR"(^.*/run\.scenario:\d+: )"_s));
    for (const auto& [pattern, format] :
         {std::pair(uR"(^the program .* exited with code (\d+)$)"_s, tr("the program exited with code %1")),
          {uR"(^(/.*) does not exist on the leader after \w+$)"_s, tr("%1 did not exist at the time limit")},
          {uR"(^the (--\w+) command )"_s, tr("the %1 command failed")}})
        if (const auto match = QRegularExpression(pattern).match(text); match.hasMatch())
            return format.arg(match.captured(1));
    return text;
}

Result<RunResult> FaultTrial::result() const {
    const bool usesFixture = m_options.usesFixture;
    const QString output =
        QString::fromUtf8(m_process.captured(QProcess::StandardError) +
                          (usesFixture ? m_process.captured(QProcess::StandardOutput) : QByteArray()));
    if (hasViolation() || verdict().value(u"failedStep").toString().startsWith(u"expect leader"))
        return plainError(message());
    const bool hasRun = usesFixture ? QFile::exists(recordingPath())
                                    : m_stopReason || verdict().value(u"exitCode").toInt(ExitBadInput) <= ExitRefused;
    if (!hasRun) {
        const QString reason = output.section(u"quorumscope: "_s, -1).trimmed();
        return plainError(reason.isEmpty() ? u"a run ended without a result"_s : reason);
    }
    auto opened = openTrace(recordingPath());
    QS_TRY(opened);
    trace::Recording recording = std::move(opened).value();
    auto history = readProgramHistory(recording);
    QS_TRY(history);
    return RunResult{ending(), std::move(history).value(), message(), output, VirtualTime::ofMs(elapsedMs())};
}

}  // namespace qs::app
