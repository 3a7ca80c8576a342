// Tests the list of sessions: navigation to znodes, and the actions on a session.
#include <QAction>
#include <QSignalSpy>
#include <QTest>
#include <QTreeView>

#include "app/gui/views/sessions/session_view.h"
#include "tests/support/fault_events.h"
#include "tests/support/scripted_run.h"
#include "tests/support/widgets.h"

namespace tst_session_view {

using namespace qs;
using namespace qs::model;
using namespace qs::views;
using namespace Qt::StringLiterals;

namespace {

/// A run with a session that owns an ephemeral znode.
struct ShownSessions : test::ScriptedRun {
    GuiClient client{*this, run.clients.requests};
    SessionView view{index, run.clients, viewState, client};
    QTreeView& list = test::child<QTreeView>(view, "sessionTree");

    ShownSessions() {
        execute("client ada: create -e /e x");
        test::showWindow(view);
        select(sessionOf("ada"));
    }
    /// Delivers the new records, and selects the session.
    void select(SessionId session) {
        settle();
        view.refresh(Leader);
        list.setCurrentIndex(test::child<SessionModel>(view).indexOfKey(session));
    }
    /// Opens the session of an external client on connection 51.
    SessionId connectProgram() {
        const SessionId session{0x77};
        apply(tree::CreateSessionTxn{SessionTimeoutMs}, session);
        openSession(ConnectionId{51}, session, true);
        return session;
    }
};

}  // namespace

class TestSessionView : public QObject {
    Q_OBJECT

private slots:
    void navigatesFromSessionToZnode() {
        ShownSessions sessions;
        QSignalSpy chosen(&sessions.view, &SessionView::znodeSelected);
        QTest::keyClick(&sessions.list, Qt::Key_Return);
        QCOMPARE(chosen.size(), 1);
        QCOMPARE(chosen.first().first().value<std::string>(), std::string("/e"));
    }

    void hidesColumnsThatDoNotFit() {
        ShownSessions sessions;
        const int charWidth = sessions.view.fontMetrics().averageCharWidth();
        sessions.view.resize(50 * charWidth, 200);
        EVENTUALLY_VERIFY(sessions.list.isColumnHidden(SessionRow::WatchesColumn));
        sessions.view.resize(100 * charWidth, 200);
        EVENTUALLY_VERIFY(!sessions.list.isColumnHidden(SessionRow::WatchesColumn));

        QFont doubled = sessions.view.font();
        doubled.setPixelSize(2 * sessions.view.fontInfo().pixelSize());
        sessions.view.setFont(doubled);
        QVERIFY(sessions.list.isColumnHidden(SessionRow::WatchesColumn));
    }

    void breaksConnectionOfSimulatedClient() {
        ShownSessions sessions;
        sessions.list.setCurrentIndex(sessions.list.model()->index(0, 0));
        const auto actions = sessions.list.actions();
        QCOMPARE(actions.at(1)->toolTip(), u"reset client ada"_s);
        actions.at(1)->trigger();
        QCOMPARE(sessions.submitted.last(), u"reset client ada"_s);
        actions.at(2)->trigger();
        QCOMPARE(sessions.submitted.last(), u"client ada: close"_s);
    }

    /// In a local cluster, the server processes own the client connections, so LiveStatus does not list them.
    void listsExternalClientOfLocalClusterWithItsFault() {
        ShownSessions sessions;
        const SessionId session = sessions.connectProgram();
        sessions.execute("name conn 51 billing");
        sessions.select(session);
        QCOMPARE(sessions.list.currentIndex().data().toString(), u"billing"_s);
        const auto stateAfter = [&](std::uint64_t cutFrom, test::Time delay) {
            sessions.add(0, test::clientLinkEvent(sessions.text("billing"), cutFrom, delay));
            sessions.select(session);
            return sessions.list.currentIndex().siblingAtColumn(SessionRow::StateColumn).data().toString();
        };
        QCOMPARE(stateAfter(std::uint64_t{1} << sessions.Leader.value, 0ms), u"isolated, ~4 s left"_s);
        QCOMPARE(stateAfter(std::uint64_t{1} << sessions.Follower.value, 0ms), u"connected"_s);
        QCOMPARE(stateAfter(0, 500ms), u"delayed"_s);
        QCOMPARE(stateAfter(0, 0ms), u"connected"_s);
    }

    /// Only the external client itself can close its session, and the tooltip explains this.
    void breaksConnectionOfExternalClient() {
        ShownSessions sessions;
        const SessionId session = sessions.connectProgram();
        sessions.select(session);
        const auto actions = sessions.list.actions();
        QVERIFY(actions.at(1)->isEnabled());

        actions.at(1)->trigger();
        QCOMPARE(sessions.submitted.last(), u"conn 51 close"_s);
        sessions.execute("name conn 51 billing");
        sessions.select(session);
        actions.at(1)->trigger();
        QCOMPARE(sessions.submitted.last(), u"reset client billing"_s);
        QVERIFY(!actions.at(2)->isEnabled());
        QVERIFY(actions.at(2)->toolTip().startsWith(u"Only the client"_s));
    }
};

QTEST_MAIN(TestSessionView)

}  // namespace tst_session_view

#include "tst_session_view.moc"
