// Tests invariants Z-08, Z-09, Z-14, Z-17, Z-19 and Z-20 (verification.md 2) on handwritten traces. Each checker must
// accept correct traces and detect violations.
#include <QTest>

#include "engine/invariants/history_tree.h"
#include "engine/invariants/properties.h"
#include "tests/engine/invariants/checked_trace.h"

namespace tst_zab_epoch_checks {

using namespace qs;
using namespace qs::invariants;
using namespace qs::test;

namespace {

const Membership Three = Membership::ofSize(3, 0);

}  // namespace

class TestZabEpochChecks : public QObject {
    Q_OBJECT
private slots:
    void prefixesAreAncestors() {
        CheckedTrace trace;
        const auto a = trace.txn(1, 1, {});
        const auto b = trace.txn(1, 2, a);
        const auto other = trace.txn(1, 2, a, "/other");
        QVERIFY(isHistoryPrefix({}, {}, trace.tables()));
        QVERIFY(isHistoryPrefix({}, b, trace.tables()));
        QVERIFY(isHistoryPrefix(a, b, trace.tables()));
        QVERIFY(isHistoryPrefix(b, b, trace.tables()));
        QVERIFY(!isHistoryPrefix(b, a, trace.tables()));
        QVERIFY(!isHistoryPrefix(b, other, trace.tables()));
        QVERIFY(!isHistoryPrefix(a, {}, trace.tables()));
    }

    void epochMustStartWithAllCommittedTxns() {
        CheckedTrace trace;
        const auto a = trace.txn(1, 1, {});
        const auto b = trace.txn(1, 2, a);
        trace.established(1, 1);
        trace.committed(1, a);
        trace.established(2, 2, b);
        trace.committed(1, b);  // a late commit by the deposed leader; its successor has the transaction
        QCOMPARE(trace.violationCount(makeLeaderCompletenessChecker()), 0U);
        QVERIFY(trace.exercisedCount(makeLeaderCompletenessChecker()) > 0);

        trace.established(3, 3, a);
        QVERIFY(trace.violationCount(makeLeaderCompletenessChecker()) > 0);
    }

    void flagsLateCommitMissingFromSuccessor() {
        CheckedTrace trace;
        const auto a = trace.txn(1, 1, {});
        trace.established(1, 1);
        trace.established(2, 2);
        QCOMPARE(trace.violationCount(makeLeaderCompletenessChecker()), 0U);
        trace.committed(1, a);
        QCOMPARE(trace.violationCount(makeLeaderCompletenessChecker()), 1U);
    }

    void initialHistoriesMustExtendEachOther() {
        CheckedTrace trace;
        const auto a = trace.txn(1, 1, {});
        trace.established(1, 2, a);
        trace.established(2, 3, trace.txn(1, 1, {}, "/other"));
        QCOMPARE(trace.violationCount(makeLeaderCompletenessChecker()), 1U);
    }

    void servingNodeMustHaveInitialHistory() {
        CheckedTrace trace;
        const auto a = trace.txn(1, 1, {});
        const auto b = trace.txn(1, 2, a);
        trace.established(1, 1, a);
        trace.serving(1, a);
        trace.serving(2, b);
        QCOMPARE(trace.violationCount(makeCommitConsistencyChecker()), 0U);
        QCOMPARE(trace.exercisedCount(makeCommitConsistencyChecker()), 2U);

        trace.serving(3);
        QCOMPARE(trace.violationCount(makeCommitConsistencyChecker()), 1U);
    }

    void appliedTxnMustBeLogged() {
        CheckedTrace trace;
        const auto a = trace.txn(1, 1, {});
        trace.logged(1, a);
        trace.applied(1, a);
        trace.applied(4, a);  // node 4 is not a voter, so it is not checked
        QCOMPARE(trace.violationCount(makeLogBeforeApplyChecker(Three)), 0U);
        QCOMPARE(trace.exercisedCount(makeLogBeforeApplyChecker(Three)), 1U);

        trace.applied(2, a);
        QCOMPARE(trace.violationCount(makeLogBeforeApplyChecker(Three)), 1U);
    }

    void reportsGapOnce() {
        CheckedTrace trace;
        const auto a = trace.txn(1, 1, {});
        const auto b = trace.txn(1, 2, a);
        const auto c = trace.txn(1, 3, b);
        const auto d = trace.txn(1, 4, c);
        trace.durable(1, a);
        trace.durable(1, b);
        trace.snapshot(2, b);
        trace.durable(2, c);
        trace.truncated(2, a);
        trace.durable(2, b);
        QCOMPARE(trace.violationCount(makeNoLogGapsChecker()), 0U);
        QCOMPARE(trace.exercisedCount(makeNoLogGapsChecker()), 3U);

        trace.durable(3, a);
        trace.durable(3, c);
        trace.durable(3, d);
        QCOMPARE(trace.violationCount(makeNoLogGapsChecker()), 1U);
    }

    void servingRequiresQuorum() {
        CheckedTrace trace;
        trace.savedCurrentEpoch(1, 1);
        trace.ackedNewLeader(2, 1);
        trace.serving(1);
        trace.serving(2);
        QCOMPARE(trace.violationCount(makeServeAfterQuorumChecker(Three)), 0U);
        QCOMPARE(trace.exercisedCount(makeServeAfterQuorumChecker(Three)), 2U);

        CheckedTrace alone;
        alone.savedCurrentEpoch(1, 1);
        alone.ackedNewLeader(4, 1);  // node 4 is not a voter, so its ack does not count
        alone.serving(1);
        QCOMPARE(alone.violationCount(makeServeAfterQuorumChecker(Three)), 1U);

        CheckedTrace early;  // one follower has acked, but the leader has not persisted its epoch
        early.ackedNewLeader(2, 1);
        early.serving(1);
        QCOMPARE(early.violationCount(makeServeAfterQuorumChecker(Three)), 1U);
    }

    void voteMustMatchDisk() {
        CheckedTrace trace;
        const auto a = trace.txn(1, 1, {});
        trace.savedCurrentEpoch(1, 1);
        trace.durable(1, a);
        trace.add(1, trace::VoteChanged{nodeId(1), trace.zxid(a), Epoch{1}, 1});
        trace.add(
            1, trace::VoteChanged{nodeId(2), Zxid::of(Epoch{7}, 1), Epoch{7}, 1});  // an adopted vote for another node
        QCOMPARE(trace.violationCount(makeElectionsChecker(Three, {})), 0U);
        QCOMPARE(trace.exercisedCount(makeElectionsChecker(Three, {})), 2U);

        trace.add(1, trace::VoteChanged{nodeId(1), {}, Epoch{1}, 2});
        QCOMPARE(trace.violationCount(makeElectionsChecker(Three, {})), 1U);

        trace.add(1, trace::VoteChanged{nodeId(1), trace.zxid(a), Epoch{}, 3});
        QCOMPARE(trace.violationCount(makeElectionsChecker(Three, {})), 2U);
    }
};

QTEST_APPLESS_MAIN(TestZabEpochChecks)

}  // namespace tst_zab_epoch_checks

#include "tst_zab_epoch_checks.moc"
