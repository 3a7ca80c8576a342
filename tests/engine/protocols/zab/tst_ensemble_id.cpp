// Tests for ensemble IDs. Replicas agree on a single ID despite crashes, and a disk from another ensemble neither wins
// an election nor is overwritten.
#include <QTest>

#include "tests/engine/protocols/zab/peers.h"

namespace tst_ensemble_id {

using namespace qs;
using namespace qs::zab;

namespace {

const std::vector<NodeId> All{NodeId{1}, NodeId{2}, NodeId{3}};
constexpr auto Long = 10s;

/// Starts and stops a three-server ensemble `starts` times, with an election each time.
void runWithRestarts(Peers& peers, int starts) {
    for (int i = 0; i < starts; ++i) {
        peers.runHealthy(All, Long);
        peers.stopAll();
    }
}

}  // namespace

class TestEnsembleId : public QObject {
    Q_OBJECT

private slots:
    void prefersAgreedIdThenLatest() {
        const EnsembleId none;
        const EnsembleId early{7, Epoch{1}, false};
        const EnsembleId late{8, Epoch{2}, false};
        const EnsembleId agreed{9, Epoch{1}, true};
        for (const auto& [a, b, decisive] :
             {std::tuple{none, early, early}, std::tuple{early, late, late}, std::tuple{late, agreed, agreed}}) {
            QVERIFY(preferredId(a, b) == decisive);
            QVERIFY(preferredId(b, a) == decisive);
        }
    }

    /// Servers crash between the proposal of an ID and its agreement, and some temporarily do not take part.
    /// Peers::run() fails if two IDs are agreed or if there is no leader at the end.
    void agreesOnOneIdDespiteCrashes() {
        const int first = qEnvironmentVariableIntValue("QS_SEED");
        const int seeds = qEnvironmentVariableIsSet("QS_SEEDS") ? qEnvironmentVariableIntValue("QS_SEEDS") : 1000;
        for (int seed = first; seed < first + seeds; ++seed) {
            Peers peers(static_cast<std::uint64_t>(seed), {100, 200, true});
            const bool passed = peers.run(4s, 10s);
            QVERIFY2(passed, ("seed " + std::to_string(seed) + ": " + peers.problem()).c_str());
        }
    }

    void excludesForeignPeer_data() {
        QTest::addColumn<int>("itsStarts");
        QTest::addColumn<std::vector<NodeId>>("first");
        QTest::newRow("later epochs, all start at once") << 5 << All;
        QTest::newRow("later epochs, it starts last") << 5 << std::vector{NodeId{1}, NodeId{2}};
        QTest::newRow("later epochs, it starts first") << 5 << std::vector{NodeId{3}, NodeId{1}};
        QTest::newRow("earlier epochs, all start at once") << 1 << All;
        QTest::newRow("earlier epochs, it starts last") << 1 << std::vector{NodeId{1}, NodeId{2}};
        QTest::newRow("earlier epochs, it starts first") << 1 << std::vector{NodeId{3}, NodeId{1}};
    }
    /// While the ensemble is down, server 3 gets a disk from another ensemble. Later it gets its own disk back.
    void excludesForeignPeer() {
        QFETCH(const int, itsStarts);
        QFETCH(const std::vector<NodeId>, first);
        Peers other(1);
        runWithRestarts(other, itsStarts);
        Peers ours(2);
        runWithRestarts(ours, 2);
        const std::size_t before = ours.committed();
        QVERIFY(before > 100);

        const DurableState own = std::exchange(ours.disk(NodeId{3}), other.disk(NodeId{3}));
        const DurableState& foreign = ours.disk(NodeId{3});
        const Zxid last = foreign.history.lastZxid();
        ours.runHealthy(first, 3s);
        std::vector<NodeId> rest = All;
        std::erase_if(rest, [&](NodeId id) { return std::ranges::contains(first, id); });
        ours.runHealthy(rest, Long);
        QCOMPARE(ours.problem(), std::string());
        QVERIFY(ours.leader() == NodeId{1} || ours.leader() == NodeId{2});
        QVERIFY(ours.committed() > before);
        QVERIFY(ours.peer(NodeId{3}).hasForeignData());
        QVERIFY(!ours.peer(NodeId{3}).serving());
        QVERIFY(!ours.peer(NodeId{1}).hasForeignData());
        QVERIFY(foreign.history.lastZxid() == last);
        QVERIFY(foreign.currentEpoch == other.disk(NodeId{3}).currentEpoch);

        ours.stopAll();
        ours.disk(NodeId{3}) = own;
        ours.runHealthy(All, Long);
        QCOMPARE(ours.problem(), std::string());
        QVERIFY(ours.peer(NodeId{3}).serving());
    }

    /// Servers 1 and 2 are new or have lost their disks. They form an ensemble before server 3, which has the data, is
    /// up. If `written` is set, they have accepted writes by then, so the two ensembles cannot merge.
    void emptyEnsembleJoinsServerWithData_data() {
        QTest::addColumn<int>("itsStarts");
        QTest::addColumn<bool>("hasId");
        QTest::addColumn<bool>("written");
        QTest::newRow("later epochs") << 5 << true << false;
        QTest::newRow("the same epoch") << 1 << true << false;
        QTest::newRow("later epochs, no id") << 5 << false << false;
        QTest::newRow("the same epoch, no id") << 1 << false << false;
        QTest::newRow("there are writes") << 5 << true << true;
    }
    void emptyEnsembleJoinsServerWithData() {
        QFETCH(const int, itsStarts);
        QFETCH(const bool, hasId);
        QFETCH(const bool, written);
        Peers ours(2);
        runWithRestarts(ours, itsStarts);
        const DurableState& data = ours.disk(NodeId{3});
        const Zxid last = data.history.lastZxid();
        QVERIFY(last != Zxid{});

        Peers blank(3);
        blank.importDisk(NodeId{3}, data);
        if (!hasId) blank.disk(NodeId{3}).ensembleId = {};
        blank.runHealthy({NodeId{1}, NodeId{2}}, 3s, written);
        QVERIFY(blank.leader());

        blank.runHealthy({NodeId{3}}, Long, written);
        QVERIFY(blank.peer(NodeId{3}).serving() != written);
        QVERIFY(blank.peer(NodeId{3}).core().history().lastZxid() == last);
        for (const NodeId id : {NodeId{1}, NodeId{2}}) {
            QVERIFY(blank.peer(id).serving());
            QCOMPARE(blank.peer(id).core().history().lastZxid() == last, !written);
            QCOMPARE(blank.peer(id).core().ensembleId().value == data.ensembleId.value, hasId && !written);
        }
    }

    /// A disk without an ID, such as one written by Apache ZooKeeper, can join any ensemble.
    void diskWithoutIdJoins() {
        Peers ours(2);
        runWithRestarts(ours, 2);
        ours.disk(NodeId{3}).ensembleId = {};
        ours.runHealthy(All, Long);
        QCOMPARE(ours.problem(), std::string());
        QVERIFY(ours.peer(NodeId{3}).serving());
        QVERIFY(ours.peer(NodeId{3}).core().ensembleId() == ours.peer(NodeId{1}).core().ensembleId());
    }
};

QTEST_APPLESS_MAIN(TestEnsembleId)

}  // namespace tst_ensemble_id

#include "tst_ensemble_id.moc"
