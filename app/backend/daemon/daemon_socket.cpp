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

constexpr mode_t OwnersAlone = 0700;

/// True: the folder exists, and only this user has access to it.
bool isOurs(const QString& folder) {
    struct stat is {};
    return ::lstat(QFile::encodeName(folder).constData(), &is) == 0 && S_ISDIR(is.st_mode) && is.st_uid == ::getuid() &&
           (is.st_mode & 077U) == 0;
}

/// The folders in which the socket may lie, the preferred one first. Creates the one in /tmp if it is missing.
QStringList socketDirectories() {
    QStringList out;
    const QString given = qEnvironmentVariable("XDG_RUNTIME_DIR");
    if (!given.isEmpty() && isOurs(given)) out << given;
    const QString own = u"/tmp/quorumscope-%1"_s.arg(::getuid());
    ::mkdir(QFile::encodeName(own).constData(), OwnersAlone);
    if (isOurs(own)) out << own;
    return out;
}

QString nameOf(const QString& folder) {
    const QFileInfo info(folder);
    const QString whole = info.exists() ? info.canonicalFilePath() : QDir(folder).absolutePath();
    const QByteArray name = QCryptographicHash::hash(QFile::encodeName(whole), QCryptographicHash::Sha256).toHex();
    return u"/quorumscope-%1.socket"_s.arg(QString::fromLatin1(name.left(16)));
}

}  // namespace

QString daemonSocketPath(const QString& folder) {
    const QStringList in = socketDirectories();
    return in.isEmpty() ? QString() : in.first() + nameOf(folder);
}

QString findDaemonSocket(const QString& folder) {
    const QString name = nameOf(folder);
    for (const QString& candidate : socketDirectories())
        if (QFileInfo::exists(candidate + name)) return candidate + name;
    return {};
}

bool isDaemonRunning(const QString& folder) {
    constexpr int ConnectMs = 1'000;  // a local socket connects at once or never
    const QString path = findDaemonSocket(folder);
    if (path.isEmpty()) return false;
    QLocalSocket socket;
    socket.connectToServer(path);
    return socket.waitForConnected(ConnectMs);
}

}  // namespace qs::app
