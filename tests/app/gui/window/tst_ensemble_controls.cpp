// Tests the header's controls with the simulator. tests/interop/test_clusters.py tests them with real processes.
#include <QMessageBox>
#include <QSignalSpy>
#include <QTest>

#include "app/gui/ui/frame/notice_bar.h"
#include "app/gui/window/ensemble_controls.h"
#include "app/gui/window/main_window.h"
#include "app/gui/window/run_files.h"
#include "app/gui/window/session_switcher.h"
#include "engine/simulation/scenario/ensemble_line.h"
#include "tests/support/temporary_settings.h"

namespace tst_ensemble_controls {

using namespace qs;
using namespace qs::backend;
using namespace qs::window;
using namespace qs::ui;
using namespace Qt::StringLiterals;

namespace {

struct Fixture {
    test::TemporarySettings settings;
    UiSettings ui{u"en"_s, u"light"_s};
    SessionSwitcher sessions{ui, {}, quint16{0}};
    QSignalSpy replaced{&sessions, &SessionSwitcher::sessionReplaced};

    explicit Fixture(const std::string& ensemble) {
        SimulatorBackendOptions options;
        options.config = scenario::parseEnsembleLine("ensemble " + ensemble).value();
        options.clientPort = 0;
        sessions.start(options, LiveSession::StartMode::Immediately);
    }

    MainWindow& window() { return sessions.session().window(); }
    const simulator::SimulatorConfig& config() { return window().runFiles().initialOptions()->simulatorConfig; }
    QAbstractButton* button(const QString& name) { return window().findChild<QAbstractButton*>(name); }
    QAction* protocolItem(const QString& keyword) {
        QMenu* menu = button(u"protocolChooser"_s)->findChild<QMenu*>();
        emit menu->aboutToShow();
        return menu->findChild<QAction*>(u"protocol-"_s + keyword);
    }
};

}  // namespace

class TestEnsembleControls : public QObject {
    Q_OBJECT
private slots:
    void twoClicksGiveFiveNodesOfSameProtocol_data() {
        QTest::addColumn<QString>("ensemble");
        for (const char* each : {"zab", "multipaxos", "raft basic=on", "paxos", "eventual"})
            QTest::newRow(each) << QString::fromLatin1(each);
    }
    void twoClicksGiveFiveNodesOfSameProtocol() {
        QFETCH(QString, ensemble);
        Fixture f(ensemble.toStdString());
        const simulator::SimulatorConfig before = f.config();

        f.button(u"moreNodes"_s)->click();
        f.button(u"moreNodes"_s)->click();
        QTRY_COMPARE(f.replaced.size(), 1);
        QCOMPARE(f.config().membership().voters.size(), 5);
        QVERIFY(f.config().protocol == before.protocol && f.config().variant == before.variant);
    }

    void everyChoiceCanFollowUnusualSettings() {
        for (const char* line :
             {"ensemble zab observers=2 finalizeWait=1s startCounter=5 readonly=on reconfigEnabled=false weights=3:2",
              "ensemble eventual r=3 w=3", "ensemble paxos without=majority", "ensemble paxos replicas=5"}) {
            const simulator::SimulatorConfig previous = scenario::parseEnsembleLine(line).value();
            for (const Protocol protocol : AllProtocols)
                for (const int count : {1, 3, 9}) {
                    const auto config = EnsembleChoice{{protocol}, count}.simulatorConfig(previous);
                    QVERIFY(config.protocol == protocol);
                    QCOMPARE(config.membership().voters.size(), count);
                }
        }
    }

    void changingProtocolKeepsSizeSeedFocusAndPreviousRun() {
        Fixture f("zab replicas=5 seed=7");
        f.window().context().sink.submit(command::Kill{command::selectNode(NodeId{1})});
        QTRY_VERIFY(f.window().runFiles().hasUnsaved());

        f.button(u"protocolChooser"_s)->setFocus();
        f.protocolItem(u"raft"_s)->trigger();
        QTRY_COMPARE(f.replaced.size(), 1);
        QVERIFY(f.config().protocol == Protocol::Raft && f.config().voterCount == 5 && f.config().seed == 7);
        QCOMPARE(f.window().focusWidget(), f.button(u"protocolChooser"_s));
        QCOMPARE(f.window().runFiles().recentFiles().size(), 1);
        QVERIFY(f.window().findChild<NoticeBar*>()->notice().contains(u"Open recent"));
    }

    void clickDuringSwitchIsNotLost() {
        Fixture f("zab");
        connect(&f.window().runFiles(), &RunFiles::openRequested, f.button(u"moreNodes"_s), &QAbstractButton::click);
        f.button(u"moreNodes"_s)->click();
        QTRY_COMPARE(f.config().voterCount, 5);
    }

    void cancelingShowsRunningEnsembleAgain() {
        Fixture f("zab");
        f.window().runFiles().setUnsavedEditsProvider([] { return u"/draft"_s; });
        f.button(u"moreNodes"_s)->click();
        QTRY_VERIFY(f.window().findChild<QMessageBox*>(u"discardText"_s));

        f.window().findChild<QMessageBox*>(u"discardText"_s)->reject();
        QCOMPARE(f.button(u"nodeCount"_s)->text(), u"3 nodes"_s);
    }

    void disablesMissingCombinationsWithReason() {
        Fixture f("paxos acceptors=9");
        QVERIFY(!f.button(u"realProcesses"_s)->isEnabled());
        QCOMPARE(f.button(u"realProcesses"_s)->toolTip(), u"Paxos runs only in the simulator."_s);
        QVERIFY(!f.button(u"moreNodes"_s)->isEnabled() && f.button(u"fewerNodes"_s)->isEnabled());
        QVERIFY(!f.protocolItem(u"apache"_s)->isEnabled());
    }
};

QTEST_MAIN(TestEnsembleControls)

}  // namespace tst_ensemble_controls

#include "tst_ensemble_controls.moc"
