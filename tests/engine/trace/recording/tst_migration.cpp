// Tests that the recordings of earlier formats open. The builds that had those formats wrote the golden files.
#include <QTest>

#include "engine/simulation/scenario/scenario_runner.h"
#include "tests/engine/trace/recording/recording_dump.h"

namespace tst_migration {

using namespace qs;
using namespace qs::trace;
using namespace Qt::StringLiterals;
using test::dump;
using test::golden;
using test::openBytes;

namespace {

QStringList linesOf(const std::string& text) {
    return QString::fromStdString(text).split(u'\n', Qt::SkipEmptyParts);
}

/// Returns the lines about one type of event, without their positions, which depend on the simulator's version.
QStringList eventsIn(const std::string& lines, const QString& type) {
    QStringList out = linesOf(lines).filter(type);
    for (QString& line : out)
        line = line.section(u' ', 3);
    return out;
}

Batch batchOf(const char* name) {
    Recording recording = openBytes(golden(name)).value();
    return TraceWindow(recording, recording.firstSegment()).read(SIZE_MAX).batch;
}

}  // namespace

class TestMigration : public QObject {
    Q_OBJECT
private slots:
    void opensWithAllRecords_data() {
        QTest::addColumn<QByteArray>("records");
        QTest::addColumn<bool>("isComplete");
        QTest::newRow("version1.qsrec") << "records1.txt"_qba << true;
        QTest::newRow("version2.qsrec") << "records1.txt"_qba << false;
        QTest::newRow("version3.qsrec") << "records1.txt"_qba << false;
        QTest::newRow("version4.qsrec") << "records1.txt"_qba << true;
        QTest::newRow("version5.qsrec") << "records5.txt"_qba << true;
        QTest::newRow("version5_apache.qsrec") << "records5.txt"_qba << false;
        QTest::newRow("version6.qsrec") << "records6.txt"_qba << true;
        QTest::newRow("version6_apache.qsrec") << "records6.txt"_qba << false;
    }
    void opensWithAllRecords() {
        QFETCH(const QByteArray, records);
        QFETCH(const bool, isComplete);
        Recording recording = openBytes(golden(QTest::currentDataTag())).value();
        QVERIFY(!recording.problem());
        QCOMPARE(recording.header().settings.coverage.isComplete(), isComplete);

        // Built-in clients have gained a name in this field.
        const QStringList written =
            linesOf(golden(records.data())).replaceInStrings(u"external=0 address="_s, u"external=0"_s);
        const QStringList read = linesOf(dump(recording));
        QCOMPARE(read.size(), written.size());
        for (qsizetype i = 0; i < read.size(); ++i) {
            const bool hasGainedFields = read[i].startsWith(written[i] + u' ');
            QVERIFY2(read[i] == written[i] || hasGainedFields, qPrintable(read[i]));
        }
    }

    void lackingFieldHasItsDefault() {
        for (const char* name : {"version1.qsrec", "version4.qsrec"}) {
            const Batch batch = batchOf(name);
            const auto opened = std::ranges::find_if(batch.records, as<SessionOpened>);
            QVERIFY(opened != batch.records.end());
            QVERIFY(as<SessionOpened>(*opened)->timeoutMs > 0);
            QCOMPARE(as<SessionOpened>(*opened)->requestedTimeoutMs, 0);
        }
    }

    void builtInClientGetsItsName() {
        for (const char* name : {"version1.qsrec", "version4_raft.qsrec", "version6.qsrec"}) {
            const Batch batch = batchOf(name);
            Tables tables;
            tables.append(batch);

            const auto connected = std::ranges::find_last_if(batch.records, as<ClientConnected>);
            QVERIFY(!connected.empty());
            QCOMPARE(tables.text(as<ClientConnected>(connected.front())->peer), "c");
        }
    }

    /// The events that FaultChanged has replaced are read as the events that the same commands produce now.
    void convertsRetiredFaultEvents() {
        scenario::ScenarioRunner runner(scenario::parse(golden("retired_faults.scenario"), {}).value());
        runner.run();
        const std::string expected = dump({runner.takeBatch()});
        const std::string read = dump({batchOf("retired_faults.qsrec")});

        QCOMPARE(eventsIn(expected, u"FaultChanged"_s).size(), 31);
        QCOMPARE(eventsIn(read, u"FaultChanged"_s), eventsIn(expected, u"FaultChanged"_s));
        QCOMPARE(eventsIn(read, u"CommandIssued"_s), eventsIn(expected, u"CommandIssued"_s));
    }

