#include "app/backend/daemon/daemon_socket.h"

#include <sys/stat.h>
#include <unistd.h>

#include <QCryptographicHash>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QLocalSocket>
#include <QStringList>

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

constexpr mode_t OwnerOnlyMode = 0700;

/// Returns true if the directory exists and only the current user can access it.
bool isPrivateDirectory(const QString& directory) {
    struct stat status {};
    return ::lstat(QFile::encodeName(directory).constData(), &status) == 0 && S_ISDIR(status.st_mode) &&
           status.st_uid == ::getuid() && (status.st_mode & 077U) == 0;
}

/// Returns the candidate directories for the socket in order of preference. Creates the per-user directory in /tmp if
/// it is missing.
QStringList socketDirectories() {
    QStringList out;
    const QString runtimeDir = qEnvironmentVariable("XDG_RUNTIME_DIR");
    if (!runtimeDir.isEmpty() && isPrivateDirectory(runtimeDir)) out << runtimeDir;
    const QString fallback = u"/tmp/quorumscope-%1"_s.arg(::getuid());
    ::mkdir(QFile::encodeName(fallback).constData(), OwnerOnlyMode);
    if (isPrivateDirectory(fallback)) out << fallback;
    return out;
}

QString socketFileName(const QString& directory) {
    const QFileInfo info(directory);
    const QString absolute = info.exists() ? info.canonicalFilePath() : QDir(directory).absolutePath();
    const QByteArray name = QCryptographicHash::hash(QFile::encodeName(absolute), QCryptographicHash::Sha256).toHex();
    return u"/quorumscope-%1.socket"_s.arg(QString::fromLatin1(name.left(16)));
}

}  // namespace

QString daemonSocketPath(const QString& directory) {
    const QStringList in = socketDirectories();
    return in.isEmpty() ? QString() : in.first() + socketFileName(directory);
}

QString findDaemonSocket(const QString& directory) {
    const QString name = socketFileName(directory);
    for (const QString& candidate : socketDirectories())
        if (QFileInfo::exists(candidate + name)) return candidate + name;
    return {};
}

bool isDaemonRunning(const QString& directory) {
    constexpr int ConnectTimeoutMs = 1'000;  // A local socket connects immediately or not at all.
    const QString path = findDaemonSocket(directory);
    if (path.isEmpty()) return false;
    QLocalSocket socket;
    socket.connectToServer(path);
    return socket.waitForConnected(ConnectTimeoutMs);
}

}  // namespace qs::app
