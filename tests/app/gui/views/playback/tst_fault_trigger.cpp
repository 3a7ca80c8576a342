// Tests FaultTrigger on a simulator that the test drives. The armed commands run immediately after the awaited event,
// and then the run resumes.
#include <QSignalSpy>
#include <QTest>
#include <QWidget>

#include "app/gui/views/playback/fault_trigger.h"
#include "tests/support/simulator_fixture.h"

namespace tst_fault_trigger {

using namespace qs;
using namespace qs::model;
using namespace qs::views;
using namespace Qt::StringLiterals;

namespace {

/// Runs a simulator and pauses it at the playback controller's goal, as a backend does.
struct Fixture {
    SimulatorFixture bench;
    LiveStatus live;
    QWidget window;
    PlaybackController playback{bench.index, bench.view, live, window};
    FaultTrigger trigger{playback, bench, bench.index, live};
    QSignalSpy notices{&live, &LiveStatus::noticePosted};
    std::optional<StopCondition> goal;
    std::uint64_t metAt = 0;

    explicit Fixture(int voters = 3) : bench(voters) {
        QObject::connect(&playback, &PlaybackController::runUntilRequested,
                         [this](const StopCondition& g) { goal = g; });
        QObject::connect(&playback, &PlaybackController::speedRequested, [this] { goal.reset(); });
    }

    NodeId leader() const { return bench.index.liveState().leader(); }
    void runFor(int millis) {
        const VirtualTime end = bench.simulator.now() + VirtualTime::ofMs(millis);
        while (!playback.speedSetting().paused && bench.simulator.now() < end && bench.simulator.step())
            observe();
    }
    void observe() {
        const trace::Batch batch = bench.simulator.takeBatch();
        bench.index.append(batch);
        for (const trace::Record& record : batch.records) {
            if (!goal || !goal->isMetBy(record)) continue;
            goal.reset();
            metAt = record.seq;
            playback.handleGoalReached();
            return;
        }
    }
    const trace::Record* commandAfter(std::uint64_t seq) const {
        const RecordStore& records = bench.index.records();
        for (; seq <= records.lastSeq(); ++seq)
            if (trace::as<trace::CommandIssued>(records.at(seq))) return &records.at(seq);
        return nullptr;
    }
};

}  // namespace

class TstFaultTrigger : public QObject {
    Q_OBJECT

private slots:
    void crashesLeaderAtNextAck() {
        Fixture s;
        const NodeId leader = s.leader();
        s.bench.executeCommand("client ada at all");
        s.bench.pass(500);
        s.trigger.killLeaderAtNextAck();
        QVERIFY(s.trigger.isArmed());
        QVERIFY(s.notices.last().first().toString().contains(QString::number(leader.value)));
        s.bench.executeCommand("client ada: create /x \"1\"");
        s.runFor(200);
        QVERIFY(s.metAt > 0);
        const RecordStore& records = s.bench.index.records();
        QVERIFY(trace::as<trace::ProposalAcked>(records.at(s.metAt)));
        const trace::Record* kill = s.commandAfter(s.metAt);
        QVERIFY(kill);
        QVERIFY(kill->at == records.at(s.metAt).at);
        QVERIFY(!s.bench.simulator.isAlive(leader));
        QVERIFY(!s.trigger.isArmed());
        QVERIFY(s.live.armedTriggerText().isEmpty());
        QVERIFY2(!s.playback.speedSetting().paused, "the run must resume automatically");
    }

