// Tests the Clients panel: navigation from a session to its server and znodes, and a panel that is created mid-run.
#include <QAction>
#include <QLabel>
#include <QPlainTextEdit>
#include <QSettings>
#include <QSignalSpy>
#include <QTest>
#include <QTreeView>
#include <QTreeWidget>

#include "app/views/clients/clients_panel.h"
#include "app/views/clients/session_model.h"
#include "tests/support/fault_events.h"
#include "tests/support/small_ensemble.h"
#include "tests/support/temporary_settings.h"

namespace tst_clients_panel {

using namespace qs;
using namespace qs::app;
using namespace Qt::StringLiterals;

namespace {

/// A run with a session that owns an ephemeral znode. The panel is created afterwards.
struct Fixture {
    test::SmallEnsemble ensemble;
    Run run{trace::EnsembleSettings{Membership::ofSize(3, 0)}};
    LiveStatus live;
    std::unique_ptr<ClientsPanel> panel;
    QTreeView* sessions = nullptr;

    Fixture() {
        ensemble.observer = [this](const trace::Batch& batch) { run.append(batch); };
        ensemble.run("client ada: create -e /e x");
        ensemble.settle();
        live.setEndpoints({{NodeId{1}, 2181}});
        panel = std::make_unique<ClientsPanel>(ViewContext{run, ensemble, live}, u"127.0.0.1"_s);
        panel->show();
        sessions = panel->findChild<QTreeView*>(u"sessionTree"_s);
    }
};

}  // namespace

class TstClientsPanel : public QObject {
    Q_OBJECT

private slots:
    void init() { QSettings().clear(); }

    void showsExistingSessionsAndPortsWhenCreatedLate() {
        const Fixture b;
        QCOMPARE(b.sessions->model()->rowCount(), 1);
        QVERIFY(b.sessions->model()->index(0, 0).data().toString().contains(u"ada"_s));
        QCOMPARE(b.panel->currentIndex(), 0);
        QCOMPARE(b.panel->findChild<QPlainTextEdit*>(u"connectString"_s)->toPlainText(), u"127.0.0.1:2181"_s);
    }

    void remembersPageAcrossRuns() {
        Fixture b;
        Run next{trace::EnsembleSettings{Membership::ofSize(3, 0)}};
        test::SmallEnsemble ensemble;
        for (const int page : {1, 0}) {
            b.panel->setCurrentIndex(page);
            QCOMPARE(ClientsPanel(ViewContext{next, ensemble, b.live}, u"127.0.0.1"_s).currentIndex(), page);
        }
    }

    void navigatesFromSessionToServerAndZnode() {
        Fixture b;
        QSignalSpy chosen(b.panel.get(), &ClientsPanel::znodeSelected);
        b.panel->setCurrentIndex(1);
        b.panel->showSession(b.ensemble.sessionOf("ada"));
        QCOMPARE(b.panel->currentIndex(), 0);
        QTest::keyClick(b.sessions, Qt::Key_Down);
        QTest::keyClick(b.sessions, Qt::Key_Return);
        QCOMPARE(b.run.viewState.selectedNode().value, 1);
        QTest::keyClick(b.sessions, Qt::Key_Down);
        QTest::keyClick(b.sessions, Qt::Key_Return);
        QCOMPARE(chosen.size(), 1);
        QCOMPARE(chosen.first().first().value<std::string>(), std::string("/e"));
    }

    void breaksConnectionOfSimulatedClient() {
        Fixture b;
        b.sessions->setCurrentIndex(b.sessions->model()->index(0, 0));
        const auto actions = b.sessions->actions();
        QCOMPARE(actions.at(2)->toolTip(), u"reset client ada"_s);
        actions.at(2)->trigger();
        QCOMPARE(b.ensemble.commands.last(), u"reset client ada"_s);
        actions.at(3)->trigger();
        QCOMPARE(b.ensemble.commands.last(), u"client ada: close"_s);
    }

    /// In a local cluster, the server processes own the client connections, so LiveStatus does not list them.
    void listsExternalClientOfLocalClusterWithItsFault() {
        Fixture b;
        const auto* none = b.panel->findChild<QLabel*>(u"noClients"_s);
        b.panel->setCurrentIndex(1);
        QVERIFY(none->isVisible());
        const SessionId session{0x77};
        b.ensemble.apply(tree::CreateSessionTxn{4000}, session);
        b.ensemble.record(b.ensemble.Leader, trace::ClientConnected{ConnectionId{51}, true});
        b.ensemble.record(b.ensemble.Leader, trace::SessionOpened{ConnectionId{51}, session, 4000, false});
        b.ensemble.run("name conn 51 billing");
        b.ensemble.settle();
        b.panel->showSession(session);
        const auto* list = b.panel->findChild<QTreeWidget*>(u"clientList"_s);
        QCOMPARE(list->topLevelItemCount(), 1);
        QCOMPARE(list->topLevelItem(0)->text(0), u"billing"_s);
        const auto stateAfter = [&](std::uint64_t cutFrom, std::int64_t delayMs) {
            b.ensemble.record({},
                              test::clientLinkEvent(b.ensemble.text("billing"), cutFrom, VirtualTime::ofMs(delayMs)));
            b.ensemble.settle();
            b.panel->showSession(session);
            return b.sessions->currentIndex().siblingAtColumn(SessionModel::StateColumn).data().toString();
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
        b.panel->showSession(session);
        const auto actions = b.sessions->actions();
        QVERIFY(actions.at(2)->isEnabled());
        actions.at(2)->trigger();
        QCOMPARE(b.ensemble.commands.last(), u"conn 51 close"_s);
        b.ensemble.run("name conn 51 billing");
        b.ensemble.settle();
        b.panel->showSession(session);
        actions.at(2)->trigger();
        QCOMPARE(b.ensemble.commands.last(), u"reset client billing"_s);
        QVERIFY(!actions.at(3)->isEnabled());
        QVERIFY(actions.at(3)->toolTip().startsWith(u"Only the client"_s));
    }

private:
    test::TemporarySettings m_settings;
};

QTEST_MAIN(TstClientsPanel)

}  // namespace tst_clients_panel

#include "tst_clients_panel.moc"
