// Tests invariants Z-07, Z-10 and Z-18 (verification.md 2) on handwritten traces. Each checker must accept correct
// traces and detect violations.
#include <QTest>

#include "engine/invariants/properties.h"
#include "history.h"

namespace tst_history_checks {

using namespace qs;
using namespace qs::invariants;

class TestHistoryChecks : public QObject {
    Q_OBJECT
    static void proposed(History& h, int n, trace::TxnRef t) { h.add(n, trace::Proposed{t, h.zxid(t)}); }
    static trace::TxnRef withDigest(History& h, std::uint32_t counter, trace::TxnRef previous, std::uint64_t digest) {
        tree::Txn t;
        t.zxid = Zxid::of(Epoch{1}, counter);
        t.body = tree::CreateSessionTxn{1000};
        t.treeDigest = digest;
        return h.intern(t, previous);
    }
    static void serves(History& h, int n, trace::TxnRef t, std::uint64_t digest) {
        h.add(n, trace::ServingStarted{Epoch{1}, t, h.zxid(t), digest});
    }
    static void acksNewLeader(History& h, int n, int leader, std::uint32_t epoch) {
        trace::MessageSent sent{};
        sent.to = node(leader);
        sent.kind = trace::MessageKind::Ack;
        sent.content = trace::SentPacket{Zxid::of(Epoch{epoch}, 0), {}, 0, {}};
        h.add(n, sent);
    }
    static std::unique_ptr<Checker> consistency() { return makeHistoryConsistencyChecker(Membership::ofSize(3, 1)); }

private slots:
    // --- Z-07: primary integrity -----------------------------------------------------------------------------------

    void acceptsPrimaryWithAllDeliveredTxns() {
        History h;
        const auto a = h.txn(1, 1, {});
        const auto b = h.txn(2, 1, a);
        h.serving(1);
        h.applied(1, a);
        proposed(h, 2, b);
        const auto result = h.evaluate(makePrimaryIntegrityChecker());
        QVERIFY(result.violations.empty());
        QCOMPARE(result.checkerStatuses[0].exercisedCount, 1U);
    }
    void flagsPrimaryMissingDeliveredTxn() {
        History h;
        const auto a = h.txn(1, 1, {});
        h.serving(1);
        h.applied(1, a);
        proposed(h, 2, h.txn(2, 1, {}));
        const auto result = h.evaluate(makePrimaryIntegrityChecker());
        QCOMPARE(result.violations.size(), 1U);
        QVERIFY(result.violations[0].text.english.find(
                    "node 2 started broadcasting in epoch 2 without previously delivered transaction 1:1") == 0);
    }
    void flagsPrimaryMissingTxnDeliveredLater() {
        History h;
        const auto a = h.txn(1, 1, {});
        proposed(h, 2, h.txn(2, 1, {}));
        h.serving(1, a);
        QCOMPARE(h.evaluate(makePrimaryIntegrityChecker()).violations.size(), 1U);
    }
    void txnAppliedWithoutServingIsNotDelivered() {
        History h;
        const auto a = h.txn(1, 1, {});
        h.applied(1, a);
        proposed(h, 2, h.txn(2, 1, {}));
        QVERIFY(h.evaluate(makePrimaryIntegrityChecker()).violations.empty());
    }

    // --- Z-10: history consistency ---------------------------------------------------------------------------------

    void acceptsLaggingFollower() {
        History h;
        const auto a = h.txn(1, 1, {});
        const auto b = h.txn(1, 2, a);
        h.durable(1, a);
        h.durable(2, a);
        acksNewLeader(h, 1, 3, 2);
        acksNewLeader(h, 2, 3, 2);
        h.durable(2, b);
        const auto result = h.evaluate(consistency());
        QVERIFY(result.violations.empty());
        QVERIFY(result.checkerStatuses[0].exercisedCount > 0);
    }
    void flagsDivergentTails() {
        History h;
        const auto a = h.txn(1, 1, {});
        h.durable(1, a);
        h.durable(1, h.txn(1, 2, a, "/left"));
        h.durable(2, a);
        h.durable(2, h.txn(1, 2, a, "/right"));
        acksNewLeader(h, 1, 3, 2);
        acksNewLeader(h, 2, 3, 2);
        QCOMPARE(h.evaluate(consistency()).violations.size(), 1U);
    }
    void flagsExtraTxnInsideHistory() {
        History h;
        const auto a = h.txn(1, 1, {});
        const auto extra = h.txn(1, 2, a, "/extra");
        const auto next = h.txn(2, 1, a, "/next");
        for (const int n : {1, 2})
            h.durable(n, a);
        acksNewLeader(h, 1, 3, 2);
        acksNewLeader(h, 2, 3, 2);
        h.durable(1, extra);  // durable only after the ack
        h.durable(1, next);
        h.durable(2, next);
        QVERIFY(!h.evaluate(consistency()).violations.empty());
    }
    void ignoresLookingNodesAndFollowersOfOtherLeader() {
        History h;
        h.durable(1, h.txn(1, 1, {}, "/left"));
        h.durable(2, h.txn(1, 1, {}, "/right"));
        acksNewLeader(h, 1, 3, 2);
        acksNewLeader(h, 2, 1, 2);
        h.add(2, trace::RoleChanged{trace::Role::Looking, trace::Phase::Election, {}, Epoch{2}, {}});
        QVERIFY(h.evaluate(consistency()).violations.empty());
    }

    // --- Z-18: memory matches the disk
    // ---------------------------------------------------------------------------------

    void acceptsMemoryThatMatchesLog() {
        History h;
        const auto a = withDigest(h, 1, {}, 17);
        h.durable(1, a);
        serves(h, 1, a, 17);
        const auto result = h.evaluate(makeMemoryMatchesLogChecker());
        QVERIFY(result.violations.empty());
        QCOMPARE(result.checkerStatuses[0].exercisedCount, 1U);
    }
    void countsTxnsAwaitingFsync() {
        History h;
        const auto a = withDigest(h, 1, {}, 17);
        const auto b = withDigest(h, 2, a, 18);
        h.durable(1, a);
        h.add(1, trace::TxnLogged{b, h.zxid(b)});
        serves(h, 1, b, 18);
        QVERIFY(h.evaluate(makeMemoryMatchesLogChecker()).violations.empty());
    }
    void flagsDigestMismatch() {
        History h;
        const auto a = withDigest(h, 1, {}, 17);
        h.durable(1, a);
        serves(h, 1, a, 16);
        QCOMPARE(h.evaluate(makeMemoryMatchesLogChecker()).violations.size(), 1U);
    }
    void flagsMemoryAheadOfLog() {
        History h;
        const auto a = withDigest(h, 1, {}, 17);
        const auto b = withDigest(h, 2, a, 18);
        const auto c = withDigest(h, 3, b, 19);
        h.durable(1, a);
        h.add(1, trace::TxnLogged{c, h.zxid(c)});
        serves(h, 1, c, 19);
        QCOMPARE(h.evaluate(makeMemoryMatchesLogChecker()).violations.size(), 1U);
    }
    void crashDiscardsUnsyncedTxns() {
        History h;
        const auto a = withDigest(h, 1, {}, 17);
        h.add(1, trace::TxnLogged{a, h.zxid(a)});
        h.add(1, trace::NodeKilled{1});
        serves(h, 1, a, 17);
        QCOMPARE(h.evaluate(makeMemoryMatchesLogChecker()).violations.size(), 1U);
    }
};

QTEST_APPLESS_MAIN(TestHistoryChecks)

}  // namespace tst_history_checks

#include "tst_history_checks.moc"
