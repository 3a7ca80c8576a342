#include "app/gui/tabs/clusters/cluster_process.h"

#include <QCoreApplication>
#include <QProcess>
#include <QSettings>

#include "app/cluster/daemon/daemon_backend.h"
#include "app/cluster/directory/private_settings.h"
#include "app/common/process/command_error.h"
#include "app/common/strings/language_manager.h"
#include "app/common/strings/plain_text.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

namespace {

/// Replaces private settings with "-", and returns them as the command's input. Other users can read a command line.
QByteArray takeSecrets(QStringList& arguments) {
    QByteArray out;
    for (QString& argument : arguments)
        if (cluster::isPrivateSetting(argument)) out += std::exchange(argument, u"-"_s).toUtf8() + '\n';
    return out;
}

/// Returns the top-level command to which the subcommand in `arguments` belongs.
QString parentCommandOf(const QStringList& arguments) {
    if (arguments.first() == u"record") return u"history"_s;
    return u"cluster"_s;
}

}  // namespace

void runClusterProcess(const QStringList& arguments, QObject* context,
                       const std::function<void(bool ok, const QString& message)>& done) {
    auto* process = new QProcess(qApp);

    QObject::connect(process, &QProcess::finished, context, [process, done](int code, QProcess::ExitStatus status) {
        if (status == QProcess::NormalExit && code == 0)
            return done(true, QString::fromUtf8(process->readAllStandardOutput()).trimmed());

        const QString error = process::readStructuredError(*process);
        done(false, error.isEmpty() ? process->errorString() : error);
    });
    QObject::connect(process, &QProcess::errorOccurred, context, [process, done](QProcess::ProcessError error) {
        if (error != QProcess::FailedToStart) return;
        process->deleteLater();
        done(false, process->program() + u": "_s + process->errorString());
    });

    QObject::connect(process, &QProcess::finished, process, &QObject::deleteLater);
    // SIGTERM lets a rolling restart finish its current server.
    QObject::connect(qApp, &QCoreApplication::aboutToQuit, process, [process] {
        process->terminate();
        process->waitForFinished();
    });

    QStringList words =
        QStringList{parentCommandOf(arguments), arguments.first()} + languageArguments() + arguments.mid(1);
    const QByteArray secrets = takeSecrets(words);

    process::requestStructuredError(*process);
    process->start(cluster::quorumscopeProgramPath(), words);
    if (!secrets.isEmpty()) process->write(secrets);
    process->closeWriteChannel();
}

QString clusterCommandLine(const QStringList& arguments) {
    QStringList words = arguments;
    takeSecrets(words);
    if (const qsizetype owner = words.indexOf(u"--owner"); owner >= 0) words.remove(owner, 2);
    return u"quorumscope %1 %2"_s.arg(parentCommandOf(words), shellCommand(words));
}

bool keepsClustersRunning() {
    return QSettings().value(u"local/keepRunning"_s).toBool();
}

void setKeepsClustersRunning(bool on) {
    QSettings().setValue(u"local/keepRunning"_s, on);
}

QStringList clusterStartArguments(const QString& name) {
    QStringList out{u"start"_s, name};
    if (!keepsClustersRunning()) out << u"--owner"_s << QString::number(QCoreApplication::applicationPid());
    return out;
}

}  // namespace qs::tabs
