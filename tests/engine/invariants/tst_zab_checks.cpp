// Tests invariants Z-02, Z-05, Z-06, Z-12, Z-13, Z-15 and Z-16 (verification.md 2) on handwritten traces. Each checker
// must accept correct traces and detect violations. For Z-17, only the case of a lost log is tested here.
#include <QTest>

#include "engine/invariants/properties.h"
#include "history.h"

namespace tst_zab_checks {

using namespace qs;
using namespace qs::invariants;

namespace {

void proposed(History& h, int n, trace::TxnRef t) {
    h.add(n, trace::Proposed{t, h.zxid(t)});
}
void ack(History& h, int n, Zxid zxid) {
    trace::MessageSent sent{};
    sent.kind = trace::MessageKind::Ack;
    sent.content = trace::SentPacket{zxid, {}, 0, {}};
    h.add(n, sent);
}
void epochs(History& h, int n, std::uint32_t accepted, std::uint32_t current) {
    h.add(n, trace::Persisted{trace::PersistedKind::AcceptedEpoch, Epoch{accepted}, {}, {}});
    h.add(n, trace::Persisted{trace::PersistedKind::CurrentEpoch, Epoch{current}, {}, {}});
}
std::size_t violations(const History& h, std::unique_ptr<Checker> check) {
    return h.evaluate(std::move(check)).violations.size();
}
const Membership Three = Membership::ofSize(3, 0);

}  // namespace

class TestZabChecks : public QObject {
    Q_OBJECT
private slots:
    void flagsAppliedTxnThatWasNeverProposed() {
        History h;
        const auto a = h.txn(1, 1, {});
        proposed(h, 1, a);
        h.applied(2, a);
        QCOMPARE(violations(h, makeIntegrityChecker()), std::size_t{0});
        h.applied(3, h.txn(1, 1, {}, "/other"));  // same zxid, different content
        QCOMPARE(violations(h, makeIntegrityChecker()), std::size_t{1});
    }

    void flagsSkippedProposal() {
        History h;
        const auto a = h.txn(1, 1, {});
        const auto b = h.txn(1, 2, a);
        const auto c = h.txn(1, 3, b);
        h.applied(1, a);
        h.applied(1, b);
        h.add(2, trace::TreeReset{b, h.zxid(b)});
        h.applied(2, c);
        QCOMPARE(violations(h, makeLocalPrimaryOrderChecker()), std::size_t{0});
        h.applied(3, a);
        h.applied(3, c);
        QCOMPARE(violations(h, makeLocalPrimaryOrderChecker()), std::size_t{1});
    }

    void flagsOlderEpochAfterNewer() {
        History h;
        const auto a = h.txn(1, 1, {});
        const auto b = h.txn(2, 1, a);
        h.applied(1, a);
        h.applied(1, b);
        h.add(1, trace::TreeReset{});
        h.applied(1, a);
        QCOMPARE(violations(h, makeGlobalPrimaryOrderChecker()), std::size_t{0});
        h.applied(2, b);
        h.applied(2, a);
        QCOMPARE(violations(h, makeGlobalPrimaryOrderChecker()), std::size_t{1});
    }

    void ackRequiresDurability() {
        History h;
        const auto a = h.txn(1, 1, {});
        epochs(h, 2, 1, 1);
        ack(h, 2, Zxid::of(Epoch{1}, 0));
        h.durable(2, a);
        ack(h, 2, h.zxid(a));
        QCOMPARE(violations(h, makeAckImpliesDurableChecker(Three)), std::size_t{0});
        ack(h, 3, h.zxid(a));
        QCOMPARE(violations(h, makeAckImpliesDurableChecker(Three)), std::size_t{1});
        ack(h, 3, Zxid::of(Epoch{1}, 0));
        QCOMPARE(violations(h, makeAckImpliesDurableChecker(Three)), std::size_t{2});
        h.add(1, trace::ProposalAcked{node(1), h.zxid(a)});
        QCOMPARE(violations(h, makeAckImpliesDurableChecker(Three)), std::size_t{3});
        ack(h, 4, h.zxid(a));  // The ACK of an observer is not checked, but that of a future voter is.
        QCOMPARE(violations(h, makeAckImpliesDurableChecker(Membership::ofSize(3, 1))), std::size_t{3});
        QCOMPARE(violations(h, makeAckImpliesDurableChecker(Three)), std::size_t{4});
    }

    void historyMustBeDurableBeforeEpoch() {  // ZOOKEEPER-4643
        History h;
        const auto a = h.txn(1, 1, {});
        epochs(h, 2, 2, 2);
        h.durable(2, a);
        QCOMPARE(violations(h, makeAckImpliesDurableChecker(Three)), std::size_t{1});
        // This order is legal: node 2 joins the leader of epoch 4, which has a transaction that the leader of epoch 2
        // lacked. Epoch 2 was never established.
        History later;
        const auto b = later.txn(1, 1, {});
        epochs(later, 2, 2, 2);
        epochs(later, 2, 4, 2);
        later.durable(2, b);
        QCOMPARE(violations(later, makeAckImpliesDurableChecker(Three)), std::size_t{0});
    }

