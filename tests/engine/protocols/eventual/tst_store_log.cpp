// Tests that the AP store's log round-trips. A log truncated by a crash ends at the last complete write, and a corrupt
// log is rejected.
#include <QTest>

#include "engine/protocols/common/record_log.h"
#include "engine/protocols/eventual/log_file.h"

namespace tst_store_log {

using namespace qs;
using namespace qs::eventual;

tree::TxnPtr write(std::uint32_t counter, const std::string& path, const std::string& value) {
    return std::make_shared<const tree::Txn>(tree::Txn{SessionId{7}, static_cast<std::int32_t>(counter),
                                                       Zxid::of(Epoch{2}, counter), 1000 + counter,
                                                       tree::SetDataTxn{path, tree::Data(value), 0}});
}

class TestStoreLog : public QObject {
    Q_OBJECT

    static Durable state() {
        Durable out;
        eventual::apply(SaveVersions{write(1, "/a", "x")}, out);
        eventual::apply(SaveVersions{write(2, "/b", std::string(3000, 'y'))}, out);
        return out;
    }

private slots:
    void roundTrips() {
        const Durable written = state();
        std::string log = encodeState(written);
        log += protocols::encodeRecordBatch(encodeRecord(SaveVersions{write(5, "/a", "z")}));
        const auto read = decodeLog(log);
        QVERIFY(read.ok());
        QCOMPARE(read->validBytes, log.size());
        QVERIFY(read->state.newestTimestamp == timestampOf(*write(5, "/a", "z")));
        QCOMPARE(std::string(*read->state.versions.tree().find("/a")->data), std::string("z"));
        QCOMPARE(read->state.versions.size(), 2U);
    }

    void siblingsRoundTrip() {
        const VersionSet first = applyClientWrite(nullptr, write(1, "/a", "x"), {});
        const VersionSet both = applyClientWrite(&first, write(2, "/a", "y"), {});
        Durable written;
        eventual::apply(SaveVersions{both}, written);
        for (const std::string& log :
             {encodeState(written), encodeState({}) + protocols::encodeRecordBatch(encodeRecord(SaveVersions{both}))}) {
            const auto read = decodeLog(log);
            QVERIFY(read.ok());
            QVERIFY(revisionOf(*read->state.versions.find("/a")) == revisionOf(both));
            QCOMPARE(std::string(*read->state.versions.tree().find("/a")->data), std::string("y\nx"));
        }
    }

    void purgedTombstonesStayPurged() {
        const auto deletion =
            std::make_shared<const tree::Txn>(tree::Txn{{}, 0, Zxid::of(Epoch{1}, 9), 5000, tree::DeleteTxn{"/a"}});
        std::string log = encodeState(state()) + protocols::encodeRecordBatch(encodeRecord(SaveVersions{deletion}));
        QCOMPARE(decodeLog(log)->state.versions.size(), 2U);
        log += protocols::encodeRecordBatch(encodeRecord(PurgeTombstones{timestampOf(*deletion)}));
        const auto read = decodeLog(log);
        QCOMPARE(read->state.versions.size(), 1U);
        QVERIFY(read->state.stableUpTo == timestampOf(*deletion));
        const auto again = decodeLog(encodeState(read->state));
        QVERIFY(again->state.stableUpTo == read->state.stableUpTo);
        QVERIFY(again->state.newestTimestamp == read->state.newestTimestamp);
        QCOMPARE(again->state.maxCounter, 9U);
    }

    /// A log truncated at any byte yields its complete writes.
    void recoversToLastCompleteWrite() {
        const std::string whole = encodeState(state());
        const std::string log = whole + protocols::encodeRecordBatch(encodeRecord(SaveVersions{write(3, "/c", "w")}) +
                                                                     encodeRecord(SaveVersions{write(4, "/d", "w")}));
        for (std::size_t size = whole.size(); size < log.size(); ++size) {
            const auto read = decodeLog(std::string_view(log).substr(0, size));
            QCOMPARE(read->validBytes, whole.size());
            QCOMPARE(read->state.versions.size(), 2U);
        }
        QVERIFY(!decodeLog("QSSTOR").ok());
        QVERIFY(!decodeLog({}).ok());
    }

    /// A flipped bit in the last write looks like a torn write. Anywhere earlier, it makes the file invalid.
    void detectsEveryBitFlip() {
        const std::string first =
            encodeState(state()) +
            protocols::encodeRecordBatch(encodeRecord(SaveVersions{write(3, "/c", std::string(300, 'w'))}));
        const std::string log = first + protocols::encodeRecordBatch(encodeRecord(SaveVersions{write(4, "/d", "w")}));
        for (std::size_t i = 0; i < log.size(); ++i) {
            std::string damaged = log;
            damaged[i] = static_cast<char>(damaged[i] ^ (1 << (i % 8)));
            const auto read = decodeLog(damaged);
            QCOMPARE(read.ok(), i >= first.size());
            if (read) QCOMPARE(read->validBytes, first.size());
        }
        QVERIFY(!decodeLog(encodeState(state()).substr(0, 40)).ok());  // the first write is never torn
    }
};

QTEST_APPLESS_MAIN(TestStoreLog)

}  // namespace tst_store_log

#include "tst_store_log.moc"
