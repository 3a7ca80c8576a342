// Tests reading a data directory for inspection: the tree at each zxid, damage, and the memory limit.
#include <QTest>

#include "tests/support/data_files.h"

namespace tst_directory_history {

using namespace qs;
using storage::DirectoryHistory;
using storage::TreeAccuracy;
using test::DataFiles;

namespace {

/// Has the logs log.100000001, log.100000011 and log.100000021, each after a snapshot. The last two are fuzzy.
DataFiles threeLogs() {
    DataFiles out;
    for (const std::uint32_t end : {0x10U, 0x20U}) {
        out.writeUpTo(end);
        out.takeSnapshot(3);
    }
    out.writeUpTo(0x30);
    return out;
}

DirectoryHistory read(const DataFiles& server, const storage::HistoryReadOptions& options = {}) {
    return storage::readHistory(storage::InMemoryReader(server.files), options).value();
}

/// Returns the value of /a after the transaction, with a suffix unless the tree is exact.
std::string valueAt(const DirectoryHistory& history, std::uint32_t counter) {
    const auto state = history.treeAfter(history.indexOf(DataFiles::zxid(counter)));
    if (!state) return "unknown";
    return std::string(*state->tree.find("/a")->data) + (state->accuracy == TreeAccuracy::FuzzySnapshot    ? " fuzzy"
                                                         : state->accuracy == TreeAccuracy::DigestMismatch ? " mismatch"
                                                                                                           : "");
}

std::string problemsOf(const DirectoryHistory& history) {
    std::string out;
    for (const Error& problem : history.problems)
        out += problem.message() + '\n';
    return out;
}

}  // namespace

class TestDirectoryHistory : public QObject {
    Q_OBJECT
private slots:
    void fuzzySnapshotsDoNotAffectReplayedTrees() {
        const DirectoryHistory history = read(threeLogs());
        QCOMPARE(problemsOf(history), "");
        QCOMPARE(history.txns.size(), std::size_t{0x31});
        for (std::uint32_t counter = 1; counter <= 0x30; ++counter)
            QCOMPARE(valueAt(history, counter), std::to_string(counter));
    }

    void purgedHistoryStartsAtTheOldestSnapshot() {
        DataFiles server = threeLogs();
        server.files.erase("snapshot.0");
        server.files.erase("log.100000001");
        server.files.erase("snapshot.100000010");
        const DirectoryHistory history = read(server);
        QCOMPARE(problemsOf(history), "");
        QCOMPARE(valueAt(history, 0x1f), "unknown");
        QCOMPARE(valueAt(history, 0x20), "35 fuzzy");
        QCOMPARE(valueAt(history, 0x23), "35");
        QCOMPARE(valueAt(history, 0x30), "48");
    }

    void readsLogsWithoutSnapshots() {
        DataFiles server = threeLogs();
        std::erase_if(server.files, [](const auto& file) { return storage::isSnapshotName(file.first); });
        QCOMPARE(valueAt(read(server), 0x30), "48");
    }

    void finalTreeHasTheConfigurationOfTheNewestSnapshot() {
        DataFiles server;
        server.writeUpTo(5);
        server.tree.setConfigZnode("server.1=a:1:2", DataFiles::zxid(0), 1);
        server.takeSnapshot();
        const DirectoryHistory history = read(server);
        QCOMPARE(std::string(*history.treeAfter(5)->tree.find(tree::ConfigZnodePath)->data), "server.1=a:1:2");
    }

    void continuesPastCorruptLog() {
        DataFiles server = threeLogs();
        server.files.at("log.100000011").at(300) ^= 1;
        const DirectoryHistory history = read(server);
        QVERIFY2(problemsOf(history).starts_with("log.100000011, byte 2"), problemsOf(history).c_str());
        QVERIFY(problemsOf(history).ends_with("up to 1:32.\n"));
        QCOMPARE(valueAt(history, 0x11), "17");
        QCOMPARE(valueAt(history, 0x30), "48");
    }

