// Tests the definitions of the serving and the acting leader, and RoleHistory.
#include <QTest>

#include "engine/analysis/role_history.h"

namespace tst_leadership {

using namespace qs;
using namespace qs::analysis;

namespace {

using trace::Phase;
using trace::Role;

constexpr NodeId First{1};
constexpr NodeId Second{2};

/// Two running nodes. The time of each record in milliseconds is its sequence number.
struct Fixture {
    Fixture() {
        apply(First, trace::NodeStarted{1});
        apply(Second, trace::NodeStarted{1});
    }

    void apply(NodeId node, const trace::Event& event) {
        ++seq;
        roles.apply({seq, now(), 0, node, event});
    }
    void lead(NodeId node, Phase phase, std::uint32_t term) {
        apply(node, trace::RoleChanged{Role::Leading, phase, node, Epoch{term}, {}});
    }
    VirtualTime now() const { return VirtualTime::ofMs(static_cast<std::int64_t>(seq)); }
    NodeId actingLeader() const { return roles.actingLeaderAt(nodes, seq); }

    NodeSet nodes = NodeSet::of(First).unite(NodeSet::of(Second));
    RoleHistory roles{nodes};
    std::uint64_t seq = 0;
};

}  // namespace

class TstLeadership : public QObject {
    Q_OBJECT

private slots:
    void zabNodeLeadsOnlyWhileItServes() {
        Fixture f;
        f.lead(First, Phase::Discovery, 1);
        QVERIFY(!f.actingLeader());

        f.apply(First, trace::ServingStarted{});
        QVERIFY(f.actingLeader() == First);

        f.apply(First, trace::ServingStopped{});
        QVERIFY(!f.actingLeader());
    }

    void raftNodeActsAsLeaderBeforeItServes() {
        Fixture f;
        f.lead(First, Phase::Elected, 1);
        const VirtualTime electedAt = f.now();
        QVERIFY(f.actingLeader() == First);
        QVERIFY(f.roles.lastLeaderStartTime(f.now()).isNever());

        f.lead(First, Phase::Replication, 1);
        f.apply(First, trace::ServingStarted{});
        QVERIFY(f.roles.lastLeaderStartTime(f.now()) == f.now());
        QVERIFY(f.roles.leadingSince(First, f.seq) == electedAt);
    }

    void successorOutranksDeposedLeader() {
        Fixture f;
        f.lead(Second, Phase::Replication, 1);
        f.lead(First, Phase::Elected, 2);
        QVERIFY(f.actingLeader() == First);
        QVERIFY(f.roles.actingLeaderAt(f.nodes, f.seq - 1) == Second);
        QVERIFY(f.roles.actingLeaderAt(NodeSet::of(Second), f.seq) == Second);
    }

    void frozenLeaderLeadsUntilItIsKilled() {
        Fixture f;
        f.lead(First, Phase::Broadcast, 1);
        f.apply(First, trace::ServingStarted{});
        f.apply(First, trace::FaultChanged{FaultKind::Frozen});
        QVERIFY(f.actingLeader() == First);
        QVERIFY(f.roles.spanAt(First, f.seq).isFrozen);

        f.apply(First, trace::NodeKilled{1});
        const NodeSpan& dead = f.roles.spanAt(First, f.seq);
        QVERIFY(!f.actingLeader());
        QVERIFY(!dead.isAlive && !dead.isFrozen && !dead.isServing);
    }

    void unchangedStateStartsNoSpan() {
        Fixture f;
        f.lead(First, Phase::Broadcast, 1);
        const std::uint64_t changeSeq = f.seq;
        f.lead(First, Phase::Broadcast, 1);
        f.apply(First, trace::TimerFired{});
        QCOMPARE(f.roles.spanAt(First, f.seq).seq, changeSeq);
    }

    void addedServerIsDownUntilItStarts() {
        Fixture f;
        const NodeId added{3};
        QVERIFY(!f.roles.contains(added));

        f.apply(added, trace::ServerAdded{});
        f.apply(added, trace::NodeStarted{1});
        QVERIFY(!f.roles.spanAt(added, f.seq - 1).isAlive);
        QVERIFY(f.roles.spanAt(added, f.seq).isAlive);
    }

    void firstNodeWinsAmongEqualTerms() {
        NewestLeader newest;
        QVERIFY(!newest.node());

        newest.add(Second, 0);
        newest.add(First, 0);
        QVERIFY(newest.node() == Second);
    }
};

QTEST_APPLESS_MAIN(TstLeadership)

}  // namespace tst_leadership

#include "tst_leadership.moc"
