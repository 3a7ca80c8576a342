// Tests invariants Z-07, Z-10 and Z-18 (verification.md 2) on handwritten traces. Each checker must accept correct
// traces and detect violations.
#include <QTest>

#include "engine/invariants/properties.h"
#include "tests/engine/invariants/checked_trace.h"

namespace tst_history_checks {

using namespace qs;
using namespace qs::invariants;
using namespace qs::test;

class TestHistoryChecks : public QObject {
    Q_OBJECT
    static trace::TxnRef withDigest(CheckedTrace& trace, std::uint32_t counter, trace::TxnRef previous,
                                    std::uint64_t digest) {
        tree::Txn txn;
        txn.zxid = Zxid::of(Epoch{1}, counter);
        txn.body = tree::CreateSessionTxn{1000};
        txn.treeDigest = digest;
        return trace.txn(txn, previous);
    }
    static std::unique_ptr<Checker> consistency() { return makeHistoryConsistencyChecker(Membership::ofSize(3, 1)); }

private slots:
    // --- Z-07: primary integrity -----------------------------------------------------------------------------------

    void acceptsPrimaryWithAllDeliveredTxns() {
        CheckedTrace trace;
        const auto a = trace.txn(1, 1, {});
        const auto b = trace.txn(2, 1, a);
        trace.serving(1);
        trace.applied(1, a);
        trace.proposed(2, b);
        const auto result = trace.evaluate(makePrimaryIntegrityChecker());
        QVERIFY(result.violations.empty());
        QCOMPARE(result.checkerStatuses[0].exercisedCount, 1U);
    }
    void flagsPrimaryMissingDeliveredTxn() {
        CheckedTrace trace;
        const auto a = trace.txn(1, 1, {});
        trace.serving(1);
        trace.applied(1, a);
        trace.proposed(2, trace.txn(2, 1, {}));
        const auto result = trace.evaluate(makePrimaryIntegrityChecker());
        QCOMPARE(result.violations.size(), 1U);
        QVERIFY(result.violations[0].text.english.starts_with(
            "node 2 started broadcasting in epoch 2 without previously delivered transaction 1:1"));
    }
    void flagsPrimaryMissingTxnDeliveredLater() {
        CheckedTrace trace;
        const auto a = trace.txn(1, 1, {});
        trace.proposed(2, trace.txn(2, 1, {}));
        trace.serving(1, a);
        QCOMPARE(trace.violationCount(makePrimaryIntegrityChecker()), 1U);
    }
    void txnAppliedWithoutServingIsNotDelivered() {
        CheckedTrace trace;
        const auto a = trace.txn(1, 1, {});
        trace.applied(1, a);
        trace.proposed(2, trace.txn(2, 1, {}));
        QVERIFY(trace.evaluate(makePrimaryIntegrityChecker()).violations.empty());
    }

    // --- Z-10: history consistency ---------------------------------------------------------------------------------

    void acceptsLaggingFollower() {
        CheckedTrace trace;
        const auto a = trace.txn(1, 1, {});
        const auto b = trace.txn(1, 2, a);
        trace.durable(1, a);
        trace.durable(2, a);
        trace.ackedNewLeader(1, 2, 3);
        trace.ackedNewLeader(2, 2, 3);
        trace.durable(2, b);
        const auto result = trace.evaluate(consistency());
        QVERIFY(result.violations.empty());
        QVERIFY(result.checkerStatuses[0].exercisedCount > 0);
    }
    void flagsDivergentTails() {
        CheckedTrace trace;
        const auto a = trace.txn(1, 1, {});
        trace.durable(1, a);
        trace.durable(1, trace.txn(1, 2, a, "/left"));
        trace.durable(2, a);
        trace.durable(2, trace.txn(1, 2, a, "/right"));
        trace.ackedNewLeader(1, 2, 3);
        trace.ackedNewLeader(2, 2, 3);
        QCOMPARE(trace.violationCount(consistency()), 1U);
    }
    void flagsExtraTxnInsideHistory() {
        CheckedTrace trace;
        const auto a = trace.txn(1, 1, {});
        const auto extra = trace.txn(1, 2, a, "/extra");
        const auto next = trace.txn(2, 1, a, "/next");
        for (const int n : {1, 2})
            trace.durable(n, a);
        trace.ackedNewLeader(1, 2, 3);
        trace.ackedNewLeader(2, 2, 3);
        trace.durable(1, extra);  // durable only after the ack
        trace.durable(1, next);
        trace.durable(2, next);
        QVERIFY(!trace.evaluate(consistency()).violations.empty());
    }
    void ignoresLookingNodesAndFollowersOfOtherLeader() {
        CheckedTrace trace;
        trace.durable(1, trace.txn(1, 1, {}, "/left"));
        trace.durable(2, trace.txn(1, 1, {}, "/right"));
        trace.ackedNewLeader(1, 2, 3);
        trace.ackedNewLeader(2, 2, 1);
        trace.add(2, trace::RoleChanged{trace::Role::Looking, trace::Phase::Election, {}, Epoch{2}, {}});
        QVERIFY(trace.evaluate(consistency()).violations.empty());
    }

    // --- Z-18: memory matches the disk -----------------------------------------------------------------------------

    void acceptsMemoryThatMatchesLog() {
        CheckedTrace trace;
        const auto a = withDigest(trace, 1, {}, 17);
        trace.durable(1, a);
        trace.serving(1, a, 17);
        const auto result = trace.evaluate(makeMemoryMatchesLogChecker());
        QVERIFY(result.violations.empty());
        QCOMPARE(result.checkerStatuses[0].exercisedCount, 1U);
    }
    void countsTxnsAwaitingFsync() {
        CheckedTrace trace;
        const auto a = withDigest(trace, 1, {}, 17);
        const auto b = withDigest(trace, 2, a, 18);
        trace.durable(1, a);
        trace.logged(1, b);
        trace.serving(1, b, 18);
        QVERIFY(trace.evaluate(makeMemoryMatchesLogChecker()).violations.empty());
    }
    void flagsDigestMismatch() {
        CheckedTrace trace;
        const auto a = withDigest(trace, 1, {}, 17);
        trace.durable(1, a);
        trace.serving(1, a, 16);
        QCOMPARE(trace.violationCount(makeMemoryMatchesLogChecker()), 1U);
    }
    void flagsMemoryAheadOfLog() {
        CheckedTrace trace;
        const auto a = withDigest(trace, 1, {}, 17);
        const auto b = withDigest(trace, 2, a, 18);
        const auto c = withDigest(trace, 3, b, 19);
        trace.durable(1, a);
        trace.logged(1, c);
        trace.serving(1, c, 19);
        QCOMPARE(trace.violationCount(makeMemoryMatchesLogChecker()), 1U);
    }
    void crashDiscardsUnsyncedTxns() {
        CheckedTrace trace;
        const auto a = withDigest(trace, 1, {}, 17);
        trace.logged(1, a);
        trace.add(1, trace::NodeKilled{1});
        trace.serving(1, a, 17);
        QCOMPARE(trace.violationCount(makeMemoryMatchesLogChecker()), 1U);
    }
};

QTEST_APPLESS_MAIN(TestHistoryChecks)

}  // namespace tst_history_checks

#include "tst_history_checks.moc"
