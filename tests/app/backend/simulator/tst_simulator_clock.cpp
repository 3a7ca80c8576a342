// Tests how SimulatorClock converts wall time to virtual time: fixed speeds, the limit on unspent wall time, and slow
// motion, in which a simulated write or election lasts long enough to explain.
#include <QTest>
#include <algorithm>

#include "app/backend/simulator/simulator_clock.h"
#include "app/common/slow_motion.h"
#include "tests/support/simulated_ensemble.h"
#include "tests/support/slow_motion_player.h"

namespace tst_simulator_clock {

using namespace qs;
using namespace qs::backend;

namespace {

constexpr simulator::SimulatorActivity Nothing{};
constexpr simulator::SimulatorActivity Write{simulator::SimulatorActivity::Kind::Replicating, 1};
constexpr simulator::SimulatorActivity Election{simulator::SimulatorActivity::Kind::Electing, 2};

/// In slow motion, a message with the default latency of 10 ms takes 0.8 s during a write, and 1.2 s during an
/// election.
constexpr int WriteSlowdown = 80;
constexpr int ElectionSlowdown = 120;
/// An amount of wall time well below SimulatorClock::MaxBudgetUs.
constexpr int BudgetUs = 4000;

SimulatorClock slowMotionClock() {
    SimulatorClock clock;
    clock.setSpeed(SpeedSettings{});
    return clock;
}

/// Runs the simulator in slow motion until `done` returns true. Returns the elapsed wall time in seconds.
template <class Done>
double secondsUntil(test::SimulatedEnsemble& ensemble, Done done) {
    return test::SlowMotionPlayer{ensemble.simulator}.secondsUntil(done, [](const trace::Batch&) {});
}

}  // namespace

class TestSimulatorClock : public QObject {
    Q_OBJECT
private slots:
    void runsAtFixedSpeed() {
        SimulatorClock clock;
        clock.setSpeed({.pace = Pace::Fixed, .factor = 2.5});
        clock.addBudget(BudgetUs);
        for (const simulator::SimulatorActivity& activity : {Nothing, Write, Election}) {
            clock.updateSpeed(activity, {});
            QCOMPARE(clock.budgetEndTime({}).us, BudgetUs * 5 / 2);
        }
    }

    void slowMotionDependsOnActivity() {
        SimulatorClock clock = slowMotionClock();
        clock.addBudget(BudgetUs);
        clock.updateSpeed(Nothing, {});
        QCOMPARE(clock.budgetEndTime({}).us, BudgetUs);
        clock.updateSpeed(Write, {});
        QCOMPARE(clock.budgetEndTime({}).us, BudgetUs / WriteSlowdown);
        clock.updateSpeed(Election, {});
        QCOMPARE(clock.budgetEndTime({}).us, BudgetUs / ElectionSlowdown);
    }

    /// The first thing shown in a class, with three and five nodes: a write through a follower, then through the
    /// leader.
    void writeTakesFiveSeconds_data() {
        QTest::addColumn<int>("voters");
        QTest::addRow("3") << 3;
        QTest::addRow("5") << 5;
    }
    void writeTakesFiveSeconds() {
        QFETCH(int, voters);
        test::SimulatedEnsemble ensemble({.voterCount = voters}, 5s);
        ensemble.execute("client you at all");  // the session opens during the first write
        for (int i = 0; i < 5; ++i) {
            ensemble.execute(i == 0 ? "client you: create /hello a" : "client you: set /hello b");
            const double seconds =
                secondsUntil(ensemble, [&] { return ensemble.simulator.pendingClientRequestCount() == 0; });
            QVERIFY2(seconds >= 4 && seconds <= 6, qPrintable(QString::number(seconds)));
            ensemble.pass(300ms);
        }
    }

