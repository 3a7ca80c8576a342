// Tests activeFaults() and its recovery commands, and the fault panel with real clicks. Each row's button clears that
// fault, and two more buttons submit `heal all` and `restart all`.
#include <QLabel>
#include <QPushButton>
#include <QSignalSpy>
#include <QTest>

#include "app/gui/views/faults/active_fault_list.h"
#include "app/gui/views/faults/network_shapes.h"
#include "tests/support/fault_events.h"
#include "tests/support/runs.h"
#include "tests/support/widgets.h"

namespace tst_fault_panel {

using namespace qs;
using namespace qs::model;
using namespace qs::views;
using namespace Qt::StringLiterals;
using test::Time;

namespace {

command::NodeSelection node(std::uint8_t n) {
    return {command::NodeSelector::of(NodeId{n})};
}

struct ShownFaultList : test::ViewedRun {
    ActiveFaultList panel{*this};
    QLabel& none = test::child<QLabel>(panel, "noFaults");
    QPushButton& healAll = test::child<QPushButton>(panel, "healAll");
    QPushButton& restartAll = test::child<QPushButton>(panel, "restartAll");

    ShownFaultList() { test::showWindow(panel); }

    QPushButton* buttonOf(int row) {
        return panel.findChildren<QWidget*>(u"fault"_s).at(row)->findChild<QPushButton*>();
    }
};

}  // namespace

class TestFaultPanel : public QObject {
    Q_OBJECT

private slots:
    /// Each fault comes with a command that clears only that fault.
    void everyNetworkAndClockFaultHasRecoveryCommand() {
        const NodeId one{1};
        const NodeId two{2};
        const NodeId three{3};
        test::HandwrittenRun faulty;
        faulty.at(5ms).startNodes();
        faulty.add(0, test::holdEvent(one, two, true, MessageKind::Proposal));
        faulty.add(0, trace::FaultChanged{FaultKind::Hold, true, two, one});
        faulty.add(0, trace::FaultChanged{FaultKind::Hold, false, two, one});
        faulty.add(0, trace::FaultChanged{FaultKind::Delay, true, one, two, Time(200ms).us,
                                          std::int64_t(trace::LatencyDistribution::Exponential)});
        faulty.add(0, trace::FaultChanged{FaultKind::Clog, true, two, one, Time(900ms).us});
        faulty.add(0, trace::FaultChanged{FaultKind::Clog, true, one, two, Time(2ms).us});
        faulty.add(three, trace::FaultChanged{FaultKind::Slow, true, three, {}, Time(20ms).us});
        faulty.add(three, trace::FaultChanged{FaultKind::Clock, true, three, {}, VirtualTime::ofMs(-3000).us, 1100});
        faulty.add(two, trace::FaultChanged{FaultKind::Timers, true, two});
        faulty.add(one, trace::FaultChanged{FaultKind::DiskSlow, true, one, {}, 7});
        faulty.flush();

        QStringList recoveryCommands;
        for (const ActiveFault& fault : activeFaults(faulty.index)) {
            QVERIFY(!fault.label.contains(u'%') || fault.label.contains(u"110%"));
            recoveryCommands << commandText(fault.recoveryCommand);
        }
        QCOMPARE(recoveryCommands,
                 (QStringList{u"disk 1 ok"_s, u"release timers 2"_s, u"slow 3 ok"_s, u"skew 3 0s"_s, u"drift 3 1000"_s,
                              u"release PROPOSAL 1->2"_s, u"delay 1->2 ok"_s, u"clog 2->1 0s"_s}));
    }

    void replicaNotYetStartedIsNotCrashed() {
        test::HandwrittenRun restart;
        restart.startNodes();
        const std::uint64_t killed = restart.at(5ms).add(3, trace::NodeKilled{});
        restart.at(9ms).add(3, trace::NodeStarted{2});
        restart.flush();

        restart.index.seekToRecord(1);
        QCOMPARE(activeFaults(restart.index).size(), 0);
        restart.index.seekToRecord(killed);
        QCOMPARE(activeFaults(restart.index).size(), 1);
    }

