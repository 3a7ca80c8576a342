// Tests the cell states of the transaction log, and that they agree with the node cards and the quorum tally.
#include <QDir>
#include <QTest>

#include "app/backend/simulator/scenario_file.h"
#include "app/model/store/text.h"
#include "app/views/history/txn_log/log_snapshot.h"
#include "app/views/topology/topology_scene.h"
#include "tests/support/random_run.h"
#include "tests/support/simulator_fixture.h"

namespace tst_log_snapshot {

using namespace qs;
using namespace qs::app;
using namespace Qt::StringLiterals;

namespace {

void catchUp(TxnLogIndex& logIndex) {
    while (!logIndex.readNewRecords()) {
    }
}

/// Returns the first way in which the log contradicts the trace, the cards or the tally at the cursor, or an empty
/// string.
QString findContradiction(const TraceIndex& index, const TxnLogIndex& logIndex) {
    const ViewState view;
    TopologyScene scene = buildScene(index, view, {});
    addNodeCardData(scene, index, view);
    const LogSnapshot snapshot(index, logIndex);
    for (std::size_t row = 0; row < logIndex.replicas().size(); ++row) {
        const NodeState& node = snapshot.node(row);
        Zxid last;
        Zxid committed;
        for (const trace::TxnRef txn : logIndex.columns()) {
            const CellState state = snapshot.cellState(row, txn);
            if (state == CellState::Unsynced || state == CellState::Logged || state == CellState::Committed)
                last = index.tables().zxid(txn);
            if (state != CellState::Committed) continue;
            committed = index.tables().zxid(txn);
            if (logIndex.commitRecordSeqOf(txn, index.shownState().seq()) == 0)
                return u"row %1 shows %2 as committed too early"_s.arg(row).arg(toQString(committed));
        }
        const NodeCardData& card = std::ranges::find(scene.nodes, node.id, &NodeItem::id)->data;
        if (card.fields[0].value != toQString(last) ||
            card.fields[1].value != (committed == Zxid{} ? u"–"_s : toQString(committed)))
            return u"row %1 has %2 and %3, but its card has %4 and %5"_s.arg(row).arg(
                toQString(last), toQString(committed), card.fields[0].value, card.fields[1].value);
        for (const ProposalItem& tally : scene.proposals) {
            const CellState state = snapshot.cellState(row, tally.txn);
            const auto voter = std::ranges::find(tally.voters, node.id, &TallyVoter::id);
            if (voter != tally.voters.end() && voter->isAcknowledged && state != CellState::Logged &&
                state != CellState::Committed)
                return u"row %1 lacks the acknowledged proposal \"%2\""_s.arg(row).arg(tally.title);
            if (node.id == tally.leader && tally.isCommitted != (state == CellState::Committed))
                return u"the leader's row contradicts \"%1\""_s.arg(tally.title);
        }
    }
    return {};
}

/// Checks every instant among the first records of a run. Adds the number of transactions to `columns`.
QString findFirstContradiction(TraceIndex& index, std::size_t& columns) {
    constexpr std::uint64_t MaxRecords = 5000;
    TxnLogIndex logIndex(index.records(), index.intervals(), index.settings());
    catchUp(logIndex);
    columns += logIndex.columns().size();
    for (std::uint64_t seq = 1; seq < std::min(MaxRecords, index.records().size()); ++seq) {
        const trace::Record& record = index.records().at(seq);
        // Nothing is guaranteed once a disk has lost durable data, or a deliberately broken protocol has lost a write.
        if (!index.violations().empty() && index.violations().front().recordSeq <= seq) break;
        if (trace::as<trace::DiskLost>(record) || trace::as<trace::DiskDamaged>(record)) break;
        // A frame shows the state after all records of an instant.
        if (index.records().at(seq + 1).at == record.at) continue;
        index.seekToRecord(seq);
        if (const QString problem = findContradiction(index, logIndex); !problem.isEmpty())
            return u"record %1: %2"_s.arg(seq).arg(problem);
    }
    return {};
}

}  // namespace

class TestLogSnapshot : public QObject {
    Q_OBJECT
private slots:
    /// The old leader logs a write that no follower receives, and truncates it when it rejoins.
    void showsEveryStateOfAWrite() {
        SimulatorFixture bench(3);
        TxnLogIndex logIndex(bench.index.records(), bench.index.intervals(), bench.index.settings());
        // Returns the successive states of the newest transaction of epoch 1 in a row, and that row's status texts.
        const auto play = [&](std::size_t row, std::initializer_list<const char*> commands, int millis) {
            for (const char* command : commands)
                bench.executeCommand(command);
            const std::uint64_t first = bench.index.records().size();
            bench.pass(millis);
            catchUp(logIndex);
            trace::TxnRef txn;
            for (const trace::TxnRef each : logIndex.columns())
                if (bench.index.tables().zxid(each).epoch() == Epoch{1}) txn = each;
            QStringList states;
            QStringList texts;
            for (std::uint64_t seq = first; seq <= bench.index.records().size(); ++seq) {
                bench.index.seekToRecord(seq);
                const LogSnapshot snapshot(bench.index, logIndex);
                const QString state = LogSnapshot::stateName(snapshot.cellState(row, txn));
                if (!state.isEmpty() && !states.endsWith(state)) states << state;
                texts << snapshot.statusText(row);
            }
            bench.index.goLive();
            return std::pair(states.join(u", "_s), texts);
        };
        play(0, {"client ada at 3"}, 500);
        const auto write = play(0, {"client ada: create /a"}, 500);
        QCOMPARE(write.first, u"In flight, Awaiting fsync, Logged, Committed"_s);
        for (const QString& text : {u"PROPOSAL 1:2 in flight"_s, u"Syncing 1:2 to disk"_s, u"ACK 1:2 in flight"_s})
            QVERIFY2(write.second.contains(text), qPrintable(text));
        const auto isolated = play(2, {"cut 3<->all", "client ada: set /a x"}, 20'000);
        QCOMPARE(isolated.first, u"Awaiting fsync, Logged"_s);
        QCOMPARE(isolated.second.last(), u"1:3 is not committed"_s);
        const auto healed = play(2, {"heal all"}, 20'000);
        QCOMPARE(healed.first, u"Logged, Truncated"_s);
        QVERIFY(healed.second.contains(u"SNAP 2:1 in flight"_s));
    }

    void agreesWithCardsAndTallyInRandomRuns() {
        std::size_t columns = 0;
        for (std::uint64_t seed = 1; seed <= 200; ++seed) {
            test::RandomRun random(seed);
            const auto execute = [&random](const char* text) {
                (void)random.run.execute(command::parse(text).value(), trace::CommandSource::User, false);
            };
            TraceIndex index(random.run.simulator().ensembleSettings());
            execute("client writer at all");
            for (int step = 0; const auto batch = random.advance(); ++step) {
                index.append(*batch);
                if (step % 8 == 0) execute("client writer: create -s /w");
            }
            const QString problem = findFirstContradiction(index, columns);
            QVERIFY2(problem.isEmpty(), qPrintable(u"seed %1, %2"_s.arg(seed).arg(problem)));
        }
        QVERIFY2(columns > 500, QByteArray::number(quint64{columns}));
    }

    void agreesWithCardsAndTallyInEveryScenario() {
        std::size_t columns = 0;
        for (const QFileInfo& file :
             QDir(QStringLiteral(QS_SOURCE_DIR "/resources/scenarios")).entryInfoList({u"*.scenario"_s})) {
            const auto played = playScenario(file.filePath(), VirtualTime::ofMs(30'000));
            QVERIFY2(played.ok(), qPrintable(file.fileName()));
            if (played->settings.protocol != Protocol::Zab) continue;
            TraceIndex index(played->settings);
            index.append(played->batch);
            const QString problem = findFirstContradiction(index, columns);
            QVERIFY2(problem.isEmpty(), qPrintable(u"%1, %2"_s.arg(file.fileName(), problem)));
        }
        QVERIFY(columns > 100);
    }
};

QTEST_MAIN(TestLogSnapshot)

}  // namespace tst_log_snapshot

#include "tst_log_snapshot.moc"
