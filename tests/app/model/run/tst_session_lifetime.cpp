// Tests the time that a session has left.
#include <QTest>

#include "tests/support/scripted_run.h"

namespace tst_session_lifetime {

using namespace qs;
using namespace qs::model;

namespace {

/// An ensemble whose only client has just lost its connection.
struct DisconnectedClient : test::ScriptedRun {
    DisconnectedClient() {
        execute("client ada: create -e /e x");
        disconnect("ada");
    }

    SessionLifetime lifetimeAfter(test::Time span) {
        pass(span);
        add(Leader, trace::TimerFired{});
        flush();
        return sessionLifetime(sessionOf("ada"), SessionTimeoutMs, index, run.clients);
    }
};

}  // namespace

class TestSessionLifetime : public QObject {
    Q_OBJECT

private slots:
    void countsDownUntilExpiryIsCommitted() {
        DisconnectedClient ensemble;
        QCOMPARE(ensemble.lifetimeAfter(1500ms).remaining.ms(), 2500);

        ensemble.add(ensemble.Leader, trace::SessionExpired{ensemble.sessionOf("ada")});
        QVERIFY(ensemble.lifetimeAfter(9s).state == SessionLifetime::State::Expiring);

        ensemble.apply(tree::CloseSessionTxn{{"/e"}}, ensemble.sessionOf("ada"));
        QVERIFY(ensemble.lifetimeAfter(1ms).state == SessionLifetime::State::Expired);
    }

    void timeoutPausesWithoutLeaderAndRestartsWithNewLeader() {
        DisconnectedClient ensemble;
        ensemble.add(ensemble.Leader, trace::ServingStopped{});
        QVERIFY(ensemble.lifetimeAfter(3s).state == SessionLifetime::State::NoLeader);

        ensemble.add(ensemble.Leader, trace::ServingStarted{Epoch{2}, {}, {}, 0});
        QCOMPARE(ensemble.lifetimeAfter(1s).remaining.ms(), 3000);
    }
};

QTEST_GUILESS_MAIN(TestSessionLifetime)

}  // namespace tst_session_lifetime

#include "tst_session_lifetime.moc"
