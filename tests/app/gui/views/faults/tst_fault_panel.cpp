// Tests activeFaults() and its recovery commands, and the fault panel with real clicks. Each row's button clears that
// fault, and two more buttons submit `heal all` and `restart all`.
#include <QLabel>
#include <QPushButton>
#include <QSignalSpy>
#include <QTest>

#include "app/gui/views/faults/active_fault_list.h"
#include "app/gui/views/faults/network_shapes.h"
#include "tests/support/batches.h"
#include "tests/support/fault_events.h"
#include "tests/support/recording_sink.h"
#include "tests/support/simulator_fixture.h"

namespace tst_fault_panel {

using namespace qs;
using namespace qs::model;
using namespace qs::views;
using namespace Qt::StringLiterals;

namespace {

command::NodeSelection node(std::uint8_t n) {
    return {command::NodeSelector::of(NodeId{n})};
}

struct Fixture {
    RecordingSink sink;
    ActiveFaultList panel{sink};
    QLabel* none = panel.findChild<QLabel*>(u"noFaults"_s);
    QPushButton* healAll = panel.findChild<QPushButton*>(u"healAll"_s);
    QPushButton* restartAll = panel.findChild<QPushButton*>(u"restartAll"_s);

    Fixture() { panel.show(); }
    QPushButton* buttonOf(int row) {
        return panel.findChildren<QWidget*>(u"fault"_s).at(row)->findChild<QPushButton*>();
    }
};

}  // namespace

class TstFaultPanel : public QObject {
    Q_OBJECT

private slots:
    /// Each fault comes with a command that clears only that fault.
    void everyNetworkAndClockFaultHasRecoveryCommand() {
        TraceIndex index({Membership::ofSize(3, 0)});
        trace::Batch batch;
        std::uint64_t seq = 0;
        const auto add = [&](NodeId at, const trace::Event& event) {
            batch.records.push_back({++seq, VirtualTime::ofMs(5), 0, at, event});
        };
        const NodeId a{1};
        const NodeId b{2};
        const NodeId c{3};
        for (const NodeId n : {a, b, c})
            add(n, trace::NodeStarted{1});
        add({}, test::holdEvent(a, b, true, MessageKind::Proposal));
        add({}, trace::FaultChanged{FaultKind::Hold, true, b, a});
        add({}, trace::FaultChanged{FaultKind::Hold, false, b, a});
        add({}, trace::FaultChanged{FaultKind::Delay, true, a, b, VirtualTime::ofMs(200).us,
                                    std::int64_t(trace::LatencyDistribution::Exponential)});
        add({}, trace::FaultChanged{FaultKind::Clog, true, b, a, VirtualTime::ofMs(900).us});
        add({}, trace::FaultChanged{FaultKind::Clog, true, a, b, VirtualTime::ofMs(2).us});
        add(c, trace::FaultChanged{FaultKind::Slow, true, c, {}, VirtualTime::ofMs(20).us});
        add(c, trace::FaultChanged{FaultKind::Clock, true, c, {}, VirtualTime::ofMs(-3000).us, 1100});
        add(b, trace::FaultChanged{FaultKind::Timers, true, b});
        add(a, trace::FaultChanged{FaultKind::DiskSlow, true, a, {}, 7});
        batch.endTime = VirtualTime::ofMs(5);
        index.append(batch);
        QStringList recoveryCommands;
        for (const ActiveFault& fault : activeFaults(index)) {
            QVERIFY(!fault.label.contains(u'%') || fault.label.contains(u"110%"));
            recoveryCommands << QString::fromStdString(command::format(fault.recoveryCommand));
        }
        QCOMPARE(recoveryCommands,
                 (QStringList{u"disk 1 ok"_s, u"release timers 2"_s, u"slow 3 ok"_s, u"skew 3 0s"_s, u"drift 3 1000"_s,
                              u"release PROPOSAL 1->2"_s, u"delay 1->2 ok"_s, u"clog 2->1 0s"_s}));
    }

