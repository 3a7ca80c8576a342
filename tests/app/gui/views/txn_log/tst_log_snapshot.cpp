// Tests the cell states of the transaction log.
#include <QTest>

#include "app/gui/views/txn_log/log_snapshot.h"
#include "tests/support/runs.h"

namespace tst_log_snapshot {

using namespace qs;
using namespace qs::views;
using namespace Qt::StringLiterals;
using test::Time;

namespace {

void catchUp(TxnLogIndex& logIndex) {
    while (!logIndex.readNewRecords()) {
    }
}

}  // namespace

class TestLogSnapshot : public QObject {
    Q_OBJECT
private slots:
    /// The old leader logs a write that no follower receives, and truncates it when it rejoins.
    void showsEveryStateOfAWrite() {
        test::SimulatedRun ensemble;
        TxnLogIndex logIndex(ensemble.index.records(), ensemble.index.membership());
        // Returns the successive states of the newest transaction of epoch 1 in a row, and that row's status texts.
        const auto play = [&](std::size_t row, const std::vector<std::string>& commands, Time span) {
            ensemble.executeEach(commands);
            const std::uint64_t first = ensemble.index.records().lastSeq();
            ensemble.pass(span);
            catchUp(logIndex);
            trace::TxnRef txn;
            for (const trace::TxnRef each : logIndex.columns())
                if (ensemble.index.tables().zxid(each).epoch() == Epoch{1}) txn = each;
            QStringList states;
            QStringList texts;
            for (std::uint64_t seq = first; seq <= ensemble.index.records().lastSeq(); ++seq) {
                ensemble.index.seekToRecord(seq);
                const LogSnapshot snapshot(ensemble.index, logIndex);
                const QString state = LogSnapshot::stateName(snapshot.cellState(row, txn));
                if (!state.isEmpty() && !states.endsWith(state)) states << state;
                texts << snapshot.statusText(row);
            }
            ensemble.index.goLive();
            return std::pair(states.join(u", "_s), texts);
        };

        play(0, {"client ada at 3"}, 500ms);
        const auto write = play(0, {"client ada: create /a"}, 500ms);
        QCOMPARE(write.first, u"In flight, Awaiting fsync, Logged, Committed"_s);

        for (const QString& text : {u"PROPOSAL 1:2 in flight"_s, u"Syncing 1:2 to disk"_s, u"ACK 1:2 in flight"_s})
            QVERIFY2(write.second.contains(text), qPrintable(text));
        const auto isolated = play(2, {"cut 3<->all", "client ada: set /a x"}, 20s);
        QCOMPARE(isolated.first, u"Awaiting fsync, Logged"_s);
        QCOMPARE(isolated.second.last(), u"1:3 is not committed"_s);

        const auto healed = play(2, {"heal all"}, 20s);
        QCOMPARE(healed.first, u"Logged, Truncated"_s);
        QVERIFY(healed.second.contains(u"SNAP 2:1 in flight"_s));
    }
};

QTEST_MAIN(TestLogSnapshot)

}  // namespace tst_log_snapshot

#include "tst_log_snapshot.moc"
