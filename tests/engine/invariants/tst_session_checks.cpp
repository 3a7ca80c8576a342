// Tests invariants S-02, S-08, S-09 and S-20 (verification.md 2) on handwritten traces. Each checker must accept
// correct traces and detect violations.
#include <QTest>

#include "engine/invariants/properties.h"
#include "history.h"

namespace tst_session_checks {

using namespace qs;
using namespace qs::invariants;

namespace {

constexpr SessionId A{0x1};
constexpr SessionId B{0x2};

/// Builds a trace in which node 1 commits session transactions in sequence.
class Commits {
public:
    Commits& txn(SessionId session, tree::TxnBody body) {
        tree::Txn t;
        t.session = session;
        t.zxid = Zxid::of(Epoch{1}, ++m_counter);
        t.body = std::move(body);
        m_last = m_history.intern(t, m_last);
        m_history.committed(1, m_last);
        return *this;
    }
    Commits& ephemeral(SessionId session, const std::string& path) {
        return txn(session, tree::CreateTxn{path, nullptr, tree::openAcl(), tree::ZnodeKind::Ephemeral, 1});
    }
    trace::Batch evaluate(std::unique_ptr<Checker> check) const { return m_history.evaluate(std::move(check)); }

private:
    History m_history;
    trace::TxnRef m_last;
    std::uint32_t m_counter = 0;
};

/// What happens between a request to follower 2 and the expiry of its session, which has a timeout of 8 ticks.
struct Expiry {
    bool reachesHeartbeat = true;
    bool sendsReport = false;
    bool receivesReport = false;
    int tickCount = 4;
    VirtualTime at = VirtualTime::ofMs(2000);
    bool isCommanded = false;
};

bool violatesActiveSessions(const Expiry& expiry) {
    History h;
    h.add(2, trace::RoleChanged{trace::Role::Following, trace::Phase::Broadcast, node(1), Epoch{1}, {}});
    h.add(2, trace::SessionOpened{ConnectionId{1}, A, 4000, false});
    h.add(2, trace::ClientCall{ConnectionId{1}, A, 1, 3, {}});
    if (expiry.reachesHeartbeat)
        h.add(2, trace::MessageReceived{0, node(1), MessageKind::Ping, trace::Channel::Quorum});

    trace::MessageSent report{};
    report.to = node(1);
    report.kind = MessageKind::Ping;
    const std::uint64_t sent = expiry.sendsReport ? h.add(2, report) : 0;
    if (expiry.receivesReport) h.add(1, trace::MessageReceived{sent, node(2), report.kind, report.channel});

    h.at(expiry.at);
    std::uint64_t cause = 0;
    for (int i = 0; i < expiry.tickCount; ++i)
        cause = h.add(1, trace::TimerFired{TimerKind::SessionTick});
    if (expiry.isCommanded) cause = h.add(0, trace::CommandIssued{trace::CommandSource::User, h.text("expire")});
    h.add(1, trace::SessionExpired{A}, cause);
    return !h.evaluate(makeActiveSessionsChecker({})).violations.empty();
}

/// One response on a new connection.
struct Reply {
    SessionId session;
    Zxid seen;  ///< the last zxid that the client reports having seen
    Zxid zxid;
};

trace::Batch checkResponses(const std::vector<Reply>& all) {
    History h;
    ConnectionId connection;
    for (const Reply& each : all) {
        ++connection.value;
        h.add(1, trace::SessionOpened{connection, each.session, 4000, true, each.seen});
        h.add(1, trace::ClientReturn{connection, each.session, 1, 3, tree::ErrorCode::Ok, each.zxid});
        // The client does not read responses on its earlier connections.
        h.add(1, trace::ClientReturn{ConnectionId{77}, each.session, 2, 3, tree::ErrorCode::Ok, Zxid{1}});
    }
    return h.evaluate(makeSingleSystemImageChecker());
}

Zxid at(std::uint32_t epoch, std::uint32_t counter) {
    return Zxid::of(Epoch{epoch}, counter);
}

}  // namespace

class TestSessionChecks : public QObject {
    Q_OBJECT
private slots:
    void responseZxidsMustNotDecrease() {
        QVERIFY(
            checkResponses({{A, {}, at(1, 5)}, {A, at(1, 5), at(1, 5)}, {A, at(1, 5), at(2, 0)}}).violations.empty());
        QVERIFY(checkResponses({{A, {}, at(1, 5)}, {B, {}, at(1, 4)}}).violations.empty());
        // The first response was lost in transit.
        QVERIFY(checkResponses({{A, {}, at(1, 5)}, {A, {}, at(1, 4)}}).violations.empty());
        const auto back = checkResponses({{A, {}, at(2, 0)}, {A, at(2, 0), at(1, 5)}});
        QCOMPARE(back.violations.size(), std::size_t{1});
        QCOMPARE(back.checkerStatuses.front().exercisedCount, std::uint64_t{1});
        QCOMPARE(checkResponses({{A, {}, at(1, 5)}}).checkerStatuses.front().exercisedCount, std::uint64_t{0});
    }

