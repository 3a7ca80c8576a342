// Tests the scenario runner: a failing step reports its line, a timed step runs at its time, and running in small
// increments produces the same trace as running in one call.
#include <QTest>

#include "engine/simulation/scenario/report.h"
#include "engine/simulation/scenario/scenario_runner.h"
#include "engine/trace/stream/stream_writer.h"
#include "tests/support/durations.h"

namespace tst_scenario_runner {

using namespace Qt::StringLiterals;
using namespace qs;
using namespace qs::scenario;
using test::Time;

namespace {

Scenario read(const std::string& text) {
    auto s = parse(text, "f.scenario");
    if (!s) qFatal("%s", s.error().message().c_str());
    return std::move(s).value();
}

const char* const Writes =
    "expect leader as A\n"
    "client x at A\n"
    "client x: create /x 1\n"
    "expect response x ok\n"
    "kill A\n"
    "expect leader not A as B\n"
    "client x: create /never 1\n"
    "client y at B\n"
    "client y: create /y 2\n"
    "expect response y ok\n"
    "restart A\n"
    "expect converged\n"
    "verify\n";

std::string bytesOf(ScenarioRunner& runner) {
    std::string out;
    for (const auto& r : runner.takeBatch().records)
        out += std::to_string(r.seq) + "@" + std::to_string(r.at.us) + " ";
    return out;
}

}  // namespace

class TestScenarioRunner : public QObject {
    Q_OBJECT
private slots:
    void runsToTheEnd() {
        const ScenarioOutcome outcome = run(read(Writes));
        QCOMPARE(QString::fromStdString(outcome.failure ? outcome.failure->message() : ""), QString());
        QCOMPARE(outcome.exitCode, 0);
        QVERIFY(outcome.trace.starts_with(trace::StreamMagic));
        QVERIFY(outcome.transcript.contains("established epoch 2"));

        // The scenario has no watches and ends no session, so some S checks are not exercised. Neither is Z-15, because
        // no disk loses a transaction.
        for (const auto& c : outcome.checkerStatuses) {
            const bool removes = c.id == "Z-15";
            if (c.id.starts_with("Z-") && !removes) QVERIFY2(c.exercisedCount > 0, std::string(c.id).c_str());
        }
    }

    void isDeterministic() {
        const ScenarioOutcome first = run(read(Writes));
        const ScenarioOutcome second = run(read(Writes));
        QVERIFY(first.trace == second.trace);
        QCOMPARE(first.transcript, second.transcript);
        Scenario other = read(Writes);
        other.config.seed = 2;
        QVERIFY(run(other).trace != first.trace);
    }

    void timeSlicedRunMatchesSingleRun() {
        ScenarioRunner whole(read(Writes));
        whole.run();
        ScenarioRunner slices(read(Writes));
        for (std::int64_t t = 0; !slices.finished(); t += 7)
            slices.runUntil(VirtualTime::ofMs(t));
        const VirtualTime end = slices.simulator().now();
        whole.runUntil(end);
        QCOMPARE(bytesOf(slices), bytesOf(whole));
        QCOMPARE(slices.transcript(), whole.transcript());
    }

    void singleSteppedRunMatchesSingleRun() {
        ScenarioRunner whole(read(Writes));
        whole.run();
        ScenarioRunner events(read(Writes));
        while (!events.finished()) {
            const auto next = events.nextStepTime();
            QVERIFY(next);
            QVERIFY(*next >= events.simulator().now());
            QVERIFY(events.step());
            QVERIFY(events.simulator().now() <= *next);
        }
        QCOMPARE(bytesOf(events), bytesOf(whole));
        QCOMPARE(events.transcript(), whole.transcript());
    }

    /// Time advances after narration until the next narration or command, then pauses until the narration is read. The
    /// run is the same as without pauses.
    void pausesUntilNarrationIsRead() {
        const char* const narrated =
            "expect leader as A\nsay first\nafter 300ms kill A\nsay second\nsay third\n"
            "expect leader not A\nrestart A\nexpect converged\n";
        ScenarioRunner whole(read(narrated));
        whole.run();
        ScenarioRunner pausing(read(narrated));
        pausing.setPauseOnNarration(true);
        QStringList texts;
        while (!pausing.finished()) {
            while (!pausing.finished() && pausing.step())
                continue;
            if (!pausing.isPaused()) continue;
            const VirtualTime pausedAt = pausing.simulator().now();
            pausing.runUntil(pausedAt + Time(5s));
            QCOMPARE(pausing.simulator().now().us, pausedAt.us);
            QVERIFY(!pausing.nextStepTime());

            texts << QString::fromStdString(pausing.unreadNarration()->text);
            pausing.markNarrationRead();
        }
        QCOMPARE(texts, (QStringList{u"first"_s, u"second"_s, u"third"_s}));
        QCOMPARE(pausing.transcript(), whole.transcript());
        QCOMPARE(bytesOf(pausing), bytesOf(whole));
    }

