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
#include "tests/support/runs.h"
#include "tests/support/widgets.h"

namespace tst_fault_palette {

using namespace qs;
using namespace qs::backend;
using namespace qs::model;
using namespace qs::views;
using namespace Qt::StringLiterals;

namespace {

struct ShownPalette : test::SimulatedRun {
    /// If true, disabledReason() rejects commands that a local cluster does not support. Declared before `palette`,
    /// whose constructor calls disabledReason().
    bool local = false;
    FaultPalette palette{index, viewState, *this};
    QPushButton& apply = test::child<QPushButton>(palette, "faultApply");
    QLabel& text = test::child<QLabel>(palette, "faultText");

    explicit ShownPalette(const simulator::SimulatorConfig& config = {}) : SimulatedRun(config) {
        test::showWindow(palette);
    }

    QString disabledReason(const command::Command& command) const override {
        return local ? QString::fromStdString(localUnsupportedReason(command, {}).english) : QString();
    }
    void selectTool(FaultCategory tool) {
        test::click(*palette.findChildren<QToolButton*>(u"faultTool"_s).at(static_cast<int>(tool)));
    }
    QComboBox& box(const char* name) { return test::child<QComboBox>(palette, name); }
    /// Types over the text of a field or of an editable combo box.
    void write(const char* name, const QString& input) {
        QWidget& widget = test::child(palette, name);
        auto* line = qobject_cast<QLineEdit*>(&widget);
        if (!line) line = box(name).lineEdit();
        line->selectAll();
        QTest::keyClicks(line, input);
    }
    /// Selects entry `row` of a combo box with the keyboard.
    void pick(const char* name, int row) {
        box(name).setFocus();
        QTest::keyClick(&box(name), Qt::Key_Home);
        for (int i = 0; i < row; ++i)
            QTest::keyClick(&box(name), Qt::Key_Down);
    }
    /// Returns the submitted command if it is the one that the palette shows.
    QString clickApply() {
        test::click(apply);
        flush();

        const QString line = submitted.value(submitted.size() - 1);
        if (line != text.text()) return u"shown: "_s + text.text() + u", submitted: "_s + line;
        return line;
    }

    NetworkShapePlan shape(NetworkShape which) { return planNetworkShape(which, index.shownState(), *this); }
    /// Applies the shape, and returns the pairs of nodes that are still linked in both directions.
    QString linksIn(NetworkShape which) {
        submitAll(shape(which).commands);
        flush();

        QStringList links;
        const std::vector<NodeId> nodes = index.membership().allMembers().nodes();
        for (const NodeId from : nodes)
            for (const NodeId to : nodes)
                if (from < to && !simulator.isLinkCut(from, to) && !simulator.isLinkCut(to, from))
                    links << u"%1-%2"_s.arg(from.value).arg(to.value);
        return links.join(u' ');
    }
};

}  // namespace

class TestFaultPalette : public QObject {
    Q_OBJECT

private slots:
    /// The Apply button is disabled for a fault that a local cluster does not support, and its tooltip explains why.
    void hidesFaultsUnsupportedByBackend() {
        ShownPalette faults;
        faults.local = true;
        faults.selectTool(FaultCategory::Clock);
        QVERIFY(!faults.apply.isEnabled());

        faults.palette.refreshNow();
        QVERIFY(faults.palette.findChildren<QToolButton*>(u"faultTool"_s).last()->isHidden());
        QCOMPARE(faults.box("faultEnd").count(), 1);
        QCOMPARE(faults.box("faultSpread").count(), 1);

        faults.selectTool(FaultCategory::Cut);
        QVERIFY(faults.apply.isEnabled());
        QCOMPARE(faults.clickApply(), u"cut leader<->followers"_s);
    }