    /// A partition is one fault with one recovery command, regardless of how many links it cuts.
    void partitionIsOneFault() {
        test::SimulatedRun ensemble({.voterCount = 5});
        ensemble.execute("cut 1,2<->3,4,5");
        const auto faults = activeFaults(ensemble.index);
        QCOMPARE(faults.size(), 1);
        QCOMPARE(faults.first().label, u"Nodes 1 and 2 are partitioned from 3, 4 and 5"_s);

        ensemble.execute("cut 1->2");
        QCOMPARE(activeFaults(ensemble.index).size(), 2);  // one for each command

        ensemble.execute("heal 1->2");
        ensemble.execute(activeFaults(ensemble.index).first().recoveryCommand);
        QVERIFY(activeFaults(ensemble.index).isEmpty());
    }

    /// A shape without sides, such as a bridge, is also one fault with one recovery command.
    void networkShapeIsOneFault() {
        for (const NetworkShape shape : {NetworkShape::Bridge, NetworkShape::Ring, NetworkShape::Chain}) {
            test::SimulatedRun ensemble({.voterCount = 5});
            for (const command::Command& each : planNetworkShape(shape, ensemble.index.shownState(), ensemble).commands)
                ensemble.execute(each);
            const auto faults = activeFaults(ensemble.index);
            QCOMPARE(faults.size(), 1);
            ensemble.execute(faults.first().recoveryCommand);
            QVERIFY(ensemble.index.cutLinks().empty());
        }

        for (const char* more : {"cut 1<->2", "cut 2->3"}) {
            test::SimulatedRun ring({.voterCount = 5});
            for (const command::Command& each :
                 planNetworkShape(NetworkShape::Ring, ring.index.shownState(), ring).commands)
                ring.execute(each);
            ring.execute(more);
            const auto faults = activeFaults(ring.index);
            QCOMPARE(faults.size(), 1);
            QCOMPARE(faults.first().label, u"Ring: each node can reach only its two neighbors (1 more link(s) cut)"_s);
            ring.execute(faults.first().recoveryCommand);
            QVERIFY(ring.index.cutLinks().empty());
        }

        test::SimulatedRun ensemble({.voterCount = 5});
        ensemble.execute("cut 1,4<->3,5");
        ensemble.execute("cut 2->3");
        QCOMPARE(activeFaults(ensemble.index).size(), 2);
        QCOMPARE(activeFaults(ensemble.index).first().label, u"Nodes 1 and 4 are partitioned from 3 and 5"_s);
    }

    void demoHoldsAreNotFaults() {
        test::SimulatedRun ensemble;
        ensemble.execute("hold PROPOSAL leader->followers", trace::CommandSource::Scenario);
        QVERIFY(activeFaults(ensemble.index).isEmpty());
        ensemble.execute("hold ACK 1->3");
        QCOMPARE(activeFaults(ensemble.index).size(), 1);
    }

    void combinesRecoveryCommands() {
        test::SimulatedRun ensemble({.voterCount = 5});
        ensemble.executeEach({"kill 1", "kill 2", "freeze 3", "cut 4->5", "delay 4->3 20ms", "disk 5 full"});
        const auto recoveryCommands = recoveryCommandsFor(activeFaults(ensemble.index));
        QStringList texts;
        for (const command::Command& each : recoveryCommands)
            texts << commandText(each);
        QCOMPARE(texts, (QStringList{u"restart all"_s, u"thaw all"_s, u"heal all"_s, u"disk 5 ok"_s}));

        for (const command::Command& each : recoveryCommands)
            ensemble.execute(each);
        QVERIFY(activeFaults(ensemble.index).isEmpty());
    }

    void armedTriggerHasItsOwnRow() {
        ShownFaultList list;
        const QSignalSpy disarmed(&list.panel, &ActiveFaultList::disarmRequested);
        list.panel.setArmedTriggerText(u"The leader will crash on its next ACK."_s);
        auto& row = test::child(list.panel, "trap");
        QVERIFY(row.isVisible());
        QVERIFY(!list.none.isVisible());
        test::click(test::child<QPushButton>(row));
        QCOMPARE(disarmed.size(), 1);
        list.panel.setArmedTriggerText({});
        QVERIFY(!row.isVisible());
        QVERIFY(list.none.isVisible());
    }

