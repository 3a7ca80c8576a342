// Tests that a refused write never takes effect: no replica has it after the ensemble heals. Each write comes from a
// client that is pinned to one node on the minority side.
#include <QTest>

#include "tests/support/simulated_ensemble.h"

namespace tst_refused_writes {

using namespace qs;
using test::SimulatedEnsemble;

namespace {

/// The state of the node that the client writes to.
enum class Target { MinorityFollower, MinorityLeader, CrashedNode, FrozenNode };

/// Five replicas, of which two are about to be cut off.
struct PartitionedEnsemble : SimulatedEnsemble {
    NodeId target;  ///< the node that the client connects to

    PartitionedEnsemble(std::uint64_t seed, Target at)
        : SimulatedEnsemble({.voterCount = 5, .seed = seed}),
          target(node(at == Target::MinorityLeader ? "leader" : "minority not leader")) {}

    /// Returns why the client abandoned its only request, or nullopt if the request completed normally or is still
    /// pending.
    std::optional<trace::AbandonReason> takeOutcome() {
        std::optional<trace::AbandonReason> out;
        for (const trace::Record& record : takeRecords()) {
            const auto* gaveUp = trace::as<trace::RequestAbandoned>(record);
            if (gaveUp && record.node == target) out = gaveUp->outcome;
        }
        return out;
    }
    /// Returns the number of replicas that have the znode.
    int holders(const std::string& path) const {
        int out = 0;
        for (const NodeId n : simulator.membership().allMembers().nodes())
            out += simulator.treeOf(n) && simulator.treeOf(n)->find(path) ? 1 : 0;
        return out;
    }
    /// Clears all faults and lets the ensemble settle.
    void heal(Target at) {
        execute("heal all");
        if (at == Target::CrashedNode) execute("restart " + toString(target));
        if (at == Target::FrozenNode) execute("thaw " + toString(target));
        pass(15s);
    }
};

}  // namespace

class TestRefusedWrites : public QObject {
    Q_OBJECT

private slots:
    void healingCommitsNoRefusedWrite_data() {
        QTest::addColumn<int>("at");
        QTest::addColumn<int>("refusal");
        const auto row = [](const char* name, Target at, trace::AbandonReason refusal) {
            QTest::newRow(name) << static_cast<int>(at) << static_cast<int>(refusal);
        };
        row("minority follower", Target::MinorityFollower, trace::AbandonReason::NoQuorum);
        row("minority leader", Target::MinorityLeader, trace::AbandonReason::NoQuorum);
        row("crashed node", Target::CrashedNode, trace::AbandonReason::ServerUnresponsive);
        row("frozen node", Target::FrozenNode, trace::AbandonReason::ServerUnresponsive);
    }
    /// The write is issued 0 to 4 s after the partition: while the old leader is still proposing, while it steps down,
    /// and while the minority side is electing. In every other run, the client has a session before the partition.
    void healingCommitsNoRefusedWrite() {
        QFETCH(int, at);
        QFETCH(int, refusal);
        const auto where = static_cast<Target>(at);
        int refused = 0;
        int unknown = 0;
        int done = 0;
        for (std::uint64_t seed = 1; seed <= 120; ++seed) {
            PartitionedEnsemble ensemble(seed, where);
            const std::string start = "client ada at " + toString(ensemble.target) + " send-timeout 1s";
            const bool early = seed % 2 == 0;
            if (early) ensemble.execute(start);
            ensemble.pass(500ms);

            ensemble.execute("cut minority<->majority");
            if (where == Target::CrashedNode) ensemble.execute("kill " + toString(ensemble.target));
            if (where == Target::FrozenNode) ensemble.execute("freeze " + toString(ensemble.target));
            ensemble.pass(seed * 33ms);
            if (!early) ensemble.execute(start);
            ensemble.execute("client ada: create /refused x");
            ensemble.takeRecords();

            // The heal can happen at any time, including before the response.
            ensemble.pass((seed % 3 == 0 ? 900 + seed : 6000) * 1ms);
            std::optional<trace::AbandonReason> outcome = ensemble.takeOutcome();
            ensemble.heal(where);
            if (!outcome) outcome = ensemble.takeOutcome();

            const int holders = ensemble.holders("/refused");
            if (!outcome) {
                QCOMPARE(holders, 5);
                ++done;
            } else if (*outcome == trace::AbandonReason::OutcomeUnknown) {
                QVERIFY(holders == 0 || holders == 5);
                ++unknown;
            } else {
                QVERIFY2(holders == 0, qPrintable(QStringLiteral("seed %1").arg(seed)));
                refused += static_cast<int>(*outcome) == refusal ? 1 : 0;
            }

            // The client is still on the same node, which is serving again.
            ensemble.execute("client ada: create /later x");
            ensemble.pass(2s);
            QCOMPARE(ensemble.holders("/later"), 5);
        }
        qInfo("%d refused, %d unknown, %d done", refused, unknown, done);
        QVERIFY(refused >= 30);
        QVERIFY(where == Target::CrashedNode || unknown >= 10);
    }
};

QTEST_APPLESS_MAIN(TestRefusedWrites)

}  // namespace tst_refused_writes

#include "tst_refused_writes.moc"
