// Tests that steps match the events that they name: transactions with several paths, transactions adopted by a new
// leader, and nodes selected by their role at the time of the event.
#include <QTest>

#include "engine/simulation/scenario/scenario_runner.h"
#include "engine/trace/stream/stream_reader.h"

namespace tst_scenario_events {

using namespace Qt::StringLiterals;
using namespace qs;
using namespace qs::scenario;

namespace {

const std::string Preamble = "expect leader as L\nclient a at followers\nclient a: create /z\nexpect response a ok\n";

/// Runs `steps` after a preamble in which L is elected and client `a` writes once. Returns the failure message, or an
/// empty string on success.
QString failureOf(const std::string& steps) {
    const auto parsed = parse(Preamble + steps, "f");
    if (!parsed) return QString::fromStdString(parsed.error().message());
    const ScenarioOutcome outcome = run(*parsed);
    return outcome.failure ? QString::fromStdString(outcome.failure->message()) : QString();
}

}  // namespace

class TestScenarioEvents : public QObject {
    Q_OBJECT
private slots:
    void stepSucceeds_data() {
        QTest::addColumn<QString>("steps");
        const auto add = [](const char* name, const char* steps) { QTest::newRow(name) << QString(steps); };
        add("multi operation is committed",
            "client a: multi create /a; create /b\nexpect committed path=/b within 3s\n");
        add("on a multi operation", "client a: multi create /a; create /b\non any committed path=/b within 3s\n");
        add("multi operation is held",
            "hold PROPOSAL L->* path=/b\n"
            "client a: multi create /a; create /b\n"
            "wait 1s\n"
            "deliver PROPOSAL L->*\n"
            "expect response a ok\n");
        add("ephemeral is deleted with its session",
            "client b at followers\n"
            "client b: create -e /e\n"
            "expect response b ok\n"
            "client b: close\n"
            "on any committed path=/e within 3s\n");
        add("COMMIT and ACK match by path",
            "client a: create /c\non any sent ACK path=/c within 3s\non L sent COMMIT path=/c within 3s\n");
        add("first follower acks", "client a: create /f\non 1 acked path=/f within 3s\n");
        add("second follower acks", "client a: create /f\non 2 acked path=/f within 3s\n");
        add("leader with the slowest disk acks",
            "disk L slow 200ms\nclient a: create /f\non L acked path=/f within 3s\n");
        add("a new leader commits what the old one proposed",
            "hold ACK *->L\nclient a: create /t\non followers durable path=/t\nkill L\n"
            "expect committed path=/t within 10s\n");
        add("the leader died", "kill leader\non leader died within 1s\n");
        add("the leader returns to LOOKING", "kill followers\non leader looking within 9s\n");
        add("the followers return to LOOKING", "kill leader\non followers looking within 9s\n");
        add("the leader died, after narration", "kill leader\nsay \"It is gone.\"\non leader died within 1s\n");
    }
    void stepSucceeds() {
        QFETCH(QString, steps);
        QCOMPARE(failureOf(steps.toStdString()), QString());
    }

    /// A failed multi changes nothing, so it matches no path.
    void failedMultiCommitsNoPath() {
        const QString failure = failureOf(
            "client a: multi create /a; delete /none\n"
            "expect response a NoNode\n"
            "expect committed path=/a within 1s\n");
        QVERIFY2(failure.contains("/a was not committed after 1s"), qPrintable(failure));
    }

    void followerCrashDoesNotMatchLeaderDied() {
        const QString failure = failureOf("kill follower\non leader died within 1s\n");
        QVERIFY2(failure.contains("no `died` event"), qPrintable(failure));
    }

    /// Waits that add up to more than the maximum run length fail immediately, long before virtual time overflows.
    void limitsRunDuration() {
        std::string waits = "kill all\n";
        for (int i = 0; i < 11; ++i)
            waits += "wait 86400000s\n";
        const auto parsed = parse(waits, "f");
        QVERIFY(parsed.ok());
        const ScenarioOutcome outcome = run(*parsed);
        QVERIFY(outcome.failure);
        QCOMPARE(QString::fromStdString(outcome.failure->message()), u"f:12: a run cannot be longer than 864000000s"_s);
    }

    /// Sessions work with both the longest and the shortest tick that a scenario allows.
    void clientGetsSessionAtExtremeTicks_data() {
        QTest::addColumn<QString>("tick");
        QTest::newRow("longest") << "86400s";
        QTest::newRow("shortest") << "20ms";
    }
    void clientGetsSessionAtExtremeTicks() {
        QFETCH(QString, tick);
        const auto parsed =
            parse("ensemble zab latency=100us fsync=100us tick=" + tick.toStdString() + "\n" + Preamble, "f");
        QVERIFY(parsed.ok());
        const ScenarioOutcome outcome = run(*parsed);
        QCOMPARE(outcome.failure ? QString::fromStdString(outcome.failure->message()) : QString(), QString());
        QVERIFY(trace::StreamReader::open(outcome.trace).ok());
    }

    /// No leader can survive if a message takes longer than half of syncLimit. That is a configuration problem, not a
    /// protocol bug. With a long enough tick, liveness is checked.
    void livenessIsNotCheckedIfTickIsTooShort() {
        const auto liveness = [](const char* setting) {
            const ScenarioOutcome outcome = run(*parse(std::string("ensemble zab ") + setting + "\nwait 100s\n", "f"));
            for (const auto& check : outcome.checkerStatuses)
                if (check.id == "Z-23") return std::pair(check.violationCount, check.exercisedCount);
            return std::pair(std::uint64_t{99}, std::uint64_t{0});
        };
        QCOMPARE(liveness("tick=50ms latency=100ms").first, std::uint64_t{0});
        QVERIFY(liveness("tick=500ms latency=100ms").second > 0);
    }
};

QTEST_GUILESS_MAIN(TestScenarioEvents)

}  // namespace tst_scenario_events

#include "tst_scenario_events.moc"
