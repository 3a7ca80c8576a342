// Tests DataDirectory on a real file system. It executes file operations, preallocates space for logs, and admits one
// server at a time.
#include <fcntl.h>
#include <linux/magic.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <sys/statfs.h>
#include <sys/statvfs.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <QTemporaryDir>
#include <QTest>
#include <array>
#include <cerrno>
#include <filesystem>
#include <functional>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "engine/server/files/data_directory.h"
#include "tests/support/page_cache.h"
#include "tests/support/results.h"

namespace {
std::set<std::string> synced;      ///< files and directories passed to fsync()
std::function<void()> onLockBusy;  ///< called once, the next time that flock() finds a lock taken
}  // namespace

/// Interposes the libc function to record which files are synced.
extern "C" int fsync(int fd) {
    synced.insert(std::filesystem::read_symlink("/proc/self/fd/" + std::to_string(fd)).string());
    return static_cast<int>(::syscall(SYS_fsync, fd));
}

/// Interposes the libc function, so that a test can act between two attempts to take a lock.
extern "C" int flock(int fd, int operation) noexcept {
    const auto result = static_cast<int>(::syscall(SYS_flock, fd, operation));
    if (result != 0 && errno == EWOULDBLOCK && onLockBusy) {
        std::exchange(onLockBusy, nullptr)();
        errno = EWOULDBLOCK;
    }
    return result;
}

namespace tst_data_directory {

using namespace qs;
using namespace qs::server;

namespace {

DataDirectory opened(const std::string& data, const std::string& logs = {}, std::uint64_t preallocBytes = 0) {
    auto out = DataDirectory::open(data, logs, true, preallocBytes);
    if (!out) qFatal("%s", out.error().message().c_str());
    return std::move(out).value();
}

struct Space {
    std::int64_t size = 0;    ///< bytes
    std::int64_t onDisk = 0;  ///< bytes allocated on disk, including preallocated space
};
Space spaceOf(const QString& path) {
    struct stat status {};
    if (::stat(path.toLocal8Bit().constData(), &status) != 0) qFatal("no %s", qPrintable(path));
    return {status.st_size, status.st_blocks * 512};
}

bool canPreallocate(const QString& path, std::int64_t bytes) {
    const int fd = ::open(path.toLocal8Bit().constData(), O_RDWR | O_CREAT, 0644);
    const bool can = ::fallocate(fd, FALLOC_FL_KEEP_SIZE, 0, bytes) == 0;
    ::close(fd);
    return can;
}

std::set<std::string> namesIn(const DataDirectory& directory) {
    const auto names = directory.fileNames();
    if (!names) qFatal("%s", names.error().message().c_str());
    return {names->begin(), names->end()};
}

}  // namespace

class TestDataDirectory : public QObject {
    Q_OBJECT

private slots:
    void readsBackWrittenData() {
        const QTemporaryDir folder;
        const std::string data = folder.filePath("data").toStdString();
        DataDirectory directory = opened(data);
        const std::vector<storage::FileOp> ops{storage::Create{"log.1"},
                                               storage::Append{"log.1", "abc"},
                                               storage::Append{"log.1", "def"},
                                               storage::Fsync{"log.1"},
                                               storage::Create{"x.tmp"},
                                               storage::Append{"x.tmp", "7"},
                                               storage::Rename{"x.tmp", "currentEpoch"},
                                               storage::SyncDirectory{},
                                               storage::Truncate{"log.1", 4},
                                               storage::Append{"log.1", "!"},
                                               storage::Create{"snapshot.0"},
                                               storage::Remove{"snapshot.0"}};
        for (const auto& op : ops)
            QCOMPARE(test::messageOf(directory.execute(op)), std::string());
        QCOMPARE(namesIn(directory), (std::set<std::string>{"log.1", "currentEpoch"}));
        std::array<char, 8> buffer{};
        const auto text = [&buffer](std::size_t count) { return std::string(buffer.data(), count); };
        const std::string grows = text(directory.read("log.1", 0, buffer).value());  // zeros may follow
        QVERIFY(grows == "abcd!" || grows == std::string("abcd!\0\0\0", buffer.size()));
        QCOMPARE(text(directory.read("log.1", 1, std::span(buffer).first(3)).value()), std::string("bcd"));
        QCOMPARE(test::messageOf(directory.execute(storage::Create{"log.9"})), std::string());
        QCOMPARE(text(directory.read("log.1", 0, buffer).value()), std::string("abcd!"));
        QCOMPARE(directory.read("log.1", 5, buffer).value(), 0UZ);
        QCOMPARE(test::messageOf(directory.execute(storage::Remove{"log.9"})), std::string());
        QCOMPARE(text(directory.read("currentEpoch", 0, buffer).value()), std::string("7"));
        const auto missing = directory.read("log.2", 0, buffer);
        QVERIFY(!missing.ok());
        QVERIFY(missing.error().location.english.ends_with("version-2/log.2"));
    }