    void flagsCommitAfterSessionClose() {
        const auto valid = Commits()
                               .txn(A, tree::CreateSessionTxn{4000})
                               .ephemeral(A, "/a")
                               .txn(A, tree::CloseSessionTxn{{"/a"}})
                               .txn(A, tree::ErrorTxn{tree::ErrorCode::SessionExpired})
                               .txn(B, tree::CreateSessionTxn{4000})
                               .evaluate(makeSessionLifetimeChecker());
        QVERIFY(valid.violations.empty());
        QCOMPARE(valid.checkerStatuses.front().exercisedCount, std::uint64_t{1});
        const auto late =
            Commits().txn(A, tree::CloseSessionTxn{}).ephemeral(A, "/a").evaluate(makeSessionLifetimeChecker());
        QCOMPARE(late.violations.size(), std::size_t{1});
    }

    void flagsDuplicateSessionCreation() {
        const auto twice = Commits()
                               .txn(A, tree::CreateSessionTxn{4000})
                               .txn(A, tree::CreateSessionTxn{4000})
                               .evaluate(makeSessionLifetimeChecker());
        QCOMPARE(twice.violations.size(), std::size_t{1});
    }

    void closeDeletesExactlyItsOwnEphemerals() {
        const auto valid = Commits()
                               .ephemeral(A, "/a")
                               .ephemeral(A, "/gone")
                               .ephemeral(B, "/b")
                               .txn(B, tree::DeleteTxn{"/gone"})
                               .txn(A, tree::CloseSessionTxn{{"/a"}})
                               .evaluate(makeEphemeralCleanupChecker());
        QVERIFY(valid.violations.empty());
        QCOMPARE(valid.checkerStatuses.front().exercisedCount, std::uint64_t{1});
        const auto left =
            Commits().ephemeral(A, "/a").txn(A, tree::CloseSessionTxn{}).evaluate(makeEphemeralCleanupChecker());
        QCOMPARE(left.violations.size(), std::size_t{1});
        const auto other =
            Commits().ephemeral(B, "/b").txn(A, tree::CloseSessionTxn{{"/b"}}).evaluate(makeEphemeralCleanupChecker());
        QCOMPARE(other.violations.size(), std::size_t{1});
    }

    void activeSessionMustNotExpire() {
        QVERIFY(violatesActiveSessions({}));
        QVERIFY(violatesActiveSessions({.sendsReport = true, .receivesReport = true}));
    }

    void expiryOnSlowMachineOrByCommandIsLegal() {
        QVERIFY(!violatesActiveSessions({.reachesHeartbeat = false}));
        QVERIFY(!violatesActiveSessions({.sendsReport = true}));
        QVERIFY(!violatesActiveSessions({.tickCount = 9}));
        QVERIFY(!violatesActiveSessions({.at = VirtualTime::ofMs(4500)}));
        QVERIFY(!violatesActiveSessions({.isCommanded = true}));
    }

    void countsEphemeralsOfSuccessfulMultiOnly() {
        const tree::TxnPart create = tree::CreateTxn{"/m", nullptr, tree::openAcl(), tree::ZnodeKind::Ephemeral, 1};
        const auto whole = Commits()
                               .txn(A, tree::MultiTxn{{create}})
                               .txn(A, tree::CloseSessionTxn{})
                               .evaluate(makeEphemeralCleanupChecker());
        QCOMPARE(whole.violations.size(), std::size_t{1});
        const auto failed = Commits()
                                .txn(A, tree::MultiTxn{{create, tree::ErrorTxn{tree::ErrorCode::NoNode}}})
                                .txn(A, tree::CloseSessionTxn{})
                                .evaluate(makeEphemeralCleanupChecker());
        QVERIFY(failed.violations.empty());
    }
};

QTEST_APPLESS_MAIN(TestSessionChecks)

}  // namespace tst_session_checks

#include "tst_session_checks.moc"