    /// A Paxos ensemble has no leader, so its nodes are offered by role and name.
    void offersPaxosNodesByRoleAndName() {
        ShownPalette faults({.protocol = Protocol::Paxos});
        const QComboBox& to = faults.box("faultTo");
        QVERIFY(to.findText(u"leader"_s) < 0);
        QVERIFY(to.findText(u"acceptors"_s) >= 0);
        QVERIFY(to.findText(u"A2"_s) >= 0);
        QCOMPARE(faults.text.text(), u"cut P1<->all"_s);

        faults.apply.setFocus();  // A field that has the focus ignores the selection.
        faults.viewState.selectNode(NodeId{4});
        QCOMPARE(faults.clickApply(), u"cut A2<->all"_s);
        QVERIFY(faults.index.isLinkCut(NodeId{1}, NodeId{4}));
    }

    void cutsLinks() {
        ShownPalette faults;
        QCOMPARE(faults.text.text(), u"cut leader<->followers"_s);

        faults.write("faultFrom", u"1"_s);
        faults.write("faultTo", u"2,3"_s);
        QCOMPARE(faults.clickApply(), u"cut 1<->2,3"_s);

        auto& both = test::child<QCheckBox>(faults.palette, "faultBothWays");
        both.setFocus();
        QTest::keyClick(&both, Qt::Key_Space);
        faults.write("faultTo", u"followers"_s);
        faults.write("faultFrom", u"all"_s);
        QCOMPARE(faults.clickApply(), u"cut all->followers"_s);
    }

    void crashesAndFreezesNodes() {
        ShownPalette faults;
        faults.selectTool(FaultCategory::Crash);
        QVERIFY(!faults.box("faultFrom").isVisible());
        QCOMPARE(faults.clickApply(), u"kill leader"_s);

        faults.pick("faultEnd", 1);
        faults.write("faultNodes", u"any followers"_s);
        QCOMPARE(faults.text.text(), u"poweroff any followers"_s);

        faults.selectTool(FaultCategory::Freeze);
        faults.write("faultNodes", u"2"_s);
        QTest::keyClick(&faults.box("faultNodes"), Qt::Key_Return);
        QCOMPARE(faults.submitted.last(), u"freeze 2"_s);
    }

    void delaysClogsAndSlows() {
        ShownPalette faults;
        faults.selectTool(FaultCategory::Slow);
        faults.write("faultArgument-delay", u"70ms"_s);
        faults.pick("faultSpread", 1);
        QCOMPARE(faults.clickApply(), u"delay leader<->followers 70ms exp"_s);

        faults.pick("faultSlow", 1);
        QVERIFY(!faults.box("faultSpread").isVisible());
        QCOMPARE(faults.clickApply(), u"clog leader<->followers 70ms"_s);

        faults.pick("faultSlow", 2);
        QCOMPARE(faults.clickApply(), u"slow leader 70ms"_s);
    }

    void injectsDiskAndClockFaults() {
        ShownPalette faults;
        faults.selectTool(FaultCategory::Disk);
        faults.write("faultNodes", u"3"_s);
        QCOMPARE(faults.clickApply(), u"disk 3 full"_s);

        faults.pick("faultDisk", 2);
        test::child<QLineEdit>(faults.palette, "faultArgument-disk-slow").setText(u"50ms"_s);
        QCOMPARE(faults.clickApply(), u"disk 3 slow 50ms"_s);

        faults.selectTool(FaultCategory::Clock);
        QCOMPARE(faults.clickApply(), u"skew 3 -3s"_s);

        faults.pick("faultClock", 1);
        QCOMPARE(faults.clickApply(), u"drift 3 1100"_s);
    }

    void invalidInputDisablesApplyWithReason() {
        ShownPalette faults;
        faults.write("faultTo", u"nobody"_s);
        QVERIFY(!faults.apply.isEnabled());
        QVERIFY2(faults.apply.toolTip().contains(u"nobody"_s), qPrintable(faults.apply.toolTip()));
        QTest::keyClick(&faults.box("faultTo"), Qt::Key_Return);
        QVERIFY(faults.submitted.isEmpty());
    }

