// Tests AppendFile with buffered and direct I/O. Zero padding may follow the content while the file is open, but not
// after it is closed.
#include <fcntl.h>
#include <sys/stat.h>

#include <QDir>
#include <QFile>
#include <QTemporaryDir>
#include <QTest>
#include <algorithm>

#include "engine/server/files/append_file.h"
#include "tests/support/page_cache.h"

namespace tst_append_file {

using namespace qs::server;
using qs::test::bytesInPageCache;

namespace {

QByteArray bytesOf(const QString& path) {
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly)) qFatal("no %s", qPrintable(path));
    return file.readAll();
}

/// Returns `count` varying, nonzero bytes.
std::string someBytes(std::size_t count, std::size_t seed) {
    std::string out(count, '\0');
    for (std::size_t i = 0; i < count; ++i)
        out[i] = static_cast<char>(1 + (seed * 7919 + i * 31) % 251);
    return out;
}

bool supportsDirectIo(const QString& folder) {
    struct statx status {};
    return ::statx(AT_FDCWD, qPrintable(folder + "/probe"), 0, STATX_DIOALIGN, &status) == 0 &&
           (status.stx_mask & STATX_DIOALIGN) != 0 && status.stx_dio_offset_align != 0;
}

}  // namespace

class TestAppendFile : public QObject {
    Q_OBJECT

private slots:
    void storesAppendedData_data() {
        QTest::addColumn<AppendFile::IoMode>("way");
        QTest::addColumn<QString>("folder");
        for (const auto way : {AppendFile::IoMode::PageCache, AppendFile::IoMode::Direct}) {
            const char* const name = way == AppendFile::IoMode::Direct ? "direct I/O" : "page cache";
            QTest::addRow("%s", name) << way << QString();
            QTest::addRow("%s, in memory", name) << way << "/dev/shm";  // may support only the page cache
        }
    }
    void storesAppendedData() {
        QFETCH(const AppendFile::IoMode, way);
        QFETCH(const QString, folder);
        const QTemporaryDir directory((folder.isEmpty() ? QDir::tempPath() : folder) + "/qs-XXXXXX");
        if (!directory.isValid()) QSKIP("the directory does not exist");
        const QString path = directory.filePath("log");
        std::string all;
        AppendFile file;
        for (const std::size_t count : {1U, 4095U, 1U, 4096U, 100U, 0U, 8192U, 300'000U, 7U, 1'048'576U, 4089U}) {
            if (file.name().empty()) QVERIFY(file.open("log", path.toStdString(), O_CREAT, way));
            const std::string bytes = someBytes(count, all.size());
            QVERIFY(file.append(bytes, count % 2 == 0 ? 0 : 65536));
            QVERIFY(file.sync());
            all += bytes;
            const QByteArray actual = bytesOf(path);
            QVERIFY(actual.size() >= static_cast<qsizetype>(all.size()));
            QVERIFY(actual.size() < static_cast<qsizetype>(all.size()) + 4096);
            QVERIFY(actual.startsWith(QByteArray::fromStdString(all)));
            QCOMPARE(actual.mid(std::ssize(all)).count('\0'), actual.size() - std::ssize(all));
            if (count != 100 && count != 300'000) continue;
            file.close();  // the next iteration reopens it
            QCOMPARE(bytesOf(path).size(), static_cast<qsizetype>(all.size()));
        }
        file.close();
        QCOMPARE(file.name(), std::string());
        QVERIFY(bytesOf(path) == QByteArray::fromStdString(all));
        struct stat status {};
        QCOMPARE(::stat(qPrintable(path), &status), 0);
        QVERIFY(status.st_blocks * 512 < static_cast<std::int64_t>(all.size()) + 65536);
    }

    void openClosesPreviousFile() {
        const QTemporaryDir directory;
        AppendFile file;
        for (const char* const name : {"a", "b"}) {
            QVERIFY(file.open(name, directory.filePath(name).toStdString(), O_CREAT, AppendFile::IoMode::Direct));
            QCOMPARE(file.name(), std::string(name));
            QVERIFY(file.append(name, 1 << 20));
        }
        QCOMPARE(bytesOf(directory.filePath("a")), QByteArray("a"));
        QVERIFY(file.open("a", directory.filePath("a").toStdString(), O_TRUNC, AppendFile::IoMode::Direct));
        file.close();
        QCOMPARE(bytesOf(directory.filePath("a")), QByteArray());
        QCOMPARE(bytesOf(directory.filePath("b")), QByteArray("b"));
        QVERIFY(!file.open("c", directory.filePath("none/c").toStdString(), O_CREAT, AppendFile::IoMode::Direct));
        QCOMPARE(errno, ENOENT);
        QCOMPARE(file.name(), std::string());
    }

    void directIoBypassesPageCache() {
        const QTemporaryDir directory;
        const QString path = directory.filePath("probe");
        AppendFile file;
        QVERIFY(file.open("probe", path.toStdString(), O_CREAT, AppendFile::IoMode::Direct));
        if (!supportsDirectIo(directory.path())) QSKIP("this file system does not support direct I/O");
        for (std::size_t i = 0; i < 100; ++i)
            QVERIFY(file.append(someBytes(10'000, i), 0));
        QVERIFY(file.sync());
        QCOMPARE(bytesInPageCache(path), 0UZ);
        QVERIFY(file.open("probe", path.toStdString(), 0, AppendFile::IoMode::PageCache));
        QVERIFY(file.append(someBytes(10'000, 0), 0));
        QVERIFY(bytesInPageCache(path) > 0);
    }
};

QTEST_APPLESS_MAIN(TestAppendFile)

}  // namespace tst_append_file

#include "tst_append_file.moc"
