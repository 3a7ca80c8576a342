// The entry point of quorumscope. It links no GUI library, so that it starts quickly and runs in a bare container. For
// a command that draws, it replaces itself with quorumscope-gui.
#include <unistd.h>

#include <QFile>
#include <QFileInfo>
#include <cerrno>

#include "app/cli/entry_point.h"
#include "app/common/process/diagnostic.h"
#include "app/common/save_file.h"
#include "engine/base/platform/installation.h"

namespace {

using namespace qs;
using namespace qs::cli;
using namespace qs::process;

/// Returns the GUI of this installation, or an empty string if there is none. The Python package has no GUI, so it uses
/// that of any installation whose quorumscope is on the PATH.
QString findGui() {
    std::vector<std::filesystem::path> programs{qs::platform::executablePath()};
    for (const QString& directory : qEnvironmentVariable("PATH").split(u':', Qt::SkipEmptyParts)) {
        const QString program = QFileInfo(directory + QStringLiteral("/quorumscope")).canonicalFilePath();
        if (!program.isEmpty()) programs.push_back(nativePath(program));
    }

    for (const std::filesystem::path& program : programs) {
        const QString gui = QFile::decodeName(qs::platform::siblingProgram("quorumscope-gui", program).c_str());
        if (QFileInfo(gui).isExecutable()) return gui;
    }
    return {};
}

/// Returns only on failure.
int startGui(int, char** argv, const Invocation&) {
    const QString path = findGui();
    if (path.isEmpty())
        return process::failWith(
            "this command needs the desktop application, but no installation on the PATH has it; install the bundle or "
            "the Debian package");

    QByteArray program = QFile::encodeName(path);
    argv[0] = program.data();  // Recent versions of Qt find their plugins relative to this path.
    ::execv(argv[0], argv);
    const QString reason = qt_error_string(errno);
    return process::failWith(QStringLiteral("cannot start %1: %2").arg(path, reason).toStdString());
}

}  // namespace

// NOLINTNEXTLINE(bugprone-exception-escape): An exception is a bug, which should produce a core dump.
int main(int argc, char** argv) {
    return runCommandLine(argc, argv, startGui);
}
