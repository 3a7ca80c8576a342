// An exclusive POSIX record lock on a file. The kernel releases it when the process exits, and other processes can ask
// who holds it without disturbing it. The holder must not open the file a second time, because closing any descriptor
// of the file releases the lock.
#pragma once

#include <QFile>
#include <memory>
#include <optional>

#include "engine/base/result.h"

namespace qs::cluster {

class FileLock {
public:
    /// What acquire() does if another process holds the lock.
    enum class IfHeld { ReturnNull, Wait };
    static Result<std::unique_ptr<FileLock>> acquire(const QString& path, IfHeld ifHeld = IfHeld::ReturnNull);

    struct Holder {
        qint64 pid = 0;  ///< 0 if the process is in another PID namespace
        QByteArray note;
    };
    /// Returns the other process that holds the lock, or nullopt if there is none.
    static std::optional<Holder> holderOf(const QString& path);

    /// Returns false if the locked file has been deleted, moved or replaced.
    bool isAt(const QString& path) const;
    /// Sets the text that holderOf() returns. Write errors are ignored.
    void setNote(const QByteArray& note);

private:
    QFile m_file;
};

}  // namespace qs::cluster