    void toolsTargetSelectedNode() {
        ShownPalette faults;
        faults.apply.setFocus();
        faults.viewState.selectNode(NodeId{2});
        QCOMPARE(faults.text.text(), u"cut 2<->all"_s);
        faults.selectTool(FaultCategory::Crash);
        QCOMPARE(faults.text.text(), u"kill 2"_s);
    }

    void isolatesLeaderAndPartitions() {
        ShownPalette faults({.voterCount = 5});
        QCOMPARE(faults.leader().value, 5);
        QCOMPARE(faults.linksIn(NetworkShape::IsolatedLeader), u"1-2 1-3 1-4 2-3 2-4 3-4"_s);
        QCOMPARE(faults.linksIn(NetworkShape::Partition).count(u'-'),
                 4);  // one link on one side, and three on the other
    }

    void partitionKeepsObserversWithMajority() {
        ShownPalette faults({.voterCount = 3, .observerCount = 1});
        QCOMPARE(faults.linksIn(NetworkShape::Partition), u"1-2 1-4 2-4"_s);
    }

    void partitionSeparatesPaxosProposers() {
        ShownPalette faults({.protocol = Protocol::Paxos});
        faults.submitAll(faults.shape(NetworkShape::Partition).commands);
        faults.flush();

        const PaxosRules& rules = faults.index.settings().paxosRules;
        const NodeId majorityAcceptor = rules.acceptors.nodes().back();
        QVERIFY(faults.index.isLinkCut(rules.proposers.nodes().front(), majorityAcceptor));
        QVERIFY(!faults.index.isLinkCut(rules.proposers.nodes().back(), majorityAcceptor));
    }

    /// A saved run and a branch consist of the texts of the commands.
    void partitionCanBeSaved() {
        for (const simulator::SimulatorConfig& config : {simulator::SimulatorConfig{.observerCount = 1},
                                                         simulator::SimulatorConfig{.protocol = Protocol::Paxos}}) {
            ShownPalette faults(config);
            const command::Command cut = faults.shape(NetworkShape::Partition).commands.at(0);
            const Result<command::Command> parsed = command::parse(command::format(cut));
            QVERIFY2(parsed && *parsed == cut, command::format(cut).c_str());
        }
    }

    void bridgeRingAndChainReplaceEachOther() {
        ShownPalette faults({.voterCount = 5});
        QCOMPARE(faults.linksIn(NetworkShape::Bridge), u"1-2 1-3 2-3 3-4 3-5 4-5"_s);
        QCOMPARE(faults.linksIn(NetworkShape::Ring), u"1-2 1-5 2-3 3-4 4-5"_s);
        QCOMPARE(faults.linksIn(NetworkShape::Chain), u"1-2 2-3 3-4 4-5"_s);
    }

    void disablesImpossibleShapeWithReason() {
        ShownPalette faults;
        QVERIFY(faults.shape(NetworkShape::Ring).commands.empty());
        QVERIFY(faults.shape(NetworkShape::Ring).disabledReason.contains(u"Requires at least"_s));
        QVERIFY(
            commandText(faults.shape(NetworkShape::Partition).commands.at(0)).contains(u"cut minority<->majority"_s));
        faults.execute("kill leader");
        QVERIFY(faults.shape(NetworkShape::IsolatedLeader).commands.empty());
        QVERIFY(faults.shape(NetworkShape::IsolatedLeader).disabledReason.contains(u"There is no leader"_s));
    }

    void everyInputHasAccessibleName() {
        ShownPalette faults;
        for (const auto* box : faults.palette.findChildren<QComboBox*>())
            QVERIFY2(!box->accessibleName().isEmpty(), qPrintable(box->objectName()));
    }
};

QTEST_MAIN(TestFaultPalette)

}  // namespace tst_fault_palette

#include "tst_fault_palette.moc"
