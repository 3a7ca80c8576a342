// Tests PreStandaloneBackup with real files, including crashes between its steps.
#include <QTemporaryDir>
#include <QTest>

#include "engine/server/files/inventory.h"
#include "engine/server/files/pre_standalone_backup.h"
#include "engine/server/files/whole_file.h"

namespace tst_pre_standalone_backup {

using namespace qs;
using namespace qs::host;
namespace fs = std::filesystem;

namespace {

/// Returns the recovered state of a disk whose newest transaction is the first one of epoch `logged`. If `logged` is 0,
/// the log is empty.
zab::DurableState disk(std::uint32_t accepted, std::uint32_t logged) {
    zab::DurableState out;
    out.acceptedEpoch = Epoch{accepted};
    if (logged == 0) return out;
    tree::Txn txn;
    txn.zxid = Zxid::of(Epoch{logged}, 1);
    out.history.append(std::make_shared<const tree::Txn>(txn));
    return out;
}

void put(const fs::path& file, const std::string& text) {
    fs::create_directories(file.parent_path());
    QVERIFY(replaceFile(file, text).empty());
}

}  // namespace

class TstPreStandaloneBackup : public QObject {
    Q_OBJECT
private slots:
    void initTestCase_data() {
        QTest::addColumn<bool>("twoDisks");
        QTest::newRow("one disk") << false;
        QTest::newRow("separate log disk") << true;
    }
    void init() {
        QFETCH_GLOBAL(const bool, twoDisks);
        m_folder = std::make_unique<QTemporaryDir>();
        m_data = fs::path(m_folder->path().toStdString()) / "data";
        m_logs = twoDisks ? fs::path(m_folder->path().toStdString()) / "logs" : m_data;
        put(m_data / "version-2" / "snapshot.0", "member");
        put(m_data / "version-2" / "ensembleId", "7 1 1");
        put(m_logs / "version-2" / "log.1", "member");
        putEpochs("3");
    }

    /// Epochs 1 to 3 belong to the ensemble. The standalone server starts epochs 4 and 5.
    void remembersHistoryBeforeStandaloneMode() {
        const PreStandaloneBackup backup = make();
        QVERIFY(!backup.loadHistoryEnd(disk(3, 3)).value());
        QVERIFY(backup.create(disk(3, 3)).empty());
        QVERIFY(!backup.loadHistoryEnd(disk(3, 3)).value());  // nothing was written in standalone mode
        put(m_logs / "version-2" / "log.400000001", "alone");
        put(m_data / "version-2" / "snapshot.400000001", "alone");
        QVERIFY(backup.create(disk(4, 4)).empty());
        zab::DurableState found = disk(5, 5);
        found.preStandaloneHistoryEnd = backup.loadHistoryEnd(found).value();
        QCOMPARE(found.preStandaloneHistoryEnd->currentEpoch.value, 3U);
        QVERIFY(found.preStandaloneHistoryEnd->lastZxid == Zxid::of(Epoch{3}, 1));
        QVERIFY(backup.joinEnsemble(found).empty());
        QVERIFY(backup.loadHistoryEnd(found).value());
        QVERIFY(fs::exists(m_data / "version-2" / "ensemble" / "snapshot.0"));
        putEpochs("6");  // it has led the ensemble
        QVERIFY(!backup.loadHistoryEnd(disk(6, 6)).value());
        QVERIFY(backup.joinEnsemble(disk(6, 6)).empty());
        QVERIFY(!fs::exists(m_data / "version-2" / "ensemble"));
        QVERIFY(backup.create(disk(6, 6)).empty());
        QCOMPARE(backup.loadHistoryEnd(disk(7, 7)).value()->currentEpoch.value, 6U);
    }

    void ignoresBackupAfterApacheRejoinedEnsemble_data() {
        QTest::addColumn<QString>("file");
        QTest::addColumn<QString>("text");
        QTest::newRow("in a later epoch") << "currentEpoch"
                                          << "4";
        QTest::newRow("with transactions of the same epoch") << "log.300000002"
                                                             << "x";
        QTest::newRow("with a snapshot of the same epoch") << "snapshot.300000009"
                                                           << "x";
    }
    /// Apache ZooKeeper does not remove the marker.
    void ignoresBackupAfterApacheRejoinedEnsemble() {
        QFETCH(const QString, file);
        QFETCH(const QString, text);
        const PreStandaloneBackup backup = make();
        QVERIFY(backup.create(disk(3, 3)).empty());
        QVERIFY(backup.loadHistoryEnd(disk(4, 4)).value());
        put((file.startsWith("log") ? m_logs : m_data) / "version-2" / file.toStdString(), text.toStdString());
        QVERIFY(!backup.loadHistoryEnd(disk(4, 4)).value());
    }