    void reportsTornTailAndCorruptSnapshot() {
        DataFiles server = threeLogs();
        std::string& log = server.files.at("log.100000021");
        log.resize(log.size() - 5);
        server.files.at("snapshot.100000020").resize(40);
        const DirectoryHistory history = read(server);
        QCOMPARE(history.problems.size(), 2UZ);
        QVERIFY(history.problems[0].location.english.starts_with("snapshot.100000020, byte "));
        QVERIFY(history.problems[1].location.english.starts_with("log.100000021, byte "));
        QCOMPARE(valueAt(history, 0x30), "47");
    }

    void digestRevealsMissingChange() {
        DataFiles server;
        server.writeUpTo(3);
        server.tree.apply(
            {{}, 0, DataFiles::zxid(3), 0, tree::CreateTxn{"/b", tree::Data(""), tree::openAcl(), {}, 2}});
        server.writeUpTo(4);
        QCOMPARE(valueAt(read(server), 4), "4 mismatch");
    }

    void reportsTransactionWithInvalidPath() {
        DataFiles server;
        server.writeUpTo(2);
        server.files.at("log.100000001") += codec::encodeLogRecord(
            {{}, 0, DataFiles::zxid(3), 0, tree::CreateTxn{"", tree::Data("x"), tree::openAcl(), {}, 2}});
        const DirectoryHistory history = read(server);
        QVERIFY(problemsOf(history).contains("a path must not be empty"));
        QCOMPARE(history.txns.back()->zxid.counter(), 2U);
    }

    void reportsMissingLogOnce() {
        DataFiles server = threeLogs();
        server.files.erase("log.100000011");
        QCOMPARE(problemsOf(read(server)), "The logs lack the transactions after zxid 1:16 up to 1:32.\n");
    }

    /// Logs from before ZooKeeper 3.6 have no digests.
    void treeAfterMissingEndOfEpochIsNotExact() {
        DataFiles server;
        server.writeUpTo(3);
        const tree::Txn next{{}, 0, Zxid::of(Epoch{2}, 1), 0, tree::CreateSessionTxn{}};
        server.files["log.200000001"] = codec::encodeLogHeader(DataFiles::zxid(7)) + codec::encodeLogRecord(next);
        const DirectoryHistory history = read(server);
        QCOMPARE(problemsOf(history), "The logs lack the transactions after zxid 1:3 up to 1:7.\n");
        QCOMPARE(valueAt(history, 3), "3");
        QVERIFY(history.treeAfter(4)->accuracy == TreeAccuracy::AfterGap);
    }

    void keepsThePartAroundTheRequestedZxid() {
        DataFiles server;
        server.writeUpTo(5000);
        const DirectoryHistory newest = read(server, {200'000});
        QVERIFY(newest.hasEarlierTxns);
        QVERIFY(!newest.hasLaterTxns);
        QVERIFY(newest.txns.size() < 500);
        QCOMPARE(valueAt(newest, 5000), "5000");
        const DirectoryHistory middle = read(server, {200'000, DataFiles::zxid(2000)});
        QVERIFY(middle.hasEarlierTxns);
        QVERIFY(middle.hasLaterTxns);
        QVERIFY(middle.txns.size() < 500);
        for (const std::uint32_t counter : {1900U, 2000U, 2100U})
            QCOMPARE(valueAt(middle, counter), std::to_string(counter));
    }

    void rejectsDirectoryWithoutReadableFiles() {
        const storage::FileContentMap files{{"log.1", std::string(100, 'x')}};
        const auto history = storage::readHistory(storage::InMemoryReader(files));
        QCOMPARE(history.error().location.english, "log.1, byte 0");
    }
};

QTEST_APPLESS_MAIN(TestDirectoryHistory)

}  // namespace tst_directory_history

#include "tst_directory_history.moc"