    void replicaNotYetStartedIsNotCrashed() {
        TraceIndex index({Membership::ofSize(3, 0)});
        test::Batches b;
        for (int n = 1; n <= 3; ++n)
            b.add({}, n, trace::NodeStarted{1});
        const std::uint64_t killed = b.add(VirtualTime::ofMs(5), 3, trace::NodeKilled{});
        b.add(VirtualTime::ofMs(9), 3, trace::NodeStarted{2});
        index.append(b.take());
        index.seekToRecord(1);
        QCOMPARE(activeFaults(index).size(), 0);
        index.seekToRecord(killed);
        QCOMPARE(activeFaults(index).size(), 1);
    }

    /// A partition is one fault with one recovery command, regardless of how many links it cuts.
    void partitionIsOneFault() {
        SimulatorFixture b(5);
        b.executeCommand("cut 1,2<->3,4,5");
        const auto faults = activeFaults(b.index);
        QCOMPARE(faults.size(), 1);
        QCOMPARE(faults.first().label, u"Nodes 1 and 2 are partitioned from 3, 4 and 5"_s);
        b.executeCommand("cut 1->2");
        QCOMPARE(activeFaults(b.index).size(), 2);  // one for each command
        b.executeCommand("heal 1->2");
        b.submit(activeFaults(b.index).first().recoveryCommand);
        QVERIFY(activeFaults(b.index).isEmpty());
        QVERIFY(b.rejections.isEmpty());
    }

    /// A shape without sides, such as a bridge, is also one fault with one recovery command.
    void networkShapeIsOneFault() {
        for (const NetworkShape shape : {NetworkShape::Bridge, NetworkShape::Ring, NetworkShape::Chain}) {
            SimulatorFixture b(5);
            for (const command::Command& each : planNetworkShape(shape, b.index.shownState(), b).commands)
                b.submit(each);
            const auto faults = activeFaults(b.index);
            QCOMPARE(faults.size(), 1);
            b.submit(faults.first().recoveryCommand);
            QVERIFY(b.index.cutLinks().empty());
        }
        for (const char* more : {"cut 1<->2", "cut 2->3"}) {
            SimulatorFixture ring(5);
            for (const command::Command& each :
                 planNetworkShape(NetworkShape::Ring, ring.index.shownState(), ring).commands)
                ring.submit(each);
            ring.executeCommand(more);
            const auto faults = activeFaults(ring.index);
            QCOMPARE(faults.size(), 1);
            QCOMPARE(faults.first().label, u"Ring: each node can reach only its two neighbors (1 more link(s) cut)"_s);
            ring.submit(faults.first().recoveryCommand);
            QVERIFY(ring.index.cutLinks().empty());
        }
        SimulatorFixture b(5);
        b.executeCommand("cut 1,4<->3,5");
        b.executeCommand("cut 2->3");
        QCOMPARE(activeFaults(b.index).size(), 2);
        QCOMPARE(activeFaults(b.index).first().label, u"Nodes 1 and 4 are partitioned from 3 and 5"_s);
    }

    void demoHoldsAreNotFaults() {
        SimulatorFixture b;
        b.executeAsScenario("hold PROPOSAL leader->followers");
        QVERIFY(activeFaults(b.index).isEmpty());
        b.executeCommand("hold ACK 1->3");
        QCOMPARE(activeFaults(b.index).size(), 1);
    }

    void combinesRecoveryCommands() {
        SimulatorFixture b(5);
        for (const char* commandText : {"kill 1", "kill 2", "freeze 3", "cut 4->5", "delay 4->3 20ms", "disk 5 full"})
            b.executeCommand(commandText);
        const auto recoveryCommands = recoveryCommandsFor(activeFaults(b.index));
        QStringList texts;
        for (const command::Command& each : recoveryCommands)
            texts << QString::fromStdString(command::format(each));
        QCOMPARE(texts, (QStringList{u"restart all"_s, u"thaw all"_s, u"heal all"_s, u"disk 5 ok"_s}));
        for (const command::Command& each : recoveryCommands)
            b.submit(each);
        QVERIFY(activeFaults(b.index).isEmpty());
    }

