#include "app/testing/fault_test/finding_files.h"

#include <QDateTime>
#include <QDir>
#include <QRegularExpression>

#include "app/backend/recording_files/recording_files.h"
#include "app/backend/recording_files/trace_file.h"
#include "app/common/net/peer_program.h"
#include "app/common/save_file.h"
#include "app/common/strings/formatting.h"
#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/testing/fault_test/fault_trial.h"
#include "app/testing/fault_test/shareable_run.h"
#include "engine/base/format.h"

namespace qs::testing {

using namespace Qt::StringLiterals;

namespace {

/// Deletes the default directories beyond the newest ones, unless their fault test is still running.
void deleteOldDirectories(const QDir& parent) {
    constexpr qsizetype MaxDirectories = 20;
    static const QRegularExpression ownName(uR"(^fault-test-\d{8}-\d{6}-\d+$)"_s);
    const QStringList newestFirst = parent.entryList(QDir::Dirs | QDir::NoSymLinks, QDir::Time).filter(ownName);
    for (const QString& old : newestFirst.mid(MaxDirectories)) {
        const qint64 pid = old.section(u'-', -1).toLongLong();
        if (net::processKeyOf(pid) == 0) QDir(parent.filePath(old)).removeRecursively();
    }
}

/// Returns a name such as "3-setData-response-lost".
QString baseNameOf(const PlannedRun& plan) {
    const RequestPattern& request = plan.inject.request;
    const std::string operation = request.operation.empty() ? std::string(momentOf(plan.inject)) : request.operation;
    return toQString(fmt::format("{}-{}-{}", plan.point + 1, operation, toString(plan.inject.fault)));
}

std::string scenarioTitleOf(const command::Inject& inject) {
    const RequestPattern& request = inject.request;
    std::string moment = "at " + request.operation + ' ' + request.path;
    if (request.operation.empty()) moment = "in " + inject.client;
    return fmt::format("The program survives the fault {} {}", toString(inject.fault), moment);
}

QString scriptFileOf(const QString& scenario) {
    return scenario + u".sh"_s;
}

/// Returns a script that runs the command with the scenario, and any other options, in its own arguments.
QString scriptFor(const QStringList& command, const QString& scenario) {
    QStringList words;
    for (const QString& word : command) {
        const bool namesScenario = word == scenario || word.endsWith(u'=' + scenario);
        words << (namesScenario ? word.chopped(scenario.size()) + u"\"$@\""_s : shellCommand({word}));
    }
    return u"exec "_s + words.join(u' ') + u'\n';
}

}  // namespace

FindingFiles::FindingFiles(const FaultTestOptions& options) : m_options(options), m_directory(options.outputDirectory) {
    const QString time = QDateTime::currentDateTime().toString(u"yyyyMMdd-HHmmss");
    if (m_directory.isEmpty())
        m_directory = u"quorumscope-failures/fault-test-%1-%2"_s.arg(time).arg(QCoreApplication::applicationPid());
}

QString FindingFiles::pathOf(const QString& name) const {
    const bool isNew = !QFileInfo::exists(m_directory) && QDir().mkpath(m_directory);
    if (isNew && m_options.outputDirectory.isEmpty()) deleteOldDirectories(QFileInfo(m_directory).dir());
    return QDir(m_directory).filePath(name);
}

Result<void> FindingFiles::keep(FaultRun& run, const RunResult& result, const QString& recording,
                                const std::string& steps, const ProtectedData& secrets) {
    constexpr qint64 MaxSavedBytes = qint64{512} << 20U;
    const command::Inject& inject = run.plan.inject;
    const QString name = baseNameOf(run.plan);

    const QString scenario = pathOf(name + u".scenario"_s);
    QS_TRY(saveFile(scenario, trialScenario(m_options, scenarioTitleOf(inject), steps), io::FileAccess::OwnerOnly));
    run.scenarioFile = scenario;

    QStringList reproduction = trialCommand(m_options, scenario);
    const bool hasPrivateProbes = !secrets.isEmpty() && !m_options.probes.empty();
    if (hasPrivateProbes || !hasShareableArguments(m_options, secrets)) {
        const QString script = scriptFileOf(scenario);
        QS_TRY(saveFile(script, scriptFor(reproduction, scenario).toUtf8(), io::FileAccess::OwnerOnly));
        reproduction = {u"sh"_s, script, scenario};
    }
    run.reproduction = shellCommand(reproduction);
    if (m_savedBytes > MaxSavedBytes) return {};

    const ProgramHistory& history = result.history;
    const QString message = asSentence(run.explanation.title) + u' ' + run.explanation.description;
    trace::Verdict verdict{.time = history.endTime, .message = message.toStdString()};
    if (history.fault) {
        verdict.time = history.events[*history.fault].time;
        verdict.faults = {{verdict.time, command::format(inject)}};
    }

    const auto copy = keepRecording(recording, name, verdict);
    QS_TRY(copy);
    run.recordingFile = *copy;

    m_savedBytes += QFileInfo(*copy).size();

    const auto log = keepOutput(result, name);
    QS_TRY(log);
    run.outputFile = *log;
    return {};
}

Result<QString> FindingFiles::keepOutput(const RunResult& result, const QString& name) {
    QString output = result.output();
    for (const auto& [probe, text] : result.failedProbes)
        output += u"\n%1:\n%2\n"_s.arg(optionOf(probe), text);
    m_savedBytes += output.size();

    const QString log = pathOf(name + u".log"_s);
    QS_TRY(saveFile(log, output.toUtf8(), io::FileAccess::OwnerOnly));
    return log;
}

Result<QString> FindingFiles::keepRecording(const QString& recording, const QString& name,
                                            const std::optional<trace::Verdict>& verdict) {
    auto opened = backend::openTrace(recording);
    QS_TRY(opened);
    trace::Recording copy = std::move(opened).value();
    if (verdict) copy.setVerdict(*verdict);
    return backend::saveFailedRun(copy, pathOf(name + u".qsrec"_s), {});
}

void FindingFiles::discard(const FaultRun& run) const {
    if (!run.scenarioFile.isEmpty()) QFile::remove(scriptFileOf(run.scenarioFile));
    for (const QString& file : {run.scenarioFile, run.recordingFile, run.outputFile})
        if (!file.isEmpty()) QFile::remove(file);
    if (m_options.outputDirectory.isEmpty()) QDir().rmdir(m_directory);  // This fails unless it is empty.
}

}  // namespace qs::testing