    /// Both were recorded with `create -t 5000 /brief "-t"` and `disk 2 slow 7`.
    void convertsNumbersToDurations() {
        for (const char* name : {"version3_raft.qsrec", "version4_raft.qsrec"}) {
            const Batch batch = batchOf(name);
            Tables tables;
            tables.append(batch);

            QStringList commands;
            std::vector<VirtualTime> delays;
            for (const Record& record : batch.records) {
                const auto* issued = as<CommandIssued>(record);
                if (issued && tables.command(*issued)) commands << QString::fromStdString(tables.text(issued->text));
                if (const auto* fault = as<FaultChanged>(record)) delays.push_back(VirtualTime{fault->amount});
            }
            const QStringList expected{u"client c at 1"_s, uR"(client c: create -t 5000ms /brief "-t")"_s,
                                       u"disk 2 slow 12ms"_s};
            QCOMPARE(commands, expected);
            QVERIFY(delays == std::vector{VirtualTime::ofMs(12)});
        }
    }

    void convertsCommands_data() {
        QTest::addColumn<QString>("expected");
        QTest::newRow("disk any followers not 2 slow 100000") << u"disk any followers not 2 slow 99999ms"_s;
        QTest::newRow("disk 2 slow 6ms") << u"disk 2 slow 6ms"_s;
        QTest::newRow("disk 2 crash 7") << u"disk 2 crash 7"_s;
        QTest::newRow("slow 2 7ms") << u"slow 2 7ms"_s;
        QTest::newRow("client slow: create -s -t 1 /a 7") << u"client slow: create -s -t 1ms /a 7"_s;
        QTest::newRow(R"(client c: set /a "-t" 7)") << uR"(client c: set /a "-t" 7)"_s;
    }
    void convertsCommands() {
        QFETCH(const QString, expected);
        const Migration ofRealServers(4, true);
        QCOMPARE(QString::fromStdString(ofRealServers.convertCommand(QTest::currentDataTag())), expected);
    }

    void keepsTheRulesThatWereOff() {
        const auto disabledRulesOf = [](const char* name) {
            return openBytes(golden(name)).value().header().settings.variant.disabledRules();
        };
        QVERIFY(disabledRulesOf("version1_paxos.qsrec") == std::vector{Rule::PaxosDurablePromise});
        QVERIFY(disabledRulesOf("version3_raft.qsrec") == std::vector({Rule::RaftPreVote, Rule::RaftCheckQuorum}));
        QVERIFY(disabledRulesOf("version4_raft.qsrec") == std::vector{Rule::RaftCurrentTerm});
    }

    void keepsTheRulesThatWereApplied() {
        QStringList cases;
        for (const Record& record : batchOf("version4_raft.qsrec").records) {
            const auto* applied = as<RuleApplied>(record);
            if (applied) cases << QString::fromStdString(std::string(toString(applied->ruleCase)));
        }
        QCOMPARE(cases, linesOf(golden("version4_raft_rules.txt")));
    }

    void savedCopyOpens() {
        for (const char* name : {"version1.qsrec", "version3_raft.qsrec", "version4_raft.qsrec"}) {
            const Recording original = openBytes(golden(name)).value();
            std::string copy;
            for (const FileRange& range : original.contents().value())
                copy += range.file->read(range.offset, range.size).value();
            QCOMPARE(dump(openBytes(copy).value()), dump(original));
        }
    }

    void damagedFileShowsItsWholeBlocks() {
        for (const char* name : {"version1.qsrec", "version3.qsrec"}) {
            const std::string bytes = golden(name);
            const std::string whole = dump(openBytes(bytes).value());
            const std::size_t middle = bytes.size() / 2;

            for (const std::string& rest : {std::string(), std::string(middle, '\0')}) {
                const Recording damaged = openBytes(bytes.substr(0, middle) + rest).value();
                QVERIFY(damaged.problem());
                QVERIFY(!dump(damaged).empty());
                QVERIFY(whole.starts_with(dump(damaged)));
            }
        }
    }
};

QTEST_GUILESS_MAIN(TestMigration)

}  // namespace tst_migration

#include "tst_migration.moc"