    void armedTriggerHasItsOwnRow() {
        Fixture b;
        const QSignalSpy disarmed(&b.panel, &ActiveFaultList::disarmRequested);
        b.panel.setArmedTriggerText(u"The leader will crash on its next ACK."_s);
        auto* row = b.panel.findChild<QWidget*>(u"trap"_s);
        QVERIFY(row->isVisible() && !b.none->isVisible());
        QTest::mouseClick(row->findChild<QPushButton*>(), Qt::LeftButton);
        QCOMPARE(disarmed.size(), 1);
        b.panel.setArmedTriggerText({});
        QVERIFY(!row->isVisible() && b.none->isVisible());
    }

    void manualDeliveryIsOneRow() {
        SimulatorFixture b;
        b.executeCommand("hold timers all");
        b.executeCommand("hold all<->all");
        const auto faults = activeFaults(b.index);
        QCOMPARE(faults.size(), 1);
        b.submit(faults.first().recoveryCommand);
        QVERIFY(b.rejections.isEmpty());
        QVERIFY(activeFaults(b.index).isEmpty());
    }

    void showsHintWhenNoFaultIsActive() {
        Fixture b;
        QVERIFY(b.none->isVisible());
        QVERIFY(!b.healAll->isVisible() && !b.restartAll->isVisible());
    }

    void eachRowSubmitsItsRecoveryCommand() {
        Fixture b;
        b.panel.setFaults({{u"3 is down"_s, u"Restart"_s, command::Restart{node(3)}},
                           {u"2 is frozen"_s, u"Thaw"_s, command::clear(FaultKind::Frozen, node(2))},
                           {u"1 and 2 are cut"_s, u"Heal"_s, command::clear(FaultKind::Cut, node(1), node(2), true)}});
        for (int row = 0; row < 3; ++row)
            QTest::mouseClick(b.buttonOf(row), Qt::LeftButton);
        QCOMPARE(b.sink.lines, (QStringList{u"restart 3"_s, u"thaw 2"_s, u"heal 1<->2"_s}));
        QCOMPARE(b.buttonOf(2)->toolTip(), u"heal 1<->2"_s);
    }

    void submitsHealAllAndRestartAll() {
        Fixture b;
        b.panel.setFaults({{u"3 is down"_s, u"Restart"_s, command::Restart{node(3)}},
                           {u"1 to 2 is cut"_s, u"Heal"_s, command::clear(FaultKind::Cut, node(1), node(2), false)}});
        QVERIFY(!b.none->isVisible());
        QTest::mouseClick(b.healAll, Qt::LeftButton);
        QTest::mouseClick(b.restartAll, Qt::LeftButton);
        QCOMPARE(b.sink.lines, (QStringList{u"heal all"_s, u"restart all"_s}));
    }

    void countdownUpdatesRowWithoutLosingFocus() {
        Fixture b;
        const command::Command end = command::clear(FaultKind::Clog, node(1), node(2));
        b.panel.setFaults({{u"stalled: 900 ms left"_s, u"Clear"_s, end}});
        QPushButton* button = b.buttonOf(0);
        button->setFocus();
        b.panel.setFaults({{u"stalled: 400 ms left"_s, u"Clear"_s, end}});
        QCOMPARE(b.buttonOf(0), button);
        QCOMPARE(b.panel.findChild<QWidget*>(u"fault"_s)->findChild<QLabel*>()->text(), u"stalled: 400 ms left"_s);
    }

    /// The fault palette is directly below the panel.
    void firstFaultDoesNotShiftLayout() {
        Fixture b;
        const int before = b.panel.minimumSizeHint().height();
        b.panel.setFaults({{u"Link between 1 and 2 is cut: messages are queued"_s, u"Heal"_s,
                            command::clear(FaultKind::Cut, node(1), node(2), true)}});
        QVERIFY(!b.healAll->isVisible());
        QCOMPARE(std::max(b.panel.minimumHeight(), b.panel.minimumSizeHint().height()),
                 std::max(b.panel.minimumHeight(), before));
    }

    void hidesHealAllWithoutCuts() {
        Fixture b;
        b.panel.setFaults({{u"3 is down"_s, u"Restart"_s, command::Restart{node(3)}}});
        QVERIFY(!b.healAll->isVisible());
        b.panel.setFaults({});
        QVERIFY(b.none->isVisible());
    }
};

QTEST_MAIN(TstFaultPanel)

}  // namespace tst_fault_panel

#include "tst_fault_panel.moc"
