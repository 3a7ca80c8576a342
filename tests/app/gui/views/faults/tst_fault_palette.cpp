// Tests the fault palette on a real simulator with real clicks and keys. Each tool submits the command that it
// displays, and each network shape cuts the expected links.
#include <QCheckBox>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSpinBox>
#include <QTest>
#include <QToolButton>

#include "app/backend/local/unsupported_commands.h"
#include "app/gui/views/faults/fault_palette.h"
#include "app/gui/views/faults/network_shapes.h"
#include "tests/support/simulator_fixture.h"

namespace tst_fault_palette {

using namespace qs;
using namespace qs::backend;
using namespace qs::model;
using namespace qs::views;
using namespace Qt::StringLiterals;

namespace {

struct Fixture : SimulatorFixture {
    /// If true, disabledReason() rejects commands that a local cluster does not support. Declared before `palette`,
    /// whose constructor calls disabledReason().
    bool local = false;
    FaultPalette palette{index, view, *this};
    QPushButton* apply = palette.findChild<QPushButton*>(u"faultApply"_s);
    QLabel* text = palette.findChild<QLabel*>(u"faultText"_s);

    explicit Fixture(int voters = 3, int observers = 0) : SimulatorFixture(voters, observers) { palette.show(); }
    QString disabledReason(const command::Command& command) const override {
        return local ? QString::fromStdString(localUnsupportedReason(command, {}).english) : QString();
    }
    void selectTool(FaultCategory tool) {
        QTest::mouseClick(palette.findChildren<QToolButton*>(u"faultTool"_s).at(static_cast<int>(tool)),
                          Qt::LeftButton);
    }
    QComboBox* box(const QString& name) { return palette.findChild<QComboBox*>(name); }
    void write(const QString& name, const QString& input) {
        QLineEdit* line = box(name) ? box(name)->lineEdit() : palette.findChild<QLineEdit*>(name);
        line->selectAll();
        QTest::keyClicks(line, input);
    }
    /// Selects entry `row` of a combo box with the keyboard.
    void pick(const QString& name, int row) {
        box(name)->setFocus();
        QTest::keyClick(box(name), Qt::Key_Home);
        for (int i = 0; i < row; ++i)
            QTest::keyClick(box(name), Qt::Key_Down);
    }
    QString clickApply() {
        QTest::mouseClick(apply, Qt::LeftButton);
        const QString line = lines.isEmpty() ? QString() : lines.last();
        if (line != text->text()) return u"shown: "_s + text->text() + u", submitted: "_s + line;
        return line;
    }
    NetworkShapePlan shape(NetworkShape which) { return planNetworkShape(which, index.shownState(), *this); }
    bool linked(int a, int b) const {
        const NodeId x{static_cast<std::uint8_t>(a)};
        const NodeId y{static_cast<std::uint8_t>(b)};
        return !simulator.isLinkCut(x, y) && !simulator.isLinkCut(y, x);
    }
};

}  // namespace

class TstFaultPalette : public QObject {
    Q_OBJECT

private slots:
    /// The Apply button is disabled for a fault that a local cluster does not support, and its tooltip explains why.
    void hidesFaultsUnsupportedByBackend() {
        Fixture b;
        b.local = true;
        b.selectTool(FaultCategory::Clock);
        QVERIFY(!b.apply->isEnabled());
        b.palette.refreshNow();
        QVERIFY(b.palette.findChildren<QToolButton*>(u"faultTool"_s).last()->isHidden());
        QCOMPARE(b.box(u"faultEnd"_s)->count(), 1);
        QCOMPARE(b.box(u"faultSpread"_s)->count(), 1);
        b.selectTool(FaultCategory::Cut);
        QVERIFY(b.apply->isEnabled());
        QCOMPARE(b.clickApply(), u"cut leader<->followers"_s);
    }

    /// A Paxos ensemble has no leader, so its nodes are offered by role and name.
    void offersPaxosNodesByRoleAndName() {
        simulator::SimulatorConfig config;
        config.protocol = Protocol::Paxos;
        config.paxosSettings.rules = PaxosRules::withSeparateRoles(2, 3, 1);
        SimulatorFixture bench(config);
        FaultPalette palette(bench.index, bench.view, bench);
        const auto* to = palette.findChild<QComboBox*>(u"faultTo"_s);
        QVERIFY(to->findText(u"leader"_s) < 0 && to->findText(u"acceptors"_s) >= 0 && to->findText(u"A2"_s) >= 0);
        const auto* text = palette.findChild<QLabel*>(u"faultText"_s);
        QCOMPARE(text->text(), u"cut P1<->all"_s);
        bench.view.selectNode(NodeId{4});
        QCOMPARE(text->text(), u"cut A2<->all"_s);
        palette.findChild<QPushButton*>(u"faultApply"_s)->click();
        QCOMPARE(bench.rejections, QStringList());
        QVERIFY(bench.index.isLinkCut(NodeId{1}, NodeId{4}));
    }

    void cutsLinks() {
        Fixture b;
        QCOMPARE(b.text->text(), u"cut leader<->followers"_s);
        b.write(u"faultFrom"_s, u"1"_s);
        b.write(u"faultTo"_s, u"2,3"_s);
        QCOMPARE(b.clickApply(), u"cut 1<->2,3"_s);
        auto* both = b.palette.findChild<QCheckBox*>(u"faultBothWays"_s);
        both->setFocus();
        QTest::keyClick(both, Qt::Key_Space);
        b.write(u"faultTo"_s, u"followers"_s);
        b.write(u"faultFrom"_s, u"all"_s);
        QCOMPARE(b.clickApply(), u"cut all->followers"_s);
    }

