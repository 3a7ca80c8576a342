// Tests which paths count as safe from other users.
#include <unistd.h>

#include <QTemporaryDir>
#include <QTest>

#include "engine/base/io/trusted_path.h"

namespace tst_trusted_path {

using namespace qs;
using namespace qs::io;
namespace fs = std::filesystem;

namespace {

/// Returns the path that the error names, or an empty string if there is no error.
std::string errorPath(const std::optional<Error>& error) {
    return error ? error->location.english : std::string();
}

}  // namespace

class TestTrustedPath : public QObject {
    Q_OBJECT
private slots:
    void init() {
        m_temporary.emplace();
        m_parent = m_temporary->path().toStdString();
        m_path = m_parent / "cluster";
        fs::create_directory(m_path);
    }

    void acceptsPrivateAndMissingDirectories() {
        QCOMPARE(errorPath(checkTrustedPath(m_path).failure()), "");
        QCOMPARE(errorPath(checkTrustedPath(m_path / "not/yet").failure()), "");
        QCOMPARE(errorPath(checkDirectoryTreeOwnership(m_parent).failure()), "");
    }

    void rejectsWritableDirectoryEvenIfSticky() {
        for (const int mode : {0777, 01777, 0703}) {
            fs::permissions(m_path, fs::perms(mode));
            QCOMPARE(errorPath(checkTrustedPath(m_path).failure()), m_path.string());
            QVERIFY(checkTrustedPath(m_path / "").failure());
            QVERIFY(checkTrustedPath(m_path / ".").failure());
        }
    }

    void acceptsSharedParentOnlyIfSticky() {
        fs::permissions(m_parent, fs::perms(0777));
        QCOMPARE(errorPath(checkTrustedPath(m_path).failure()), m_parent.string());
        fs::permissions(m_parent, fs::perms(01777));
        QCOMPARE(errorPath(checkTrustedPath(m_path).failure()), "");
    }

    void checksLinkTargets() {
        fs::create_symlink("cluster", m_parent / "link");
        QCOMPARE(errorPath(checkTrustedPath(m_parent / "link").failure()), "");
        QCOMPARE(errorPath(checkDirectoryTreeOwnership(m_parent).failure()), (m_parent / "link").string());
        fs::permissions(m_path, fs::perms(0777));
        QCOMPARE(errorPath(checkTrustedPath(m_parent / "link").failure()), m_path.string());
        fs::create_symlink("loop", m_parent / "loop");
        QVERIFY(checkTrustedPath(m_parent / "loop").failure());
    }

    /// Checking the whole prefix again at each link would take 2^39 steps.
    void checksEachLinkOnce() {
        fs::create_symlink(".", m_path / "link");
        fs::path path = m_path;
        for (int i = 0; i < 39; ++i)
            path /= "link";
        QCOMPARE(errorPath(checkTrustedPath(path).failure()), "");
    }

    void survivesVeryDeepPaths() {
        fs::path deep = m_path;
        for (int i = 0; i < 1500; ++i)
            deep /= "a";
        QCOMPARE(errorPath(checkTrustedPath(deep).failure()), "");
        QVERIFY(checkTrustedPath(deep / deep.relative_path()).failure());
    }

    void rejectsOtherOwnersAndSharedGroups() {
        if (::geteuid() != 0) QSKIP("Only root can give a file to another user.");
        QCOMPARE(::chown(m_path.c_str(), 0, 12345), 0);
        fs::permissions(m_path, fs::perms(0770));
        QCOMPARE(errorPath(checkTrustedPath(m_path).failure()), m_path.string());
        fs::permissions(m_path, fs::perms(0755));
        QCOMPARE(::chown(m_path.c_str(), 12345, 0), 0);
        QCOMPARE(errorPath(checkTrustedPath(m_path / "below").failure()), m_path.string());
        QCOMPARE(errorPath(checkDirectoryTreeOwnership(m_parent).failure()), m_path.string());
    }

private:
    std::optional<QTemporaryDir> m_temporary;
    fs::path m_parent;
    fs::path m_path;
};

QTEST_GUILESS_MAIN(TestTrustedPath)

}  // namespace tst_trusted_path

#include "tst_trusted_path.moc"
