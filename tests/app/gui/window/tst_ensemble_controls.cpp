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
    QAction& item(const char* button, const char* name) {
        QMenu& menu = *child<QToolButton>(button).menu();
        emit menu.aboutToShow();
        return test::child<QAction>(menu, name);
    }
};

}  // namespace

class TestEnsembleControls : public QObject {
    Q_OBJECT
private slots:
    void changingSizeKeepsProtocol_data() {
        QTest::addColumn<QString>("ensemble");
        for (const char* each : {"zab", "multipaxos", "raft basic=on", "paxos", "eventual"})
            QTest::newRow(each) << QString::fromLatin1(each);
    }
    void changingSizeKeepsProtocol() {
        QFETCH(QString, ensemble);
        ControlledEnsemble app(ensemble.toStdString());
        const simulator::SimulatorConfig before = app.config();

        app.choose("nodeCount", "nodes-5");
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
        app.choose("protocolChooser", "protocol-raft");
        EVENTUALLY_COMPARE(app.replaced.size(), 1);
        QVERIFY(app.config().protocol == Protocol::Raft);
        QCOMPARE(app.config().voterCount, 5);
        QCOMPARE(app.config().seed, 7U);
        QCOMPARE(app.window().focusWidget(), app.find<QAbstractButton>("protocolChooser"));
        QCOMPARE(app.window().runFiles().recentFiles().size(), 1);
        QVERIFY(app.child<NoticeBar>().notice().contains(u"Open recent"));
    }

    void choiceDuringSwitchIsNotLost() {
        ControlledEnsemble app("zab");
        connect(
            &app.window().runFiles(), &RunFiles::openRequested, &app.window(),
            [&app] { app.choose("nodeCount", "nodes-5"); }, Qt::SingleShotConnection);
        app.choose("nodeCount", "nodes-4");
        EVENTUALLY_COMPARE(app.config().voterCount, 5);
    }

    void cancelingShowsRunningEnsembleAgain() {
        ControlledEnsemble app("zab");
        app.window().runFiles().setUnsavedEditsProvider([] { return u"/draft"_s; });
        app.choose("nodeCount", "nodes-4");
        EVENTUALLY_VERIFY(app.find<QMessageBox>("discardText"));

        app.child<QMessageBox>("discardText").reject();
        QCOMPARE(app.child<QAbstractButton>("nodeCount").text(), u"3 nodes"_s);
    }

    void disablesMissingCombinationsWithReason() {
        ControlledEnsemble app("paxos without=majority");
        QVERIFY(!app.child("realProcesses").isEnabled());
        QVERIFY(app.child("realProcesses").toolTip().endsWith(u"runs only in the simulator."));
        QVERIFY(!app.item("nodeCount", "nodes-5").isEnabled());
        QVERIFY(app.item("nodeCount", "nodes-6").isEnabled());
        QVERIFY(!app.item("protocolChooser", "protocol-apache").isEnabled());
    }
};

QTEST_MAIN(TestEnsembleControls)

}  // namespace tst_ensemble_controls

#include "tst_ensemble_controls.moc"
