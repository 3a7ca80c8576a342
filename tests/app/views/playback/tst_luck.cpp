// Tests Luck over a Lab that the test runs: the arranged commands follow the awaited event immediately, and then the
// run goes on.
#include <QSignalSpy>
#include <QTest>
#include <QWidget>

#include "app/views/playback/fault_trigger.h"
#include "tests/support/simulator_fixture.h"

namespace tst_luck {

using namespace qs;
using namespace qs::app;
using namespace Qt::StringLiterals;

namespace {

/// Runs a Lab, and pauses it at the goal of the transport bar as an ensemble does.
struct Stage {
    SimulatorFixture bench;
    LiveStatus live;
    QWidget window;
    PlaybackController bar{bench.index, bench.view, live, window};
    FaultTrigger luck{bar, bench, bench.index, live};
    QSignalSpy said{&live, &LiveStatus::noticePosted};
    std::optional<RunGoal> goal;
    std::uint64_t metAt = 0;

    explicit Stage(int voters = 3) : bench(voters) {
        QObject::connect(&bar, &PlaybackController::goalRequested, [this](const RunGoal& g) { goal = g; });
        QObject::connect(&bar, &PlaybackController::speedRequested, [this] { goal.reset(); });
    }

    NodeId leader() const { return bench.index.live().leader(); }
    void pass(int millis) {
        const VirtualTime end = bench.simulator.now() + VirtualTime::ofMs(millis);
        while (!bar.pace().paused && bench.simulator.now() < end && bench.simulator.step())
            observe();
    }
    void observe() {
        const trace::Batch batch = bench.simulator.takeBatch();
        bench.index.append(batch);
        for (const trace::Record& record : batch.records) {
            if (!goal || !goal->metBy(record)) continue;
            goal.reset();
            metAt = record.seq;
            bar.handleGoalReached();
            return;
        }
    }
    const trace::Record* commandAfter(std::uint64_t seq) const {
        const RecordStore& records = bench.index.records();
        for (; seq <= records.size(); ++seq)
            if (trace::as<trace::CommandIssued>(records.at(seq))) return &records.at(seq);
        return nullptr;
    }
};

}  // namespace

class TstLuck : public QObject {
    Q_OBJECT

private slots:
    void the_leader_dies_with_its_next_ack() {
        Stage s;
        const NodeId leader = s.leader();
        s.bench.executeCommand("client ada at all");
        s.bench.pass(500);
        s.luck.killLeaderAtNextAck();
        QVERIFY(s.luck.isArmed());
        QVERIFY(s.said.last().first().toString().contains(QString::number(leader.value)));
        s.bench.executeCommand("client ada: create /x \"1\"");
        s.pass(200);
        QVERIFY(s.metAt > 0);
        const RecordStore& records = s.bench.index.records();
        QVERIFY(trace::as<trace::ProposalAcked>(records.at(s.metAt)));
        const trace::Record* kill = s.commandAfter(s.metAt);
        QVERIFY(kill);
        QVERIFY(kill->at == records.at(s.metAt).at);
        QVERIFY(!s.bench.simulator.alive(leader));
        QVERIFY(!s.luck.isArmed());
        QVERIFY(s.live.armedTrigger().isEmpty());
        QVERIFY2(!s.bar.pace().paused, "the run must resume automatically");
    }

    void another_than_the_best_candidate_wins() {
        Stage s;
        QCOMPARE(int(s.leader().value), 3);
        s.luck.withholdBestVote();
        QCOMPARE(s.bench.lines, (QStringList{u"hold NOTIFICATION 3->all"_s, u"reset 3<->all"_s}));
        s.pass(5000);
        QCOMPARE(s.bench.lines.last(), u"release NOTIFICATION 3->all"_s);
        QVERIFY(s.bench.refusals.isEmpty());
        QCOMPARE(int(s.leader().value), 2);
        QVERIFY(s.bench.index.live().node(NodeId{3}).zab.role == trace::Role::Following);
        QVERIFY(s.bench.index.live().holds().empty());
    }

    void the_best_candidate_has_the_most_recent_log() {
        Stage s;
        s.bench.executeCommand("kill 3");
        s.bench.pass(5000);
        QCOMPARE(int(s.leader().value), 2);
        s.bench.executeCommand("client ada at 2");
        s.bench.pass(500);
        s.bench.executeCommand("client ada: create /x \"1\"");
        s.bench.pass(500);
        s.bench.executeCommand("kill 1,2");
        s.bench.executeCommand("restart all");
        s.luck.withholdBestVote();
        QCOMPARE(s.bench.lines.first(), u"hold NOTIFICATION 2->all"_s);
    }

    /// An armed trap can be seen, and taken back. The run then goes on at its pace.
    void what_is_armed_is_a_fault_that_can_be_disarmed() {
        Stage s;
        s.luck.killLeaderAtNextAck();
        QVERIFY(!s.live.armedTrigger().isEmpty());
        emit s.live.disarmRequested();
        QVERIFY(s.live.armedTrigger().isEmpty() && !s.luck.isArmed());
        QVERIFY(!s.goal);
        s.bench.executeCommand("client ada at all");
        s.bench.executeCommand("client ada: create /x \"1\"");
        s.pass(2000);
        QVERIFY(s.leader());
        s.luck.withholdBestVote();
        emit s.live.disarmRequested();
        QVERIFY(s.bench.index.live().holds().empty());
    }

    void what_is_arranged_outlives_a_pause() {
        Stage s;
        s.luck.withholdBestVote();
        s.bar.setPaused(true);
        QVERIFY(!s.goal);
        QVERIFY(s.luck.isArmed());
        s.bar.setPaused(false);
        QTRY_VERIFY(s.goal);
        s.pass(5000);
        QCOMPARE(int(s.leader().value), 2);
        QVERIFY(!s.luck.isArmed());
    }

    void arranged_in_a_pause_it_waits_for_the_run() {
        Stage s;
        s.bar.setPaused(true);
        s.luck.withholdBestVote();
        QVERIFY2(s.bar.pace().paused && !s.goal, "the run must stay paused");
        s.bar.setPaused(false);
        QTRY_VERIFY(s.goal);
    }

    void steps_bring_it_about_too() {
        Stage s;
        s.bar.setPaused(true);
        s.luck.withholdBestVote();
        for (int i = 0; i < 100'000 && s.luck.isArmed(); ++i) {
            s.bench.simulator.step();
            s.bench.observe();
        }
        QVERIFY(!s.luck.isArmed());
        QVERIFY2(s.bar.pace().paused, "stepping must leave the run paused");
    }

    void a_goal_of_somebody_else_ends_in_a_pause() {
        Stage s;
        s.luck.killLeaderAtNextAck();
        RunGoal other;
        other.kind = RunGoal::Kind::RoleChange;
        s.bar.runUntil(other);
        s.bench.executeCommand("kill leader");
        s.pass(5000);
        QVERIFY(s.metAt > 0);
        QVERIFY(s.bar.pace().paused);
    }

    void without_a_leader_or_voters_nothing_is_arranged() {
        Stage s;
        s.bench.executeCommand("kill all");
        s.luck.killLeaderAtNextAck();
        s.luck.withholdBestVote();
        QVERIFY(!s.luck.isArmed());
        QCOMPARE(s.said.size(), 2);
        QVERIFY(s.bench.lines.isEmpty());
        QVERIFY(!s.goal);
    }
};

QTEST_MAIN(TstLuck)

}  // namespace tst_luck

#include "tst_luck.moc"
