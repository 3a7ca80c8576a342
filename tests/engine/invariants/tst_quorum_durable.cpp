// Tests invariant Z-11, commit implies quorum-durable (verification.md 2), on handwritten traces with three voters and
// one observer (node 4).
#include <QTest>

#include "engine/invariants/properties.h"
#include "history.h"

namespace tst_quorum_durable {

using namespace qs;
using namespace qs::invariants;

class TestQuorumDurable : public QObject {
    Q_OBJECT
    static trace::Batch evaluate(const History& h) {
        return h.evaluate(makeQuorumDurabilityChecker(Membership::ofSize(3, 1)));
    }

private slots:
    void holdsWhenDurableOnQuorum() {
        History h;
        const auto a = h.txn(1, 1, {});
        h.durable(3, a);
        h.durable(1, a);
        h.committed(3, a);
        const auto result = evaluate(h);
        QVERIFY(result.violations.empty());
        QCOMPARE(result.checkerStatuses[0].exercisedCount, 1U);
    }
    void violatedWhenLoggedButNotSynced() {
        History h;
        const auto a = h.txn(1, 1, {});
        h.durable(3, a);
        h.add(1, trace::TxnLogged{a, h.zxid(a)});
        h.committed(3, a);
        const auto result = evaluate(h);
        QCOMPARE(result.violations.size(), 1U);
        QCOMPARE(result.violations[0].checkerId, std::string("Z-11"));
        QCOMPARE(result.violations[0].recordSeq, 3U);
        QVERIFY(result.violations[0].text.english.find(
                    "but of the 3 voters, only node 3 has that transaction on disk") != std::string::npos);
    }
    void acksDoNotCountAsDurable() {
        History h;
        const auto a = h.txn(1, 1, {});
        h.durable(3, a);
        for (const int n : {1, 2, 3})
            h.add(3, trace::ProposalAcked{node(n), h.zxid(a)});
        h.committed(3, a);
        QCOMPARE(evaluate(h).violations.size(), 1U);
    }
    void observersDoNotCount() {
        History h;
        const auto a = h.txn(1, 1, {});
        h.durable(3, a);
        h.durable(4, a);
        h.committed(3, a);
        QCOMPARE(evaluate(h).violations.size(), 1U);
    }
    void differentTxnWithSameZxidDoesNotCount() {
        History h;
        const auto a = h.txn(1, 1, {}, "/a");
        const auto other = h.txn(1, 1, {}, "/b");
        h.durable(3, a);
        h.durable(1, other);
        h.committed(3, a);
        QCOMPARE(evaluate(h).violations.size(), 1U);
    }
    void durableTxnSurvivesCrash() {
        History h;
        const auto a = h.txn(1, 1, {});
        h.durable(3, a);
        h.durable(1, a);
        h.add(1, trace::NodeKilled{1});
        h.committed(3, a);
        QVERIFY(evaluate(h).violations.empty());
    }
    void truncatedTxnDoesNotCount() {
        History h;
        const auto a = h.txn(1, 1, {});
        const auto b = h.txn(1, 2, a);
        for (const int n : {1, 3}) {
            h.durable(n, a);
            h.durable(n, b);
        }
        h.truncated(1, a);
        h.committed(3, b);
        QCOMPARE(evaluate(h).violations.size(), 1U);
    }
    void snapshotCoversItsWholeHistory() {
        History h;
        const auto a = h.txn(1, 1, {});
        const auto b = h.txn(1, 2, a);
        h.durable(3, a);
        h.snapshot(1, b);
        h.committed(3, a);
        QVERIFY(evaluate(h).violations.empty());
    }
    void snapshotReplacesLog() {
        History h;
        const auto a = h.txn(1, 1, {});
        const auto b = h.txn(1, 2, a);
        h.durable(3, a);
        h.durable(3, b);
        h.durable(1, a);
        h.durable(1, b);
        h.snapshot(1, a);
        h.committed(3, b);
        QCOMPARE(evaluate(h).violations.size(), 1U);
    }
    void txnAfterGapDoesNotCount() {
        History h;
        const auto a = h.txn(1, 1, {});
        const auto b = h.txn(1, 2, a);
        h.durable(3, a);
        h.durable(3, b);
        h.durable(1, b);
        h.committed(3, b);
        QCOMPARE(evaluate(h).violations.size(), 1U);
    }
    void txnAfterDivergentTailDoesNotCount() {
        History h;
        const auto a = h.txn(1, 1, {});
        const auto tail = h.txn(1, 2, a, "/tail");
        const auto next = h.txn(2, 1, a, "/next");
        h.durable(3, a);
        h.durable(3, next);
        h.durable(1, a);
        h.durable(1, tail);
        h.durable(1, next);
        h.committed(3, next);
        QCOMPARE(evaluate(h).violations.size(), 1U);
    }
    void checksInitialHistoryOfEpoch() {
        History h;
        const auto a = h.txn(1, 1, {});
        h.durable(3, a);
        h.established(3, 2, a);
        const auto result = evaluate(h);
        QCOMPARE(result.violations.size(), 1U);
        QVERIFY(result.violations[0].text.english.find("established its epoch at 1:1") != std::string::npos);
    }
    void notExercisedByEmptyInitialHistory() {
        History h;
        h.established(3, 1);
        const auto result = evaluate(h);
        QVERIFY(result.violations.empty());
        QCOMPARE(result.checkerStatuses[0].evaluationCount, 1U);
        QCOMPARE(result.checkerStatuses[0].exercisedCount, 0U);
    }
};

QTEST_APPLESS_MAIN(TestQuorumDurable)

}  // namespace tst_quorum_durable

#include "tst_quorum_durable.moc"
