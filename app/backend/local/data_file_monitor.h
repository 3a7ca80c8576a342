// Detects that somebody other than a server has changed that server's data files. The checkers then do not blame the
// server for what its disk has lost. Data that is missing from untouched files remains a violation.
#pragma once

#include <QStringList>
#include <cstdint>
#include <map>
#include <optional>

namespace qs::backend {

class DataFileMonitor {
public:
    /// Call this before each start, with the server's dataDir and dataLogDir. Returns true if any file has changed
    /// since onExited(), if a version-2 directory has been deleted, replaced or emptied since onServing(), or if the
    /// server's open log had been deleted at onStopping(). A running server changes its files, but does neither.
    bool onStarting(const QStringList& dataDirs);
    void onServing();
    /// Call this before the process `pid` is stopped or killed.
    void onStopping(qint64 pid);
    void onExited() { m_atExit = scan(); }
    /// Accepts the current files of a stopped server.
    void acceptChanges();

private:
    struct File {
        std::uint64_t inode = 0;
        std::int64_t size = 0;
        std::int64_t changedNs = 0;  ///< The ctime. Unlike the mtime, it cannot be restored with a backup.
        bool operator==(const File&) const = default;
    };
    struct Directory {
        std::uint64_t inode = 0;
        qint64 createdMs = 0;  ///< Distinguishes directories that reuse an inode. 0 if the file system lacks it.
        std::map<QString, File> files;
        bool operator==(const Directory&) const = default;
    };
    /// The version-2 directories by path, without those that are empty or unreadable.
    using Directories = std::map<QString, Directory>;

    Directories scan() const;

    QStringList m_dataDirs;
    Directories m_whileServing;           ///< Empty until the latest process has served.
    std::optional<Directories> m_atExit;  ///< Unset until a process has exited.
    bool m_wasOpenLogDeleted = false;
};

}  // namespace qs::backend
