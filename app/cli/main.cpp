// The entry point of quorumscope. It links no GUI library, so that it starts quickly and runs in a bare container. For
// a command that draws, it replaces itself with quorumscope-gui.
#include <unistd.h>

#include <QCoreApplication>
#include <QFile>
#include <QStandardPaths>
#include <cerrno>

#include "app/cli/entry_point.h"
#include "app/process/diagnostic.h"

namespace {

using namespace qs::app;

/// Returns only on failure. The Python package has no GUI, so it uses that of any installation on the PATH.
int startGui(int argc, char** argv, const CommandLineOptions&) {
    const QCoreApplication application(argc, argv);
    const QString name = QStringLiteral("quorumscope-gui");
    QString path = QStandardPaths::findExecutable(name, {QCoreApplication::applicationDirPath()});
    if (path.isEmpty()) path = QStandardPaths::findExecutable(name);
    if (path.isEmpty())
        return failWith(
            "this command needs the desktop application, but quorumscope-gui is not on the PATH; install the bundle or "
            "the Debian package");
    QByteArray program = QFile::encodeName(path);
    argv[0] = program.data();  // Recent versions of Qt find their plugins relative to this path.
    ::execv(argv[0], argv);
    const QString reason = qt_error_string(errno);
    return failWith(QStringLiteral("cannot start %1: %2").arg(path, reason).toStdString());
}

}  // namespace

// NOLINTNEXTLINE(bugprone-exception-escape): An exception is a bug, which should produce a core dump.
int main(int argc, char** argv) {
    return runCommandLine(argc, argv, startGui);
}