    /// Liveness is not guaranteed if disks or messages are too slow for a leader to survive or for a write to complete
    /// in time.
    void slowDisksAndMessagesViolateNoInvariant_data() {
        QTest::addColumn<QString>("settings");
        for (const char* settings :
             {"fsync=3s", "fsync=40s", "fsync=300ms tick=50ms", "fsync=3s initLimit=100", "latency=70ms tick=50ms"})
            QTest::newRow(settings) << settings;
    }
    void slowDisksAndMessagesViolateNoInvariant() {
        QFETCH(const QString, settings);
        ScenarioRunner runner(read("ensemble zab " + settings.toStdString() +
                                   "\nwait 1s\nclient a at all\nrepeat 9 client a: create -s /a\nwait 1000s\n"
                                   "client a: create /b\nwait 100s\nkill 1\nwait 1000s\n"));
        runner.run();
        QVERIFY2(runner.report().unexpectedViolationCount == 0,
                 runner.transcript().substr(runner.transcript().size() / 2).c_str());
    }

    /// Otherwise, an expectation about an unknown client would pass vacuously.
    void verifyFailsForCheckerThatDoesNotApply() {
        const auto failureWith = [](const std::string& conflicts) {
            return run(parse("ensemble eventual conflicts=" + conflicts + "\nverify A-10\n", "f").value()).failure;
        };
        QVERIFY(!failureWith("siblings"));
        QCOMPARE(failureWith("newest").value().message(),
                 "f:2: A-10 does not apply to an ensemble with these settings");
    }

    void failsOnUnknownClient() {
        const ScenarioOutcome outcome = run(read("expect leader\nexpect responses ghost SessionExpired\n"));
        QVERIFY(outcome.failure);
        QCOMPARE(outcome.failure->message(), std::string("f.scenario:2: client ghost has not sent any requests"));
    }

    void settleDoesNotDeliverThroughClog() {
        ScenarioRunner runner(read("expect leader as A\nwait 2s\nclog all<->all 5s\non A sent PING\n  settle\n"));
        runner.run();
        QVERIFY(!runner.failure());

        int arrived = 0;
        for (const trace::Record& record : runner.takeBatch().records) {
            if (trace::asFault(record, FaultKind::Clog)) arrived = 0;
            if (trace::as<trace::MessageReceived>(record)) ++arrived;
        }
        QCOMPARE(arrived, 0);
    }

    void recordsEventCountAndSourceOfCommands() {
        ScenarioRunner runner(read("step 100\nby user\nkill 1\nstep\nby scenario\nrestart 1\n"));
        runner.run();
        QVERIFY(!runner.failure());
        const auto commands = runner.takeCommands();
        QCOMPARE(commands.size(), 2UZ);
        QCOMPARE(commands[0].handledEventCount, std::uint64_t{100});
        QCOMPARE(commands[1].handledEventCount, std::uint64_t{101});
        QVERIFY(commands[0].source == trace::CommandSource::User);
        QVERIFY(commands[1].source == trace::CommandSource::Scenario);
    }

    void simulatorContinuesWithoutScenario() {
        ScenarioRunner whole(read(Writes));
        whole.run();
        const VirtualTime end = whole.simulator().now() + Time(5s);
        ScenarioRunner ended(read(Writes));
        ended.run();
        (void)ended.takeBatch();
        simulator::Simulator simulator = ended.simulator();
        invariants::CheckerSuite suite = ended.checkers();
        simulator.runUntil(end);
        auto rest = simulator.takeBatch();
        suite.observe(rest, simulator.tables());
        (void)whole.takeBatch();
        whole.runUntil(end);
        const auto expected = whole.takeBatch();
        QCOMPARE(rest.records.size(), expected.records.size());
        QCOMPARE(rest.records.back().seq, expected.records.back().seq);
    }

    void timeAdvancesAfterLastStep() {
        ScenarioRunner runner(read("expect leader\n"));
        runner.runUntil(Time(4s));
        QVERIFY(runner.finished());
        QCOMPARE(runner.simulator().now().ms(), 4000);
        QVERIFY(runner.takeBatch().records.back().at.ms() > 3000);
    }