    void manualDeliveryIsOneRow() {
        test::SimulatedRun ensemble;
        ensemble.execute("hold timers all");
        ensemble.execute("hold all<->all");
        const auto faults = activeFaults(ensemble.index);
        QCOMPARE(faults.size(), 1);
        ensemble.execute(faults.first().recoveryCommand);
        QVERIFY(activeFaults(ensemble.index).isEmpty());
    }

    void showsHintWhenNoFaultIsActive() {
        ShownFaultList list;
        QVERIFY(list.none.isVisible());
        QVERIFY(!list.healAll.isVisible());
        QVERIFY(!list.restartAll.isVisible());
    }

    void eachRowSubmitsItsRecoveryCommand() {
        ShownFaultList list;
        list.panel.setFaults(
            {{u"3 is down"_s, u"Restart"_s, command::Restart{node(3)}},
             {u"2 is frozen"_s, u"Thaw"_s, command::clear(FaultKind::Frozen, node(2))},
             {u"1 and 2 are cut"_s, u"Heal"_s, command::clear(FaultKind::Cut, node(1), node(2), true)}});
        for (int row = 0; row < 3; ++row)
            test::click(*list.buttonOf(row));
        QCOMPARE(list.submitted, (QStringList{u"restart 3"_s, u"thaw 2"_s, u"heal 1<->2"_s}));
        QCOMPARE(list.buttonOf(2)->toolTip(), u"heal 1<->2"_s);
    }

    void submitsHealAllAndRestartAll() {
        ShownFaultList list;
        list.panel.setFaults(
            {{u"3 is down"_s, u"Restart"_s, command::Restart{node(3)}},
             {u"1 to 2 is cut"_s, u"Heal"_s, command::clear(FaultKind::Cut, node(1), node(2), false)}});
        QVERIFY(!list.none.isVisible());
        test::click(list.healAll);
        test::click(list.restartAll);
        QCOMPARE(list.submitted, (QStringList{u"heal all"_s, u"restart all"_s}));
    }

    void countdownUpdatesRowWithoutLosingFocus() {
        ShownFaultList list;
        const command::Command end = command::clear(FaultKind::Clog, node(1), node(2));
        list.panel.setFaults({{u"stalled: 900 ms left"_s, u"Clear"_s, end}});
        QPushButton* button = list.buttonOf(0);
        button->setFocus();
        list.panel.setFaults({{u"stalled: 400 ms left"_s, u"Clear"_s, end}});
        QCOMPARE(list.buttonOf(0), button);
        QCOMPARE(test::child<QLabel>(test::child(list.panel, "fault")).text(), u"stalled: 400 ms left"_s);
    }

    /// The fault palette is directly below the panel.
    void firstFaultDoesNotShiftLayout() {
        ShownFaultList list;
        const int before = list.panel.minimumSizeHint().height();
        list.panel.setFaults({{u"Link between 1 and 2 is cut: messages are queued"_s, u"Heal"_s,
                               command::clear(FaultKind::Cut, node(1), node(2), true)}});
        QVERIFY(!list.healAll.isVisible());
        QCOMPARE(std::max(list.panel.minimumHeight(), list.panel.minimumSizeHint().height()),
                 std::max(list.panel.minimumHeight(), before));
    }

    void hidesHealAllWithoutCuts() {
        ShownFaultList list;
        list.panel.setFaults({{u"3 is down"_s, u"Restart"_s, command::Restart{node(3)}}});
        QVERIFY(!list.healAll.isVisible());
        list.panel.setFaults({});
        QVERIFY(list.none.isVisible());
    }
};

QTEST_MAIN(TestFaultPanel)

}  // namespace tst_fault_panel

#include "tst_fault_panel.moc"
