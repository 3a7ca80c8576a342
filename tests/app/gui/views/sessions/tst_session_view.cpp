// Tests the list of sessions: navigation to znodes, and the actions on a session.
#include <QAction>
#include <QSignalSpy>
#include <QTest>
#include <QTreeView>

#include "app/gui/views/sessions/session_view.h"
#include "app/model/run/run.h"
#include "tests/support/fault_events.h"
#include "tests/support/small_ensemble.h"

namespace tst_session_view {

using namespace qs;
using namespace qs::model;
using namespace qs::views;
using namespace Qt::StringLiterals;

namespace {

/// A run with a session that owns an ephemeral znode.
struct Fixture {
    test::SmallEnsemble ensemble;
    Run run{trace::EnsembleSettings{Membership::ofSize(3, 0)}};
    GuiClient client{ensemble, run.clients.requests};
    SessionView view{run.index, run.clients, run.viewState, client};
    QTreeView* sessions = view.findChild<QTreeView*>(u"sessionTree"_s);

    Fixture() {
        ensemble.observer = [this](const trace::Batch& batch) { run.append(batch); };
        ensemble.run("client ada: create -e /e x");
        ensemble.settle();
        view.show();
        select(ensemble.sessionOf("ada"));
    }
    void select(SessionId session) {
        view.refresh(ensemble.Leader);
        sessions->setCurrentIndex(view.findChild<SessionModel*>()->indexOfKey(session));
    }
};

}  // namespace

class TstSessionView : public QObject {
    Q_OBJECT

private slots:

    void navigatesFromSessionToZnode() {
        Fixture b;
        QSignalSpy chosen(&b.view, &SessionView::znodeSelected);
        QTest::keyClick(b.sessions, Qt::Key_Return);
        QCOMPARE(chosen.size(), 1);
        QCOMPARE(chosen.first().first().value<std::string>(), std::string("/e"));
    }

    void hidesColumnsThatDoNotFit() {
        Fixture b;
        const int charWidth = b.view.fontMetrics().averageCharWidth();
        b.view.resize(50 * charWidth, 200);
        QTRY_VERIFY(b.sessions->isColumnHidden(SessionRow::WatchesColumn));
        b.view.resize(100 * charWidth, 200);
        QTRY_VERIFY(!b.sessions->isColumnHidden(SessionRow::WatchesColumn));

        QFont doubled = b.view.font();
        doubled.setPixelSize(2 * b.view.fontInfo().pixelSize());
        b.view.setFont(doubled);
        QVERIFY(b.sessions->isColumnHidden(SessionRow::WatchesColumn));
    }

    void breaksConnectionOfSimulatedClient() {
        Fixture b;
        b.sessions->setCurrentIndex(b.sessions->model()->index(0, 0));
        const auto actions = b.sessions->actions();
        QCOMPARE(actions.at(1)->toolTip(), u"reset client ada"_s);
        actions.at(1)->trigger();
        QCOMPARE(b.ensemble.commands.last(), u"reset client ada"_s);
        actions.at(2)->trigger();
        QCOMPARE(b.ensemble.commands.last(), u"client ada: close"_s);
    }

    /// In a local cluster, the server processes own the client connections, so LiveStatus does not list them.
    void listsExternalClientOfLocalClusterWithItsFault() {
        Fixture b;
        const SessionId session{0x77};
        b.ensemble.apply(tree::CreateSessionTxn{4000}, session);
        b.ensemble.record(b.ensemble.Leader, trace::ClientConnected{ConnectionId{51}, true});
        b.ensemble.record(b.ensemble.Leader, trace::SessionOpened{ConnectionId{51}, session, 4000, false});
        b.ensemble.run("name conn 51 billing");
        b.ensemble.settle();
        b.select(session);
        QCOMPARE(b.sessions->currentIndex().data().toString(), u"billing"_s);
        const auto stateAfter = [&](std::uint64_t cutFrom, std::int64_t delayMs) {
            b.ensemble.record({},
                              test::clientLinkEvent(b.ensemble.text("billing"), cutFrom, VirtualTime::ofMs(delayMs)));
            b.ensemble.settle();
            b.select(session);
            return b.sessions->currentIndex().siblingAtColumn(SessionRow::StateColumn).data().toString();
        };
        QCOMPARE(stateAfter(std::uint64_t{1} << b.ensemble.Leader.value, 0), u"isolated, ~4 s left"_s);
        QCOMPARE(stateAfter(std::uint64_t{1} << b.ensemble.Follower.value, 0), u"connected"_s);
        QCOMPARE(stateAfter(0, 500), u"delayed"_s);
        QCOMPARE(stateAfter(0, 0), u"connected"_s);
    }

    /// Only the external client itself can close its session, and the tooltip explains this.
    void breaksConnectionOfExternalClient() {
        Fixture b;
        const SessionId session{0x77};
        b.ensemble.apply(tree::CreateSessionTxn{4000}, session);
        b.ensemble.record(b.ensemble.Leader, trace::ClientConnected{ConnectionId{51}, true});
        b.ensemble.record(b.ensemble.Leader, trace::SessionOpened{ConnectionId{51}, session, 4000, false});
        b.ensemble.settle();
        b.select(session);
        const auto actions = b.sessions->actions();
        QVERIFY(actions.at(1)->isEnabled());
        actions.at(1)->trigger();
        QCOMPARE(b.ensemble.commands.last(), u"conn 51 close"_s);
        b.ensemble.run("name conn 51 billing");
        b.ensemble.settle();
        b.select(session);
        actions.at(1)->trigger();
        QCOMPARE(b.ensemble.commands.last(), u"reset client billing"_s);
        QVERIFY(!actions.at(2)->isEnabled());
        QVERIFY(actions.at(2)->toolTip().startsWith(u"Only the client"_s));
    }
};

QTEST_MAIN(TstSessionView)

}  // namespace tst_session_view

#include "tst_session_view.moc"