    void runUntilStopsAtGivenTime() {
        ScenarioRunner runner(read("at 3s kill leader\nexpect no leader within 10ms\n"));
        runner.runUntil(Time(2999ms));
        QVERIFY(!runner.finished());
        QVERIFY(runner.simulator().leader());
        runner.runUntil(Time(3s));
        QVERIFY(!runner.simulator().leader());
    }

    void eventsPrecedeStepAtSameInstant() {
        // Runs the same ensemble twice, the second time with a step at the exact time of an event.
        ScenarioRunner plain(read("wait 3s\n"));
        plain.run();
        const auto records = plain.takeBatch().records;
        const auto event = std::find_if(records.begin(), records.end(), [](const auto& r) { return r.at.ms() > 1000; });
        ScenarioRunner anchored(read("at " + formatDuration(event->at) + " kill 1\n"));
        anchored.run();
        const auto more = anchored.takeBatch().records;
        const auto command = std::find_if(more.begin(), more.end(),
                                          [](const auto& record) { return trace::as<trace::CommandIssued>(record); });
        QVERIFY(command != more.end());
        const auto sameInstant =
            std::count_if(records.begin(), records.end(), [&](const auto& r) { return r.at <= event->at; });
        QCOMPARE(command - more.begin(), sameInstant);
    }

    void reportsFailingStep_data() {
        QTest::addColumn<QString>("text");
        QTest::addColumn<int>("line");
        QTest::addColumn<QString>("words");
        const auto row = [](const char* name, const char* text, int line, const char* words) {
            QTest::newRow(name) << QString(text) << line << QString(words);
        };
        row("no leader in time", "wait 1ms\nexpect leader within 5ms\n", 2, "there is no matching leader after 5ms");
        row("there is a leader", "expect leader\nexpect no leader within 1s\n", 2, "there is still a leader");
        row("leader excluded", "expect leader as A\nexpect leader not A within 1s\n", 2, "there is no matching leader");
        row("never committed", "expect committed path=/x within 1s\n", 1, "/x was not committed");
        row("wrong response", "expect leader\nclient x at 1\nclient x: get /none\nexpect response x ok\n", 4,
            "client x received NoNode for request 1, expected ok");
        row("wrong data",
            "expect leader\n"
            "client x at 1\n"
            "client x: create /a 1\n"
            "client x: get /a\n"
            "expect response x ok\n"
            "expect response x ok data=2\n",
            6, "with data \"1\", expected \"2\"");
        row("no response", "kill all\nclient x at 1\nclient x: get /a\nexpect response x ok within 1s\n", 4,
            "client x received no response");
        row("responses missing",
            "kill all\nclient x at 1\nrepeat 3 client x: get /a\nexpect responses x ok within 1s\n", 4,
            "client x still has 3 pending requests");
        row("other role", "expect leader as A\nexpect role A following within 1s\n", 2, "node A is not following");
        row("not present", "expect leader\nexpect present path=/x on 1 within 1s\n", 2, "/x does not exist on node 1");
        row("other data",
            "expect leader\n"
            "client x at 1\n"
            "client x: create /x 1\n"
            "expect response x ok\n"
            "expect present path=/x data=2 on 1 within 1s\n",
            5, "/x does not have the data \"2\" on node 1");
        row("no client connected", "expect leader\nkill 1\nwait client y within 1s\n", 3,
            "after 1s; connected clients: none; current state: ");
        row("other clients connected", "expect leader\nclient b at 1\nclient a at 2\nwait client y within 1s\n", 4,
            "client y is not connected after 1s; connected clients: a, b");
        row("not absent",
            "expect leader as A\n"
            "client x at A\n"
            "client x: create /x\n"
            "expect response x ok\n"
            "expect absent path=/x on A within 1s\n",
            5, "/x still exists");
        row("other sync", "expect leader as A\nkill 1\nwait 1s\nrestart 1\nexpect sync 1 snap within 3s\n", 5,
            "node 1 did not sync with snap");
        row("not fired", "expect fired path=/x 1 within 1s\n", 1, "0 watches fired on /x instead of 1");
        row("not converged", "expect leader\nfreeze 1\nexpect converged within 1s\n", 3, "not converged");
        row("event never occurs", "on any logged path=/x within 1s\n", 1,
            "no `logged` event for /x on node any after 1s");
        row("in the past", "wait 2s\nat 1s kill 1\n", 2, "at 1s is in the past");
        row("impossible command", "restart 1\n", 1, "restart 1: 1 is running");
        row("leaderless command", "kill leader\n", 1, "there is currently no leader");
    }
    void reportsFailingStep() {
        QFETCH(QString, text);
        QFETCH(int, line);
        QFETCH(QString, words);
        const ScenarioOutcome outcome = run(read(text.toStdString()));
        QCOMPARE(outcome.exitCode, 1);
        QVERIFY(outcome.failure.has_value());
        QCOMPARE(QString::fromStdString(outcome.failure->location.english), "f.scenario:" + QString::number(line));
        QVERIFY2(QString::fromStdString(outcome.failure->text.english).contains(words),
                 outcome.failure->text.english.c_str());
        QVERIFY(outcome.transcript.contains("FAILED: "));
    }

