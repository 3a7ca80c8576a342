#include "app/common/temporary_directory.h"

#include <QDir>

#include "app/common/save_file.h"
#include "engine/base/io/trusted_path.h"

namespace qs {

using namespace Qt::StringLiterals;

namespace {

QStringList writableTemporaryRoots(const QString& preferred) {
    const QString runtime = qEnvironmentVariable("XDG_RUNTIME_DIR");
    QStringList out;
    for (const QString& path : {preferred, QDir::tempPath(), u"/tmp"_s, u"/var/tmp"_s, u"/dev/shm"_s, runtime}) {
        const QFileInfo directory(path);
        if (directory.isDir() && directory.isWritable()) out << directory.absoluteFilePath();
    }
    return out;
}

}  // namespace

QString findScratchDirectory(const QString& preferred) {
    return writableTemporaryRoots(preferred).value(0, QDir::tempPath());
}

Result<QString> findTrustedTemporaryRoot(const QString& preferred) {
    // The check is for an entry, because the directory itself may be shared if it has the sticky bit.
    for (const QString& root : writableTemporaryRoots(preferred))
        if (io::checkTrustedPath(nativePath(root) / "quorumscope-XXXXXX").ok()) return root;

    return Error{{},
                 "no temporary directory is both writable and safe from other users; set TMPDIR to a directory "
                 "that only you can write to, or that has the sticky bit"};
}

}  // namespace qs
