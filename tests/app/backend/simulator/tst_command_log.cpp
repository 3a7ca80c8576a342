// Tests that replaying a saved run produces the same trace, however the run was driven: continuously, step by step, by
// a scenario, or with commands between simultaneous events.
#include <QTest>

#include "app/backend/simulator/simulator_run.h"
#include "engine/trace/stream/stream_hash.h"
#include "tests/support/driven_run.h"

namespace tst_command_log {

using namespace qs;
using namespace qs::backend;

namespace {

/// A run and its full trace as a single batch.
struct LiveRun : test::DrivenRun {
    trace::Batch all;

    using DrivenRun::DrivenRun;
    LiveRun() : DrivenRun(simulator::SimulatorConfig{.voterCount = 5, .observerCount = 1, .seed = 77}) {}

    std::string text() { return commandLog().toScenarioText({"saved"}, currentPosition()); }
    void collect() { append(all, takeBatch()); }
    std::uint64_t hash() {
        collect();
        trace::StreamHash out(simulator().ensembleSettings());
        out.add(all);
        return out.value();
    }
};

scenario::Scenario read(const std::string& text) {
    auto parsed = scenario::parse(text, "saved.scenario");
    if (!parsed) qFatal("%s\n%s", parsed.error().message().c_str(), text.c_str());
    return std::move(parsed).value();
}

/// Replays the saved text of `live` and checks that the trace, event count and virtual time match.
void verifyReplay(LiveRun& live) {
    const std::string text = live.text();
    const scenario::Scenario saved = read(text);
    QCOMPARE(QString::fromStdString(scenario::format(read(scenario::format(saved)))),
             QString::fromStdString(scenario::format(saved)));
    scenario::ScenarioRunner runner(saved);
    runner.run();
    QVERIFY2(!runner.failure(), (runner.failure() ? runner.failure()->message() + "\n" + text : "").c_str());
    QCOMPARE(runner.simulator().now().us, live.simulator().now().us);
    QCOMPARE(runner.simulator().handledEventCount(), live.simulator().handledEventCount());
    trace::StreamHash hash(runner.simulator().ensembleSettings());
    hash.add(runner.takeBatch());
    QCOMPARE(hash.value(), live.hash());
}

}  // namespace

class TestCommandLog : public QObject {
    Q_OBJECT

private slots:
    /// Narration is saved at the right position and does not affect the run.
    void savesNarration() {
        LiveRun live;
        live.pass(3s);
        live.execute("kill leader");
        live.logCaption("Who \"leads\" now?");
        live.pass(2s);
        QVERIFY2(live.text().contains("say \"Who \\\"leads\\\" now?\"\n"), live.text().c_str());
        verifyReplay(live);
    }

    void replaysRunWithoutCommands() {
        LiveRun live;
        verifyReplay(live);
        live.pass(2500ms);
        verifyReplay(live);
    }

    void replaysCommandsIssuedWhileRunning() {
        LiveRun live;
        live.pass(3s);
        live.execute("kill leader");
        live.pass(123ms);
        live.execute("client x at all");
        live.execute("client x: create /a \"two words\"");
        live.pass(4s);
        live.execute("restart all");
        live.execute("cut 1,2<->3");
        live.pass(1ms);

        verifyReplay(live);
        QVERIFY(live.text().contains("by user\nkill leader\n"));
    }

    void replaysCommandsBetweenSimultaneousEvents() {
        LiveRun live;
        live.execute("hold all<->all");
        live.execute("hold timers all");
        live.pass(50ms);

        for (int i = 0; i < 40; ++i) {
            for (int from = 1; from <= 5; ++from) {
                for (int to = 1; to <= 5; ++to) {
                    const std::string deliver = "deliver " + std::to_string(from) + "->" + std::to_string(to);
                    if (from == to || !live.tryExecute(deliver)) continue;
                    if ((from + to + i) % 3 == 0) QVERIFY(live.step());
                }
            }
            if (i % 7 == 0) live.pass(3ms);
        }

        verifyReplay(live);
        QVERIFY(live.text().contains("\nstep"));
    }

    void omitsRejectedCommand() {
        LiveRun live;
        live.pass(3s);
        QVERIFY(!live.tryExecute("thaw 1"));
        QVERIFY(!live.text().contains("thaw"));
        verifyReplay(live);
    }

    void replaysExternalClientBytesAndKeepAlives() {
        LiveRun live;
        live.pass(3s);

        const ConnectionId connection{1};
        const auto executeExternal = [&](const command::Command& command, bool keepAlive) {
            QVERIFY(live.execute(command, trace::CommandSource::ExternalClient, keepAlive).ok());
            live.pass(0s);
        };

        executeExternal(command::OpenClientConnection{connection, NodeId{1}}, false);
        executeExternal(command::SendClientBytes{connection, "ruok"}, false);
        live.pass(200ms);
        executeExternal(command::CloseClientConnection{connection}, true);
        live.execute("kill 1");

        verifyReplay(live);
        QVERIFY(live.text().contains("close  # keep-alive\n"));
    }

