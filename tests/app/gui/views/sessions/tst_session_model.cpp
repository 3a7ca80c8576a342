// Tests the session and watch models on a small ensemble: the state, connection, ephemerals and watches of each
// session.
#include <QAbstractItemModelTester>
#include <QTest>

#include "app/gui/views/sessions/session_model.h"
#include "app/gui/views/znodes/browser/watch_models.h"
#include "tests/support/small_ensemble.h"

namespace tst_session_model {

using namespace qs;
using namespace qs::model;
using namespace qs::views;
using namespace Qt::StringLiterals;

namespace {

struct Fixture {
    test::SmallEnsemble ensemble;
    ClientInfo clients{ensemble.index};
    SessionModel model{ensemble.index, clients};
    QAbstractItemModelTester tester{&model, QAbstractItemModelTester::FailureReportingMode::QtTest};

    Fixture() {
        ensemble.observer = [this](const trace::Batch&) { clients.finishBatch(); };
    }
    void refresh() {
        ensemble.flush();
        model.refresh(ensemble.Leader);
    }
    /// Returns the server, the ephemerals and the watches of a session.
    QString details(int session) const {
        QStringList out;
        for (const int column : {SessionRow::ServerColumn, SessionRow::EphemeralsColumn, SessionRow::WatchesColumn})
            out << model.index(session, column).data().toString();
        return out.join(u'|');
    }
    QString stateText(int session) const { return model.index(session, SessionRow::StateColumn).data().toString(); }
};

}  // namespace

class TstSessionModel : public QObject {
    Q_OBJECT

private slots:
    void listsConnectionEphemeralsAndWatches() {
        Fixture b;
        b.ensemble.run("client ada: create -e /e x");
        b.ensemble.run("client ada: get -w /e");
        b.refresh();
        QCOMPARE(b.model.rowCount(), 1);
        QVERIFY(b.model.index(0, 0).data().toString().contains(u"ada"_s));
        QCOMPARE(b.details(0), u"node 1|/e|/e"_s);
        QCOMPARE(b.stateText(0), u"connected"_s);
        QVERIFY(!b.model.index(0, SessionRow::StateColumn).data(SessionModel::TimeoutFractionRole).isValid());
    }

    void firedWatchMovesFromSessionToFiredList() {
        Fixture b;
        FiredWatchModel fired(b.ensemble.index, b.clients);
        ActiveWatchModel holders(b.ensemble.index, b.clients);
        const QAbstractItemModelTester firedTester(&fired, QAbstractItemModelTester::FailureReportingMode::QtTest);
        b.ensemble.run("client ada: create /a x");
        b.ensemble.run("client ada: get -w /a");
        b.refresh();
        holders.refresh();
        fired.refresh();
        QCOMPARE(holders.rowCount(), 1);
        QCOMPARE(fired.rowCount(), 0);
        b.ensemble.pass(10);
        b.ensemble.run("client bob: set /a y");
        b.refresh();
        holders.refresh();
        fired.refresh();
        QCOMPARE(b.details(0), u"node 1||"_s);
        QCOMPARE(holders.rowCount(), 0);
        QCOMPARE(fired.rowCount(), 1);
        QCOMPARE(fired.index(0, FiredWatchModel::Event).data(Qt::ToolTipRole).toString(), u"NodeDataChanged"_s);
        QVERIFY(fired.index(0, FiredWatchModel::Client).data().toString().contains(u"ada"_s));
        b.ensemble.index.seekToRecord(fired.eventAt(0).seq - 1);
        fired.refresh();
        QCOMPARE(fired.rowCount(), 0);
    }

    void oneTimeWatchLeavesPersistentWatch() {
        Fixture b;
        b.ensemble.run("client ada: create /a x");
        b.ensemble.run("client ada: addwatch /a");
        b.ensemble.run("client ada: get -w /a");
        b.refresh();
        ActiveWatchModel holders(b.ensemble.index, b.clients);
        holders.refresh();
        QCOMPARE(holders.rowCount(), 2);
        b.ensemble.pass(10);
        b.ensemble.run("client bob: set /a y");
        b.refresh();
        holders.refresh();
        QCOMPARE(holders.rowCount(), 1);
        QCOMPARE(holders.index(0, ActiveWatchModel::Kind).data().toString(), u"persistent"_s);
    }