    void crashesAndFreezesNodes() {
        Fixture b;
        b.selectTool(FaultCategory::Crash);
        QVERIFY(!b.box(u"faultFrom"_s)->isVisible());
        QCOMPARE(b.clickApply(), u"kill leader"_s);
        b.pick(u"faultEnd"_s, 1);
        b.write(u"faultNodes"_s, u"any followers"_s);
        QCOMPARE(b.text->text(), u"poweroff any followers"_s);
        b.selectTool(FaultCategory::Freeze);
        b.write(u"faultNodes"_s, u"2"_s);
        QTest::keyClick(b.box(u"faultNodes"_s)->lineEdit(), Qt::Key_Return);
        QCOMPARE(b.lines.last(), u"freeze 2"_s);
    }

    void delaysClogsAndSlows() {
        Fixture b;
        b.selectTool(FaultCategory::Slow);
        b.write(u"faultArgument-delay"_s, u"70ms"_s);
        b.pick(u"faultSpread"_s, 1);
        QCOMPARE(b.clickApply(), u"delay leader<->followers 70ms exp"_s);
        b.pick(u"faultSlow"_s, 1);
        QVERIFY(!b.box(u"faultSpread"_s)->isVisible());
        QCOMPARE(b.clickApply(), u"clog leader<->followers 70ms"_s);
        b.pick(u"faultSlow"_s, 2);
        QCOMPARE(b.clickApply(), u"slow leader 70ms"_s);
    }

    void injectsDiskAndClockFaults() {
        Fixture b;
        b.selectTool(FaultCategory::Disk);
        b.write(u"faultNodes"_s, u"3"_s);
        QCOMPARE(b.clickApply(), u"disk 3 full"_s);
        b.pick(u"faultDisk"_s, 2);
        b.palette.findChild<QLineEdit*>(u"faultArgument-disk-slow"_s)->setText(u"50ms"_s);
        QCOMPARE(b.clickApply(), u"disk 3 slow 50ms"_s);
        b.selectTool(FaultCategory::Clock);
        QCOMPARE(b.clickApply(), u"skew 3 -3s"_s);
        b.pick(u"faultClock"_s, 1);
        QCOMPARE(b.clickApply(), u"drift 3 1100"_s);
        QVERIFY(b.rejections.isEmpty());
    }

    void invalidInputDisablesApplyWithReason() {
        Fixture b;
        b.write(u"faultTo"_s, u"nobody"_s);
        QVERIFY(!b.apply->isEnabled());
        QVERIFY2(b.apply->toolTip().contains(u"nobody"_s), qPrintable(b.apply->toolTip()));
        QTest::keyClick(b.box(u"faultTo"_s)->lineEdit(), Qt::Key_Return);
        QVERIFY(b.lines.isEmpty());
    }

    void toolsTargetSelectedNode() {
        Fixture b;
        b.view.selectNode(NodeId{2});
        QCOMPARE(b.text->text(), u"cut 2<->all"_s);
        b.selectTool(FaultCategory::Crash);
        QCOMPARE(b.text->text(), u"kill 2"_s);
    }

    void isolatesLeaderAndPartitions() {
        Fixture b(5);
        const int leader = b.simulator.leader().value;
        b.submitAll(b.shape(NetworkShape::IsolatedLeader).commands);
        for (int i = 1; i <= 5; ++i)
            for (int j = i + 1; j <= 5; ++j)
                QCOMPARE(b.linked(i, j), i != leader && j != leader);
        b.submitAll(b.shape(NetworkShape::Partition).commands);
        int cut = 0;
        for (int i = 1; i <= 5; ++i)
            for (int j = i + 1; j <= 5; ++j)
                cut += b.linked(i, j) ? 0 : 1;
        QCOMPARE(cut, 6);  // links between two nodes on one side and three on the other
        QVERIFY(b.rejections.isEmpty());
    }

    void bridgeRingAndChainReplaceEachOther() {
        Fixture b(5);
        b.submitAll(b.shape(NetworkShape::Bridge).commands);
        for (int i = 1; i <= 5; ++i)
            for (int j = i + 1; j <= 5; ++j)
                QCOMPARE(b.linked(i, j), !(i < 3 && j > 3));
        b.submitAll(b.shape(NetworkShape::Ring).commands);
        for (int i = 1; i <= 5; ++i)
            for (int j = i + 1; j <= 5; ++j)
                QCOMPARE(b.linked(i, j), j == i + 1 || (i == 1 && j == 5));
        b.submitAll(b.shape(NetworkShape::Chain).commands);
        for (int i = 1; i <= 5; ++i)
            for (int j = i + 1; j <= 5; ++j)
                QCOMPARE(b.linked(i, j), j == i + 1);
        QVERIFY(b.rejections.isEmpty());
    }

    void disablesImpossibleShapeWithReason() {
        Fixture b(3);
        QVERIFY(b.shape(NetworkShape::Ring).commands.empty());
        QVERIFY(b.shape(NetworkShape::Ring).disabledReason.contains(u"Requires at least"_s));
        QVERIFY(commandText(b.shape(NetworkShape::Partition).commands.at(0)).contains(u"cut minority<->majority"_s));
        b.executeCommand("kill leader");
        QVERIFY(b.shape(NetworkShape::IsolatedLeader).commands.empty());
        QVERIFY(b.shape(NetworkShape::IsolatedLeader).disabledReason.contains(u"There is no leader"_s));
    }

    void everyInputHasAccessibleName() {
        Fixture b;
        for (const auto* box : b.palette.findChildren<QComboBox*>())
            QVERIFY2(!box->accessibleName().isEmpty(), qPrintable(box->objectName()));
    }
};

QTEST_MAIN(TstFaultPalette)

}  // namespace tst_fault_palette

#include "tst_fault_palette.moc"