    void isolatesLeaderWithAnEntryThatNoFollowerHas() {
        Fixture s;
        s.trigger.isolateLeaderDuringWrite("/x", [&s](NodeId) {
            s.bench.executeCommand("client ada at leader");
            s.bench.executeCommand("client ada: create /x");
        });
        s.runFor(200);
        const auto lastZxid = [&s](std::uint8_t node) { return s.bench.index.node(NodeId{node}).lastLoggedZxid; };
        QVERIFY(lastZxid(3) > lastZxid(1) && lastZxid(3) > lastZxid(2));
        QVERIFY(s.bench.index.liveState().faults().of(FaultKind::Hold).empty());
        s.runFor(20'000);
        QCOMPARE(int(s.leader().value), 2);
    }

    void replacedOrRefusedTriggerReleasesItsHold() {
        for (const bool isRefused : {false, true}) {
            Fixture s;
            s.trigger.isolateLeaderDuringWrite("/x", [](NodeId) {});
            QVERIFY(!s.bench.index.liveState().faults().of(FaultKind::Hold).empty());
            if (isRefused) s.live.reportCommandResult(u"client ada: create /x"_s, false, {});
            if (!isRefused) s.trigger.killLeaderAtNextAck();
            QVERIFY(s.bench.index.liveState().faults().of(FaultKind::Hold).empty());
        }
    }

    void withheldVoteLetsAnotherCandidateWin() {
        Fixture s;
        QCOMPARE(int(s.leader().value), 3);
        s.trigger.holdBestCandidateVotes();
        QCOMPARE(s.bench.lines, (QStringList{u"hold NOTIFICATION 3->all"_s, u"reset 3<->all"_s}));
        s.runFor(5000);
        QCOMPARE(s.bench.lines.last(), u"release NOTIFICATION 3->all"_s);
        QVERIFY(s.bench.rejections.isEmpty());
        QCOMPARE(int(s.leader().value), 2);
        QVERIFY(s.bench.index.liveState().node(NodeId{3}).role == trace::Role::Following);
        QVERIFY(s.bench.index.liveState().faults().of(FaultKind::Hold).empty());
    }

    /// Presenter mode offers the key for every protocol.
    void withholdingVotesNeedsAProtocolWithALeader() {
        simulator::SimulatorConfig config;
        config.protocol = Protocol::Eventual;
        SimulatorFixture bench(config);
        bench.pass(500);
        LiveStatus live;
        QWidget window;
        PlaybackController playback{bench.index, bench.view, live, window};
        QSignalSpy notices(&live, &LiveStatus::noticePosted);
        FaultTrigger(playback, bench, bench.index, live).holdBestCandidateVotes();
        QCOMPARE(notices.size(), 1);
        QVERIFY(bench.lines.isEmpty());
    }

    void bestCandidateHasMostRecentLog() {
        Fixture s;
        s.bench.executeCommand("kill 3");
        s.bench.pass(5000);
        QCOMPARE(int(s.leader().value), 2);
        s.bench.executeCommand("client ada at 2");
        s.bench.pass(500);
        s.bench.executeCommand("client ada: create /x \"1\"");
        s.bench.pass(500);
        s.bench.executeCommand("kill 1,2");
        s.bench.executeCommand("restart all");
        s.trigger.holdBestCandidateVotes();
        QCOMPARE(s.bench.lines.first(), u"hold NOTIFICATION 2->all"_s);
    }

    /// An armed trigger is visible and can be disarmed. The run then continues at its normal speed.
    void armedTriggerCanBeDisarmed() {
        Fixture s;
        s.trigger.killLeaderAtNextAck();
        QVERIFY(!s.live.armedTriggerText().isEmpty());
        emit s.live.disarmTriggerRequested();
        QVERIFY(s.live.armedTriggerText().isEmpty() && !s.trigger.isArmed());
        QVERIFY(!s.goal);
        s.bench.executeCommand("client ada at all");
        s.bench.executeCommand("client ada: create /x \"1\"");
        s.runFor(2000);
        QVERIFY(s.leader());
        s.trigger.holdBestCandidateVotes();
        emit s.live.disarmTriggerRequested();
        QVERIFY(s.bench.index.liveState().faults().of(FaultKind::Hold).empty());
    }

    void triggerSurvivesPause() {
        Fixture s;
        s.trigger.holdBestCandidateVotes();
        s.playback.setPaused(true);
        QVERIFY(!s.goal);
        QVERIFY(s.trigger.isArmed());
        s.playback.setPaused(false);
        QTRY_VERIFY(s.goal);
        s.runFor(5000);
        QCOMPARE(int(s.leader().value), 2);
        QVERIFY(!s.trigger.isArmed());
    }

    void triggerArmedWhilePausedWaitsForResume() {
        Fixture s;
        s.playback.setPaused(true);
        s.trigger.holdBestCandidateVotes();
        QVERIFY2(s.playback.speedSetting().paused && !s.goal, "the run must stay paused");
        s.playback.setPaused(false);
        QTRY_VERIFY(s.goal);
    }

    void triggerFiresWhileStepping() {
        Fixture s;
        s.playback.setPaused(true);
        s.trigger.holdBestCandidateVotes();
        for (int i = 0; i < 100'000 && s.trigger.isArmed(); ++i) {
            s.bench.simulator.step();
            s.bench.observe();
        }
        QVERIFY(!s.trigger.isArmed());
        QVERIFY2(s.playback.speedSetting().paused, "stepping must leave the run paused");
    }

    void unrelatedGoalEndsInPause() {
        Fixture s;
        s.trigger.killLeaderAtNextAck();
        StopCondition other;
        other.kind = StopCondition::Kind::RoleChange;
        s.playback.runUntil(other);
        s.bench.executeCommand("kill leader");
        s.runFor(5000);
        QVERIFY(s.metAt > 0);
        QVERIFY(s.playback.speedSetting().paused);
    }

    void doesNotArmWithoutLeaderOrVoters() {
        Fixture s;
        s.bench.executeCommand("kill all");
        s.trigger.killLeaderAtNextAck();
        s.trigger.holdBestCandidateVotes();
        QVERIFY(!s.trigger.isArmed());
        QCOMPARE(s.notices.size(), 2);
        QVERIFY(s.bench.lines.isEmpty());
        QVERIFY(!s.goal);
    }
};

QTEST_MAIN(TstFaultTrigger)

}  // namespace tst_fault_trigger

#include "tst_fault_trigger.moc"