    void supportsSeparateLogDirectory() {
        const QTemporaryDir folder;
        const std::string data = folder.filePath("data").toStdString();
        const std::string logs = folder.filePath("logs").toStdString();
        DataDirectory directory = opened(data, logs);
        QCOMPARE(test::messageOf(directory.execute(storage::Create{"log.1"})), std::string());
        QCOMPARE(test::messageOf(directory.execute(storage::Create{"snapshot.0"})), std::string());
        QVERIFY(QFile::exists(folder.filePath("logs/version-2/log.1")));
        QVERIFY(QFile::exists(folder.filePath("data/version-2/snapshot.0")));
        QCOMPARE(namesIn(directory), (std::set<std::string>{"log.1", "snapshot.0"}));
        QVERIFY(QFile::copy(folder.filePath("logs/version-2/log.1"), folder.filePath("data/version-2/log.1")));
        const auto mixed = directory.fileNames();
        QVERIFY(!mixed.ok());
        QVERIFY(mixed.error().message().ends_with("log.1: unexpected transaction log in the snapshot directory"));
    }

    /// If a directory's entry is not synced, a power failure loses the directory and all its files.
    void syncsParentOfNewDirectory() {
        const QTemporaryDir folder;
        synced.clear();
        opened(folder.filePath("new/data").toStdString(), folder.filePath("logs").toStdString());
        const std::string top = std::filesystem::canonical(folder.path().toStdString()).string();
        for (const std::string& each : {top, top + "/new", top + "/new/data", top + "/logs"})
            QVERIFY2(synced.contains(each), each.c_str());
    }

    /// An unmounted disk leaves an empty mount point. Without its logs, the server would vote with a stale history.
    void detectsUnmountedLogDisk() {
        const QTemporaryDir folder;
        const std::string data = folder.filePath("data").toStdString();
        const std::string logs = folder.filePath("logs").toStdString();
        QCOMPARE(test::messageOf(opened(data, logs).execute(storage::Create{"snapshot.0"})), std::string());
        QVERIFY(DataDirectory::open(data, logs, true).ok());
        QVERIFY(QDir(folder.filePath("logs/version-2")).removeRecursively());
        const auto without = DataDirectory::open(data, logs, true);
        QVERIFY(!without.ok());
        QVERIFY2(without.error().message().starts_with(logs + "/version-2: "), without.error().message().c_str());
        QVERIFY(!QFile::exists(folder.filePath("logs/version-2")));
    }

    /// A rewritten zoo.cfg may lack the dataLogDir line.
    void detectsMissingDataLogDirSetting() {
        const QTemporaryDir folder;
        const std::string data = folder.filePath("data").toStdString();
        const std::string logs = folder.filePath("logs").toStdString();
        {
            DataDirectory directory = opened(data, logs);
            QCOMPARE(test::messageOf(directory.prepare()), std::string());
            QCOMPARE(test::messageOf(directory.execute(storage::Create{"snapshot.0"})), std::string());
            QCOMPARE(test::messageOf(directory.execute(storage::Create{"log.1"})), std::string());
        }
        for (const std::string& other : {std::string(), folder.filePath("other").toStdString()}) {
            const auto without = DataDirectory::open(data, other, true);
            QVERIFY(!without.ok());
            QVERIFY2(without.error().message().contains("They were last in " + logs + "/version-2. Set dataLogDir"),
                     without.error().message().c_str());
        }
        QVERIFY(DataDirectory::open(data, logs, true).ok());
        QVERIFY(QFile::rename(folder.filePath("logs/version-2/log.1"), folder.filePath("data/version-2/log.1")));
        QCOMPARE(test::messageOf(opened(data).prepare()), std::string());  // the logs were moved on purpose
        QVERIFY(QFile::remove(folder.filePath("data/version-2/log.1")));
        QVERIFY(DataDirectory::open(data, {}, true).ok());
    }

