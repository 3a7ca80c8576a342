// Tests invariants Z-08, Z-09, Z-14, Z-17, Z-19 and Z-20 (verification.md 2) on handwritten traces. Each checker must
// accept correct traces and detect violations.
#include <QTest>

#include "engine/invariants/history_tree.h"
#include "engine/invariants/properties.h"
#include "history.h"

namespace tst_zab_epoch_checks {

using namespace qs;
using namespace qs::invariants;

namespace {

void currentEpoch(History& h, int n, std::uint32_t epoch) {
    h.add(n, trace::Persisted{trace::PersistedKind::CurrentEpoch, Epoch{epoch}, {}, {}});
}
void newLeaderAck(History& h, int n, std::uint32_t epoch) {
    trace::MessageSent sent{};
    sent.kind = trace::MessageKind::Ack;
    sent.content = trace::SentPacket{Zxid::of(Epoch{epoch}, 0), {}, 0, {}};
    h.add(n, sent);
}
std::size_t violations(const History& h, std::unique_ptr<Checker> check) {
    return h.evaluate(std::move(check)).violations.size();
}
std::uint64_t premises(const History& h, std::unique_ptr<Checker> check) {
    return h.evaluate(std::move(check)).checkerStatuses.front().exercisedCount;
}
const Membership Three = Membership::ofSize(3, 0);

}  // namespace

class TestZabEpochChecks : public QObject {
    Q_OBJECT
private slots:
    void prefixesAreAncestors() {
        History h;
        const auto a = h.txn(1, 1, {});
        const auto b = h.txn(1, 2, a);
        const auto other = h.txn(1, 2, a, "/other");
        QVERIFY(isHistoryPrefix({}, {}, h.tables()));
        QVERIFY(isHistoryPrefix({}, b, h.tables()));
        QVERIFY(isHistoryPrefix(a, b, h.tables()));
        QVERIFY(isHistoryPrefix(b, b, h.tables()));
        QVERIFY(!isHistoryPrefix(b, a, h.tables()));
        QVERIFY(!isHistoryPrefix(b, other, h.tables()));
        QVERIFY(!isHistoryPrefix(a, {}, h.tables()));
    }

    void epochMustStartWithAllCommittedTxns() {
        History h;
        const auto a = h.txn(1, 1, {});
        const auto b = h.txn(1, 2, a);
        h.established(1, 1);
        h.committed(1, a);
        h.established(2, 2, b);
        h.committed(1, b);  // a late commit by the deposed leader; its successor has the transaction
        QCOMPARE(violations(h, makeLeaderCompletenessChecker()), std::size_t{0});
        QVERIFY(premises(h, makeLeaderCompletenessChecker()) > 0);
        h.established(3, 3, a);
        QVERIFY(violations(h, makeLeaderCompletenessChecker()) > 0);
    }

    void flagsLateCommitMissingFromSuccessor() {
        History h;
        const auto a = h.txn(1, 1, {});
        h.established(1, 1);
        h.established(2, 2);
        QCOMPARE(violations(h, makeLeaderCompletenessChecker()), std::size_t{0});
        h.committed(1, a);
        QCOMPARE(violations(h, makeLeaderCompletenessChecker()), std::size_t{1});
    }

    void initialHistoriesMustExtendEachOther() {
        History h;
        const auto a = h.txn(1, 1, {});
        h.established(1, 2, a);
        h.established(2, 3, h.txn(1, 1, {}, "/other"));
        QCOMPARE(violations(h, makeLeaderCompletenessChecker()), std::size_t{1});
    }

    void servingNodeMustHaveInitialHistory() {
        History h;
        const auto a = h.txn(1, 1, {});
        const auto b = h.txn(1, 2, a);
        h.established(1, 1, a);
        h.serving(1, a);
        h.serving(2, b);
        QCOMPARE(violations(h, makeCommitConsistencyChecker()), std::size_t{0});
        QCOMPARE(premises(h, makeCommitConsistencyChecker()), std::uint64_t{2});
        h.serving(3);
        QCOMPARE(violations(h, makeCommitConsistencyChecker()), std::size_t{1});
    }

