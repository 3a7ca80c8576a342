// Tests invariants S-02, S-08, S-09 and S-20 (verification.md 2) on handwritten traces. Each checker must accept
// correct traces and detect violations.
#include <QTest>

#include "engine/invariants/properties.h"
#include "tests/engine/invariants/checked_trace.h"

namespace tst_session_checks {

using namespace qs;
using namespace qs::invariants;
using namespace qs::test;

namespace {

constexpr SessionId A{0x1};
constexpr SessionId B{0x2};

/// Builds a trace in which node 1 commits session transactions in sequence.
struct Commits : CheckedTrace {
    Commits& commit(SessionId session, tree::TxnBody body) {
        committed(1, nextTxn(std::move(body), session));
        return *this;
    }
    Commits& ephemeral(SessionId session, const std::string& path) {
        return commit(session, tree::CreateTxn{path, nullptr, tree::openAcl(), tree::ZnodeKind::Ephemeral, 1});
    }
};

/// What happens between a request to follower 2 and the expiry of its session, which has a timeout of 8 ticks.
struct Expiry {
    bool reachesHeartbeat = true;
    bool sendsReport = false;
    bool receivesReport = false;
    int tickCount = 4;
    Time at = 2s;
    bool isCommanded = false;
};

bool violatesActiveSessions(const Expiry& expiry) {
    CheckedTrace trace;
    trace.add(2, trace::RoleChanged{trace::Role::Following, trace::Phase::Broadcast, nodeId(1), Epoch{1}, {}});
    trace.add(2, trace::SessionOpened{ConnectionId{1}, A, 4000, false});
    trace.add(2, trace::ClientCall{ConnectionId{1}, A, 1, 3, {}});
    if (expiry.reachesHeartbeat)
        trace.add(2, trace::MessageReceived{0, nodeId(1), MessageKind::Ping, trace::Channel::Quorum});

    const trace::MessageSent report = trace.message(1, MessageKind::Ping, {}, {});
    const std::uint64_t sent = expiry.sendsReport ? trace.add(2, report) : 0;
    if (expiry.receivesReport) trace.add(1, trace::MessageReceived{sent, nodeId(2), report.kind, report.channel});

    trace.at(expiry.at);
    std::uint64_t cause = 0;
    for (int i = 0; i < expiry.tickCount; ++i)
        cause = trace.add(1, trace::TimerFired{TimerKind::SessionTick});
    if (expiry.isCommanded) cause = trace.issue("expire client a");
    trace.add(1, trace::SessionExpired{A}, cause);
    return !trace.evaluate(makeActiveSessionsChecker({})).violations.empty();
}

/// One response on a new connection.
struct Reply {
    SessionId session;
    Zxid seen;  ///< the last zxid that the client reports having seen
    Zxid zxid;
};

trace::Batch checkResponses(const std::vector<Reply>& all) {
    CheckedTrace trace;
    ConnectionId connection;
    for (const Reply& each : all) {
        ++connection.value;
        trace.add(1, trace::SessionOpened{connection, each.session, 4000, true, each.seen});
        trace.add(1, trace::ClientReturn{connection, each.session, 1, 3, tree::ErrorCode::Ok, each.zxid});
        // The client does not read responses on its earlier connections.
        trace.add(1, trace::ClientReturn{ConnectionId{77}, each.session, 2, 3, tree::ErrorCode::Ok, Zxid{1}});
    }
    return trace.evaluate(makeSingleSystemImageChecker());
}

Zxid zxidOf(std::uint32_t epoch, std::uint32_t counter) {
    return Zxid::of(Epoch{epoch}, counter);
}

}  // namespace

class TestSessionChecks : public QObject {
    Q_OBJECT
private slots:
    void responseZxidsMustNotDecrease() {
        QVERIFY(
            checkResponses({{A, {}, zxidOf(1, 5)}, {A, zxidOf(1, 5), zxidOf(1, 5)}, {A, zxidOf(1, 5), zxidOf(2, 0)}})
                .violations.empty());
        QVERIFY(checkResponses({{A, {}, zxidOf(1, 5)}, {B, {}, zxidOf(1, 4)}}).violations.empty());

        // The first response was lost in transit.
        QVERIFY(checkResponses({{A, {}, zxidOf(1, 5)}, {A, {}, zxidOf(1, 4)}}).violations.empty());
        const auto back = checkResponses({{A, {}, zxidOf(2, 0)}, {A, zxidOf(2, 0), zxidOf(1, 5)}});
        QCOMPARE(back.violations.size(), 1U);
        QCOMPARE(back.checkerStatuses.front().exercisedCount, 1U);
        QCOMPARE(checkResponses({{A, {}, zxidOf(1, 5)}}).checkerStatuses.front().exercisedCount, 0U);
    }