    /// Apache ZooKeeper does not lock the directory.
    void rejectsFileOpenInAnotherProcess() {
        const QTemporaryDir folder;
        const std::string data = folder.filePath("data").toStdString();
        QCOMPARE(test::messageOf(opened(data).execute(storage::Create{"log.1"})), std::string());
        const int log = ::open((data + "/version-2/log.1").c_str(), O_WRONLY);
        const auto second = DataDirectory::open(data, {}, true);
        QVERIFY(!second.ok());
        QCOMPARE(second.error().message(), data +
                                               "/version-2/log.1: file is open for writing in another process (PID " +
                                               std::to_string(::getpid()) + ")");
        ::close(log);
        QVERIFY(DataDirectory::open(data, {}, true).ok());
    }

    void ignoresMarkerAfterAnotherServerUsedDisk_data() {
        QTest::addColumn<std::string>("mark");
        QTest::addColumn<std::string>("later");
        for (const std::string mark : {"truncate.1", "install.snapshot.7"})
            for (const std::string later : {"log.8", "snapshot.2", "log.2", "currentEpoch"})
                QTest::addRow("%s, %s", mark.c_str(), later.c_str()) << mark << later;
    }
    /// log.2 grows because the other server has recreated it.
    void ignoresMarkerAfterAnotherServerUsedDisk() {
        QFETCH(const std::string, mark);
        QFETCH(const std::string, later);
        const QTemporaryDir folder;
        const std::string data = folder.filePath("data").toStdString();
        {
            DataDirectory directory = opened(data);
            for (const char* name : {"snapshot.0", "log.1", "log.2", "install.log.7", "new.tmp"})
                QCOMPARE(test::messageOf(directory.execute(storage::Create{name})), std::string());
            const bool cuts = mark.starts_with("truncate");
            QCOMPARE(test::messageOf(directory.execute(cuts ? storage::FileOp(storage::Create{mark})
                                                            : storage::FileOp(storage::Rename{"new.tmp", mark}))),
                     std::string());
            QCOMPARE(test::messageOf(directory.execute(storage::Remove{"log.1"})), std::string());
            QCOMPARE(test::messageOf(directory.execute(storage::Rename{"install.log.7", "log.7"})), std::string());
        }
        QVERIFY(namesIn(opened(data)).contains(mark));
        QFile file(folder.filePath("data/version-2/") + QString::fromStdString(later));
        QVERIFY(file.open(QIODevice::WriteOnly));
        QCOMPARE(file.write("1"), qint64{1});
        file.close();
        DataDirectory directory = opened(data);
        QVERIFY(!namesIn(directory).contains(mark));
        QVERIFY(QFile::exists(folder.filePath("data/version-2/") + QString::fromStdString(mark)));
        QCOMPARE(test::messageOf(directory.prepare()), std::string());
        QVERIFY(!QFile::exists(folder.filePath("data/version-2/") + QString::fromStdString(mark)));
    }

    /// A mount point may contain logs from an earlier run, which become visible when the disk is not mounted.
    void rejectsStaleLogsUnderMountPoint() {
        const QTemporaryDir folder;
        const std::string data = folder.filePath("data").toStdString();
        const std::string logs = folder.filePath("logs").toStdString();
        const std::string below = folder.filePath("below").toStdString();
        const auto start = [&] { return test::messageOf(opened(data, logs).prepare()); };
        QCOMPARE(start(), std::string());
        QCOMPARE(test::messageOf(opened(data, logs).execute(storage::Create{"log.1"})), std::string());
        std::filesystem::copy(logs, below, std::filesystem::copy_options::recursive);
        QCOMPARE(start(), std::string());
        std::filesystem::remove_all(logs);
        std::filesystem::rename(below, logs);
        const auto earlier = DataDirectory::open(data, logs, true);
        QVERIFY(!earlier.ok());
        QVERIFY2(earlier.error().message().starts_with(logs + "/version-2: "), earlier.error().message().c_str());
        QVERIFY(std::filesystem::remove(data + "/version-2/logsAreIn"));
        QCOMPARE(start(), std::string());
    }