    /// Losing a log is outside the fault model (verification.md 3). After this fault, the trace reports the remaining
    /// disk contents again from the start. These records are neither a gap nor a removal.
    void logLossResetsDurableState() {
        History h;
        const auto a = h.txn(1, 1, {});
        const auto b = h.txn(1, 2, a);
        for (const auto t : {a, b}) {
            h.durable(1, t);
            h.committed(2, t);
        }
        h.add(1, trace::DiskLost{});
        h.durable(1, a);
        h.truncated(1, a);
        QCOMPARE(violations(h, makeNoLogGapsChecker()), std::size_t{0});
        QCOMPARE(violations(h, makeCommitDurabilityChecker(Membership::ofSize(3, 0))), std::size_t{0});
    }

    void durableEpochsMustBeMonotonic() {
        History h;
        epochs(h, 1, 1, 1);
        epochs(h, 1, 2, 2);
        h.durable(1, h.txn(2, 1, {}));
        QCOMPARE(violations(h, makeDurableEpochsChecker()), std::size_t{0});
        History back;
        epochs(back, 1, 2, 1);
        back.add(1, trace::Persisted{trace::PersistedKind::AcceptedEpoch, Epoch{1}, {}, {}});
        QCOMPARE(violations(back, makeDurableEpochsChecker()), std::size_t{1});
        History current;
        epochs(current, 1, 2, 2);
        current.add(1, trace::Persisted{trace::PersistedKind::CurrentEpoch, Epoch{1}, {}, {}});
        QCOMPARE(violations(current, makeDurableEpochsChecker()), std::size_t{1});
        History ahead;
        epochs(ahead, 1, 1, 2);
        QCOMPARE(violations(ahead, makeDurableEpochsChecker()), std::size_t{1});
        History logged;
        epochs(logged, 1, 1, 1);
        logged.durable(1, logged.txn(2, 1, {}));
        QCOMPARE(violations(logged, makeDurableEpochsChecker()), std::size_t{1});
    }

    void allowsTruncationOrderedBeforeCommit() {
        const auto cut = [](bool orderedBefore, int holders) {
            History h;
            const auto a = h.txn(1, 1, {});
            const auto b = h.txn(1, 2, a);
            for (int n = 1; n <= holders; ++n) {
                h.durable(n, a);
                h.durable(n, b);
            }
            h.durable(3, a);
            h.durable(3, b);
            const trace::SyncChosen trunc{NodeId{3}, trace::SyncMode::Trunc, Zxid::of(Epoch{1}, 1), 0};
            if (orderedBefore) h.add(1, trunc);
            h.committed(1, b);
            if (!orderedBefore) h.add(1, trunc);
            h.truncated(3, a);
            return violations(h, makeCommitDurabilityChecker(Membership::ofSize(3, 0)));
        };
        QCOMPARE(cut(true, 2), std::size_t{0});
        QCOMPARE(cut(true, 1), std::size_t{1});  // without the copy on node 3, no quorum holds `b`
        QCOMPARE(cut(false, 2), std::size_t{1});
    }
    void flagsTruncationOfCommittedTxn() {
        History h;
        const auto a = h.txn(1, 1, {});
        const auto b = h.txn(1, 2, a);
        h.durable(1, a);
        h.durable(1, b);
        h.committed(1, a);
        h.truncated(1, a);
        QCOMPARE(violations(h, makeCommitDurabilityChecker(Membership::ofSize(3, 0))), std::size_t{0});
        h.truncated(1, {});
        QCOMPARE(violations(h, makeCommitDurabilityChecker(Membership::ofSize(3, 0))), std::size_t{1});
        History snap;
        const auto c = snap.txn(1, 1, {});
        snap.durable(2, c);
        snap.committed(1, c);
        snap.snapshot(2, snap.txn(2, 1, {}));
        QCOMPARE(violations(snap, makeCommitDurabilityChecker(Membership::ofSize(3, 0))), std::size_t{1});
    }

    void flagsZxidGapsAndDuplicates() {
        History h;
        const auto a = h.txn(1, 1, {});
        proposed(h, 1, a);
        proposed(h, 1, h.txn(1, 2, a));
        proposed(h, 2, h.txn(2, 1, a));
        QCOMPARE(violations(h, makeZxidDisciplineChecker()), std::size_t{0});
        proposed(h, 3, h.txn(2, 1, a, "/other"));
        QCOMPARE(violations(h, makeZxidDisciplineChecker()), std::size_t{1});
        History gap;
        proposed(gap, 1, gap.txn(1, 2, {}));
        QCOMPARE(violations(gap, makeZxidDisciplineChecker()), std::size_t{1});
    }

    void checksZxidCounterBounds() {
        History h;
        const auto first = h.txn(1, UINT32_MAX - 1, {});
        proposed(h, 1, first);
        QCOMPARE(violations(h, makeZxidDisciplineChecker(UINT32_MAX - 2)), std::size_t{0});
        QCOMPARE(violations(h, makeZxidDisciplineChecker()), std::size_t{1});
        proposed(h, 1, h.txn(1, UINT32_MAX, first));
        QCOMPARE(violations(h, makeZxidDisciplineChecker(UINT32_MAX - 2)), std::size_t{1});
    }
};

QTEST_APPLESS_MAIN(TestZabChecks)

}  // namespace tst_zab_checks

#include "tst_zab_checks.moc"