    /// Test runners show only the first line of a failure.
    void reportStartsWithFailure() {
        const auto lines = [](const char* text) {
            const Scenario scenario = read(text);
            ScenarioRunner runner(scenario);
            runner.run();
            return QString::fromStdString(toText(scenario, runner.report())).split('\n', Qt::SkipEmptyParts);
        };
        const QStringList failed = lines("expect leader\nexpect present path=/x on 1 within 1s\n");
        QCOMPARE(failed.size(), 2);
        QVERIFY2(failed[0].startsWith("f.scenario:2: /x does not exist on node 1"), qPrintable(failed[0]));
        QVERIFY2(failed[1].startsWith("failed: "), qPrintable(failed[1]));
        const QStringList good = lines("expect leader\n");
        QVERIFY(good.size() > 2);
        QVERIFY(good[0].startsWith("Z-01 "));
        QVERIFY(good.back().startsWith("ok: "));
    }

    void junitReportSkipsUncheckedInvariants() {
        const Scenario scenario = read("expect leader\n");
        ScenarioRunner runner(scenario);
        runner.run();
        ScenarioReport report = runner.report();
        QVERIFY(toJunitXml({{scenario, report}}).find("<skipped") == std::string::npos);

        for (trace::CheckerStatus& check : report.checkerStatuses)
            check.isObservable = false;
        QVERIFY(toJunitXml({{scenario, report}}).contains("<skipped message=\"not checked"));
    }

    void reportOmitsPassword() {
        const Scenario scenario = read("client nobody: auth digest u:secret\n");
        ScenarioRunner runner(scenario);
        runner.run();
        for (const std::string& text : {toText(scenario, runner.report()), toJunitXml({{scenario, runner.report()}})}) {
            QVERIFY2(text.contains("auth hashed"), text.c_str());
            QVERIFY2(!text.contains("secret"), text.c_str());
        }
    }

    void traceLimitAlsoAppliesAfterTheLastStep() {
        ScenarioRunner runner(read("expect leader\n"));
        runner.setTraceLimit(1000, "for a test");
        runner.runUntil(Time(1h));
        QCOMPARE(runner.exceededLimit().value(),
                 std::string("the run exceeds the limit of 1000 trace records for a test"));
        QVERIFY(runner.takeBatch().records.size() < 1100);
    }

    void limitsDuplicatesOfDuplicates() {
        ScenarioRunner runner(
            read("ensemble paxos\nhold all<->all\npropose 1 x\nwait 50ms\nrepeat 15 duplicate 1->all\n"));
        runner.run();
        QVERIFY(runner.failure());
        QVERIFY(runner.failure()->message().ends_with("cannot duplicate while more than 10000 messages are in flight"));
    }

    void limitsPendingRequests() {
        std::string text = "client x at 1\n";
        for (int i = 0; i < 12; ++i)
            text += "repeat 10000 client x: get /\n";
        ScenarioRunner runner(read(text), ScenarioRunner::TranscriptMode::Narration);
        runner.run();
        QVERIFY(runner.failure());
        QCOMPARE(runner.failure()->text.english, std::string("the run exceeds the limit of 100000 pending requests"));
    }

    void requestsOfKilledClientsAreNotPending() {
        std::string text;
        for (char name = 'a'; name < 'm'; ++name)
            text += std::string("client ") + name + " at 1\nrepeat 10000 client " + name + ": get /\nkill client " +
                    name + "\n";
        ScenarioRunner runner(read(text), ScenarioRunner::TranscriptMode::Narration);
        runner.run();
        QVERIFY(!runner.failure());
    }

    void limitsUncheckedResponses() {
        ScenarioRunner runner(read("expect leader\nclient x at 1\nclient x: create /x " + std::string(1'000'000, 'x') +
                                   "\nwait 1s\nrepeat 400 client x: get /x\nwait 20s\n"),
                              ScenarioRunner::TranscriptMode::Narration);
        runner.run();
        QVERIFY(runner.failure());
        QVERIFY(runner.failure()->message().ends_with("256 MiB in responses that no step has checked"));
    }

