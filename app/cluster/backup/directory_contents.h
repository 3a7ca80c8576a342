// Finds and reads the snapshots and transaction logs of one server. No file is ever opened for writing.
#pragma once

#include <QCoreApplication>
#include <QStringList>

#include "engine/server/storage/directory_history.h"
#include "engine/trace/record/tables.h"

namespace qs::cluster {

/// Returns whether the path names a directory, a transaction log, or a snapshot with any file name.
bool isDataDirectoryPath(const QString& path);

class DirectoryContents {
    Q_DECLARE_TR_FUNCTIONS(DirectoryContents)
public:
    /// Reads the files in or below `paths`, which are usually a server's dataDir and dataLogDir. Fails if they hold the
    /// files of no server or of several. This can take minutes, so do not call it on the GUI thread.
    ///
    /// A file with one of ZooKeeper's names stands for its directory, unless it is a snapshot and `readsSiblings` is
    /// false. Any other file is read as a snapshot, whose zxid is that of its latest change.
    static Result<std::shared_ptr<const DirectoryContents>> read(const QStringList& paths,
                                                                 const storage::HistoryReadOptions& options,
                                                                 bool readsSiblings = true);

    /// The directory of the snapshots, or the file of a snapshot that was read alone. Empty if no snapshot was found.
    QString snapshotPath;
    QString logDirectory;  ///< Empty if no transaction log was found.
    storage::DirectoryHistory history;
    trace::Tables tables;  ///< Entry i + 1 is history.txns[i].

private:
    static Result<void> setLocation(QString& location, const QString& found);
    Result<void> search(const QString& path);
};

using DirectoryContentsPtr = std::shared_ptr<const DirectoryContents>;

}  // namespace qs::cluster
