// Tests that every kind of table parses the commands of its records.
#include <QTest>

#include "engine/invariants/checker.h"
#include "tests/support/handwritten_trace.h"
#include "tests/support/recordings.h"
#include "tests/support/simulated_ensemble.h"

namespace tst_typed_commands {

using namespace qs;
using namespace qs::trace;

class TestTypedCommands : public QObject {
    Q_OBJECT
private slots:
    void recordsWithSameTextShareOneCommand() {
        test::HandwrittenTrace trace;
        trace.issue("kill 1");
        trace.add(1, NodeKilled{1});
        trace.issue("kill 1");
        const Batch batch = trace.takeBatch();

        Tables tables;
        tables.append(batch);

        QVERIFY(commandAs<command::Kill>(batch.records[0], tables));
        QVERIFY(!commandAs<command::Restart>(batch.records[0], tables));
        QVERIFY(!commandOf(batch.records[1], tables));
        QCOMPARE(commandOf(batch.records[2], tables), commandOf(batch.records[0], tables));
    }

    /// Only a damaged recording has such texts.
    void invalidTextIsNoCommand() {
        std::string killsTooMany = "kill 1";
        for (int i = 0; i <= NodeId::Max; ++i)
            killsTooMany += ",1";

        for (const std::string& text : {std::string("frob 1"), killsTooMany}) {
            test::HandwrittenTrace trace;
            trace.add(0, CommandIssued{CommandSource::User, trace.text(text)});
            const Batch batch = trace.takeBatch();

            Tables tables;
            tables.append(batch);
            QVERIFY(!commandOf(batch.records.front(), tables));
        }
    }

    void simulatorParsesItsOwnCommands() {
        test::SimulatedEnsemble ensemble;
        ensemble.takeRecords();
        ensemble.execute("kill leader");

        QVERIFY(commandAs<command::Kill>(ensemble.takeRecords().front(), ensemble.simulator.tables()));
    }

    /// A checkpoint retains the command that started a client.
    void checkpointHasParsedCommands() {
        test::HandwrittenTrace trace;
        trace.issue("client ada at 1");
        trace.startNodes();
        constexpr std::size_t RecordsPerSegment = 1;
        test::MemoryRecorder memory(EnsembleSettings{Membership::ofSize(3, 0)}, RecordsPerSegment);
        memory.recorder.append(trace.takeBatch());
        auto reopened =
            Recording::open({makeMemoryFile(memory.bytes())}, invariants::initialStatuses(Protocol::Zab)).value();

        for (Recording* recording : {&memory.recording, &reopened}) {
            const SegmentPtr last = recording->segment(recording->lastSegment()).value();
            QVERIFY(last->checkpoint.lastSeq > 0);
            QVERIFY(commandAs<command::StartClient>(last->checkpoint.retained.front(), last->tables));
        }
    }
};

QTEST_APPLESS_MAIN(TestTypedCommands)

}  // namespace tst_typed_commands

#include "tst_typed_commands.moc"
