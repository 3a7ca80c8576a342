#include "app/gui/tabs/debug/fault_test/fault_test_session.h"

#include <QCoreApplication>
#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QSettings>

#include "app/cluster/daemon/daemon_backend.h"
#include "app/common/strings/language_manager.h"
#include "app/common/strings/plain_error.h"
#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/testing/fault_test/accepted_findings.h"
#include "engine/base/enum_names.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

QString faultTestSetting(const QString& name) {
    return QSettings().value(u"faultTest/"_s + name).toString();
}

void setFaultTestSetting(const QString& name, const QString& value) {
    QSettings().setValue(u"faultTest/"_s + name, value.trimmed());
}

QStringList faultTestArguments() {
    QStringList out{u"fault-test"_s};
    for (const QString& name : {u"instances"_s, u"is-leader"_s, u"step-down"_s, u"invariant"_s, u"znode"_s, u"ready"_s,
                                u"workload"_s, u"observe"_s, u"check"_s, u"ignore"_s, u"ignore-output"_s, u"only"_s,
                                u"faults"_s, u"max-time"_s, u"timeout"_s, u"session-timeout"_s, u"accepted"_s})
        if (const QString value = faultTestSetting(name); !value.isEmpty()) out << u"--"_s + name << value;
    if (!faultTestSetting(u"allow-errors"_s).isEmpty()) out << u"--allow-errors"_s;

    const QString command = faultTestSetting(u"command"_s);
    const QStringList words = command.split(u' ', Qt::SkipEmptyParts);
    const bool needsShell = shellCommand(words) != words.join(u' ') || words.value(0).contains(u'=');
    return out << u"--"_s << (needsShell ? QStringList{u"sh"_s, u"-c"_s, command} : words);
}

QString faultTestCommandLine(const QString& directory, const QStringList& arguments) {
    const QString command = u"quorumscope "_s + shellCommand(arguments);
    return directory.isEmpty() ? command : shellCommand({u"cd"_s, directory}) + u" && "_s + command;
}

testing::FaultOutcome outcomeOf(const QJsonObject& run) {
    return parseEnum<testing::FaultOutcome>(run[u"outcome"].toString().toStdString())
        .value_or(testing::FaultOutcome::NotRun);
}

bool isOpenFailure(const QJsonObject& run) {
    return testing::isFailure(outcomeOf(run)) && !run[u"accepted"].toBool();
}

bool isLeftOut(const QJsonObject& run) {
    const QString option = run[u"excludedBy"].toString();
    return option == u"--only" || option == u"--faults";
}

FaultTestSession::FaultTestSession() {
    connect(&m_process, &QProcess::readyReadStandardOutput, this, &FaultTestSession::readLines);
    connect(&m_process, &QProcess::finished, this, &FaultTestSession::onEnded);
    connect(&m_process, &QProcess::errorOccurred, this, [this](QProcess::ProcessError error) {
        if (error == QProcess::FailedToStart) onEnded();
    });
}

/// The command cleans up even if it is killed.
FaultTestSession::~FaultTestSession() {
    m_process.disconnect();
    m_process.kill();
    m_process.waitForFinished();
}

void FaultTestSession::start() {
    m_example.reset();
    clearResults();
    launch(QDir(faultTestSetting(u"directory"_s)).absolutePath(), faultTestArguments());
}

void FaultTestSession::startExample(ExampleVariant variant) {
    m_example = variant;
    clearResults();
    if (const auto error = prepareExample().failure()) return fail(toQString(error->message()));
    launch(exampleDirectory(), exampleArguments(variant));
}

Result<void> FaultTestSession::prepareExample() {
    if (!QFileInfo::exists(exampleDirectory()))
        m_exampleDirectory.emplace(QDir::temp().filePath(u"quorumscope-example-XXXXXX"_s));
    if (!m_exampleDirectory->isValid())
        return plainError(
            tr("cannot create a directory in %1: %2").arg(QDir::tempPath(), m_exampleDirectory->errorString()));

    return saveExample(exampleDirectory());
}

