// Tests that a refused write never takes effect: no replica has it after the ensemble heals. Each write comes from a
// client that is pinned to one node on the minority side.
#include <QTest>

#include "engine/simulation/simulator/simulator.h"

namespace tst_refused_writes {

using namespace qs;
using namespace qs::simulator;

namespace {

void run(Simulator& simulator, const std::string& text) {
    const auto command = command::parse(text);
    if (!command || !simulator.execute(*command, trace::CommandSource::Campaign).ok())
        qFatal("refused: %s", text.c_str());
}

void advance(Simulator& simulator, std::int64_t millis) {
    simulator.runUntil(simulator.now() + VirtualTime::ofMs(millis));
}

/// The state of the node that the client writes to.
enum class Target { MinorityFollower, MinorityLeader, CrashedNode, FrozenNode };

struct PartitionFixture {
    Simulator simulator;
    NodeId node;  ///< the node that the client connects to

    PartitionFixture(std::uint64_t seed, Target at) : simulator(makeConfig(seed)) {
        advance(simulator, 3000);
        const std::vector<NodeId> minority = simulator.selectNodes(command::parseNodeSelection("minority").value());
        const bool leads = minority.front() == simulator.leader();
        node = at == Target::MinorityLeader ? simulator.leader() : minority.at(leads ? 1 : 0);
    }
    static SimulatorConfig makeConfig(std::uint64_t seed) {
        SimulatorConfig out;
        out.voterCount = 5;
        out.seed = seed;
        return out;
    }
    /// Returns why the client abandoned its only request, or nullopt if the request completed normally or is still
    /// pending.
    std::optional<trace::AbandonReason> outcome() {
        std::optional<trace::AbandonReason> out;
        for (const trace::Record& r : simulator.takeBatch().records) {
            const auto* gaveUp = trace::as<trace::RequestAbandoned>(r);
            if (gaveUp && r.node == node) out = gaveUp->outcome;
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
        run(simulator, "heal all");
        if (at == Target::CrashedNode) run(simulator, "restart " + toString(node));
        if (at == Target::FrozenNode) run(simulator, "thaw " + toString(node));
        advance(simulator, 15000);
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
            PartitionFixture s(seed, where);
            const std::string start = "client ada at " + toString(s.node) + " send-timeout 1s";
            const bool early = seed % 2 == 0;
            if (early) run(s.simulator, start);
            advance(s.simulator, 500);
            run(s.simulator, "cut minority<->majority");
            if (where == Target::CrashedNode) run(s.simulator, "kill " + toString(s.node));
            if (where == Target::FrozenNode) run(s.simulator, "freeze " + toString(s.node));
            advance(s.simulator, static_cast<std::int64_t>(seed * 33));
            if (!early) run(s.simulator, start);
            run(s.simulator, "client ada: create /refused x");
            s.outcome();
            // The heal can happen at any time, including before the response.
            advance(s.simulator, seed % 3 == 0 ? static_cast<std::int64_t>(900 + seed) : 6000);
            std::optional<trace::AbandonReason> outcome = s.outcome();
            s.heal(where);
            if (!outcome) outcome = s.outcome();
            const int holders = s.holders("/refused");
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
            run(s.simulator, "client ada: create /later x");
            advance(s.simulator, 2000);
            QCOMPARE(s.holders("/later"), 5);
        }
        qInfo("%d refused, %d unknown, %d done", refused, unknown, done);
        QVERIFY(refused >= 30);
        QVERIFY(where == Target::CrashedNode || unknown >= 10);
    }
};

QTEST_APPLESS_MAIN(TestRefusedWrites)

}  // namespace tst_refused_writes

#include "tst_refused_writes.moc"
