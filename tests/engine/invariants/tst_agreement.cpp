// Tests invariant Z-03, agreement (verification.md 2), on handwritten traces.
#include <QTest>

#include "engine/invariants/properties.h"
#include "history.h"

namespace tst_agreement {

using namespace qs;
using namespace qs::invariants;

class TestAgreement : public QObject {
    Q_OBJECT
private slots:
    void holdsWhenOneNodeIsBehind() {
        History h;
        const auto a = h.txn(1, 1, {});
        const auto b = h.txn(1, 2, a);
        for (const int n : {1, 2})
            h.serving(n);
        h.applied(1, a);
        h.applied(1, b);
        h.applied(2, a);
        const auto result = h.evaluate(makeAgreementChecker());
        QVERIFY(result.violations.empty());
        QCOMPARE(result.checkerStatuses[0].evaluationCount, 3U);
        QCOMPARE(result.checkerStatuses[0].exercisedCount, 1U);
    }
    void violatedByDifferentTxnWithSameZxid() {
        History h;
        const auto a = h.txn(1, 1, {}, "/a");
        const auto other = h.txn(1, 1, {}, "/b");
        for (const int n : {1, 2})
            h.serving(n);
        h.applied(1, a);
        h.applied(2, other);
        const auto result = h.evaluate(makeAgreementChecker());
        QCOMPARE(result.violations.size(), 1U);
        QCOMPARE(result.violations[0].checkerId, std::string("Z-03"));
        QCOMPARE(result.violations[0].recordSeq, 4U);
        QVERIFY(result.violations[0].text.english.find("at position 1") != std::string::npos);
        QVERIFY(result.violations[0].text.english.find("/a") != std::string::npos);
        QVERIFY(result.violations[0].text.english.find("/b") != std::string::npos);
    }
    void violatedBySkippedTransaction() {
        History h;
        const auto a = h.txn(1, 1, {});
        const auto b = h.txn(1, 2, a);
        const auto c = h.txn(1, 3, b);
        for (const int n : {1, 2})
            h.serving(n);
        for (const auto t : {a, b, c})
            h.applied(1, t);
        h.applied(2, a);
        h.applied(2, c);
        QCOMPARE(h.evaluate(makeAgreementChecker()).checkerStatuses[0].violationCount, 1U);
    }
    void appliedTxnsCountOnlyOnceServing() {
        History h;
        const auto a = h.txn(1, 1, {}, "/a");
        const auto tail = h.txn(1, 1, {}, "/tail");
        h.serving(1);
        h.applied(1, a);
        h.applied(2, tail);
        QVERIFY(h.evaluate(makeAgreementChecker()).violations.empty());
        h.serving(2, tail);
        QCOMPARE(h.evaluate(makeAgreementChecker()).violations.size(), 1U);
    }
    void truncatedTailIsNotViolation() {
        History h;
        const auto a = h.txn(1, 1, {});
        const auto tail = h.txn(1, 2, a, "/tail");
        const auto next = h.txn(2, 1, a, "/next");
        h.serving(1);
        h.applied(1, a);
        h.applied(1, next);
        h.applied(2, a);
        h.applied(2, tail);
        h.add(2, trace::TreeReset{a, h.zxid(a)});
        h.serving(2, a);
        h.applied(2, next);
        const auto result = h.evaluate(makeAgreementChecker());
        QVERIFY(result.violations.empty());
        QCOMPARE(result.checkerStatuses[0].exercisedCount, 2U);
    }
    void snapshotDeliversItsWholeHistory() {
        History h;
        const auto a = h.txn(1, 1, {});
        const auto b = h.txn(1, 2, a);
        const auto other = h.txn(1, 2, a, "/other");
        h.serving(1);
        h.applied(1, a);
        h.applied(1, b);
        h.add(2, trace::TreeReset{other, h.zxid(other)});
        h.serving(2, other);
        const auto result = h.evaluate(makeAgreementChecker());
        QCOMPARE(result.violations.size(), 1U);
        QVERIFY(result.violations[0].text.english.find("at position 2") != std::string::npos);
    }
    void rechecksRestartedNode() {
        History h;
        const auto a = h.txn(1, 1, {});
        const auto b = h.txn(1, 2, a);
        for (const int n : {1, 2})
            h.serving(n);
        for (const int n : {1, 2})
            h.applied(n, a);
        h.applied(1, b);
        h.add(2, trace::NodeKilled{1});
        h.add(2, trace::TreeReset{});
        h.applied(2, a);
        h.serving(2, a);
        h.applied(2, b);
        const auto result = h.evaluate(makeAgreementChecker());
        QVERIFY(result.violations.empty());
        QCOMPARE(result.checkerStatuses[0].exercisedCount, 3U);
    }
    void reportsDivergedNodeOnce() {
        History h;
        const auto a = h.txn(1, 1, {}, "/a");
        const auto other = h.txn(1, 1, {}, "/b");
        const auto more = h.txn(1, 2, other, "/c");
        for (const int n : {1, 2})
            h.serving(n);
        h.applied(1, a);
        h.applied(2, other);
        h.applied(2, more);
        QCOMPARE(h.evaluate(makeAgreementChecker()).violations.size(), 1U);
    }
};

QTEST_APPLESS_MAIN(TestAgreement)

}  // namespace tst_agreement

#include "tst_agreement.moc"
