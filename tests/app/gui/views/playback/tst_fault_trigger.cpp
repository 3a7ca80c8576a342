// Tests FaultTrigger on a simulator that the test drives. The armed commands run immediately after the awaited event,
// and then the run resumes.
#include <QSignalSpy>
#include <QTest>

#include "app/gui/views/playback/fault_trigger.h"
#include "tests/support/run_with_playback.h"
#include "tests/support/waiting.h"

namespace tst_fault_trigger {

using namespace qs;
using namespace qs::model;
using namespace qs::views;
using namespace Qt::StringLiterals;
using test::Time;

namespace {

/// Runs a simulator and pauses it at the playback controller's goal, as a backend does.
struct RunWithTrigger : test::RunWithPlayback {
    FaultTrigger trigger{playback, *this, index, live};
    QSignalSpy notices{&live, &LiveStatus::noticePosted};
    std::optional<StopCondition> goal;
    std::uint64_t metAt = 0;  ///< The record that met the last goal.

    explicit RunWithTrigger(const simulator::SimulatorConfig& config = {}) : RunWithPlayback(config) {
        QObject::connect(&playback, &PlaybackController::runUntilRequested,
                         [this](const StopCondition& requested) { goal = requested; });
        QObject::connect(&playback, &PlaybackController::speedRequested, [this] { goal.reset(); });
    }

    void flush() override {
        const trace::Batch batch = simulator.takeBatch();
        run.append(batch);

        for (const trace::Record& record : batch.records) {
            if (!goal || !goal->isMetBy(record)) continue;
            goal.reset();
            metAt = record.seq;
            playback.handleGoalReached();
            return;
        }
    }
    /// Lets `span` pass, unless playback pauses earlier.
    void playFor(Time span) {
        (void)passUntil([this] { return playback.speedSetting().paused; }, span);
    }

    bool hasHolds() {
        flush();
        return !index.liveState().faults().of(FaultKind::Hold).empty();
    }
    const trace::Record* commandAfter(std::uint64_t seq) const {
        const RecordStore& records = index.records();
        for (; seq <= records.lastSeq(); ++seq)
            if (trace::as<trace::CommandIssued>(records.at(seq))) return &records.at(seq);
        return nullptr;
    }
};

}  // namespace

class TestFaultTrigger : public QObject {
    Q_OBJECT

private slots:
    void crashesLeaderAtNextAck() {
        RunWithTrigger ensemble;
        const NodeId leader = ensemble.leader();
        ensemble.execute("client ada at all");
        ensemble.pass(500ms);
        ensemble.trigger.killLeaderAtNextAck();
        QVERIFY(ensemble.trigger.isArmed());
        QVERIFY(ensemble.notices.last().first().toString().contains(QString::number(leader.value)));

        ensemble.execute("client ada: create /x \"1\"");
        ensemble.playFor(200ms);
        QVERIFY(ensemble.metAt > 0);
        const RecordStore& records = ensemble.index.records();
        QVERIFY(trace::as<trace::ProposalAcked>(records.at(ensemble.metAt)));

        const trace::Record* kill = ensemble.commandAfter(ensemble.metAt);
        QVERIFY(kill);
        QVERIFY(kill->at == records.at(ensemble.metAt).at);
        QVERIFY(!ensemble.simulator.isAlive(leader));
        QVERIFY(!ensemble.trigger.isArmed());
        QVERIFY(ensemble.live.armedTriggerText().isEmpty());
        QVERIFY2(!ensemble.playback.speedSetting().paused, "the run must resume automatically");
    }

    void doesNotIsolateLeaderThatTheUserHasIsolated() {
        RunWithTrigger ensemble;
        ensemble.execute("client ada at leader");
        ensemble.playFor(200ms);
        ensemble.trigger.isolateLeaderDuringWrite("/x", [&ensemble](NodeId) {
            ensemble.execute("cut leader<->all");
            ensemble.execute("client ada: create /x");
        });
        ensemble.playFor(200ms);

        QVERIFY(ensemble.live.armedTriggerText().isEmpty() && !ensemble.hasHolds());
        QVERIFY(ensemble.submitted.filter(QStringLiteral("cut")).isEmpty());
    }

    void isolatesLeaderWithAnEntryThatNoFollowerHas() {
        RunWithTrigger ensemble;
        ensemble.trigger.isolateLeaderDuringWrite("/x", [&ensemble](NodeId) {
            ensemble.execute("client ada at leader");
            ensemble.execute("client ada: create /x");
        });
        ensemble.playFor(200ms);
        const auto lastZxid = [&ensemble](std::uint8_t node) {
            return ensemble.index.node(NodeId{node}).lastLoggedZxid;
        };

        QVERIFY(lastZxid(3) > lastZxid(1));
        QVERIFY(lastZxid(3) > lastZxid(2));
        QVERIFY(!ensemble.hasHolds());

        ensemble.playFor(20s);
        QCOMPARE(ensemble.index.leader().value, 2);
    }

    void replacedOrRefusedTriggerReleasesItsHold() {
        for (const bool isRefused : {false, true}) {
            RunWithTrigger ensemble;
            ensemble.trigger.isolateLeaderDuringWrite("/x", [](NodeId) {});
            QVERIFY(ensemble.hasHolds());
            if (isRefused) ensemble.live.reportCommandResult(*command::parse("client ada: create /x"), false, {});
            if (!isRefused) ensemble.trigger.killLeaderAtNextAck();
            QVERIFY(!ensemble.hasHolds());
        }
    }