    void appliedTxnMustBeLogged() {
        History h;
        const auto a = h.txn(1, 1, {});
        h.add(1, trace::TxnLogged{a, h.zxid(a)});
        h.applied(1, a);
        h.applied(4, a);  // node 4 is not a voter, so it is not checked
        QCOMPARE(violations(h, makeLogBeforeApplyChecker(Three)), std::size_t{0});
        QCOMPARE(premises(h, makeLogBeforeApplyChecker(Three)), std::uint64_t{1});
        h.applied(2, a);
        QCOMPARE(violations(h, makeLogBeforeApplyChecker(Three)), std::size_t{1});
    }

    void reportsGapOnce() {
        History h;
        const auto a = h.txn(1, 1, {});
        const auto b = h.txn(1, 2, a);
        const auto c = h.txn(1, 3, b);
        const auto d = h.txn(1, 4, c);
        h.durable(1, a);
        h.durable(1, b);
        h.snapshot(2, b);
        h.durable(2, c);
        h.truncated(2, a);
        h.durable(2, b);
        QCOMPARE(violations(h, makeNoLogGapsChecker()), std::size_t{0});
        QCOMPARE(premises(h, makeNoLogGapsChecker()), std::uint64_t{3});
        h.durable(3, a);
        h.durable(3, c);
        h.durable(3, d);
        QCOMPARE(violations(h, makeNoLogGapsChecker()), std::size_t{1});
    }

    void servingRequiresQuorum() {
        History h;
        currentEpoch(h, 1, 1);
        newLeaderAck(h, 2, 1);
        h.serving(1);
        h.serving(2);
        QCOMPARE(violations(h, makeServeAfterQuorumChecker(Three)), std::size_t{0});
        QCOMPARE(premises(h, makeServeAfterQuorumChecker(Three)), std::uint64_t{2});
        History alone;
        currentEpoch(alone, 1, 1);
        newLeaderAck(alone, 4, 1);  // node 4 is not a voter, so its ack does not count
        alone.serving(1);
        QCOMPARE(violations(alone, makeServeAfterQuorumChecker(Three)), std::size_t{1});
        History early;  // one follower has acked, but the leader has not persisted its epoch
        newLeaderAck(early, 2, 1);
        early.serving(1);
        QCOMPARE(violations(early, makeServeAfterQuorumChecker(Three)), std::size_t{1});
    }

    void voteMustMatchDisk() {
        History h;
        const auto a = h.txn(1, 1, {});
        currentEpoch(h, 1, 1);
        h.durable(1, a);
        h.add(1, trace::VoteChanged{node(1), h.zxid(a), Epoch{1}, 1});
        h.add(1, trace::VoteChanged{node(2), Zxid::of(Epoch{7}, 1), Epoch{7}, 1});  // an adopted vote for another node
        QCOMPARE(violations(h, makeElectionsChecker(Membership::ofSize(3, 0), {})), std::size_t{0});
        QCOMPARE(premises(h, makeElectionsChecker(Membership::ofSize(3, 0), {})), std::uint64_t{2});
        h.add(1, trace::VoteChanged{node(1), {}, Epoch{1}, 2});
        QCOMPARE(violations(h, makeElectionsChecker(Membership::ofSize(3, 0), {})), std::size_t{1});
        h.add(1, trace::VoteChanged{node(1), h.zxid(a), Epoch{}, 3});
        QCOMPARE(violations(h, makeElectionsChecker(Membership::ofSize(3, 0), {})), std::size_t{2});
    }
};

QTEST_APPLESS_MAIN(TestZabEpochChecks)

}  // namespace tst_zab_epoch_checks

#include "tst_zab_epoch_checks.moc"