    void flagsCommitAfterSessionClose() {
        const auto valid = Commits()
                               .commit(A, tree::CreateSessionTxn{4000})
                               .ephemeral(A, "/a")
                               .commit(A, tree::CloseSessionTxn{{"/a"}})
                               .commit(A, tree::ErrorTxn{tree::ErrorCode::SessionExpired})
                               .commit(B, tree::CreateSessionTxn{4000})
                               .evaluate(makeSessionLifetimeChecker());
        QVERIFY(valid.violations.empty());
        QCOMPARE(valid.checkerStatuses.front().exercisedCount, 1U);
        const auto late =
            Commits().commit(A, tree::CloseSessionTxn{}).ephemeral(A, "/a").evaluate(makeSessionLifetimeChecker());
        QCOMPARE(late.violations.size(), 1U);
    }

    void flagsDuplicateSessionCreation() {
        const auto twice = Commits()
                               .commit(A, tree::CreateSessionTxn{4000})
                               .commit(A, tree::CreateSessionTxn{4000})
                               .evaluate(makeSessionLifetimeChecker());
        QCOMPARE(twice.violations.size(), 1U);
    }

    void closeDeletesExactlyItsOwnEphemerals() {
        const auto valid = Commits()
                               .ephemeral(A, "/a")
                               .ephemeral(A, "/gone")
                               .ephemeral(B, "/b")
                               .commit(B, tree::DeleteTxn{"/gone"})
                               .commit(A, tree::CloseSessionTxn{{"/a"}})
                               .evaluate(makeEphemeralCleanupChecker());
        QVERIFY(valid.violations.empty());
        QCOMPARE(valid.checkerStatuses.front().exercisedCount, 1U);
        const auto left =
            Commits().ephemeral(A, "/a").commit(A, tree::CloseSessionTxn{}).evaluate(makeEphemeralCleanupChecker());
        QCOMPARE(left.violations.size(), 1U);
        const auto other = Commits()
                               .ephemeral(B, "/b")
                               .commit(A, tree::CloseSessionTxn{{"/b"}})
                               .evaluate(makeEphemeralCleanupChecker());
        QCOMPARE(other.violations.size(), 1U);
    }

    void activeSessionMustNotExpire() {
        QVERIFY(violatesActiveSessions({}));
        QVERIFY(violatesActiveSessions({.sendsReport = true, .receivesReport = true}));
    }

    void expiryOnSlowMachineOrByCommandIsLegal() {
        QVERIFY(!violatesActiveSessions({.reachesHeartbeat = false}));
        QVERIFY(!violatesActiveSessions({.sendsReport = true}));
        QVERIFY(!violatesActiveSessions({.tickCount = 9}));
        QVERIFY(!violatesActiveSessions({.at = 4500ms}));
        QVERIFY(!violatesActiveSessions({.isCommanded = true}));
    }

    void countsEphemeralsOfSuccessfulMultiOnly() {
        const tree::TxnPart create = tree::CreateTxn{"/m", nullptr, tree::openAcl(), tree::ZnodeKind::Ephemeral, 1};
        const auto whole = Commits()
                               .commit(A, tree::MultiTxn{{create}})
                               .commit(A, tree::CloseSessionTxn{})
                               .evaluate(makeEphemeralCleanupChecker());
        QCOMPARE(whole.violations.size(), 1U);
        const auto failed = Commits()
                                .commit(A, tree::MultiTxn{{create, tree::ErrorTxn{tree::ErrorCode::NoNode}}})
                                .commit(A, tree::CloseSessionTxn{})
                                .evaluate(makeEphemeralCleanupChecker());
        QVERIFY(failed.violations.empty());
    }
};

QTEST_APPLESS_MAIN(TestSessionChecks)

}  // namespace tst_session_checks

#include "tst_session_checks.moc"
