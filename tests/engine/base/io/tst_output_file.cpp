// Tests that saving a file either replaces it completely or leaves it intact.
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <QTemporaryDir>
#include <QTest>
#include <fstream>
#include <sstream>

#include "engine/base/io/output_file.h"
#include "tests/support/full_disk.h"

namespace tst_output_file {

using namespace qs;
using namespace qs::io;
namespace fs = std::filesystem;

namespace {

std::string contentOf(const fs::path& path) {
    std::stringstream out;
    out << std::ifstream(path).rdbuf();
    return out.str();
}

int modeOf(const fs::path& path) {
    return static_cast<int>(fs::status(path).permissions());
}

}  // namespace

class TestOutputFile : public QObject {
    Q_OBJECT
private slots:
    void init() {
        m_temporary.emplace();
        m_directory = m_temporary->path().toStdString();
        m_file = m_directory / "file";
        QVERIFY(saveFile(m_file, "old").ok());
    }

    void failedSaveKeepsTheOldFile() {
        for (const rlim_t freeBytes : {rlim_t{0}, rlim_t{5}}) {
            const auto error = test::onFullDisk([&] { return saveFile(m_file, "new content"); }, freeBytes).failure();
            QVERIFY(error);
            QCOMPARE(error->message(), m_file.string() + ": " + std::strerror(EFBIG));
            QCOMPARE(contentOf(m_file), "old");
            QCOMPARE(std::distance(fs::directory_iterator(m_directory), {}), 1);
        }
    }

    void replacesAtCommitAndThenAppends() {
        OutputFile file = OutputFile::create(m_file).value();
        QVERIFY(file.write("new").ok());
        QCOMPARE(contentOf(m_file), "old");
        QVERIFY(file.commit().ok());
        QVERIFY(file.write("er").ok());
        QCOMPARE(contentOf(m_file), "newer");
    }

    void keepsOrRestrictsPermissions() {
        fs::permissions(m_file, fs::perms(0660));
        QVERIFY(saveFile(m_file, "new").ok());
        QCOMPARE(modeOf(m_file), 0660);
        QVERIFY(saveFile(m_file, "secret", FileAccess::OwnerOnly).ok());
        QCOMPARE(modeOf(m_file), 0600);
    }

    void followsOnlyOwnLinks() {
        const fs::path link = m_directory / "link";
        fs::create_symlink("file", link);
        QVERIFY(saveFile(link, "new").ok());
        QVERIFY(fs::is_symlink(link));
        QCOMPARE(contentOf(m_file), "new");
        if (::geteuid() != 0) return;  // Only root can create a link that another user owns.
        QCOMPARE(::lchown(link.c_str(), 12345, 12345), 0);
        QVERIFY(saveFile(link, "attack").failure());
        fs::create_directory_symlink(".", m_directory / "directory");
        QCOMPARE(::lchown((m_directory / "directory").c_str(), 12345, 12345), 0);
        QVERIFY(saveFile(m_directory / "directory/file", "attack").failure());
        QCOMPARE(contentOf(m_file), "new");
    }

    void keepsTheOwnerButRefusesPlantedFiles() {
        if (::geteuid() != 0) QSKIP("Only root can give a file to another user.");
        QCOMPARE(::chown(m_file.c_str(), 12345, 54321), 0);
        fs::permissions(m_file, fs::perms(0640));
        QVERIFY(saveFile(m_file, "new").ok());
        struct stat saved {};
        QCOMPARE(::stat(m_file.c_str(), &saved), 0);
        QCOMPARE(saved.st_uid, 12345U);
        QCOMPARE(saved.st_gid, 54321U);
        QCOMPARE(modeOf(m_file), 0640U);
        QVERIFY(saveFile(m_file, "secret", FileAccess::OwnerOnly).failure());
        fs::permissions(m_directory, fs::perms(01777));
        QVERIFY(saveFile(m_file, "secret").failure());
        QCOMPARE(contentOf(m_file), "new");
    }

    void ignoresDirectoryReplacedAfterOpening() {
        fs::create_directory(m_directory / "output");
        Result<OutputFile> created = OutputFile::create(m_directory / "output/file");
        QVERIFY(created);
        fs::rename(m_directory / "output", m_directory / "moved");
        fs::create_directory_symlink(".", m_directory / "output");
        OutputFile file = std::move(created).value();
        QVERIFY(file.write("new").ok());
        QVERIFY(file.commit().ok());
        QCOMPARE(contentOf(m_directory / "moved/file"), "new");
        QCOMPARE(contentOf(m_file), "old");
    }

    void writesIntoPipes() {
        const fs::path pipe = m_directory / "pipe";
        QCOMPARE(::mkfifo(pipe.c_str(), 0600), 0);
        const int reader = ::open(pipe.c_str(), O_RDONLY | O_NONBLOCK);
        QVERIFY(saveFile(pipe, "data").ok());
        char bytes[8];
        QCOMPARE(::read(reader, bytes, sizeof bytes), 4);
        ::close(reader);
        QVERIFY(fs::is_fifo(pipe));
    }

    void writesToAnInheritedDescriptorWithoutReplacingItsFile() {
        const fs::path log = m_directory / "log";
        QVERIFY(saveFile(log, "old").ok());
        const auto saveThrough = [&](int flags, FileAccess access = FileAccess::Default) {
            const int fd = ::open(log.c_str(), flags);
            const bool saved = saveFile("/dev/fd/" + std::to_string(fd), " new", access).ok();
            ::close(fd);
            return saved;
        };
        QVERIFY(!saveThrough(O_RDONLY));
        QVERIFY(!saveThrough(O_WRONLY | O_CLOEXEC));  // One of the program's own files.
        QVERIFY(!saveThrough(O_WRONLY, FileAccess::OwnerOnly));
        QVERIFY(saveThrough(O_WRONLY | O_APPEND));
        QCOMPARE(contentOf(log), "old new");
    }

    void reportsUnwritableTargets() {
        fs::create_symlink("loop", m_directory / "loop");
        for (const fs::path& path : {m_directory, m_directory / "missing/file", m_directory / "loop"})
            QVERIFY2(saveFile(path, "data").failure(), path.c_str());
    }

private:
    std::optional<QTemporaryDir> m_temporary;
    fs::path m_directory;
    fs::path m_file;
};

QTEST_GUILESS_MAIN(TestOutputFile)

}  // namespace tst_output_file

#include "tst_output_file.moc"
