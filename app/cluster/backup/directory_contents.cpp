#include "app/cluster/backup/directory_contents.h"

#include <QDir>
#include <algorithm>

#include "app/common/save_file.h"
#include "app/common/strings/plain_error.h"
#include "engine/server/files/unlocked_reader.h"
#include "engine/server/storage/names.h"
#include "engine/trace/record/batch.h"

namespace qs::cluster {

namespace {

/// Limits the search below a directory that the user may have chosen by mistake.
constexpr qsizetype MaxSearchedDirectories = 1000;

bool hasFile(const QDir& directory, bool (*isMatch)(std::string_view)) {
    return std::ranges::any_of(directory.entryList(QDir::Files, QDir::Unsorted),
                               [isMatch](const QString& name) { return isMatch(name.toStdString()); });
}

constexpr QByteArrayView SnapshotMagic("ZKSN");
constexpr QByteArrayView GzipMagic("\x1f\x8b");

bool startsWith(const QString& path, QByteArrayView magic) {
    QFile file(path);
    return file.open(QIODevice::ReadOnly) && file.read(magic.size()).startsWith(magic);
}

/// Returns a name of ZooKeeper's form for a snapshot that may have any name.
Result<std::string> snapshotNameOf(const QString& path, const storage::HistoryReadOptions& options) {
    const std::string name = QFileInfo(path).fileName().toStdString();
    if (storage::isSnapshotName(name)) return name;

    const char* suffix = startsWith(path, GzipMagic) ? ".gz" : "";
    const auto nameFor = [suffix](Zxid zxid) { return storage::makeFileName(storage::SnapshotPrefix, zxid) + suffix; };

    server::UnlockedReader alone;
    alone.addFile(nameFor({}), nativePath(path));
    const auto history = storage::readHistory(alone, options);
    if (!history) return Error{path.toStdString(), history.error().text};

    return nameFor(history->keyframes.begin()->second.exactFrom);
}

Result<server::UnlockedReader> dataFilesOf(const DirectoryContents& contents,
                                           const storage::HistoryReadOptions& options) {
    server::UnlockedReader files;
    for (const QString& directory : {contents.snapshotPath, contents.logDirectory})
        if (!directory.isEmpty()) files.addDirectory(nativePath(directory));

    const bool isSingleSnapshot = QFileInfo(contents.snapshotPath).isFile();
    if (isSingleSnapshot) {
        const auto name = snapshotNameOf(contents.snapshotPath, options);
        QS_TRY(name);
        files.addFile(*name, nativePath(contents.snapshotPath));
    }
    return files;
}

}  // namespace

bool isDataDirectoryPath(const QString& path) {
    const QFileInfo info(path);
    const std::string name = info.fileName().toStdString();
    if (!info.isFile()) return info.isDir();

    return storage::isSnapshotName(name) || storage::isLogName(name) || startsWith(path, SnapshotMagic) ||
           startsWith(path, GzipMagic);
}

/// Stores the directory `found` in `location`. Fails if `location` already names another one, because a server keeps
/// all files of one kind in one directory.
Result<void> DirectoryContents::setLocation(QString& location, const QString& found) {
    if (!location.isEmpty() && QDir(location) != QDir(found))
        return plainError(tr("%1 and %2 hold the files of different servers. Open one of them.").arg(location, found));

    location = found;
    return {};
}

/// Searches level by level, and stops at the first level that has data files.
Result<void> DirectoryContents::search(const QString& path) {
    const QFileInfo start(path);
    QStringList level{start.isDir() ? start.absoluteFilePath() : start.absolutePath()};
    if (!QDir(level.first()).isReadable()) return plainError(tr("Cannot read %1.").arg(level.first()));

    bool isFound = false;
    for (qsizetype searched = 0; !isFound && !level.isEmpty() && searched < MaxSearchedDirectories;) {
        QStringList nextLevel;
        for (const QString& each : level.mid(0, MaxSearchedDirectories - searched)) {
            const QDir directory(each);
            if (hasFile(directory, storage::isSnapshotName)) {
                QS_TRY(setLocation(snapshotPath, each));
                isFound = true;
            }
            if (hasFile(directory, storage::isLogName)) {
                QS_TRY(setLocation(logDirectory, each));
                isFound = true;
            }

            for (const QFileInfo& child : directory.entryInfoList(QDir::Dirs | QDir::NoDotAndDotDot))
                nextLevel << child.filePath();
            ++searched;
        }
        level = nextLevel;
    }

    if (isFound) return {};
    return plainError(tr("No ZooKeeper snapshots or transaction logs were found in %1.").arg(path));
}

Result<DirectoryContentsPtr> DirectoryContents::read(const QStringList& paths,
                                                     const storage::HistoryReadOptions& options, bool readsSiblings) {
    const auto out = std::make_shared<DirectoryContents>();
    for (const QString& path : paths) {
        const QFileInfo file(path);
        const std::string name = file.fileName().toStdString();
        if (!file.exists()) return plainError(tr("Cannot read %1.").arg(path));

        const bool standsForDirectory =
            !file.isFile() || storage::isLogName(name) || (readsSiblings && storage::isSnapshotName(name));
        if (standsForDirectory) {
            QS_TRY(out->search(path));
            continue;
        }

        // The file is a snapshot that is read alone.
        if (!out->snapshotPath.isEmpty())
            return plainError(
                tr("%1 and %2 hold the files of different servers. Open one of them.").arg(out->snapshotPath, path));
        out->snapshotPath = file.absoluteFilePath();
    }

    const auto files = dataFilesOf(*out, options);
    QS_TRY(files);

    auto history = storage::readHistory(*files, options);
    QS_TRY(history);
    out->history = std::move(history).value();

    trace::Batch batch;
    batch.txns.reserve(out->history.txns.size());
    for (const tree::TxnPtr& txn : out->history.txns)
        batch.txns.push_back({txn, {static_cast<std::uint32_t>(batch.txns.size())}});
    out->tables.append(batch);
    return DirectoryContentsPtr(out);
}

}  // namespace qs::cluster
