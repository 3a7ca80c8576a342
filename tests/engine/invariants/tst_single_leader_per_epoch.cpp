// Tests invariant Z-01, single leader per epoch (verification.md 2), on handwritten traces.
#include <QTest>

#include "engine/invariants/properties.h"
#include "history.h"

namespace tst_single_leader_per_epoch {

using namespace qs;
using namespace qs::invariants;

class TestSingleLeaderPerEpoch : public QObject {
    Q_OBJECT
private slots:
    void holdsWhenEveryEpochHasItsOwnLeader() {
        History h;
        h.established(3, 1);
        h.established(2, 2);
        h.established(3, 3);
        const auto result = h.evaluate(makeSingleLeaderPerEpochChecker());
        QVERIFY(result.violations.empty());
        QCOMPARE(result.checkerStatuses[0].violationCount, 0U);
        QCOMPARE(result.checkerStatuses[0].evaluationCount, 3U);
        QCOMPARE(result.checkerStatuses[0].exercisedCount, 2U);
    }
    void violatedByLateSecondLeader() {
        History h;
        h.established(3, 1);
        h.established(2, 2);
        h.add(3, trace::NodeKilled{1});
        h.established(1, 1);
        const auto result = h.evaluate(makeSingleLeaderPerEpochChecker());
        QCOMPARE(result.violations.size(), 1U);
        QCOMPARE(result.violations[0].checkerId, std::string("Z-01"));
        QCOMPARE(result.violations[0].recordSeq, 4U);
        QCOMPARE(result.violations[0].text.english,
                 std::string("epoch 1 has two leaders: node 1 and, earlier, node 3 (record 1)"));
    }
    void violatedWhenTheSameNodeEstablishesItsEpochTwice() {
        History h;
        h.established(3, 1);
        h.established(3, 1);
        QCOMPARE(h.evaluate(makeSingleLeaderPerEpochChecker()).checkerStatuses[0].violationCount, 1U);
    }
    void notExercisedByOneEpoch() {
        History h;
        h.established(3, 1);
        QCOMPARE(h.evaluate(makeSingleLeaderPerEpochChecker()).checkerStatuses[0].exercisedCount, 0U);
    }
};

QTEST_APPLESS_MAIN(TestSingleLeaderPerEpoch)

}  // namespace tst_single_leader_per_epoch

#include "tst_single_leader_per_epoch.moc"
