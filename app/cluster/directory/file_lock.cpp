#include "app/cluster/directory/file_lock.h"

#include <fcntl.h>
#include <sys/stat.h>

#include <cerrno>

#include "app/backend/local/server_set.h"
#include "app/common/strings/plain_error.h"

namespace qs::cluster {

namespace {

struct flock exclusiveLock() {
    struct flock out {};
    out.l_type = F_WRLCK;
    out.l_whence = SEEK_SET;
    return out;
}

}  // namespace

Result<std::unique_ptr<FileLock>> FileLock::acquire(const QString& path, IfHeld ifHeld) {
    auto out = std::make_unique<FileLock>();
    const int fd = ::open(QFile::encodeName(path).constData(), O_CREAT | O_RDWR | O_CLOEXEC | O_NOFOLLOW, 0600);
    if (fd < 0 || !out->m_file.open(fd, QIODevice::ReadWrite | QIODevice::Unbuffered, QFile::AutoCloseHandle))
        return fileError(path, qt_error_string(errno));

    struct flock lock = exclusiveLock();
    if (::fcntl(fd, ifHeld == IfHeld::Wait ? F_SETLKW : F_SETLK, &lock) != 0) {
        if (errno != EACCES && errno != EAGAIN) return fileError(path, qt_error_string(errno));
        return std::unique_ptr<FileLock>();
    }

    out->setNote({});
    return out;
}

std::optional<FileLock::Holder> FileLock::holderOf(const QString& path) {
    constexpr qint64 MaxNoteBytes = 256;
    const int fd = ::open(QFile::encodeName(path).constData(), O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
    QFile file;
    if (fd < 0 || !file.open(fd, QIODevice::ReadOnly, QFile::AutoCloseHandle)) return std::nullopt;

    struct flock lock = exclusiveLock();
    if (::fcntl(fd, F_GETLK, &lock) != 0 || lock.l_type == F_UNLCK) return std::nullopt;
    return Holder{std::max<qint64>(lock.l_pid, 0), file.read(MaxNoteBytes)};
}

bool FileLock::isAt(const QString& path) const {
    struct stat locked {};
    struct stat found {};
    if (::stat(QFile::encodeName(path).constData(), &found) != 0) return errno != ENOENT && errno != ENOTDIR;
    return ::fstat(m_file.handle(), &locked) != 0 || (locked.st_dev == found.st_dev && locked.st_ino == found.st_ino);
}

void FileLock::setNote(const QByteArray& note) {
    m_file.seek(0);
    m_file.write(note);
    m_file.resize(note.size());
}

}  // namespace qs::cluster