void FaultTestSession::clearResults() {
    m_runs.clear();
    m_progress = m_report = {};
    m_selectedRun = -1;
    emit planChanged();
}

void FaultTestSession::launch(const QString& directory, const QStringList& arguments) {
    m_process.setWorkingDirectory(directory);
    if (!QDir(directory).exists()) return fail(tr("the working directory %1 does not exist").arg(directory));

    const QStringList own{arguments.first(), u"--json"_s, u"--owner"_s,
                          QString::number(QCoreApplication::applicationPid())};
    m_process.start(cluster::quorumscopeProgramPath(), own + languageArguments() + arguments.mid(1));
    emit changed();
}

void FaultTestSession::fail(const QString& error) {
    m_report.insert(u"error", error);
    emit changed();
}

void FaultTestSession::readLines() {
    while (m_process.canReadLine())
        apply(QJsonDocument::fromJson(m_process.readLine()).object());
}

void FaultTestSession::apply(const QJsonObject& object) {
    const QString type = object[u"type"].toString();
    const int index = object[u"index"].toInt();
    if (type == u"progress") m_progress = object;
    if (type == u"report") onReport(object);
    if (type == u"run" && index < m_runs.size()) m_runs[index] = object;
    if (m_selectedRun < 0 && testing::isFailure(outcomeOf(object))) m_selectedRun = index;

    if (type == u"plan") {
        for (const auto& run : object[u"runs"].toArray())
            m_runs << run.toObject();
        emit planChanged();
    }
    emit changed();
}

/// The run that was selected when it failed may have been cleared or accepted since.
void FaultTestSession::onReport(const QJsonObject& report) {
    m_report = report;
    if (isOpenFailure(m_runs.value(m_selectedRun))) return;

    const QJsonValue firstRun = report[u"findings"][0][u"runs"][0];
    if (firstRun.isObject()) m_selectedRun = firstRun[u"index"].toInt();

    // The last run of the corrected example is the one that fails with the bug.
    if (m_selectedRun >= 0 || !m_example) return;
    for (const QJsonObject& run : std::as_const(m_runs))
        if (outcomeOf(run) == testing::FaultOutcome::Passed) m_selectedRun = run[u"index"].toInt();
}

void FaultTestSession::onEnded() {
    if (m_report.isEmpty()) {
        const QString error = QString::fromUtf8(m_process.readAllStandardError()).remove(u"quorumscope: "_s).trimmed();
        m_report.insert(u"error", error.isEmpty() ? m_process.errorString() : error);
    }
    emit changed();
}

void FaultTestSession::selectRun(qsizetype run) {
    if (std::exchange(m_selectedRun, run) != run) emit changed();
}

QString FaultTestSession::absolutePath(const QString& file) const {
    return QDir(m_process.workingDirectory()).absoluteFilePath(file);
}

QStringList FaultTestSession::acceptanceLinesOf(qsizetype run) const {
    const QString own = runs()[run][u"acceptLine"].toString();
    for (const QJsonValue finding : m_report[u"findings"].toArray()) {
        QStringList lines;
        for (const QJsonValue member : finding[u"runs"].toArray())
            lines << member[u"acceptLine"].toString();
        if (lines.contains(own)) return lines;
    }
    return {own};
}

Result<QString> FaultTestSession::accept(qsizetype run) {
    if (faultTestSetting(u"accepted"_s).isEmpty()) setFaultTestSetting(u"accepted"_s, u"accepted-findings.txt"_s);

    const QString file = absolutePath(faultTestSetting(u"accepted"_s));
    const QStringList lines = acceptanceLinesOf(run);
    QS_TRY(testing::addAcceptedFindings(file, lines, {}));

    for (QJsonObject& each : m_runs)
        if (lines.contains(each.value(u"acceptLine").toString())) each.insert(u"accepted", true);
    emit changed();
    return file;
}

}  // namespace qs::tabs

#include "moc_fault_test_session.cpp"
