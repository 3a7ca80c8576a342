// Tests the Paxos ballot table on a real simulator. Its cells show what each acceptor has promised and accepted, both
// live and in history.
#include <QAbstractItemModelTester>
#include <QTest>

#include "app/gui/views/txn_log/ballot_table.h"
#include "engine/simulation/scenario/scenario_runner.h"

namespace tst_ballot_table {

using namespace qs;
using namespace qs::model;
using namespace qs::views;
using namespace Qt::StringLiterals;

class TestBallotTable : public QObject {
    Q_OBJECT
private slots:
    void cellsShowPromisesAndVotes() {
        const char* const steps =
            "scenario \"x\"\nensemble paxos backoff=none\nhold P1->A3\npropose P1 tea\nexpect chosen tea\nkill P1\n"
            "hold ACCEPT P2->all\npropose P2 coffee\nwait 100ms\n";
        scenario::ScenarioRunner runner(scenario::expandBranches(scenario::parse(steps, "test").value()).front());
        TraceIndex index(runner.simulator().ensembleSettings());
        BallotTable table(index);
        QAbstractItemModelTester tester(&table);
        QCOMPARE(table.columnCount(), 0);
        runner.run();
        QVERIFY2(!runner.failure(), runner.transcript().c_str());
        index.append(runner.takeBatch());
        table.refresh();
        const auto row = [&](int acceptor) {
            QStringList out{table.headerData(acceptor, Qt::Vertical).toString()};
            for (int ballot = 0; ballot < table.columnCount(); ++ballot)
                out << table.index(acceptor, ballot).data().toString();
            return out;
        };
        QCOMPARE(row(0), (QStringList{u"A1"_s, u"tea"_s, u"promised"_s}));
        QCOMPARE(row(2), (QStringList{u"A3"_s, QString(), u"promised"_s}));
        QCOMPARE(table.headerData(0, Qt::Horizontal).toString(), u"1.1 chosen"_s);
        const std::uint64_t vote = table.recordSeqOf(table.index(1, 0));
        QVERIFY(trace::as<trace::ValueAccepted>(index.records().at(vote)));
        QCOMPARE(table.recordSeqOf(table.index(2, 0)), std::uint64_t{0});
        index.seekToRecord(vote);
        table.refresh();
        QCOMPARE(table.columnCount(), 1);
    }
};

QTEST_MAIN(TestBallotTable)

}  // namespace tst_ballot_table

#include "tst_ballot_table.moc"