    /// The round trip is 240 times the latency within a site.
    void showsLocalAndDistantMessagesAtSamePace() {
        test::SimulatedEnsemble ensemble({.voterCount = 5, .latency = test::Time(250us)}, 0s);
        ensemble.execute("sites East=4,5 West=1,2 North=3 East<->West=60ms East<->North=20ms");
        ensemble.pass(5s);
        ensemble.execute("client you at site:West");
        ensemble.pass(1s);
        ensemble.simulator.takeBatch();

        test::SlowMotionPlayer player{ensemble.simulator};
        std::map<std::uint64_t, qint64> sentAtUs;
        qint64 shortestUs = std::numeric_limits<qint64>::max();
        const auto timeProposals = [&](const trace::Batch& batch) {
            for (const trace::Record& record : batch.records) {
                const auto* sent = trace::as<trace::MessageSent>(record);
                if (sent && typeOf(sent->kind).purpose == MessagePurpose::Proposal)
                    sentAtUs[record.seq] = player.wallUs;
                const auto* received = trace::as<trace::MessageReceived>(record);
                if (received && sentAtUs.contains(received->sent))
                    shortestUs = std::min(shortestUs, player.wallUs - sentAtUs.at(received->sent));
            }
        };
        ensemble.execute("client you: create /hello a");
        const double seconds =
            player.secondsUntil([&] { return ensemble.simulator.pendingClientRequestCount() == 0; }, timeProposals);

        QVERIFY2(seconds >= 4 && seconds <= 10, qPrintable(QString::number(seconds)));
        QCOMPARE(sentAtUs.size(), 4UZ);  // one proposal for each follower
        QVERIFY(static_cast<double>(shortestUs) >= slow_motion::WriteMessageDurationUs / 2);
    }

    void electionTakesFifteenSeconds_data() { writeTakesFiveSeconds_data(); }
    void electionTakesFifteenSeconds() {
        QFETCH(int, voters);
        test::SimulatedEnsemble ensemble({.voterCount = voters}, 5s);
        ensemble.execute("kill leader");
        const double seconds = secondsUntil(ensemble, [&] { return bool(ensemble.leader()); });
        QVERIFY2(seconds >= 10 && seconds <= 18, qPrintable(QString::number(seconds)));
    }

    /// A minority that stays in LOOKING keeps resending its votes.
    void minorityVotesDoNotTriggerSlowMotion() {
        test::SimulatedEnsemble ensemble({.voterCount = 5}, 5s);
        ensemble.execute("cut 1,2<->3,4,5");
        ensemble.pass(10s);
        QVERIFY(ensemble.leader());

        // Ten virtual seconds take about ten real ones.
        const VirtualTime until = ensemble.simulator.now() + test::Time(10s);
        const double seconds = secondsUntil(ensemble, [&] { return ensemble.simulator.now() >= until; });
        QVERIFY2(seconds < 10.5, qPrintable(QString::number(seconds)));
    }

    /// A link that is 50 times slower adds a few seconds rather than 40, and its message moves without jumps.
    void speedsUpSmoothlyForDelayedMessage() {
        test::SimulatedEnsemble ensemble({.voterCount = 3}, 5s);
        ensemble.execute("delay leader->all 500ms");
        ensemble.execute("client x at leader");
        ensemble.execute("client x: create /a");
        const double seconds =
            secondsUntil(ensemble, [&] { return ensemble.simulator.pendingClientRequestCount() == 0; });
        QVERIFY2(seconds < 40, qPrintable(QString::number(seconds)));

        // During the flight, the speed grows by less than 10 % in each virtual millisecond.
        SimulatorClock clock = slowMotionClock();
        clock.updateSpeed(Write, {});
        double before = clock.speedFactor();
        for (int ms = 1; ms < 500; ++ms) {
            clock.updateSpeed(Write, VirtualTime::ofMs(ms));
            QVERIFY(clock.speedFactor() >= before);
            QVERIFY(clock.speedFactor() < before * 1.1);
            before = clock.speedFactor();
        }
    }

    /// A caption gets 4 to 6 s of reading time in both English and Chinese.
    void allowsTimeToReadCaption_data() {
        QTest::addColumn<QString>("english");
        QTest::addColumn<QString>("chinese");
        QTest::addRow("English") << QStringLiteral("A quorum has it on disk: it is committed, and can never be lost.")
                                 << QString();
        QTest::addRow("Chinese") << QString() << QStringLiteral("法定人数的节点已将它落盘：它已提交，再也不会丢失了。");
    }
    void allowsTimeToReadCaption() {
        QFETCH(QString, english);
        QFETCH(QString, chinese);
        const qint64 us = SimulatorClock::readingTimeUs({english.toStdString(), chinese.toStdString()});
        QVERIFY2(us >= 3'500'000 && us <= 6'000'000, qPrintable(QString::number(us)));
    }