    void recursiveWatchCoversDescendants() {
        Fixture b;
        ActiveWatchModel holders(b.ensemble.index, b.clients);
        b.ensemble.run("client ada: create /a x");
        b.ensemble.run("client ada: addwatch -r /a");
        b.refresh();
        holders.refresh();
        QCOMPARE(holders.watchersOf("/a/b/c").size(), 1U);
        QVERIFY(holders.watchersOf("/ab").empty());
    }

    /// A cut link delays a connection attempt until the client abandons it. After the link heals, the server sees that
    /// connection open and close.
    void abandonedAttemptDoesNotCloseCurrentConnection() {
        Fixture b;
        b.ensemble.run("client ada: create /a x");
        b.ensemble.run("client ada: get -w /a");
        b.ensemble.pass(1000);
        const SessionId session = b.ensemble.sessionOf("ada");
        const ConnectionId late{90};
        b.ensemble.record(b.ensemble.Follower, trace::ClientConnected{late, false});
        b.ensemble.record(b.ensemble.Follower, trace::SessionOpened{late, session, 4000, true});
        b.ensemble.record(b.ensemble.Follower, trace::ClientDisconnected{late, session, {}});
        b.ensemble.pass(9000);
        b.ensemble.record(b.ensemble.Leader, trace::TimerFired{});
        b.refresh();
        QCOMPARE(b.stateText(0), u"connected"_s);
        QCOMPARE(b.details(0), u"node 1||/a"_s);
    }

    void disconnectedSessionCountsDownToExpiry() {
        Fixture b;
        b.ensemble.run("client ada: create -e /e x");
        b.ensemble.record(b.ensemble.Leader, trace::ClientDisconnected{b.ensemble.connectionOf("ada"), {}, {}});
        b.ensemble.pass(1500);
        b.ensemble.record(b.ensemble.Leader, trace::TimerFired{});
        b.refresh();
        QVERIFY2(b.stateText(0).contains(u"2.5 s"_s), qPrintable(b.stateText(0)));
        const QVariant fraction = b.model.index(0, SessionRow::StateColumn).data(SessionModel::TimeoutFractionRole);
        QVERIFY(qAbs(fraction.toDouble() - 0.625) < 0.001);
        b.ensemble.pass(9000);
        const SessionId session = b.ensemble.sessionOf("ada");
        b.ensemble.record(b.ensemble.Leader, trace::SessionExpired{session});
        b.refresh();
        QVERIFY(!b.stateText(0).contains(u"expired"_s));  // The expiry is not committed yet.
        b.ensemble.apply(tree::CloseSessionTxn{{"/e"}}, session);
        b.refresh();
        QCOMPARE(b.model.rowCount(), 0);
    }

    void timeoutPausesWithoutLeaderAndRestartsWithNewLeader() {
        Fixture b;
        b.ensemble.run("client ada: create /a x");
        b.ensemble.record(b.ensemble.Leader, trace::ClientDisconnected{b.ensemble.connectionOf("ada"), {}, {}});
        b.ensemble.record(b.ensemble.Leader, trace::ServingStopped{});
        b.ensemble.pass(3000);
        b.refresh();
        QVERIFY2(b.stateText(0).contains(u"no leader"_s), qPrintable(b.stateText(0)));
        b.ensemble.record(b.ensemble.Leader, trace::ServingStarted{Epoch{2}, {}, {}, 0});
        b.ensemble.pass(1000);
        b.ensemble.record(b.ensemble.Leader, trace::TimerFired{});
        b.refresh();
        QVERIFY2(b.stateText(0).contains(u"3.0 s"_s), qPrintable(b.stateText(0)));
    }

    void addsAndRemovesSessionsWithoutModelReset() {
        Fixture b;
        for (const char* line : {"client a: create /a x", "client b: create /b x", "client c: create /c x"})
            b.ensemble.run(line);
        b.refresh();
        QCOMPARE(b.model.rowCount(), 3);
        const QPersistentModelIndex last(b.model.index(2, 0));
        b.ensemble.apply(tree::CloseSessionTxn{{}}, b.ensemble.sessionOf("b"));
        b.refresh();
        QCOMPARE(b.model.rowCount(), 2);
        QCOMPARE(last.row(), 1);
        QVERIFY(b.model.rowAt(last)->id == b.ensemble.sessionOf("c"));
    }
};

QTEST_MAIN(TstSessionModel)

}  // namespace tst_session_model

#include "tst_session_model.moc"
