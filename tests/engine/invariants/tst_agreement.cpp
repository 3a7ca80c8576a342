// Tests invariant Z-03, agreement (verification.md 2), on handwritten traces.
#include <QTest>

#include "engine/invariants/properties.h"
#include "tests/engine/invariants/checked_trace.h"

namespace tst_agreement {

using namespace qs;
using namespace qs::invariants;
using namespace qs::test;

class TestAgreement : public QObject {
    Q_OBJECT
private slots:
    void holdsWhenOneNodeIsBehind() {
        CheckedTrace trace;
        const auto a = trace.txn(1, 1, {});
        const auto b = trace.txn(1, 2, a);
        for (const int n : {1, 2})
            trace.serving(n);
        trace.applied(1, a);
        trace.applied(1, b);
        trace.applied(2, a);
        const auto result = trace.evaluate(makeAgreementChecker());
        QVERIFY(result.violations.empty());
        QCOMPARE(result.checkerStatuses[0].evaluationCount, 3U);
        QCOMPARE(result.checkerStatuses[0].exercisedCount, 1U);
    }
    void violatedByDifferentTxnWithSameZxid() {
        CheckedTrace trace;
        const auto a = trace.txn(1, 1, {}, "/a");
        const auto other = trace.txn(1, 1, {}, "/b");
        for (const int n : {1, 2})
            trace.serving(n);
        trace.applied(1, a);
        trace.applied(2, other);
        const auto result = trace.evaluate(makeAgreementChecker());
        QCOMPARE(result.violations.size(), 1U);
        QCOMPARE(result.violations[0].checkerId, std::string("Z-03"));
        QCOMPARE(result.violations[0].recordSeq, 4U);
        QVERIFY(result.violations[0].text.english.contains("at position 1"));
        QVERIFY(result.violations[0].text.english.contains("/a"));
        QVERIFY(result.violations[0].text.english.contains("/b"));
    }
    void violatedBySkippedTransaction() {
        CheckedTrace trace;
        const auto a = trace.txn(1, 1, {});
        const auto b = trace.txn(1, 2, a);
        const auto c = trace.txn(1, 3, b);
        for (const int n : {1, 2})
            trace.serving(n);
        for (const auto t : {a, b, c})
            trace.applied(1, t);
        trace.applied(2, a);
        trace.applied(2, c);
        QCOMPARE(trace.evaluate(makeAgreementChecker()).checkerStatuses[0].violationCount, 1U);
    }
    void appliedTxnsCountOnlyOnceServing() {
        CheckedTrace trace;
        const auto a = trace.txn(1, 1, {}, "/a");
        const auto tail = trace.txn(1, 1, {}, "/tail");
        trace.serving(1);
        trace.applied(1, a);
        trace.applied(2, tail);
        QVERIFY(trace.evaluate(makeAgreementChecker()).violations.empty());

        trace.serving(2, tail);
        QCOMPARE(trace.violationCount(makeAgreementChecker()), 1U);
    }
    void truncatedTailIsNotViolation() {
        CheckedTrace trace;
        const auto a = trace.txn(1, 1, {});
        const auto tail = trace.txn(1, 2, a, "/tail");
        const auto next = trace.txn(2, 1, a, "/next");
        trace.serving(1);
        trace.applied(1, a);
        trace.applied(1, next);
        trace.applied(2, a);
        trace.applied(2, tail);
        trace.add(2, trace::TreeReset{a, trace.zxid(a)});
        trace.serving(2, a);
        trace.applied(2, next);
        const auto result = trace.evaluate(makeAgreementChecker());
        QVERIFY(result.violations.empty());
        QCOMPARE(result.checkerStatuses[0].exercisedCount, 2U);
    }
    void snapshotDeliversItsWholeHistory() {
        CheckedTrace trace;
        const auto a = trace.txn(1, 1, {});
        const auto b = trace.txn(1, 2, a);
        const auto other = trace.txn(1, 2, a, "/other");
        trace.serving(1);
        trace.applied(1, a);
        trace.applied(1, b);
        trace.add(2, trace::TreeReset{other, trace.zxid(other)});
        trace.serving(2, other);
        const auto result = trace.evaluate(makeAgreementChecker());
        QCOMPARE(result.violations.size(), 1U);
        QVERIFY(result.violations[0].text.english.contains("at position 2"));
    }
    void rechecksRestartedNode() {
        CheckedTrace trace;
        const auto a = trace.txn(1, 1, {});
        const auto b = trace.txn(1, 2, a);
        for (const int n : {1, 2})
            trace.serving(n);
        for (const int n : {1, 2})
            trace.applied(n, a);
        trace.applied(1, b);
        trace.add(2, trace::NodeKilled{1});
        trace.add(2, trace::TreeReset{});
        trace.applied(2, a);
        trace.serving(2, a);
        trace.applied(2, b);
        const auto result = trace.evaluate(makeAgreementChecker());
        QVERIFY(result.violations.empty());
        QCOMPARE(result.checkerStatuses[0].exercisedCount, 3U);
    }
    void reportsDivergedNodeOnce() {
        CheckedTrace trace;
        const auto a = trace.txn(1, 1, {}, "/a");
        const auto other = trace.txn(1, 1, {}, "/b");
        const auto more = trace.txn(1, 2, other, "/c");
        for (const int n : {1, 2})
            trace.serving(n);
        trace.applied(1, a);
        trace.applied(2, other);
        trace.applied(2, more);
        QCOMPARE(trace.violationCount(makeAgreementChecker()), 1U);
    }
};

QTEST_APPLESS_MAIN(TestAgreement)

}  // namespace tst_agreement

#include "tst_agreement.moc"