    void withheldVoteLetsAnotherCandidateWin() {
        RunWithTrigger ensemble;
        QCOMPARE(ensemble.index.leader().value, 3);
        ensemble.trigger.holdBestCandidateVotes();
        QCOMPARE(ensemble.submitted, (QStringList{u"hold NOTIFICATION 3->all"_s, u"reset 3<->all"_s}));
        ensemble.playFor(5s);
        QCOMPARE(ensemble.submitted.last(), u"release NOTIFICATION 3->all"_s);
        QCOMPARE(ensemble.index.leader().value, 2);
        QVERIFY(ensemble.index.liveState().node(NodeId{3}).role == trace::Role::Following);
        QVERIFY(!ensemble.hasHolds());
    }

    /// Presenter mode offers the key for every protocol.
    void withholdingVotesNeedsAProtocolWithALeader() {
        RunWithTrigger ensemble({.protocol = Protocol::Eventual});
        ensemble.pass(500ms);
        ensemble.trigger.holdBestCandidateVotes();
        QCOMPARE(ensemble.notices.size(), 1);
        QVERIFY(ensemble.submitted.isEmpty());
    }

    void bestCandidateHasMostRecentLog() {
        RunWithTrigger ensemble;
        ensemble.execute("kill 3");
        ensemble.pass(5s);
        QCOMPARE(ensemble.index.leader().value, 2);

        ensemble.execute("client ada at 2");
        ensemble.pass(500ms);
        ensemble.execute("client ada: create /x \"1\"");
        ensemble.pass(500ms);
        ensemble.execute("kill 1,2");
        ensemble.execute("restart all");
        ensemble.trigger.holdBestCandidateVotes();
        QCOMPARE(ensemble.submitted.first(), u"hold NOTIFICATION 2->all"_s);
    }

    /// An armed trigger is visible and can be disarmed. The run then continues at its normal speed.
    void armedTriggerCanBeDisarmed() {
        RunWithTrigger ensemble;
        ensemble.trigger.killLeaderAtNextAck();
        QVERIFY(!ensemble.live.armedTriggerText().isEmpty());

        emit ensemble.live.disarmTriggerRequested();
        QVERIFY(ensemble.live.armedTriggerText().isEmpty());
        QVERIFY(!ensemble.trigger.isArmed());
        QVERIFY(!ensemble.goal);

        ensemble.execute("client ada at all");
        ensemble.execute("client ada: create /x \"1\"");
        ensemble.playFor(2s);
        QVERIFY(ensemble.leader());

        ensemble.trigger.holdBestCandidateVotes();
        emit ensemble.live.disarmTriggerRequested();
        QVERIFY(!ensemble.hasHolds());
    }

    void triggerSurvivesPause() {
        RunWithTrigger ensemble;
        ensemble.trigger.holdBestCandidateVotes();
        ensemble.playback.setPaused(true);
        QVERIFY(!ensemble.goal);
        QVERIFY(ensemble.trigger.isArmed());

        ensemble.playback.setPaused(false);
        EVENTUALLY_VERIFY(ensemble.goal);

        ensemble.playFor(5s);
        QCOMPARE(ensemble.index.leader().value, 2);
        QVERIFY(!ensemble.trigger.isArmed());
    }

    void triggerArmedWhilePausedWaitsForResume() {
        RunWithTrigger ensemble;
        ensemble.playback.setPaused(true);
        ensemble.trigger.holdBestCandidateVotes();
        QVERIFY2(ensemble.playback.speedSetting().paused, "the run must stay paused");
        QVERIFY(!ensemble.goal);
        ensemble.playback.setPaused(false);
        EVENTUALLY_VERIFY(ensemble.goal);
    }

    void triggerFiresWhileStepping() {
        RunWithTrigger ensemble;
        ensemble.playback.setPaused(true);
        ensemble.trigger.holdBestCandidateVotes();
        QVERIFY(ensemble.passUntil([&] { return !ensemble.trigger.isArmed(); }));
        QVERIFY2(ensemble.playback.speedSetting().paused, "stepping must leave the run paused");
    }

    void unrelatedGoalEndsInPause() {
        RunWithTrigger ensemble;
        ensemble.trigger.killLeaderAtNextAck();
        ensemble.playback.runUntil({UntilRoleChange{}});
        ensemble.execute("kill leader");
        ensemble.playFor(5s);
        QVERIFY(ensemble.metAt > 0);
        QVERIFY(ensemble.playback.speedSetting().paused);
    }

    void doesNotArmWithoutLeaderOrVoters() {
        RunWithTrigger ensemble;
        ensemble.execute("kill all");
        ensemble.trigger.killLeaderAtNextAck();
        ensemble.trigger.holdBestCandidateVotes();
        QVERIFY(!ensemble.trigger.isArmed());
        QCOMPARE(ensemble.notices.size(), 2);
        QVERIFY(ensemble.submitted.isEmpty());
        QVERIFY(!ensemble.goal);
    }
};

QTEST_MAIN(TestFaultTrigger)

}  // namespace tst_fault_trigger

#include "tst_fault_trigger.moc"
