// Tests that readFile() refuses files that would block the caller or exhaust memory.
#include <sys/stat.h>

#include <QTemporaryDir>
#include <QTest>
#include <fstream>
#include <thread>

#include "engine/base/io/read_file.h"

namespace tst_read_file {

using namespace qs::io;

class TestReadFile : public QObject {
    Q_OBJECT

private slots:
    void enforcesTheSizeLimit() {
        const QTemporaryDir folder;
        const std::string path = folder.path().toStdString() + "/file";
        const std::string content(MaxConfigBytes, 'x');
        std::ofstream(path) << content;
        QVERIFY(readFile(path, MaxConfigBytes).value() == content);
        std::ofstream(path) << content << 'x';
        QCOMPARE(readFile(path, MaxConfigBytes).error().message(), path + ": larger than the limit of 1 MiB");
    }
    void refusesDevices() {
        QCOMPARE(readFile("/dev/zero", MaxConfigBytes, PipePolicy::Allow).error().message(),
                 std::string("/dev/zero: not a regular file"));
    }
    void readsAPipeOnlyOnRequest() {
        const QTemporaryDir folder;
        const std::string path = folder.path().toStdString() + "/fifo";
        QCOMPARE(::mkfifo(path.c_str(), 0600), 0);
        QCOMPARE(readFile(path, MaxConfigBytes).error().message(), path + ": not a regular file");
        for (const std::size_t size : {MaxConfigBytes, MaxConfigBytes + 1}) {
            const std::jthread writer([&] { std::ofstream(path) << std::string(size, 'x'); });
            QCOMPARE(readFile(path, MaxConfigBytes, PipePolicy::Allow).ok(), size == MaxConfigBytes);
        }
    }
};

QTEST_APPLESS_MAIN(TestReadFile)

}  // namespace tst_read_file

#include "tst_read_file.moc"
