// Tests the definitions of the serving and the acting leader, and RoleHistory.
#include <QTest>

#include "engine/analysis/role_history.h"
#include "tests/support/handwritten_trace.h"

namespace tst_leadership {

using namespace qs;
using namespace qs::analysis;

namespace {

using trace::Phase;
using trace::Role;

constexpr NodeId First{1};
constexpr NodeId Second{2};

/// Two running nodes. Each record is applied to a RoleHistory at once, one millisecond after the previous one.
struct TwoNodes : test::HandwrittenTrace {
    TwoNodes() {
        apply(First, trace::NodeStarted{1});
        apply(Second, trace::NodeStarted{1});
    }

    void apply(NodeId node, const trace::Event& event) {
        pass(1ms);
        seq = add(node, event);
        roles.apply(records().back());
    }
    void lead(NodeId node, Phase phase, std::uint32_t term) {
        apply(node, trace::RoleChanged{Role::Leading, phase, node, Epoch{term}, {}});
    }
    NodeId actingLeader() const { return roles.actingLeaderAt(nodes, seq); }

    NodeSet nodes = NodeSet::of(First).unite(NodeSet::of(Second));
    RoleHistory roles{nodes};
    std::uint64_t seq = 0;  ///< The sequence number of the last record.
};

}  // namespace

class TestLeadership : public QObject {
    Q_OBJECT

private slots:
    void zabNodeLeadsOnlyWhileItServes() {
        TwoNodes trace;
        trace.lead(First, Phase::Discovery, 1);
        QVERIFY(!trace.actingLeader());

        trace.apply(First, trace::ServingStarted{});
        QVERIFY(trace.actingLeader() == First);

        trace.apply(First, trace::ServingStopped{});
        QVERIFY(!trace.actingLeader());
    }

    void raftNodeActsAsLeaderBeforeItServes() {
        TwoNodes trace;
        trace.lead(First, Phase::Elected, 1);
        const VirtualTime electedAt = trace.now();
        QVERIFY(trace.actingLeader() == First);
        QVERIFY(trace.roles.lastLeaderStartTime(trace.now()).isNever());

        trace.lead(First, Phase::Replication, 1);
        trace.apply(First, trace::ServingStarted{});
        QVERIFY(trace.roles.lastLeaderStartTime(trace.now()) == trace.now());
        QVERIFY(trace.roles.leadingSince(First, trace.seq) == electedAt);
    }

    void successorOutranksDeposedLeader() {
        TwoNodes trace;
        trace.lead(Second, Phase::Replication, 1);
        trace.lead(First, Phase::Elected, 2);
        QVERIFY(trace.actingLeader() == First);
        QVERIFY(trace.roles.actingLeaderAt(trace.nodes, trace.seq - 1) == Second);
        QVERIFY(trace.roles.actingLeaderAt(NodeSet::of(Second), trace.seq) == Second);
    }

    void frozenLeaderLeadsUntilItIsKilled() {
        TwoNodes trace;
        trace.lead(First, Phase::Broadcast, 1);
        trace.apply(First, trace::ServingStarted{});
        trace.apply(First, trace::FaultChanged{FaultKind::Frozen});
        QVERIFY(trace.actingLeader() == First);
        QVERIFY(trace.roles.spanAt(First, trace.seq).isFrozen);

        trace.apply(First, trace::NodeKilled{1});
        const NodeSpan& dead = trace.roles.spanAt(First, trace.seq);
        QVERIFY(!trace.actingLeader());
        QVERIFY(!dead.isAlive);
        QVERIFY(!dead.isFrozen);
        QVERIFY(!dead.isServing);
    }

    void unchangedStateStartsNoSpan() {
        TwoNodes trace;
        trace.lead(First, Phase::Broadcast, 1);
        const std::uint64_t changeSeq = trace.seq;
        trace.lead(First, Phase::Broadcast, 1);
        trace.apply(First, trace::TimerFired{});
        QCOMPARE(trace.roles.spanAt(First, trace.seq).seq, changeSeq);
    }

    void addedServerIsDownUntilItStarts() {
        TwoNodes trace;
        const NodeId added{3};
        QVERIFY(!trace.roles.contains(added));

        trace.apply(added, trace::ServerAdded{});
        trace.apply(added, trace::NodeStarted{1});
        QVERIFY(!trace.roles.spanAt(added, trace.seq - 1).isAlive);
        QVERIFY(trace.roles.spanAt(added, trace.seq).isAlive);
    }

    void firstNodeWinsAmongEqualTerms() {
        NewestLeader newest;
        QVERIFY(!newest.node());

        newest.add(Second, 0);
        newest.add(First, 0);
        QVERIFY(newest.node() == Second);
    }
};

QTEST_APPLESS_MAIN(TestLeadership)

}  // namespace tst_leadership

#include "tst_leadership.moc"
