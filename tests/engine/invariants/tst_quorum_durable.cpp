// Tests invariant Z-11, commit implies quorum-durable (verification.md 2), on handwritten traces with three voters and
// one observer (node 4).
#include <QTest>

#include "engine/invariants/properties.h"
#include "tests/engine/invariants/checked_trace.h"

namespace tst_quorum_durable {

using namespace qs;
using namespace qs::invariants;
using namespace qs::test;

class TestQuorumDurable : public QObject {
    Q_OBJECT
    static trace::Batch evaluate(const CheckedTrace& trace) {
        return trace.evaluate(makeQuorumDurabilityChecker(Membership::ofSize(3, 1)));
    }

private slots:
    void holdsWhenDurableOnQuorum() {
        CheckedTrace trace;
        const auto a = trace.txn(1, 1, {});
        trace.durable(3, a);
        trace.durable(1, a);
        trace.committed(3, a);
        const auto result = evaluate(trace);
        QVERIFY(result.violations.empty());
        QCOMPARE(result.checkerStatuses[0].exercisedCount, 1U);
    }
    void violatedWhenLoggedButNotSynced() {
        CheckedTrace trace;
        const auto a = trace.txn(1, 1, {});
        trace.durable(3, a);
        trace.logged(1, a);
        trace.committed(3, a);
        const auto result = evaluate(trace);
        QCOMPARE(result.violations.size(), 1U);
        QCOMPARE(result.violations[0].checkerId, std::string("Z-11"));
        QCOMPARE(result.violations[0].recordSeq, 3U);
        QVERIFY(result.violations[0].text.english.find(
                    "but of the 3 voters, only node 3 has that transaction on disk") != std::string::npos);
    }
    void acksDoNotCountAsDurable() {
        CheckedTrace trace;
        const auto a = trace.txn(1, 1, {});
        trace.durable(3, a);
        for (const int n : {1, 2, 3})
            trace.add(3, trace::ProposalAcked{nodeId(n), trace.zxid(a)});
        trace.committed(3, a);
        QCOMPARE(evaluate(trace).violations.size(), 1U);
    }
    void observersDoNotCount() {
        CheckedTrace trace;
        const auto a = trace.txn(1, 1, {});
        trace.durable(3, a);
        trace.durable(4, a);
        trace.committed(3, a);
        QCOMPARE(evaluate(trace).violations.size(), 1U);
    }
    void differentTxnWithSameZxidDoesNotCount() {
        CheckedTrace trace;
        const auto a = trace.txn(1, 1, {}, "/a");
        const auto other = trace.txn(1, 1, {}, "/b");
        trace.durable(3, a);
        trace.durable(1, other);
        trace.committed(3, a);
        QCOMPARE(evaluate(trace).violations.size(), 1U);
    }
    void durableTxnSurvivesCrash() {
        CheckedTrace trace;
        const auto a = trace.txn(1, 1, {});
        trace.durable(3, a);
        trace.durable(1, a);
        trace.add(1, trace::NodeKilled{1});
        trace.committed(3, a);
        QVERIFY(evaluate(trace).violations.empty());
    }
    void truncatedTxnDoesNotCount() {
        CheckedTrace trace;
        const auto a = trace.txn(1, 1, {});
        const auto b = trace.txn(1, 2, a);
        for (const int n : {1, 3}) {
            trace.durable(n, a);
            trace.durable(n, b);
        }
        trace.truncated(1, a);
        trace.committed(3, b);
        QCOMPARE(evaluate(trace).violations.size(), 1U);
    }
    void snapshotCoversItsWholeHistory() {
        CheckedTrace trace;
        const auto a = trace.txn(1, 1, {});
        const auto b = trace.txn(1, 2, a);
        trace.durable(3, a);
        trace.snapshot(1, b);
        trace.committed(3, a);
        QVERIFY(evaluate(trace).violations.empty());
    }
    void snapshotReplacesLog() {
        CheckedTrace trace;
        const auto a = trace.txn(1, 1, {});
        const auto b = trace.txn(1, 2, a);
        trace.durable(3, a);
        trace.durable(3, b);
        trace.durable(1, a);
        trace.durable(1, b);
        trace.snapshot(1, a);
        trace.committed(3, b);
        QCOMPARE(evaluate(trace).violations.size(), 1U);
    }
    void txnAfterGapDoesNotCount() {
        CheckedTrace trace;
        const auto a = trace.txn(1, 1, {});
        const auto b = trace.txn(1, 2, a);
        trace.durable(3, a);
        trace.durable(3, b);
        trace.durable(1, b);
        trace.committed(3, b);
        QCOMPARE(evaluate(trace).violations.size(), 1U);
    }
    void txnAfterDivergentTailDoesNotCount() {
        CheckedTrace trace;
        const auto a = trace.txn(1, 1, {});
        const auto tail = trace.txn(1, 2, a, "/tail");
        const auto next = trace.txn(2, 1, a, "/next");
        trace.durable(3, a);
        trace.durable(3, next);
        trace.durable(1, a);
        trace.durable(1, tail);
        trace.durable(1, next);
        trace.committed(3, next);
        QCOMPARE(evaluate(trace).violations.size(), 1U);
    }
    void checksInitialHistoryOfEpoch() {
        CheckedTrace trace;
        const auto a = trace.txn(1, 1, {});
        trace.durable(3, a);
        trace.established(3, 2, a);
        const auto result = evaluate(trace);
        QCOMPARE(result.violations.size(), 1U);
        QVERIFY(result.violations[0].text.english.contains("established its epoch at 1:1"));
    }
    void notExercisedByEmptyInitialHistory() {
        CheckedTrace trace;
        trace.established(3, 1);
        const auto result = evaluate(trace);
        QVERIFY(result.violations.empty());
        QCOMPARE(result.checkerStatuses[0].evaluationCount, 1U);
        QCOMPARE(result.checkerStatuses[0].exercisedCount, 0U);
    }
};

QTEST_APPLESS_MAIN(TestQuorumDurable)

}  // namespace tst_quorum_durable

#include "tst_quorum_durable.moc"
