// Tests invariant Z-01, single leader per epoch (verification.md 2), on handwritten traces.
#include <QTest>

#include "engine/invariants/properties.h"
#include "tests/engine/invariants/checked_trace.h"

namespace tst_single_leader_per_epoch {

using namespace qs;
using namespace qs::invariants;
using namespace qs::test;

class TestSingleLeaderPerEpoch : public QObject {
    Q_OBJECT
private slots:
    void holdsWhenEveryEpochHasItsOwnLeader() {
        CheckedTrace trace;
        trace.established(3, 1);
        trace.established(2, 2);
        trace.established(3, 3);
        const auto result = trace.evaluate(makeSingleLeaderPerEpochChecker());
        QVERIFY(result.violations.empty());
        QCOMPARE(result.checkerStatuses[0].violationCount, 0U);
        QCOMPARE(result.checkerStatuses[0].evaluationCount, 3U);
        QCOMPARE(result.checkerStatuses[0].exercisedCount, 2U);
    }
    void violatedByLateSecondLeader() {
        CheckedTrace trace;
        trace.established(3, 1);
        trace.established(2, 2);
        trace.add(3, trace::NodeKilled{1});
        trace.established(1, 1);
        const auto result = trace.evaluate(makeSingleLeaderPerEpochChecker());
        QCOMPARE(result.violations.size(), 1U);
        QCOMPARE(result.violations[0].checkerId, std::string("Z-01"));
        QCOMPARE(result.violations[0].recordSeq, 4U);
        QCOMPARE(result.violations[0].text.english,
                 std::string("epoch 1 has two leaders: node 1 and, earlier, node 3 (record 1)"));
    }
    void violatedWhenTheSameNodeEstablishesItsEpochTwice() {
        CheckedTrace trace;
        trace.established(3, 1);
        trace.established(3, 1);
        QCOMPARE(trace.evaluate(makeSingleLeaderPerEpochChecker()).checkerStatuses[0].violationCount, 1U);
    }
    void notExercisedByOneEpoch() {
        CheckedTrace trace;
        trace.established(3, 1);
        QCOMPARE(trace.exercisedCount(makeSingleLeaderPerEpochChecker()), 0U);
    }
};

QTEST_APPLESS_MAIN(TestSingleLeaderPerEpoch)

}  // namespace tst_single_leader_per_epoch

#include "tst_single_leader_per_epoch.moc"
