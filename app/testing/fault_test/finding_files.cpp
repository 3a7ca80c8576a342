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
                                const std::string& steps) {
    constexpr qint64 MaxSavedBytes = qint64{512} << 20U;
    const command::Inject& inject = run.plan.inject;
    const QString name = baseNameOf(run.plan);

    const QString scenario = pathOf(name + u".scenario"_s);
    QS_TRY(saveFile(scenario, trialScenario(m_options, scenarioTitleOf(inject), steps), io::FileAccess::OwnerOnly));
    run.scenarioFile = scenario;
    run.reproduction = shellCommand(trialCommand(m_options, scenario));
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

    QString output = result.output();
    for (const auto& [probe, text] : result.failedProbes)
        output += u"\n%1:\n%2\n"_s.arg(optionOf(probe), text);
    m_savedBytes += QFileInfo(*copy).size() + output.size();

    const QString log = pathOf(name + u".log"_s);
    QS_TRY(saveFile(log, output.toUtf8(), io::FileAccess::OwnerOnly));
    run.outputFile = log;
    return {};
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
    for (const QString& file : {run.scenarioFile, run.recordingFile, run.outputFile})
        if (!file.isEmpty()) QFile::remove(file);
    if (m_options.outputDirectory.isEmpty()) QDir().rmdir(m_directory);  // This fails unless it is empty.
}

}  // namespace qs::testing