    /// A busy ensemble would barely make progress if every commit caused a pause. Fixed speeds never pause.
    void rateLimitsPausesAtCommits() {
        constexpr std::uint64_t AckedByNodes1And3 = 0b1010;
        const trace::Record commit{1, {}, 0, NodeId{3}, trace::Committed{{}, {}, AckedByNodes1And3}};
        SimulatorClock clock = slowMotionClock();
        clock.updateSpeed(Write, {});

        // The first commit starts a pause, which uses up wall time before virtual time continues.
        clock.observe({&commit, 1});
        clock.addBudget(slow_motion::CommitPauseUs);
        QCOMPARE(clock.budgetEndTime({}).us, 0);
        clock.addBudget(BudgetUs);
        QCOMPARE(clock.budgetEndTime({}).us, BudgetUs / WriteSlowdown);

        // A commit right after the pause causes no other.
        clock.observe({&commit, 1});
        QCOMPARE(clock.budgetEndTime({}).us, BudgetUs / WriteSlowdown);

        // A later commit does.
        clock.addBudget(SimulatorClock::MinAutoPauseIntervalUs);
        clock.observe({&commit, 1});
        clock.addBudget(BudgetUs);
        QCOMPARE(clock.budgetEndTime({}).us, 0);

        clock.setSpeed({.pace = Pace::Fixed});
        clock.observe({&commit, 1});
        clock.addBudget(BudgetUs);
        QCOMPARE(clock.budgetEndTime({}).us, BudgetUs);
    }

    /// Without a pause, the next messages would immediately replace the caption that explains Paxos.
    void pausesWhenProposerAdoptsValue() {
        trace::ValueProposed proposed;
        const trace::Record own{1, {}, 0, NodeId{2}, proposed};
        proposed.reporter = NodeId{4};
        const trace::Record adopted{2, {}, 0, NodeId{2}, proposed};

        SimulatorClock clock = slowMotionClock();
        clock.observe({&own, 1});
        clock.addBudget(BudgetUs);
        QCOMPARE(clock.budgetEndTime({}).us, BudgetUs);

        clock.observe({&adopted, 1});
        clock.addBudget(slow_motion::ValueAdoptedPauseUs);
        QCOMPARE(clock.budgetEndTime({}).us, 0);
        clock.addBudget(BudgetUs);
        QCOMPARE(clock.budgetEndTime({}).us, BudgetUs);
    }

    void spendsBudgetAcrossSpeedChange() {
        SimulatorClock clock = slowMotionClock();
        clock.addBudget(BudgetUs);
        clock.updateSpeed(Write, {});
        clock.spendBudget(VirtualTime{BudgetUs / 2 / WriteSlowdown});  // half of the budget
        clock.updateSpeed(Nothing, {});
        QCOMPARE(clock.budgetEndTime({}).us, BudgetUs / 2);
    }

    void carriesOverRemainders() {
        SimulatorClock clock = slowMotionClock();
        std::int64_t now = 0;
        for (int i = 0; i < 1000; ++i) {  // 7 us of wall time is 0.0875 us of virtual time
            clock.addBudget(7);
            clock.updateSpeed(Write, VirtualTime{now});
            const VirtualTime until = clock.budgetEndTime(VirtualTime{now});
            clock.spendBudget(VirtualTime{until.us - now});
            now = until.us;
        }

        // The exact sum is 87.5 us. Without the remainders, no time would pass at all.
        QVERIFY(now >= 86);
        QVERIFY(now <= 87);
    }

    void debtIsBounded() {
        SimulatorClock clock = slowMotionClock();
        clock.addBudget(60'000'000);
        QCOMPARE(clock.budgetEndTime({}).us, std::int64_t{SimulatorClock::MaxBudgetUs});
        clock.discardBudget();
        QCOMPARE(clock.budgetEndTime({}).us, 0);
    }

    void tempoScalesSlowMotionButNeverExceedsRealTime() {
        SimulatorClock clock = slowMotionClock();
        clock.setTempo(4);
        clock.updateSpeed(Write, {});
        QCOMPARE(clock.speedFactor(), 4.0 / WriteSlowdown);
        clock.updateSpeed(Nothing, {});
        QCOMPARE(clock.speedFactor(), 1.0);

        clock.setTempo(slow_motion::RealTimeTempo);
        clock.updateSpeed(Election, {});
        QCOMPARE(clock.speedFactor(), 1.0);
    }

    void reportsSpeedAndReason() {
        SimulatorClock clock = slowMotionClock();
        QCOMPARE(clock.speedReport().speed, 1.0);
        clock.updateSpeed(Write, {});
        QCOMPARE(clock.speedReport().reason.english, "slow motion: messages in flight");
        QCOMPARE(clock.speedReport().speed, 1.0 / WriteSlowdown);

        clock.setSpeed({.paused = true});
        QCOMPARE(clock.speedReport().reason.english, "paused");
        QCOMPARE(clock.speedReport().speed, 0.0);
    }
};

QTEST_APPLESS_MAIN(TestSimulatorClock)

}  // namespace tst_simulator_clock

#include "tst_simulator_clock.moc"
