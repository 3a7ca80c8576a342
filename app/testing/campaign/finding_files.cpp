#include "app/testing/campaign/finding_files.h"

#include <QDateTime>
#include <QDir>
#include <QRegularExpression>

#include "app/common/plain_text.h"
#include "app/common/save_file.h"
#include "app/model/store/text.h"
#include "app/net/peer_program.h"
#include "app/recording/recording_files.h"
#include "app/recording/trace_file.h"
#include "app/testing/campaign/fault_trial.h"
#include "engine/base/format.h"

namespace qs::app {

using namespace Qt::StringLiterals;

FindingFiles::FindingFiles(const FaultTestOptions& options) : m_options(options), m_directory(options.outputDirectory) {
    const QString time = QDateTime::currentDateTime().toString(u"yyyyMMdd-HHmmss");
    if (m_directory.isEmpty())
        m_directory = u"quorumscope-failures/fault-test-%1-%2"_s.arg(time).arg(QCoreApplication::applicationPid());
}

QString FindingFiles::pathOf(const QString& name) const {
    constexpr qsizetype MaxDirectories = 20;
    static const QRegularExpression own(uR"(^fault-test-\d{8}-\d{6}-\d+$)"_s);
    if (!QFileInfo::exists(m_directory) && QDir().mkpath(m_directory) && m_options.outputDirectory.isEmpty()) {
        const QDir parent = QFileInfo(m_directory).dir();
        for (const QString& old :
             parent.entryList(QDir::Dirs | QDir::NoSymLinks, QDir::Time).filter(own).mid(MaxDirectories))
            if (processKeyOf(old.section(u'-', -1).toLongLong()) == 0) QDir(parent.filePath(old)).removeRecursively();
    }
    return QDir(m_directory).filePath(name);
}

Result<void> FindingFiles::keep(FaultRun& run, const RunResult& result, const QString& recording, VirtualTime limit) {
    constexpr qint64 MaxSavedBytes = qint64{512} << 20U;
    const command::Inject& inject = run.plan.inject;
    const std::string operation = inject.request.operation.empty() ? "ready" : inject.request.operation;
    const QString name =
        QString::fromStdString(fmt::format("{}-{}-{}", run.plan.point + 1, operation, toString(inject.fault)));
    const std::string moment =
        inject.request.operation.empty() ? "while it is idle" : "at " + operation + ' ' + inject.request.path;
    const std::string title = fmt::format("The program survives {} {}", toString(inject.fault), moment);
    const QString scenario = pathOf(name + u".scenario"_s);
    QS_TRY(saveFile(
        scenario, trialScenario(m_options, title, scenarioSteps(&inject, limit, m_options, run.judgment.differences))));
    run.scenarioFile = scenario;
    run.reproduction = shellCommand(trialCommand(m_options, scenario));
    if (m_savedBytes > MaxSavedBytes) return {};
    const VirtualTime time = result.history.events[*result.history.fault].time;
    const QString message = asSentence(run.judgment.title) + u' ' + run.judgment.description;
    const auto copy =
        keepRecording(recording, name, trace::Verdict{time, message.toStdString(), {{time, command::format(inject)}}});
    QS_TRY(copy);
    run.recordingFile = *copy;
    m_savedBytes += QFileInfo(*copy).size() + result.output.size();
    QS_TRY(saveFile(pathOf(name + u".log"_s), result.output.toUtf8()));
    run.outputFile = pathOf(name + u".log"_s);
    return {};
}

Result<QString> FindingFiles::keepRecording(const QString& recording, const QString& name,
                                            const std::optional<trace::Verdict>& verdict) {
    auto opened = openTrace(recording);
    QS_TRY(opened);
    trace::Recording copy = std::move(opened).value();
    if (verdict) copy.setVerdict(*verdict);
    return saveFailedRun(copy, pathOf(name + u".qsrec"_s), {});
}

void FindingFiles::discard(const FaultRun& run) {
    for (const QString& file : {run.scenarioFile, run.recordingFile, run.outputFile})
        if (!file.isEmpty()) QFile::remove(file);
}

}  // namespace qs::app
