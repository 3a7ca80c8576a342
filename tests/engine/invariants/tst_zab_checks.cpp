// Tests invariants Z-02, Z-05, Z-06, Z-12, Z-13, Z-15 and Z-16 (verification.md 2) on handwritten traces. Each checker
// must accept correct traces and detect violations. For Z-17, only the case of a lost log is tested here.
#include <QTest>

#include "engine/invariants/properties.h"
#include "tests/engine/invariants/checked_trace.h"

namespace tst_zab_checks {

using namespace qs;
using namespace qs::invariants;
using namespace qs::test;

namespace {

void savedEpochs(CheckedTrace& trace, int node, std::uint32_t accepted, std::uint32_t current) {
    trace.savedAcceptedEpoch(node, accepted);
    trace.savedCurrentEpoch(node, current);
}

const Membership Three = Membership::ofSize(3, 0);

}  // namespace

class TestZabChecks : public QObject {
    Q_OBJECT
private slots:
    void flagsAppliedTxnThatWasNeverProposed() {
        CheckedTrace trace;
        const auto a = trace.txn(1, 1, {});
        trace.proposed(1, a);
        trace.applied(2, a);
        QCOMPARE(trace.violationCount(makeIntegrityChecker()), 0U);
        trace.applied(3, trace.txn(1, 1, {}, "/other"));  // same zxid, different content
        QCOMPARE(trace.violationCount(makeIntegrityChecker()), 1U);
    }

    void flagsSkippedProposal() {
        CheckedTrace trace;
        const auto a = trace.txn(1, 1, {});
        const auto b = trace.txn(1, 2, a);
        const auto c = trace.txn(1, 3, b);
        trace.applied(1, a);
        trace.applied(1, b);
        trace.add(2, trace::TreeReset{b, trace.zxid(b)});
        trace.applied(2, c);
        QCOMPARE(trace.violationCount(makeLocalPrimaryOrderChecker()), 0U);

        trace.applied(3, a);
        trace.applied(3, c);
        QCOMPARE(trace.violationCount(makeLocalPrimaryOrderChecker()), 1U);
    }

    void flagsOlderEpochAfterNewer() {
        CheckedTrace trace;
        const auto a = trace.txn(1, 1, {});
        const auto b = trace.txn(2, 1, a);
        trace.applied(1, a);
        trace.applied(1, b);
        trace.add(1, trace::TreeReset{});
        trace.applied(1, a);
        QCOMPARE(trace.violationCount(makeGlobalPrimaryOrderChecker()), 0U);

        trace.applied(2, b);
        trace.applied(2, a);
        QCOMPARE(trace.violationCount(makeGlobalPrimaryOrderChecker()), 1U);
    }

    void ackRequiresDurability() {
        CheckedTrace trace;
        const auto a = trace.txn(1, 1, {});
        savedEpochs(trace, 2, 1, 1);
        trace.ackedNewLeader(2, 1);
        trace.durable(2, a);
        trace.acked(2, trace.zxid(a));
        QCOMPARE(trace.violationCount(makeAckImpliesDurableChecker(Three)), 0U);

        trace.acked(3, trace.zxid(a));
        QCOMPARE(trace.violationCount(makeAckImpliesDurableChecker(Three)), 1U);

        trace.ackedNewLeader(3, 1);
        QCOMPARE(trace.violationCount(makeAckImpliesDurableChecker(Three)), 2U);

        trace.add(1, trace::ProposalAcked{nodeId(1), trace.zxid(a)});
        QCOMPARE(trace.violationCount(makeAckImpliesDurableChecker(Three)), 3U);

        trace.acked(4, trace.zxid(a));  // The ACK of an observer is not checked, but that of a future voter is.
        QCOMPARE(trace.violationCount(makeAckImpliesDurableChecker(Membership::ofSize(3, 1))), 3U);
        QCOMPARE(trace.violationCount(makeAckImpliesDurableChecker(Three)), 4U);
    }

    void historyMustBeDurableBeforeEpoch() {  // ZOOKEEPER-4643
        CheckedTrace trace;
        const auto a = trace.txn(1, 1, {});
        savedEpochs(trace, 2, 2, 2);
        trace.durable(2, a);
        QCOMPARE(trace.violationCount(makeAckImpliesDurableChecker(Three)), 1U);

        // This order is legal: node 2 joins the leader of epoch 4, which has a transaction that the leader of epoch 2
        // lacked. Epoch 2 was never established.
        CheckedTrace later;
        const auto b = later.txn(1, 1, {});
        savedEpochs(later, 2, 2, 2);
        savedEpochs(later, 2, 4, 2);
        later.durable(2, b);
        QCOMPARE(later.violationCount(makeAckImpliesDurableChecker(Three)), 0U);
    }