    void cancelsInTheMiddleOfARepeat() {
        ScenarioRunner runner(read("client x at 1\nrepeat 10000 client x: get /\n"));
        int calls = 0;
        runner.setCancelPredicate([&calls] { return ++calls == 10; });
        runner.run();
        QCOMPARE(runner.failure()->text.english, std::string("canceled"));
        QCOMPARE(runner.takeCommands().size(), 10UZ);
    }

    void onStopsAtTheEvent() {
        ScenarioRunner runner(
            read("expect leader as A\nclient x at A\nclient x: create /x 1\non 1 logged path=/x\n  kill 1\n"));
        runner.run();
        QVERIFY(!runner.failure());
        const auto records = runner.takeBatch().records;
        const auto killed =
            std::find_if(records.begin(), records.end(), [](const auto& x) { return trace::as<trace::NodeKilled>(x); });
        QVERIFY(killed != records.end());
        const bool durable = std::any_of(records.begin(), killed, [&](const trace::Record& x) {
            const auto* p = trace::as<trace::Persisted>(x);
            return x.node == NodeId{1} && p && p->what == trace::PersistedKind::Txn &&
                   tree::pathOf(runner.simulator().tables().txn(p->txn)->body) == "/x";
        });
        QVERIFY(!durable);
    }

    void onAckedNamesTheNodeThatAcknowledged() {
        const std::string text =
            "expect leader as A\nclient x at A\nclient x: create /x 1\non 1 acked path=/x within 1s\n";
        QCOMPARE(run(read(text)).exitCode, 0);
        QCOMPARE(run(read(text + "on any acked path=/y within 1s\n")).exitCode, 1);
    }

    void wildcardMatchesDescendants() {
        const std::string text =
            "expect leader as A\nclient x at A\nclient x: create /locks 1\nclient x: create /locks/a-7 1\n";
        const std::string found = "on any committed path=/locks/* within 1s\nexpect committed path=/locks/*\n";
        QCOMPARE(run(read(text + found)).exitCode, 0);
        QCOMPARE(run(read(text + "on any committed path=/locks/a-7/* within 1s\n")).exitCode, 1);
        QCOMPARE(run(read(text + "on any committed path=/lock* within 1s\n")).exitCode, 1);
    }

    void onMatchesZxid() {
        const std::string text = "expect leader as A\nclient x at A\nclient x: create /x 1\n";
        QCOMPARE(run(read(text + "on any committed path=/x zxid=1:2 within 1s\n")).exitCode, 0);
        QCOMPARE(run(read(text + "on any committed path=/x zxid=1:3 within 1s\n")).exitCode, 1);
    }

    void boundNamesStayWithTheirNode() {
        const ScenarioOutcome outcome =
            run(read("expect leader as A\nkill A\nexpect leader not A as B\nrestart A\nexpect role A following\n"
                     "expect role B leading\nkill A,B\nexpect no leader within 5s\n"));
        QCOMPARE(QString::fromStdString(outcome.failure ? outcome.failure->message() : ""), QString());
    }

    void transcriptOmitsRepetitiveLines() {
        const ScenarioOutcome outcome =
            run(read("expect leader as A\n"
                     "client x at A\n"
                     "repeat 300 client x: create -s /n- 1\n"
                     "expect responses x ok\n"));
        QCOMPARE(outcome.exitCode, 0);
        QVERIFY(outcome.transcript.contains("similar records omitted"));
        QVERIFY(std::count(outcome.transcript.begin(), outcome.transcript.end(), '\n') < 150);
        QVERIFY2(outcome.transcript.find("committed") < outcome.transcript.rfind("/n-0000000299"),
                 "the last write is missing");
    }

    void transcriptKeepsElectionsAndErrors() {
        const auto count = [](const ScenarioOutcome& outcome, const char* text) {
            return QString::fromStdString(outcome.transcript).count(QLatin1String(text));
        };

        const ScenarioOutcome raft = run(scenario::parse("ensemble raft replicas=5\nwait 5s\n", "raft").value());
        QCOMPARE(count(raft, "was elected"), 1);
        QCOMPARE(count(raft, "is following"), 4);

        const ScenarioOutcome errors =
            run(read("expect leader as A\n"
                     "client x at A\n"
                     "repeat 30 client x: exists /\n"
                     "client x: get /missing\n"
                     "repeat 30 client x: exists /\n"
                     "wait 1s\n"));
        QCOMPARE(count(errors, "NoNode"), 1);
    }
};

QTEST_APPLESS_MAIN(TestScenarioRunner)

}  // namespace tst_scenario_runner

#include "tst_scenario_runner.moc"