    /// A replay starts the GUI's client, but the user may already have started it.
    void replayContinuesIfGuiClientAlreadyExists() {
        LiveRun live(read("after 5s client you at all\nclient you: create /run 1\nexpect response you ok\n"));
        live.pass(3s);
        live.execute("client you at all");
        live.pass(5s);
        QVERIFY(live.simulator().treeOf(live.simulator().leader())->find("/run"));
    }

    /// The window title and menu entry of an unnamed run use the file name.
    void unnamedRunStaysUnnamed() {
        const CommandLog log{simulator::SimulatorConfig{}};
        const auto saved = scenario::parse(log.toScenarioText({}, {}), "f");
        QVERIFY(saved.ok());
        QVERIFY(saved->name.text.empty());
    }

    void replaysScenarioMixedWithUserCommands() {
        LiveRun live(
            read("scenario \"s\"\n"
                 "expect leader as A\n"
                 "client x at A\n"
                 "client x: create /x 1\n"
                 "on A logged path=/x\n"
                 "  kill A\n"
                 "  say \"Only A has it.\"\n"
                 "wait 5s\n"
                 "restart A\n"
                 "wait 2s\n"));

        QVERIFY(live.isPlayingScenario());
        for (int i = 0; i < 300; ++i)
            live.step();
        live.execute("client y at 2");
        live.pass(20s);
        QVERIFY(!live.isPlayingScenario());

        live.collect();
        const auto& narrations = live.all.narrations;
        QCOMPARE(narrations.size(), 1UZ);
        QCOMPARE(narrations[0].message.text, "Only A has it.");

        live.execute("kill 2");
        live.pass(700ms);
        verifyReplay(live);
        QVERIFY(live.text().contains("by scenario\n"));
    }

    void reportsFailedExpectationAndKeepsRunning() {
        LiveRun live(read("at 2s kill 1\nexpect role 1 leading within 1s\nkill 2\n"));
        live.pass(10s);
        QVERIFY(!live.isPlayingScenario());
        live.collect();
        const auto& narrations = live.all.narrations;
        QCOMPARE(narrations.size(), 1UZ);
        QVERIFY2(narrations[0].message.text.contains("saved.scenario:2"), narrations[0].message.text.c_str());
        QVERIFY(live.simulator().isAlive(NodeId{2}));
        QCOMPARE(live.simulator().now().ms(), 10'000);
    }

    /// The question and the narration are saved in both languages, even if the run is saved a second time.
    void savesScenarioTextWithRun() {
        LiveRun live(
            read("question \"Who leads?\" zh_CN \"谁是领导者？\"\n"
                 "expect leader as A\nsay \"One leads.\" zh_CN \"有一个领导者。\"\n"
                 "on A looking within 1s\n  kill 1\n"));
        live.pass(9s);

        live.collect();
        QCOMPARE(live.all.narrations.size(), 2UZ);  // the second one explains why the scenario ended

        for (std::string text = live.text(); const int times : {1, 2}) {
            const scenario::Scenario saved = read(text);
            QCOMPARE(saved.name.chinese, std::string(times == 1 ? "" : "再来"));
            QCOMPARE(saved.question.chinese, "谁是领导者？");
            test::DrivenRun again(saved);
            again.pass(9s);
            const auto narrations = again.takeBatch().narrations;
            QCOMPARE(narrations.size(), 1UZ);  // The window does not show the error as a caption either.
            QVERIFY2(narrations[0].message == live.all.narrations[0].message, std::to_string(times).c_str());
            QCOMPARE(narrations[0].at.us, live.all.narrations[0].at.us);
            text = again.commandLog().toScenarioText({"again", "再来"}, again.currentPosition());
        }

        verifyReplay(live);
    }

    /// Long text is spooled to a file, and a rejected command can still be removed from it.
    void spoolsLongLogToFile() {
        SpooledText text;
        std::string whole;
        for (int i = 0; whole.size() < 4 * SpooledText::MaxInMemoryBytes; ++i) {
            const std::string piece = std::to_string(i) + std::string(static_cast<std::size_t>(i % 3000), 'x');
            text.append(piece);
            if (i % 5 == 0) {
                text.truncate(whole.size());
            } else {
                whole += piece;
            }
            QCOMPARE(text.size(), whole.size());
        }
        QVERIFY(text.read() == whole);
    }

    void findsHighestExternalConnectionId() {
        QCOMPARE(lastExternalConnection(read("conn 7 open 1\nconn 3 open 2\nkill 1\n")), ConnectionId{7});
        QCOMPARE(lastExternalConnection(read("kill 1\n")), ConnectionId{});
    }
};

QTEST_GUILESS_MAIN(TestCommandLog)

}  // namespace tst_command_log

#include "tst_command_log.moc"
