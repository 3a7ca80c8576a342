// Tests a peer's cycle of election, serving and re-election.
#include <QTest>

#include "tests/engine/protocols/zab/peers.h"

namespace tst_peer {

using namespace qs;
using namespace qs::zab;

class TestPeer : public QObject {
    Q_OBJECT

private slots:
    /// One server repeatedly loses its leader. Without backoff, it would retry hundreds of times in these 30 s.
    void backsOffWhenServingEndsImmediately() {
        Faults faults;
        faults.flapping = NodeId{1};
        Peers peers(1, faults);
        peers.runHealthy({NodeId{1}, NodeId{2}, NodeId{3}}, 30s, false);
        QVERIFY2(peers.problem().empty(), peers.problem().c_str());
        QVERIFY2(peers.servingStarts() > 5, std::to_string(peers.servingStarts()).c_str());
        QVERIFY2(peers.servingStarts() < 100, std::to_string(peers.servingStarts()).c_str());
    }

    void failoverDoesNotWaitForTheDeadLeader_data() {
        QTest::addColumn<int>("uptimeMs");
        QTest::newRow("young leader") << 1000;
        QTest::newRow("old leader") << 4000;
    }
    void failoverDoesNotWaitForTheDeadLeader() {
        QFETCH(int, uptimeMs);
        for (std::uint64_t seed = 1; seed <= 20; ++seed) {
            Peers peers(seed, {.reportsUnreachable = true});
            peers.runHealthy({NodeId{1}, NodeId{2}, NodeId{3}}, uptimeMs * 1ms);
            QVERIFY(peers.leader());
            const int waits = peers.finalizeWaits();
            peers.kill(peers.leader());
            peers.runHealthy({}, 1s);
            QVERIFY(peers.leader());
            QCOMPARE(peers.finalizeWaits(), waits);
        }
    }

    /// The late server may have the only copy of the data. Here it wins because it has the highest ID.
    void firstElectionWaitsForAServerThatStartsLate() {
        for (std::uint64_t seed = 1; seed <= 20; ++seed) {
            Peers peers(seed, {.reportsUnreachable = true});
            peers.runHealthy({NodeId{1}, NodeId{2}}, 100ms);
            peers.runHealthy({NodeId{3}}, 1s);
            QVERIFY(peers.leader() == NodeId{3});
        }
    }
};

QTEST_APPLESS_MAIN(TestPeer)

}  // namespace tst_peer

#include "tst_peer.moc"
