// Tests simulator faults: disk corruption while a replica is down, disk faults while it is running, and connections
// that break between two messages.
#include <QTest>

#include "tests/support/simulated_ensemble.h"

namespace tst_disk_damage {

using namespace qs;
using test::SimulatedEnsemble;

namespace {

/// Three replicas that hold ten znodes, and the client `x`.
struct PopulatedEnsemble : SimulatedEnsemble {
    explicit PopulatedEnsemble(std::uint64_t seed, std::size_t snapCount = 1000)
        : SimulatedEnsemble({.seed = seed, .snapCount = snapCount}) {
        execute("client x at all");
        createZnodes(10);
        pass(1s);
    }
    void createZnodes(int count) {
        for (int i = 0; i < count; ++i)
            execute("client x: create -s /n- 0123456789");
    }
};

}  // namespace

class TestDiskDamage : public QObject {
    Q_OBJECT
private slots:
    void corruptDiskIsRejectedOrHarmless_data() {
        QTest::addColumn<QString>("damage");
        QTest::addColumn<bool>("everRefused");
        QTest::newRow("garbage") << "garbage" << true;
        QTest::newRow("misdirected") << "misdirected" << true;
        QTest::newRow("vanish") << "vanish" << true;
        QTest::newRow("rot of a record in the middle") << "rot zxid=1:4" << true;
        QTest::newRow("tail") << "tail" << false;
        QTest::newRow("wipe") << "wipe" << false;
    }
    void corruptDiskIsRejectedOrHarmless() {
        QFETCH(QString, damage);
        QFETCH(bool, everRefused);
        int refused = 0;
        for (std::uint64_t seed = 1; seed <= 12; ++seed) {
            PopulatedEnsemble ensemble(seed);
            QVERIFY(!ensemble.tryExecute("disk 2 " + damage.toStdString()));  // node 2 is running

            ensemble.execute("kill 2");
            ensemble.takeRecords();
            ensemble.execute("disk 2 " + damage.toStdString());
            QCOMPARE(ensemble.takeEvents<trace::DiskDamaged>().size(), 1U);
            const bool started = ensemble.tryExecute("restart 2").ok();
            QCOMPARE(started, ensemble.simulator.isAlive(NodeId{2}));

            ensemble.pass(8s);
            if (!ensemble.simulator.isAlive(NodeId{2})) {
                ++refused;
                QVERIFY(!ensemble.simulator.canStart(NodeId{2}));
                continue;
            }
            QVERIFY(ensemble.simulator.isServing(NodeId{2}));
            QVERIFY(ensemble.simulator.treeOf(NodeId{2})->digest() == ensemble.leaderTree().digest());
        }
        QCOMPARE(refused > 0, everRefused);
    }

    void corruptTailIsReportedAsDataLoss() {
        PopulatedEnsemble ensemble(1);
        ensemble.execute("kill 2");
        ensemble.execute("disk 2 tail");
        ensemble.takeRecords();
        ensemble.execute("restart 2");
        QCOMPARE(ensemble.takeEvents<trace::DiskLost>().size(), 1U);
    }

    void groupCorruptionSkipsIneligibleDisks() {
        PopulatedEnsemble ensemble(9);
        ensemble.execute("kill 2");
        ensemble.execute("client x: create /last");
        ensemble.pass(1s);
        const std::string rot = "rot zxid=" + toString(ensemble.leaderTree().lastZxid());
        const auto alive = ensemble.tryExecute("disk all " + rot);
        QCOMPARE(alive.error().text.english,
                 std::string("no eligible node: each selected node is running or has no data to corrupt"));

        ensemble.execute("kill all");
        QVERIFY(!ensemble.tryExecute("disk 2 " + rot));
        QVERIFY(!ensemble.tryExecute("disk 2,3 " + rot));
        QCOMPARE(ensemble.tryExecute("disk all " + rot)->english, std::string("corrupted the disk on 1,3"));
        QCOMPARE(ensemble.tryExecute("disk any all not 1 tail")->english, std::string("corrupted the disk on 2"));
    }

    void recoversFromSwappedDisks() {
        PopulatedEnsemble ensemble(3);
        ensemble.execute("kill 1,2");
        QVERIFY(!ensemble.tryExecute("disk 1 swap 3"));  // node 3 is running
        QVERIFY(!ensemble.tryExecute("disk 1 swap 1"));

        ensemble.execute("disk 1 swap 2");
        ensemble.execute("restart 1,2");
        ensemble.pass(8s);
        QVERIFY(ensemble.simulator.isServing(NodeId{1}));
        QVERIFY(ensemble.simulator.isServing(NodeId{2}));
    }

    void logRollFailsWithoutFileDescriptors() {
        PopulatedEnsemble ensemble(4, 5);
        ensemble.execute("disk 2 nofiles");
        ensemble.createZnodes(20);
        ensemble.pass(2s);
        QVERIFY(!ensemble.simulator.isAlive(NodeId{2}));

        ensemble.execute("disk 2 ok");
        ensemble.execute("restart 2");
        ensemble.pass(8s);
        QVERIFY(ensemble.simulator.isServing(NodeId{2}));
    }