    /// A standalone Apache ZooKeeper server writes no epoch files.
    void treatsAllDataAsStandaloneIfNeverMember() {
        for (const char* name : {"acceptedEpoch", "currentEpoch"})
            fs::remove(m_data / "version-2" / name);
        const PreStandaloneBackup backup = make();
        QVERIFY(!backup.loadHistoryEnd(disk(0, 0)).value());
        QVERIFY(backup.create(disk(1, 1)).empty());
        zab::DurableState found = disk(1, 1);
        found.preStandaloneHistoryEnd = backup.loadHistoryEnd(found).value();
        QVERIFY(found.preStandaloneHistoryEnd && *found.preStandaloneHistoryEnd == zab::HistoryEnd{});
        QVERIFY(backup.joinEnsemble(found).empty());
        put(m_data / "version-2" / "acceptedEpoch", "2");  // it has tried to lead
        QVERIFY(backup.loadHistoryEnd(disk(2, 1)).value());
        QCOMPARE(backup.restore(), std::string());
        QVERIFY(fs::is_empty(m_data / "version-2"));
        QCOMPARE(readFileOrEmpty(m_data / "version-2.alone" / "snapshot.0"), std::string("member"));
        QCOMPARE(readFileOrEmpty(m_logs / "version-2.alone" / "log.1"), std::string("member"));
    }

    void completesInterruptedRestore_data() {
        QTest::addColumn<int>("steps");
        for (const int steps : {0, 1, 2, 3})
            QTest::addRow("a crash after %d renames", steps) << steps;
    }
    void completesInterruptedRestore() {
        QFETCH(const int, steps);
        const PreStandaloneBackup backup = make();
        QVERIFY(backup.create(disk(3, 3)).empty());
        put(m_data / "version-2" / "snapshot.0", "alone");
        put(m_logs / "version-2" / "log.2", "alone");
        // The steps of restore() in the first directory, up to the crash.
        const fs::path first = m_logs / "version-2";
        put(m_data / "version-2" / "leaving", "\n");
        if (steps > 0) fs::rename(first / "ensemble", m_logs / "version-2.next");
        if (steps > 1) fs::rename(first, m_logs / "version-2.alone");
        if (steps > 2) fs::rename(m_logs / "version-2.next", first);
        QCOMPARE(backup.finishRestore(), std::string());
        QCOMPARE(readFileOrEmpty(m_data / "version-2" / "snapshot.0"), std::string("member"));
        QCOMPARE(readFileOrEmpty(m_logs / "version-2" / "log.1"), std::string("member"));
        QCOMPARE(readFileOrEmpty(m_data / "version-2" / "ensembleId"), std::string("7 1 1"));
        QVERIFY(!fs::exists(m_logs / "version-2" / "log.2"));
        QCOMPARE(readFileOrEmpty(m_data / "version-2.alone" / "snapshot.0"), std::string("alone"));
        QCOMPARE(readFileOrEmpty(m_logs / "version-2.alone" / "log.2"), std::string("alone"));
        QVERIFY(!backup.loadHistoryEnd(disk(3, 3)).value());
        QCOMPARE(backup.finishRestore(), std::string());
        QCOMPARE(readFileOrEmpty(m_data / "version-2" / "snapshot.0"), std::string("member"));
    }

    /// Apache ZooKeeper does not know that a restore is in progress.
    void abandonsRestoreIfApacheUsedDisk_data() {
        QTest::addColumn<int>("steps");
        for (const int steps : {0, 1})
            QTest::addRow("a crash after %d renames", steps) << steps;
    }
    void abandonsRestoreIfApacheUsedDisk() {
        QFETCH(const int, steps);
        const PreStandaloneBackup backup = make();
        QVERIFY(backup.create(disk(3, 3)).empty());
        put(m_data / "version-2" / "leaving", formatFileInventory({m_logs / "version-2", m_data / "version-2"}));
        if (steps > 0) fs::rename(m_logs / "version-2" / "ensemble", m_logs / "version-2.next");
        put(m_logs / "version-2" / "log.300000002", "later");
        for (int start = 0; start < 2; ++start) {
            QCOMPARE(backup.finishRestore(), std::string());
            QCOMPARE(readFileOrEmpty(m_logs / "version-2" / "log.300000002"), std::string("later"));
        }
        QVERIFY(!fs::exists(m_data / "version-2" / "leaving"));
        QVERIFY(!fs::exists(m_logs / "version-2.next"));
    }

    /// The crash occurred between the two renames, so Apache ZooKeeper started with an empty disk.
    void keepsDirectoryRecreatedByApache() {
        const PreStandaloneBackup backup = make();
        put(m_data / "version-2.next" / "snapshot.0", "member");
        QCOMPARE(backup.finishRestore(), std::string());
        QVERIFY(fs::exists(m_data / "version-2" / "currentEpoch"));
        QVERIFY(fs::exists(m_data / "version-2.alone" / "snapshot.0"));
    }

    void archivesStandaloneDataOnEveryRestore() {
        const PreStandaloneBackup backup = make();
        for (const char* name : {"version-2.alone", "version-2.alone.2"}) {
            QVERIFY(backup.create(disk(3, 3)).empty());
            QCOMPARE(backup.restore(), std::string());
            QVERIFY(fs::exists(m_data / name));
        }
    }

private:
    void putEpochs(const std::string& epoch) const {
        for (const char* name : {"acceptedEpoch", "currentEpoch"})
            put(m_data / "version-2" / name, epoch);
    }
    PreStandaloneBackup make() const { return {m_data.string(), m_logs == m_data ? "" : m_logs.string()}; }

    std::unique_ptr<QTemporaryDir> m_folder;
    fs::path m_data;
    fs::path m_logs;
};

QTEST_APPLESS_MAIN(TstPreStandaloneBackup)

}  // namespace tst_pre_standalone_backup

#include "tst_pre_standalone_backup.moc"
