// Tests that nine ZAB nodes and nine Raft nodes get equivalent faults, although their leaders differ.
#include <QTest>

#include "app/backend/simulator/fault_pattern.h"

namespace tst_fault_pattern {

using namespace qs;
using namespace qs::backend;

namespace {

simulator::SimulatorConfig nineNodesOf(Protocol protocol) {
    simulator::SimulatorConfig out;
    out.protocol = protocol;
    out.voterCount = 9;
    return out;
}

struct Fixture {
    simulator::Simulator zab{nineNodesOf(Protocol::Zab)};
    simulator::Simulator raft{nineNodesOf(Protocol::Raft)};
    FaultPattern pattern;

    Fixture() { settle(); }

    void settle() {
        for (simulator::Simulator* each : {&zab, &raft})
            each->runUntil(each->now() + VirtualTime::ofMs(12'000));
    }

    void execute(const std::string& text, trace::CommandSource source = trace::CommandSource::User) {
        for (const trace::Record& record : zab.takeBatch().records)
            pattern.apply(record, zab.tables());
        const command::Command parsed = command::parse(text).value();
        QVERIFY(zab.execute(parsed, source).ok());
        QVERIFY(raft.execute(pattern.equivalentIn(raft, parsed, source), source).ok());
    }
};

}  // namespace

class TestFaultPattern : public QObject {
    Q_OBJECT
private slots:
    void partitionAfterCrashLeavesQuorumInBothRuns() {
        Fixture f;
        f.execute("kill leader");
        f.settle();
        f.execute("cut minority<->majority");
        f.settle();

        for (const simulator::Simulator* run : {&f.zab, &f.raft}) {
            const auto isServing = [run](NodeId node) { return run->isServing(node); };
            QCOMPARE(std::ranges::count_if(run->membership().voters.nodes(), isServing), 5);
        }
    }

    void secondCrashReachesRunThatIsStillElecting() {
        Fixture f;
        f.execute("kill leader");
        f.zab.runUntil(f.zab.now() + VirtualTime::ofMs(5000));
        QVERIFY(f.zab.leader() && !f.raft.leader());
        f.execute("kill leader");

        const auto isAlive = [&f](NodeId node) { return f.raft.isAlive(node); };
        QCOMPARE(std::ranges::count_if(f.raft.membership().voters.nodes(), isAlive), 7);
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
        Fixture f;
        const NodeId leader = f.raft.leader();
        QVERIFY(f.zab.leader() == NodeId{9} && leader != NodeId{9});

        f.execute("disk 9 slow 4ms");
        f.execute(fault.toStdString());
        f.settle();
        QVERIFY(f.raft.leader() != leader);

        f.execute(recovery.toStdString());
        f.execute("disk 9 ok");
        f.settle();
        QVERIFY(f.raft.isServing(leader));
        QVERIFY(f.raft.faults().empty());
    }

    void crashOfFollowerSparesTheOtherLeader() {
        Fixture f;
        const NodeId leader = f.raft.leader();
        f.execute("kill " + toString(leader));
        QVERIFY(f.raft.isAlive(leader));
    }

    void scenarioKeepsItsNumbers() {
        Fixture f;
        f.execute("kill 9", trace::CommandSource::Scenario);
        QVERIFY(!f.raft.isAlive(NodeId{9}));
    }
};

QTEST_APPLESS_MAIN(TestFaultPattern)

}  // namespace tst_fault_pattern

#include "tst_fault_pattern.moc"