    /// After a failed fsync, the page cache may hold data that never reached the disk, and the next fsync succeeds.
    void dropsPageCacheBeforeReadingLogs() {
        const QTemporaryDir folder;
        const std::string data = folder.filePath("data").toStdString();
        QCOMPARE(test::messageOf(opened(data).execute(storage::Create{"log.1"})), std::string());
        QFile log(folder.filePath("data/version-2/log.1"));
        QVERIFY(log.open(QIODevice::WriteOnly));
        QCOMPARE(log.write(QByteArray(100'000, 'x')), qint64{100'000});
        log.close();
        QVERIFY(test::bytesInPageCache(log.fileName()) > 0);
        const DataDirectory directory = opened(data);
        struct statfs system {};
        QCOMPARE(::statfs(qPrintable(folder.path()), &system), 0);
        if (system.f_type == TMPFS_MAGIC) QSKIP("tmpfs has no storage other than the page cache");
        QCOMPARE(test::bytesInPageCache(log.fileName()), 0UZ);
    }

    void preallocatesLogUntilClosed() {
        constexpr std::int64_t Prealloc = 1 << 20;
        constexpr std::int64_t Block = 4096;
        constexpr std::int64_t Size = 5 + Prealloc + Block;  // bytes written to log.1
        const QTemporaryDir folder;
        if (!canPreallocate(folder.filePath("probe"), Prealloc))
            QSKIP("this file system does not support preallocation");
        const std::string data = folder.filePath("data").toStdString();
        const QString first = folder.filePath("data/version-2/log.1");
        const QString second = folder.filePath("data/version-2/log.2");
        {
            DataDirectory directory = opened(data, {}, Prealloc);
            const auto write = [&directory](const char* name, std::size_t bytes) {
                return test::messageOf(directory.execute(storage::Append{name, std::string(bytes, 'x')}));
            };
            QCOMPARE(test::messageOf(directory.execute(storage::Create{"log.1"})), std::string());
            QCOMPARE(write("log.1", 5), std::string());
            QVERIFY(spaceOf(first).size >= 5);
            QVERIFY(spaceOf(first).size <= Block);
            QVERIFY(spaceOf(first).onDisk >= Prealloc);
            QCOMPARE(test::messageOf(directory.execute(storage::Create{"currentEpoch"})), std::string());
            QCOMPARE(write("currentEpoch", 1), std::string());
            QVERIFY(spaceOf(folder.filePath("data/version-2/currentEpoch")).onDisk < Prealloc);
            QCOMPARE(write("log.1", Prealloc + Block), std::string());
            QVERIFY(spaceOf(first).size >= Size);
            QVERIFY(spaceOf(first).size <= Prealloc + 2 * Block);
            QVERIFY(spaceOf(first).onDisk >= 2 * Prealloc);
            QCOMPARE(test::messageOf(directory.execute(storage::Create{"log.2"})), std::string());
            QCOMPARE(write("log.2", 7), std::string());
            QCOMPARE(spaceOf(first).size, Size);
            QVERIFY(spaceOf(first).onDisk < 2 * Prealloc);
            QVERIFY(spaceOf(second).onDisk >= Prealloc);
        }
        QVERIFY(spaceOf(second).onDisk < Prealloc);
        // A killed process leaves its preallocated space behind. The next start frees it, but only after confirming
        // that no other server is using the disk.
        QVERIFY(canPreallocate(first, 3 * Prealloc));
        DataDirectory next = opened(data);
        QVERIFY(spaceOf(first).onDisk >= 2 * Prealloc);
        QCOMPARE(test::messageOf(next.prepare()), std::string());
        QCOMPARE(spaceOf(first).size, Size);
        QVERIFY(spaceOf(first).onDisk < 2 * Prealloc);
    }

    /// The log that accompanies a leader's snapshot is written in full under a temporary name, so it needs no
    /// preallocation.
    void doesNotPreallocateInstalledLog() {
        const QTemporaryDir folder;
        {
            DataDirectory directory = opened(folder.filePath("data").toStdString(), {}, 1 << 20);
            QCOMPARE(test::messageOf(directory.execute(storage::Create{"install.log.5"})), std::string());
            QCOMPARE(test::messageOf(directory.execute(storage::Append{"install.log.5", "abc"})), std::string());
            QVERIFY(spaceOf(folder.filePath("data/version-2/install.log.5")).onDisk < (1 << 20));
            QCOMPARE(test::messageOf(directory.execute(storage::Rename{"install.log.5", "log.5"})), std::string());
            QCOMPARE(test::messageOf(directory.execute(storage::Append{"log.5", "def"})), std::string());
        }
        QCOMPARE(spaceOf(folder.filePath("data/version-2/log.5")).size, 6);
    }

    void doesNotPreallocateWhenSpaceIsLow() {
        const QTemporaryDir folder;
        struct statfs system {};
        QCOMPARE(::statfs(qPrintable(folder.path()), &system), 0);
        if (system.f_type == TMPFS_MAGIC) QSKIP("preallocation would use memory on tmpfs");
        struct statvfs before {};
        QCOMPARE(::statvfs(qPrintable(folder.path()), &before), 0);
        const std::uint64_t third = before.f_bavail * before.f_frsize / 3;
        DataDirectory directory = opened(folder.filePath("data").toStdString(), {}, third);
        QCOMPARE(test::messageOf(directory.execute(storage::Create{"log.1"})), std::string());
        QCOMPARE(test::messageOf(directory.execute(storage::Append{"log.1", "abc"})), std::string());
        QVERIFY(spaceOf(folder.filePath("data/version-2/log.1")).onDisk < static_cast<std::int64_t>(third / 2));
    }

    void recognizesEquivalentPaths() {
        const QTemporaryDir folder;
        const std::string data = folder.filePath("data").toStdString();
        DataDirectory directory = opened(data, data + "/.");
        QCOMPARE(test::messageOf(directory.execute(storage::Create{"log.1"})), std::string());
        QCOMPARE(test::messageOf(directory.execute(storage::Create{"snapshot.0"})), std::string());
        QCOMPARE(namesIn(directory), (std::set<std::string>{"log.1", "snapshot.0"}));
    }

    void allowsOneServerPerDirectory() {
        const QTemporaryDir folder;
        const std::string data = folder.filePath("data").toStdString();
        {
            const DataDirectory directory = opened(data);
            const auto second = DataDirectory::open(data, {}, true);
            QVERIFY(!second.ok());
            QCOMPARE(second.error().message(), data + "/version-2: directory is in use by another server");
        }
        const std::string logs = folder.filePath("logs").toStdString();
        {
            const DataDirectory directory = opened(data, logs);
            const auto second = DataDirectory::open(folder.filePath("other").toStdString(), logs, true);
            QVERIFY(!second.ok());
            QCOMPARE(second.error().message(), logs + "/version-2: directory is in use by another server");
        }
        QVERIFY(DataDirectory::open(data, {}, true).ok());
    }

    void waitsForPreviousServerToExit() {
        const QTemporaryDir folder;
        const std::string data = folder.filePath("data").toStdString();
        std::optional<DataDirectory> first = opened(data);
        onLockBusy = [&first] { first.reset(); };
        const auto next = DataDirectory::open(data, {}, true, 0, std::chrono::minutes(1));
        onLockBusy = nullptr;
        QVERIFY(next.ok());
        QVERIFY(!first);
    }

    void failuresNameTheFile() {
        const QTemporaryDir folder;
        const std::string data = folder.filePath("data").toStdString();
        DataDirectory directory = opened(data);
        QCOMPARE(test::messageOf(directory.execute(storage::Append{"log.7", "x"})),
                 data + "/version-2/log.7: No such file or directory");
        QVERIFY(!DataDirectory::open("/proc/nowhere", {}, true).ok());
    }

    void ignoresUnrelatedFiles() {
        const QTemporaryDir folder;
        const std::string data = folder.filePath("data").toStdString();
        const DataDirectory directory = opened(data);
        QFile other(folder.filePath("data/version-2/notes.txt"));
        QVERIFY(other.open(QIODevice::WriteOnly));
        QVERIFY(directory.fileNames()->empty());
    }
};

QTEST_APPLESS_MAIN(TestDataDirectory)

}  // namespace tst_data_directory

#include "tst_data_directory.moc"