    /// Losing a log is outside the fault model (verification.md 3). After this fault, the trace reports the remaining
    /// disk contents again from the start. These records are neither a gap nor a removal.
    void logLossResetsDurableState() {
        CheckedTrace trace;
        const auto a = trace.txn(1, 1, {});
        const auto b = trace.txn(1, 2, a);
        for (const auto t : {a, b}) {
            trace.durable(1, t);
            trace.committed(2, t);
        }
        trace.add(1, trace::DiskLost{});
        trace.durable(1, a);
        trace.truncated(1, a);
        QCOMPARE(trace.violationCount(makeNoLogGapsChecker()), 0U);
        QCOMPARE(trace.violationCount(makeCommitDurabilityChecker(Three)), 0U);
    }

    void durableEpochsMustBeMonotonic() {
        CheckedTrace trace;
        savedEpochs(trace, 1, 1, 1);
        savedEpochs(trace, 1, 2, 2);
        trace.durable(1, trace.txn(2, 1, {}));
        QCOMPARE(trace.violationCount(makeDurableEpochsChecker()), 0U);

        CheckedTrace back;
        savedEpochs(back, 1, 2, 1);
        back.savedAcceptedEpoch(1, 1);
        QCOMPARE(back.violationCount(makeDurableEpochsChecker()), 1U);

        CheckedTrace current;
        savedEpochs(current, 1, 2, 2);
        current.savedCurrentEpoch(1, 1);
        QCOMPARE(current.violationCount(makeDurableEpochsChecker()), 1U);

        CheckedTrace ahead;
        savedEpochs(ahead, 1, 1, 2);
        QCOMPARE(ahead.violationCount(makeDurableEpochsChecker()), 1U);

        CheckedTrace logged;
        savedEpochs(logged, 1, 1, 1);
        logged.durable(1, logged.txn(2, 1, {}));
        QCOMPARE(logged.violationCount(makeDurableEpochsChecker()), 1U);
    }

    void allowsTruncationOrderedBeforeCommit() {
        const auto cut = [](bool orderedBefore, int holders) {
            CheckedTrace trace;
            const auto a = trace.txn(1, 1, {});
            const auto b = trace.txn(1, 2, a);
            for (int n = 1; n <= holders; ++n) {
                trace.durable(n, a);
                trace.durable(n, b);
            }
            trace.durable(3, a);
            trace.durable(3, b);
            const trace::SyncChosen trunc{NodeId{3}, trace::SyncMode::Trunc, Zxid::of(Epoch{1}, 1), 0};
            if (orderedBefore) trace.add(1, trunc);
            trace.committed(1, b);
            if (!orderedBefore) trace.add(1, trunc);
            trace.truncated(3, a);
            return trace.violationCount(makeCommitDurabilityChecker(Three));
        };
        QCOMPARE(cut(true, 2), 0U);
        QCOMPARE(cut(true, 1), 1U);  // without the copy on node 3, no quorum holds `b`
        QCOMPARE(cut(false, 2), 1U);
    }
    void flagsTruncationOfCommittedTxn() {
        CheckedTrace trace;
        const auto a = trace.txn(1, 1, {});
        const auto b = trace.txn(1, 2, a);
        trace.durable(1, a);
        trace.durable(1, b);
        trace.committed(1, a);
        trace.truncated(1, a);
        QCOMPARE(trace.violationCount(makeCommitDurabilityChecker(Three)), 0U);

        trace.truncated(1, {});
        QCOMPARE(trace.violationCount(makeCommitDurabilityChecker(Three)), 1U);

        CheckedTrace snap;
        const auto c = snap.txn(1, 1, {});
        snap.durable(2, c);
        snap.committed(1, c);
        snap.snapshot(2, snap.txn(2, 1, {}));
        QCOMPARE(snap.violationCount(makeCommitDurabilityChecker(Three)), 1U);
    }

    void flagsZxidGapsAndDuplicates() {
        CheckedTrace trace;
        const auto a = trace.txn(1, 1, {});
        trace.proposed(1, a);
        trace.proposed(1, trace.txn(1, 2, a));
        trace.proposed(2, trace.txn(2, 1, a));
        QCOMPARE(trace.violationCount(makeZxidDisciplineChecker()), 0U);

        trace.proposed(3, trace.txn(2, 1, a, "/other"));
        QCOMPARE(trace.violationCount(makeZxidDisciplineChecker()), 1U);

        CheckedTrace gap;
        gap.proposed(1, gap.txn(1, 2, {}));
        QCOMPARE(gap.violationCount(makeZxidDisciplineChecker()), 1U);
    }

    void checksZxidCounterBounds() {
        CheckedTrace trace;
        const auto first = trace.txn(1, UINT32_MAX - 1, {});
        trace.proposed(1, first);
        QCOMPARE(trace.violationCount(makeZxidDisciplineChecker(UINT32_MAX - 2)), 0U);
        QCOMPARE(trace.violationCount(makeZxidDisciplineChecker()), 1U);
        trace.proposed(1, trace.txn(1, UINT32_MAX, first));
        QCOMPARE(trace.violationCount(makeZxidDisciplineChecker(UINT32_MAX - 2)), 1U);
    }
};

QTEST_APPLESS_MAIN(TestZabChecks)

}  // namespace tst_zab_checks

#include "tst_zab_checks.moc"