    void shortWriteTakesTwoOperations() {
        PopulatedEnsemble ensemble(5);
        ensemble.execute("disk 2 short");
        ensemble.execute("disk 2 crash 3");  // two operations for the write, one for the sync
        ensemble.execute("client x: create /a 0123456789");
        ensemble.pass(1s);
        QVERIFY(ensemble.simulator.isAlive(NodeId{2}));

        ensemble.execute("client x: create /b 0123456789");
        ensemble.pass(1s);
        QVERIFY(!ensemble.simulator.isAlive(NodeId{2}));
    }

    /// The disk splits each write. A crash between the parts leaves a torn record.
    void crashDuringShortWriteTearsRecord() {
        int torn = 0;
        for (int operations = 0; operations < 8; ++operations) {
            PopulatedEnsemble ensemble(5);
            ensemble.execute("disk 2 short");
            ensemble.execute("disk 2 crash " + std::to_string(operations));
            for (int i = 0; i < 5; ++i) {
                ensemble.createZnodes(1);
                ensemble.pass(100ms);  // makes each znode a separate write
            }
            ensemble.pass(1500ms);
            QVERIFY(!ensemble.simulator.isAlive(NodeId{2}));

            ensemble.execute("disk 2 ok");
            ensemble.takeRecords();
            ensemble.execute("restart 2");
            for (const auto& read : ensemble.takeEvents<trace::DiskRead>())
                if (read.torn) ++torn;
            ensemble.pass(8s);
            QVERIFY(ensemble.simulator.isServing(NodeId{2}));
        }
        QVERIFY(torn > 0);
    }

    void resetsConnectionAfterMessageCount() {
        for (const int messages : {1, 2, 5}) {
            PopulatedEnsemble ensemble(6);
            const std::string leader = toString(ensemble.leader());
            const NodeId follower = ensemble.node("follower");
            ensemble.execute("reset " + leader + "->" + toString(follower) + " after " + std::to_string(messages));
            ensemble.takeRecords();
            ensemble.createZnodes(10);

            int arrived = 0;
            bool closed = false;
            while (!closed && ensemble.simulator.step()) {
                for (const trace::Record& record : ensemble.takeRecords()) {
                    const auto* received = trace::as<trace::MessageReceived>(record);
                    arrived += received && record.node == follower && received->from == ensemble.leader();
                    closed = closed || (trace::as<trace::ConnectionClosed>(record) && record.node == follower);
                }
            }
            QCOMPARE(arrived, messages);

            ensemble.pass(8s);
            QVERIFY(ensemble.simulator.isServing(follower));
        }
    }

    /// The first direction to reach the count resets the connection.
    void resetCountsEachDirectionSeparately() {
        for (const char* link : {"2<->3", "3<->2"}) {
            PopulatedEnsemble ensemble(6);
            ensemble.execute(std::string("reset ") + link + " after 4");
            ensemble.takeRecords();
            ensemble.createZnodes(10);

            std::map<NodeId, int> arrived;
            bool closed = false;
            while (!closed && ensemble.simulator.step()) {
                for (const trace::Record& record : ensemble.takeRecords()) {
                    const auto* received = trace::as<trace::MessageReceived>(record);
                    if (received && record.node != NodeId{1} && received->from != NodeId{1}) ++arrived[record.node];
                    closed = closed || (trace::as<trace::ConnectionClosed>(record) && record.node != NodeId{1});
                }
            }
            QCOMPARE(std::max(arrived[NodeId{2}], arrived[NodeId{3}]), 4);
        }
    }

    void forgetsClosedExternalConnection() {
        PopulatedEnsemble ensemble(7);
        ensemble.execute("conn 7 open 1");
        QVERIFY(!ensemble.tryExecute("conn 7 open 1"));
        ensemble.execute("conn 7 close");
        ensemble.execute("conn 7 open 1");
    }

    /// A simulated client closes its connection when its session ends or the replica is silent for too long. The
    /// replica may crash before it notices.
    void forgetsConnectionClosedByClient() {
        for (const auto& [cause, then] : {std::pair{"client x: close", "kill 2"}, std::pair{"freeze all", "thaw all"},
                                          std::pair{"freeze all", "kill all"}}) {
            PopulatedEnsemble ensemble(8);
            QVERIFY(!ensemble.tryExecute("conn 2 open 3"));  // the connection of client x

            ensemble.execute(cause);
            ensemble.pass(10s);
            ensemble.execute(then);
            ensemble.pass(1s);
            (void)ensemble.tryExecute("restart all");  // rejected if no node has crashed
            QVERIFY2(ensemble.tryExecute("conn 2 open 3"), then);
        }
    }
};

QTEST_APPLESS_MAIN(TestDiskDamage)

}  // namespace tst_disk_damage

#include "tst_disk_damage.moc"
