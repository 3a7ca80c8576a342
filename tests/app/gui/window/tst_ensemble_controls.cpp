// Tests the header's controls with the simulator. tests/interop/test_clusters.py tests them with real processes.
#include <QMessageBox>
#include <QSignalSpy>
#include <QTest>

#include "app/gui/ui/frame/notice_bar.h"
#include "app/gui/window/ensemble_controls.h"
#include "app/gui/window/run_files.h"
#include "engine/simulation/scenario/ensemble_line.h"
#include "tests/support/windows.h"

namespace tst_ensemble_controls {

using namespace qs;
using namespace qs::window;
using namespace qs::ui;
using namespace Qt::StringLiterals;

namespace {

struct ControlledEnsemble : test::LiveWindow {
    QSignalSpy replaced{&sessions, &SessionSwitcher::sessionReplaced};

    explicit ControlledEnsemble(const std::string& ensemble) {
        options.config = scenario::parseEnsembleLine("ensemble " + ensemble).value();
        start();
    }

    const simulator::SimulatorConfig& config() { return window().runFiles().initialOptions()->simulatorConfig; }
    QAction* protocolItem(const QString& keyword) {
        QMenu* menu = child("protocolChooser").findChild<QMenu*>();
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
        ControlledEnsemble app(ensemble.toStdString());
        const simulator::SimulatorConfig before = app.config();

        app.click("moreNodes");
        app.click("moreNodes");
        EVENTUALLY_COMPARE(app.replaced.size(), 1);
        QCOMPARE(app.config().membership().voters.size(), 5);
        QVERIFY(app.config().protocol == before.protocol);
        QVERIFY(app.config().variant == before.variant);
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
        ControlledEnsemble app("zab replicas=5 seed=7");
        app.submit("kill 1");
        EVENTUALLY_VERIFY(app.window().runFiles().hasUnsaved());

        app.child("protocolChooser").setFocus();
        app.protocolItem(u"raft"_s)->trigger();
        EVENTUALLY_COMPARE(app.replaced.size(), 1);
        QVERIFY(app.config().protocol == Protocol::Raft);
        QCOMPARE(app.config().voterCount, 5);
        QCOMPARE(app.config().seed, 7U);
        QCOMPARE(app.window().focusWidget(), app.find<QAbstractButton>("protocolChooser"));
        QCOMPARE(app.window().runFiles().recentFiles().size(), 1);
        QVERIFY(app.child<NoticeBar>().notice().contains(u"Open recent"));
    }

    void clickDuringSwitchIsNotLost() {
        ControlledEnsemble app("zab");
        connect(&app.window().runFiles(), &RunFiles::openRequested, app.find<QAbstractButton>("moreNodes"),
                &QAbstractButton::click);
        app.click("moreNodes");
        EVENTUALLY_COMPARE(app.config().voterCount, 5);
    }

    void cancelingShowsRunningEnsembleAgain() {
        ControlledEnsemble app("zab");
        app.window().runFiles().setUnsavedEditsProvider([] { return u"/draft"_s; });
        app.click("moreNodes");
        EVENTUALLY_VERIFY(app.find<QMessageBox>("discardText"));

        app.child<QMessageBox>("discardText").reject();
        QCOMPARE(app.child<QAbstractButton>("nodeCount").text(), u"3 nodes"_s);
    }

    void disablesMissingCombinationsWithReason() {
        ControlledEnsemble app("paxos acceptors=9");
        QVERIFY(!app.child("realProcesses").isEnabled());
        QCOMPARE(app.child("realProcesses").toolTip(), u"Paxos runs only in the simulator."_s);
        QVERIFY(!app.child("moreNodes").isEnabled());
        QVERIFY(app.child("fewerNodes").isEnabled());
        QVERIFY(!app.protocolItem(u"apache"_s)->isEnabled());
    }
};

QTEST_MAIN(TestEnsembleControls)

}  // namespace tst_ensemble_controls

#include "tst_ensemble_controls.moc"
