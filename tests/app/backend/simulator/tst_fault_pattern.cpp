// Tests that nine ZAB nodes and nine Raft nodes get equivalent faults, although their leaders differ.
#include <QTest>

#include "app/backend/simulator/fault_pattern.h"
#include "tests/support/simulated_ensemble.h"

namespace tst_fault_pattern {

using namespace qs;
using namespace qs::backend;

namespace {

/// Executes each command in a ZAB ensemble, and its equivalent in a Raft ensemble.
struct PairedEnsembles {
    static constexpr test::Time SettlingTime = 12s;

    test::SimulatedEnsemble zab{{.protocol = Protocol::Zab, .voterCount = 9}, SettlingTime};
    test::SimulatedEnsemble raft{{.protocol = Protocol::Raft, .voterCount = 9}, SettlingTime};
    FaultPattern pattern;

    void settle() {
        zab.pass(SettlingTime);
        raft.pass(SettlingTime);
    }

    void execute(const std::string& text, trace::CommandSource source = trace::CommandSource::User) {
        for (const trace::Record& record : zab.simulator.takeBatch().records)
            pattern.apply(record, zab.simulator.tables());
        const command::Command parsed = command::parse(text).value();
        zab.execute(parsed, source);
        raft.execute(pattern.equivalentIn(raft.simulator, parsed, source), source);
    }
};

}  // namespace

class TestFaultPattern : public QObject {
    Q_OBJECT
private slots:
    void partitionAfterCrashLeavesQuorumInBothRuns() {
        PairedEnsembles both;
        both.execute("kill leader");
        both.settle();
        both.execute("cut minority<->majority");
        both.settle();

        for (const simulator::Simulator* run : {&both.zab.simulator, &both.raft.simulator}) {
            const auto isServing = [run](NodeId node) { return run->isServing(node); };
            QCOMPARE(std::ranges::count_if(run->membership().voters.nodes(), isServing), 5);
        }
    }

    void secondCrashReachesRunThatIsStillElecting() {
        PairedEnsembles both;
        both.execute("kill leader");
        both.zab.pass(5s);
        QVERIFY(both.zab.leader());
        QVERIFY(!both.raft.leader());
        both.execute("kill leader");

        const auto isAlive = [&both](NodeId node) { return both.raft.simulator.isAlive(node); };
        QCOMPARE(std::ranges::count_if(both.raft.simulator.membership().voters.nodes(), isAlive), 7);
    }

    void faultAndRecoveryReachTheOtherLeader_data() {
        QTest::addColumn<QString>("fault");
        QTest::addColumn<QString>("recovery");
        QTest::newRow("crash") << "kill 9"
                               << "restart 9";
        QTest::newRow("by role") << "kill leader"
                                 << "restart 9";
        QTest::newRow("freeze") << "freeze 9"
                                << "thaw 9";
        QTest::newRow("isolation") << "cut 9<->all"
                                   << "heal 9<->all";
    }

    void faultAndRecoveryReachTheOtherLeader() {
        QFETCH(QString, fault);
        QFETCH(QString, recovery);
        PairedEnsembles both;
        const NodeId leader = both.raft.leader();
        QVERIFY(both.zab.leader() == NodeId{9});
        QVERIFY(leader != NodeId{9});

        both.execute("disk 9 slow 4ms");
        both.execute(fault.toStdString());
        both.settle();
        QVERIFY(both.raft.leader() != leader);

        both.execute(recovery.toStdString());
        both.execute("disk 9 ok");
        both.settle();
        QVERIFY(both.raft.simulator.isServing(leader));
        QVERIFY(both.raft.simulator.faults().empty());
    }

    void crashOfFollowerSparesTheOtherLeader() {
        PairedEnsembles both;
        const NodeId leader = both.raft.leader();
        both.execute("kill " + toString(leader));
        QVERIFY(both.raft.simulator.isAlive(leader));
    }

    void scenarioKeepsItsNumbers() {
        PairedEnsembles both;
        both.execute("kill 9", trace::CommandSource::Scenario);
        QVERIFY(!both.raft.simulator.isAlive(NodeId{9}));
    }
};

QTEST_APPLESS_MAIN(TestFaultPattern)

}  // namespace tst_fault_pattern

#include "tst_fault_pattern.moc"
