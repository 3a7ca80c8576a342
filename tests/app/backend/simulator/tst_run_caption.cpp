// Tests where a caption is inserted into the history of a run.
#include <QTest>

#include "app/backend/simulator/run_caption.h"
#include "app/backend/simulator/simulator_run.h"

namespace tst_run_caption {

using namespace qs;
using namespace qs::backend;

namespace {

trace::Batch traceOf(SimulatorRun& run) {
    while (run.isPlayingScenario())
        run.step();
    return run.takeBatch();
}

}  // namespace

class TestRunCaption : public QObject {
    Q_OBJECT
private slots:
    void insertsAtAnyRecord_data() {
        QTest::addColumn<QString>("protocol");
        for (const char* protocol : {"zab", "raft", "multipaxos", "eventual"})
            QTest::newRow(protocol) << QString::fromLatin1(protocol);
    }

    /// The reference is a branch that starts at the same cursor.
    void insertsAtAnyRecord() {
        QFETCH(QString, protocol);
        const std::string steps = "\nat 2s client amy at 1\nclient amy: create /a x\nat 2100ms kill 3\nat 2400ms\n";
        const scenario::Scenario saved = scenario::parse("ensemble " + protocol.toStdString() + steps, {}).value();
        SimulatorRun original(saved);
        const std::vector<trace::Record> records = traceOf(original).records;
        QVERIFY(records.back().at >= VirtualTime::ofMs(2100));

        for (std::size_t i = 0; i < records.size(); i += 7) {
            if (records[i].at < VirtualTime::ofMs(2000)) continue;

            const Cursor moment{records[i].at, records[i].seq};
            SimulatorRun branch(saved, moment);
            traceOf(branch);

            SimulatorRun captioned(withCaption(saved, moment, "Look").value());
            const trace::Batch trace = traceOf(captioned);
            QCOMPARE(trace.records.size(), records.size());
            QCOMPARE(trace.narrations.size(), 1U);
            QCOMPARE(trace.narrations[0].precedingSeq, branch.lastSeq());
            QCOMPARE(trace.narrations[0].at.us, moment.time.us);
        }
    }
};

QTEST_MAIN(TestRunCaption)

}  // namespace tst_run_caption

#include "tst_run_caption.moc"
