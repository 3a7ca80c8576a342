// Tests simulator faults: disk corruption while a replica is down, disk faults while it is running, and connections
// that break between two messages.
#include <QTest>

#include "engine/simulation/simulator/simulator.h"

namespace tst_disk_damage {

using namespace qs;
using namespace qs::simulator;

namespace {

constexpr auto ms = &VirtualTime::ofMs;

Result<Text> attempt(Simulator& simulator, const std::string& text) {
    return simulator.execute(*command::parse(text), trace::CommandSource::Campaign);
}

/// Executes a command, which must be valid in the current state.
void run(Simulator& simulator, const std::string& text) {
    const auto response = attempt(simulator, text);
    if (!response) qFatal("refused: %s: %s", text.c_str(), response.error().message().c_str());
}

void advance(Simulator& simulator, std::int64_t millis) {
    simulator.runUntil(simulator.now() + ms(millis));
}

/// Returns a simulator with three replicas that hold ten znodes.
Simulator populated(std::uint64_t seed, std::size_t snapCount = 1000) {
    SimulatorConfig c;
    c.seed = seed;
    c.snapCount = snapCount;
    Simulator simulator(c);
    advance(simulator, 3000);
    run(simulator, "client x at all");
    for (int i = 0; i < 10; ++i)
        run(simulator, "client x: create -s /n- 0123456789");
    advance(simulator, 1000);
    return simulator;
}

template <class E>
int count(Simulator& simulator) {
    int out = 0;
    for (const trace::Record& r : simulator.takeBatch().records)
        out += trace::as<E>(r) != nullptr;
    return out;
}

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
            Simulator simulator = populated(seed);
            QVERIFY(!attempt(simulator, "disk 2 " + damage.toStdString()).ok());  // node 2 is running
            run(simulator, "kill 2");
            simulator.takeBatch();
            run(simulator, "disk 2 " + damage.toStdString());
            QCOMPARE(count<trace::DiskDamaged>(simulator), 1);
            const bool started = attempt(simulator, "restart 2").ok();
            QCOMPARE(started, simulator.isAlive(NodeId{2}));
            advance(simulator, 8000);
            if (!simulator.isAlive(NodeId{2})) {
                ++refused;
                QVERIFY(!simulator.canStart(NodeId{2}));
                continue;
            }
            QVERIFY(simulator.isServing(NodeId{2}));
            QVERIFY(simulator.treeOf(NodeId{2})->digest() == simulator.treeOf(simulator.leader())->digest());
        }
        QCOMPARE(refused > 0, everRefused);
    }

    void corruptTailIsReportedAsDataLoss() {
        Simulator simulator = populated(1);
        run(simulator, "kill 2");
        run(simulator, "disk 2 tail");
        simulator.takeBatch();
        run(simulator, "restart 2");
        QCOMPARE(count<trace::DiskLost>(simulator), 1);
    }

    void groupCorruptionSkipsIneligibleDisks() {
        Simulator simulator = populated(9);
        run(simulator, "kill 2");
        run(simulator, "client x: create /last");
        advance(simulator, 1000);
        const std::string rot = "rot zxid=" + toString(simulator.treeOf(simulator.leader())->lastZxid());
        const auto alive = attempt(simulator, "disk all " + rot);
        QCOMPARE(alive.error().text.english,
                 std::string("no eligible node: each selected node is running or has no data to corrupt"));
        run(simulator, "kill all");
        QVERIFY(!attempt(simulator, "disk 2 " + rot).ok());
        QVERIFY(!attempt(simulator, "disk 2,3 " + rot).ok());
        QCOMPARE(attempt(simulator, "disk all " + rot)->english, std::string("corrupted the disk on 1,3"));
        QCOMPARE(attempt(simulator, "disk any all not 1 tail")->english, std::string("corrupted the disk on 2"));
    }

    void recoversFromSwappedDisks() {
        Simulator simulator = populated(3);
        run(simulator, "kill 1,2");
        QVERIFY(!attempt(simulator, "disk 1 swap 3").ok());  // node 3 is running
        QVERIFY(!attempt(simulator, "disk 1 swap 1").ok());
        run(simulator, "disk 1 swap 2");
        run(simulator, "restart 1,2");
        advance(simulator, 8000);
        QVERIFY(simulator.isServing(NodeId{1}) && simulator.isServing(NodeId{2}));
    }

    void logRollFailsWithoutFileDescriptors() {
        Simulator simulator = populated(4, 5);
        run(simulator, "disk 2 nofiles");
        for (int i = 0; i < 20; ++i)
            run(simulator, "client x: create -s /n- 0123456789");
        advance(simulator, 2000);
        QVERIFY(!simulator.isAlive(NodeId{2}));
        run(simulator, "disk 2 ok");
        run(simulator, "restart 2");
        advance(simulator, 8000);
        QVERIFY(simulator.isServing(NodeId{2}));
    }

    void shortWriteTakesTwoOperations() {
        Simulator simulator = populated(5);
        run(simulator, "disk 2 short");
        run(simulator, "disk 2 crash 3");  // two operations for the write, one for the sync
        run(simulator, "client x: create /a 0123456789");
        advance(simulator, 1000);
        QVERIFY(simulator.isAlive(NodeId{2}));
        run(simulator, "client x: create /b 0123456789");
        advance(simulator, 1000);
        QVERIFY(!simulator.isAlive(NodeId{2}));
    }

    /// The disk splits each write. A crash between the parts leaves a torn record.
    void crashDuringShortWriteTearsRecord() {
        int torn = 0;
        for (int operations = 0; operations < 8; ++operations) {
            Simulator simulator = populated(5);
            run(simulator, "disk 2 short");
            run(simulator, "disk 2 crash " + std::to_string(operations));
            for (int i = 0; i < 5; ++i) {
                run(simulator, "client x: create -s /n- 0123456789");
                advance(simulator, 100);  // makes each znode a separate write
            }
            advance(simulator, 1500);
            QVERIFY(!simulator.isAlive(NodeId{2}));
            run(simulator, "disk 2 ok");
            simulator.takeBatch();
            run(simulator, "restart 2");
            for (const trace::Record& r : simulator.takeBatch().records) {
                const auto* read = trace::as<trace::DiskRead>(r);
                if (read && read->torn) ++torn;
            }
            advance(simulator, 8000);
            QVERIFY(simulator.isServing(NodeId{2}));
        }
        QVERIFY(torn > 0);
    }

    void resetsConnectionAfterMessageCount() {
        for (const int messages : {1, 2, 5}) {
            Simulator simulator = populated(6);
            const std::string leader = toString(simulator.leader());
            const NodeId follower{static_cast<std::uint8_t>(simulator.leader() == NodeId{1} ? 2 : 1)};
            run(simulator, "reset " + leader + "->" + toString(follower) + " after " + std::to_string(messages));
            simulator.takeBatch();
            for (int i = 0; i < 10; ++i)
                run(simulator, "client x: create -s /n- 0123456789");
            int arrived = 0;
            bool closed = false;
            while (!closed && simulator.step()) {
                for (const trace::Record& r : simulator.takeBatch().records) {
                    const auto* received = trace::as<trace::MessageReceived>(r);
                    arrived += received && r.node == follower && received->from == simulator.leader();
                    closed = closed || (trace::as<trace::ConnectionClosed>(r) && r.node == follower);
                }
            }
            QCOMPARE(arrived, messages);
            advance(simulator, 8000);
            QVERIFY(simulator.isServing(follower));
        }
    }

    /// The first direction to reach the count resets the connection.
    void resetCountsEachDirectionSeparately() {
        for (const char* link : {"2<->3", "3<->2"}) {
            Simulator simulator = populated(6);
            run(simulator, std::string("reset ") + link + " after 4");
            simulator.takeBatch();
            for (int i = 0; i < 10; ++i)
                run(simulator, "client x: create -s /n- 0123456789");
            std::map<NodeId, int> arrived;
            bool closed = false;
            while (!closed && simulator.step()) {
                for (const trace::Record& r : simulator.takeBatch().records) {
                    const auto* received = trace::as<trace::MessageReceived>(r);
                    if (received && r.node != NodeId{1} && received->from != NodeId{1}) ++arrived[r.node];
                    closed = closed || (trace::as<trace::ConnectionClosed>(r) && r.node != NodeId{1});
                }
            }
            QCOMPARE(std::max(arrived[NodeId{2}], arrived[NodeId{3}]), 4);
        }
    }

    void forgetsClosedExternalConnection() {
        Simulator simulator = populated(7);
        run(simulator, "conn 7 open 1");
        QVERIFY(!attempt(simulator, "conn 7 open 1").ok());
        run(simulator, "conn 7 close");
        run(simulator, "conn 7 open 1");
    }

    /// A simulated client closes its connection when its session ends or the replica is silent for too long. The
    /// replica may crash before it notices.
    void forgetsConnectionClosedByClient() {
        for (const auto& [cause, then] : {std::pair{"client x: close", "kill 2"}, std::pair{"freeze all", "thaw all"},
                                          std::pair{"freeze all", "kill all"}}) {
            Simulator simulator = populated(8);
            QVERIFY(!attempt(simulator, "conn 2 open 3").ok());  // the connection of client x
            run(simulator, cause);
            advance(simulator, 10000);
            run(simulator, then);
            advance(simulator, 1000);
            [[maybe_unused]] const auto response =
                attempt(simulator, "restart all");  // rejected if no node has crashed
            QVERIFY2(attempt(simulator, "conn 2 open 3").ok(), then);
        }
    }
};

QTEST_APPLESS_MAIN(TestDiskDamage)

}  // namespace tst_disk_damage

#include "tst_disk_damage.moc"
