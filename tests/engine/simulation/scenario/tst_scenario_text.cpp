// Tests the scenario syntax: parse results, error locations, and that formatting and parsing round-trip.
#include <QFile>
#include <QRegularExpression>
#include <QTest>

#include "app/common/strings/translation.h"
#include "engine/base/utf8.h"
#include "engine/simulation/scenario/ensemble_line.h"
#include "engine/simulation/scenario/saved_by.h"
#include "engine/simulation/scenario/scenario.h"

namespace tst_scenario_text {

using namespace qs;
using namespace qs::scenario;

namespace {

QString message(const std::string& text) {
    const auto parsed = parse(text, "f.scenario");
    return parsed ? "no error" : QString::fromStdString(parsed.error().message());
}

const char* const Everything =
    "scenario \"All of it: \\\"quoted\\\", \xe4\xbd\xa0\xe5\xa5\xbd\" zh_CN \"\xe5\x85\xa8\xe9\x83\xa8\"\n"
    "question \"Is it all?\" zh_CN \"\xe9\xbd\x90\xe4\xba\x86\xe5\x90\x97\"\n"
    "ensemble zab replicas=5 observers=1 seed=18446744073709551615 latency=3ms fsync=400us tick=2s initLimit=7 "
    "syncLimit=9\n\n"
    "# a comment\n"
    "param victim=follower\n"
    "expect leader within 5s as A   # and another\n"
    "say \"\xe9\x80\x89\xe4\xb8\xbe # no comment\"\n"
    "client x at A,2\n"
    "at 3s client x: create -e -s \"/with blank\" \"two words\"\n"
    "after 200ms kill leader\n"
    "wait 40us\n"
    "step\n"
    "by user\n"
    "by campaign\n"
    "at 4s step 12\n"
    "repeat 12 client x: set /a b 3\n"
    "on A logged path=/x zxid=1:5 within 2s\n"
    "  kill A\n"
    "\tsay \"tab\" zh_CN \"\xe5\x88\xb6\xe8\xa1\xa8\"\n"
    "on any acked\n"
    "expect leader not A,1 within 1s as B\n"
    "expect no leader within 5s\n"
    "expect committed path=/x\n"
    "expect response x NoNode within 3s\n"
    "expect response x ok \"data=two words\"\n"
    "expect responses x ok\n"
    "expect responses x InvalidACL\n"
    "expect role B,2 observing\n"
    "expect present path=/x data=1 on B\n"
    "expect absent \"path=/with blank\" on all\n"
    "expect sync 1 trunc\n"
    "expect fired path=/x 2\n"
    "cut 1,2<->*\n"
    "heal all\n"
    "verify\n"
    "on any followers received NEWLEADER from leader within 1s\n"
    "on leader sent PROPOSAL to any not leader path=/x\n"
    "  on 2 died\n"
    "    hold ACK 1->2 zxid=1:5\n"
    "  deliver ACK 1->2\n"
    "on 3 snapshot\n"
    "branch \"the one\" zh_CN \"\xe7\x94\xb2\"\n"
    "  kill $victim\n"
    "  on 1 looking\n"
    "    restart $victim\n"
    "branch other\n"
    "  say \"$victim lives, $nobody does not\"\n"
    "expect epoch 2\n"
    "expect response x ok path=/x0000000001\n"
    "expect response x refused\n"
    "expect violation Z-15 within 1s\n"
    "verify Z-01 S-02\n"
    "expect converged within 5s\n";

}  // namespace

class TestScenarioText : public QObject {
    Q_OBJECT
private slots:
    void ensembleLineRoundTrips() {
        simulator::SimulatorConfig config;
        config.voterCount = 5;
        config.finalizeWait = {};
        config.groups = {NodeSet{}, NodeSet{}};
        for (std::uint8_t n = 1; n <= 5; ++n)
            config.groups[n <= 2 ? 0 : 1].insert(NodeId{n});
        const auto read = scenario::parseEnsembleLine(scenario::formatEnsembleLine(config));
        QVERIFY(read.ok());
        QCOMPARE(scenario::formatEnsembleLine(*read), scenario::formatEnsembleLine(config));
        for (const auto& [line, error] :
             {std::pair("", "1:1: expected ensemble, found the end of the line"),
              {"ensemble pbft", "1:10: expected zab, paxos, multipaxos, raft or eventual, found \"pbft\""},
              {"ensemble paxos replicas=3 learners=1",
               "1:37: replicas= gives each node every role and cannot be combined with proposers=, acceptors= or "
               "learners=, found the end of the line"},
              {"ensemble eventual r=2 replicas=1",
               "1:33: r and w cannot exceed the number of replicas, found the end of the line"},
              {"ensemble paxos without=durable-ack",
               "1:16: without must be rules among majority, adopt-value, report-vote, durable-promise, keep-promise, "
               "accept-promises, found \"durable-ack\""},
              {"ensemble zab replicas=0", "1:14: replicas must be a number from 1 to 9, found \"0\""}}) {
            const auto refused = scenario::parseEnsembleLine(line);
            QVERIFY(!refused.ok());
            QCOMPARE(refused.error().message(), std::string(error));
        }
    }
    void paxosEnsembleLineRoundTrips() {
        for (const char* line :
             {"ensemble paxos", "ensemble paxos replicas=5 backoff=fixed retry=1s",
              "ensemble paxos proposers=3 acceptors=5 learners=0 seed=7 without=report-vote backoff=none"}) {
            const auto read = scenario::parseEnsembleLine(line);
            QVERIFY2(read.ok(), line);
            const auto again = scenario::parseEnsembleLine(scenario::formatEnsembleLine(*read));
            QVERIFY(again.ok());
            QVERIFY(again->paxosSettings == read->paxosSettings);
            QCOMPARE(again->seed, read->seed);
            QVERIFY(again->variant == read->variant);
        }
    }
    /// The tables in GRAMMAR.md must list every setting of the ensemble line with its default.
    void grammarListsEachSettingWithDefault_data() {
        QTest::addColumn<QString>("protocol");
        QTest::newRow("zab") << "zab";
        QTest::newRow("paxos") << "paxos";
        QTest::newRow("eventual") << "eventual";
    }
    void grammarListsEachSettingWithDefault() {
        QFETCH(const QString, protocol);
        const QString ensemble = "ensemble " + protocol;
        QFile file(QStringLiteral(QS_SOURCE_DIR "/resources/docs/reference/GRAMMAR.md"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QStringList parts =
            QString::fromUtf8(file.readAll()).split(QRegularExpression("## Paxos|## The AP store"));
        const QString part = parts.at(QStringList{"zab", "paxos", "eventual"}.indexOf(protocol));
        const QString text = protocol == "zab" ? part : part.section("\n## ", 0, 0);
        const auto usual = parse((ensemble + "\nverify\n").toStdString(), "f");
        QVERIFY(usual.ok());
        QStringList named;
        static const QRegularExpression row("^\\| `(\\w+)` \\| ([^|]+) \\|", QRegularExpression::MultilineOption);
        for (auto rows = row.globalMatch(text); rows.hasNext();) {
            const auto match = rows.next();
            named += match.captured(1) + "=";
            // These defaults have no syntax.
            if (match.captured(2) == "none" || match.captured(2) == "all 1") continue;
            const QString line = ensemble + " " + named.last() + match.captured(2) + "\nverify\n";
            const auto parsed = parse(line.toStdString(), "f");
            QVERIFY2(parsed.ok(), qPrintable(line));
            QCOMPARE(format(*parsed), format(*usual));
        }
        static const QRegularExpression key("\\w+=");
        QStringList known;
        for (auto keys = key.globalMatch(message((ensemble + " color\n").toStdString())); keys.hasNext();)
            known += keys.next().captured();
        named.sort();
        known.sort();
        QCOMPARE(named, known);
    }

    void errorNamesTheNewerReleaseThatSavedTheRun() {
        const auto errorOf = [](const std::string& firstLine) {
            return scenario::parse(firstLine + "teleport 1\n", "run").error().message();
        };
        const std::string newer = "# Saved by Quorumscope 10.2.0\n";
        QVERIFY(errorOf(newer).starts_with(
            "run:2:1: the run is from the newer release 10.2.0, and this is Quorumscope " QS_VERSION));
        QVERIFY(scenario::parse(newer + "kill 1\n", "run").ok());

        for (const std::string& line : {scenario::savedByLine(), std::string("# Saved by Quorumscope 0.10.0\n")})
            QCOMPARE(errorOf(line), errorOf("\n"));
    }

    void parsesHeader() {
        const auto s = parse(Everything, "f");
        QVERIFY2(s.ok(), message(Everything).toUtf8());
        QCOMPARE(s->name.text, std::string("All of it: \"quoted\", \xe4\xbd\xa0\xe5\xa5\xbd"));
        QCOMPARE(s->name.chinese, std::string("\xe5\x85\xa8\xe9\x83\xa8"));
        QCOMPARE(s->question.text, std::string("Is it all?"));
        QCOMPARE(s->question.chinese, std::string("\xe9\xbd\x90\xe4\xba\x86\xe5\x90\x97"));
        QCOMPARE(s->config.voterCount, 5);
        QCOMPARE(s->config.observerCount, 1);
        QCOMPARE(s->config.seed, UINT64_MAX);
        QCOMPARE(s->config.latency.us, 3000);
        QCOMPARE(s->config.fsyncTime.us, 400);
        QCOMPARE(s->config.tickTime.us, 2000000);
        QCOMPARE(s->config.initLimit, 7);
        QCOMPARE(s->config.syncLimit, 9);
    }

    void parsesSteps() {
        const auto s = parse("at 3s kill 2\nafter 5ms heal all\non 1 logged path=/x\n  say \"now\"\nverify\n", "f");
        QVERIFY(s.ok());
        WaitForEvent logged;
        logged.nodeSelector = "1";
        logged.path = "/x";
        logged.timeout = VirtualTime::ofMs(10000);
        const std::vector<ScenarioStep> want = {{1, 0, DelayStep{true, VirtualTime::ofMs(3000)}},
                                                {1, 0, RunCommand{"kill 2", 1}},
                                                {2, 0, DelayStep{false, VirtualTime::ofMs(5)}},
                                                {2, 0, RunCommand{"heal all", 1}},
                                                {3, 0, logged},
                                                {4, 1, ShowCaption{{"now"}}},
                                                {5, 0, VerifyInvariants{}}};
        QVERIFY(std::equal(s->steps.begin(), s->steps.end(), want.begin(), want.end()));
        QCOMPARE(s->steps[5].line, 4);
    }

    void acceptsInvariantNames() {
        const auto s = parse("verify agreement linearizable Z-08\n", "f");
        QVERIFY(s.ok());
        const auto& verify = std::get<VerifyInvariants>(s->steps.back().action);
        QCOMPARE(verify.checkIds, (std::vector<std::string>{"Z-03", "S-01", "Z-08"}));
    }

    void acceptsCrLf() { QCOMPARE(message("wait 1s\r\nverify\r\n"), QString("no error")); }

    void parseFormatParseIsIdentity() {
        const auto first = parse(Everything, "f");
        QVERIFY2(first.ok(), message(Everything).toUtf8());
        const std::string text = format(*first);
        const auto second = parse(text, "f");
        QVERIFY2(second.ok(), text.c_str());
        QVERIFY(first->steps == second->steps);
        QVERIFY(second->name == first->name);
        QVERIFY(second->question == first->question);
        QVERIFY(second->branches == first->branches);
        QCOMPARE(format(*second), text);
        QVERIFY(text.contains("\xe9\x80\x89\xe4\xb8\xbe"));
    }

    void keepsEmptyBranches() {
        const auto first = parse("branch a\nbranch b\n  kill 1\nbranch c\n", "f");
        QVERIFY(first.ok());
        const auto second = parse(format(*first), "f");
        QVERIFY(second.ok());
        QVERIFY(second->branches == first->branches);
        QVERIFY(second->steps == first->steps);
    }

    void settingsOverrideParameters() {
        const char* text = "param n=3\nensemble zab replicas=$n\nkill $n\n";
        const auto asWritten = parse(text, "f");
        QVERIFY(asWritten.ok());
        QCOMPARE(asWritten->config.voterCount, 3);
        const auto set = parse(text, "f", {{"n", "5"}});
        QVERIFY(set.ok());
        QCOMPARE(set->config.voterCount, 5);
        QVERIFY(set->steps.front().action == StepAction(RunCommand{"kill 5", 1}));
        const auto unknown = parse(text, "f", {{"m", "5"}});
        QVERIFY(!unknown.ok());
        QCOMPARE(QString::fromStdString(unknown.error().message()), QString("f: cannot set unknown parameter \"m\""));
    }

    void expandsEachBranchToSeparateScenario() {
        const auto s = parse("wait 1s\nbranch a\n  kill 1\nbranch b\n  kill 2\nverify\n", "f");
        QVERIFY(s.ok());
        const auto all = expandBranches(*s);
        QCOMPARE(all.size(), 2UZ);
        QCOMPARE(all[0].steps.size(), 3UZ);
        QVERIFY(all[0].steps[1].action == StepAction(RunCommand{"kill 1", 1}));
        QVERIFY(all[1].steps[1].action == StepAction(RunCommand{"kill 2", 1}));
        QVERIFY(std::holds_alternative<VerifyInvariants>(all[1].steps[2].action));
    }

    void parsesTranslations() {
        const auto s = parse("scenario X zh_CN Y\nsay a zh_CN b\nsay c\nbranch d zh_CN e\nbranch f\n", "f");
        QVERIFY(s.ok());
        QVERIFY(s->steps[0].action == StepAction(ShowCaption{{"a", "b"}}));
        QVERIFY(s->steps[1].action == StepAction(ShowCaption{{"c"}}));
        const auto all = expandBranches(*s);
        QVERIFY(all[0].name == (BilingualText{"X: d", "Y：e"}));
        QVERIFY(all[1].name == (BilingualText{"X: f", "Y：f"}));
    }

    void rejectsQuotedKeyword() {
        for (const char* text : {"\"wait\" 1s\n", "\"kill\" 1\n", "at 1s \"after\" 2s\n"})
            QVERIFY2(!parse(text, "f").ok(), text);
    }

    void errorsReportLineAndColumn_data() {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QString>("error");
        const auto row = [](const char* name, const char* text, const char* error) {
            QTest::newRow(name) << QByteArray(text) << QString(error);
        };
        row("empty file", "", "f.scenario:1:1: expected at least one step, found the end of the file");
        row("only comments", "# nothing\n", "f.scenario:2:1: expected at least one step, found the end of the file");
        row("unknown verb", "wait 1s\nkil 3\n",
            "f.scenario:2:1: expected kill, stop, restart, poweroff, freeze, thaw, cut, heal, delay, disk, hold, "
            "release, slow, skew, drift, clog, deliver, drop, duplicate, reset, fire, add-server, remove-server, "
            "propose, conn, client, name, inject, "
            "recipe or sites, found \"kil\"");
        row("bad node", "kill x\n",
            "f.scenario:1:6: expected a node (1 to 63, leader, followers, follower, observers, minority, "
            "majority, all or a bound name), found \"x\"");
        row("column after a time prefix", "at 3s   kill   x\n",
            "f.scenario:1:16: expected a node (1 to 63, leader, followers, follower, observers, minority, "
            "majority, all or a bound name), found \"x\"");
        row("incomplete command", "kill\n",
            "f.scenario:1:5: expected a node (a number, leader, followers, all or a bound name), found the end of the "
            "line");
        row("name not bound yet", "kill A\nexpect leader as A\n",
            "f.scenario:1:6: expected a node (1 to 63, leader, followers, follower, observers, minority, "
            "majority, all or a bound name), found \"A\"");
        row("no duration", "wait soon\n",
            "f.scenario:1:6: expected a duration such as 500ms or 3s, at most 1000 days, found \"soon\"");
        row("duration too long", "wait 90000000s\n",
            "f.scenario:1:6: expected a duration such as 500ms or 3s, at most 1000 days, found \"90000000s\"");
        row("too many replicas", "ensemble zab replicas=10\n",
            "f.scenario:1:14: replicas must be a number from 1 to 9, found \"10\"");
        row("unknown setting", "ensemble zab color=red\n",
            "f.scenario:1:14: expected replicas=, observers=, seed=, latency=, fsync=, tick=, initLimit=, syncLimit=, "
            "snapCount=, commitLogCount=, startCounter=, firstSequence=, finalizeWait=, readonly=, bandwidth=, slice=, "
            "production=, reconfigEnabled=, without=, weights= or groups=, found \"color=red\"");
        row("unknown variant", "ensemble zab without=late-ack\n",
            "f.scenario:1:14: without must be rules among newest-history, new-epoch, truncate, durable-ack, "
            "commit-quorum, log-diff, durable-history, history-first, keep-proposals, found \"late-ack\"");
        row("weight of a non-voter", "ensemble zab replicas=3 weights=4:1\n",
            "f.scenario:1:36: invalid weights or groups: server 4 has a weight but is not a voter, found the end of "
            "the line");
        row("no weights at all", "ensemble zab replicas=2 weights=1:0,2:0\n",
            "f.scenario:1:40: invalid weights or groups: all voters have weight 0, found the end of the line");
        row("a voter without a group", "ensemble zab groups=1|2\n",
            "f.scenario:1:24: invalid weights or groups: a voter is not in any group, found the end of the line");
        row("malformed weights", "ensemble zab weights=1=2\n",
            "f.scenario:1:14: expected a value such as weights=1:2,3:0, found \"weights=1=2\"");
        row("wait too long", "ensemble zab finalizeWait=2m\n",
            "f.scenario:1:14: finalizeWait must be a duration from 0s to 60s, found \"2m\"");
        row("invalid flag value", "ensemble zab readonly=maybe\n",
            "f.scenario:1:14: readonly must be on or off, found \"maybe\"");
        row("another protocol", "ensemble pbft\n",
            "f.scenario:1:10: expected zab, paxos, multipaxos, raft or eventual, found \"pbft\"");
        row("latency of zero", "ensemble zab latency=0ms\n",
            "f.scenario:1:14: latency must be a duration such as 10ms, found \"0ms\"");
        row("ensemble too late", "wait 1s\nensemble zab\n",
            "f.scenario:2:1: `ensemble` must appear only once, before the first step");
        row("block without on", "wait 1s\n  kill 1\n",
            "f.scenario:2:3: an indented line must be inside an `on`, `task` or `branch` block, found \"kill\"");
        row("unknown event", "on 1 eaten\n",
            "f.scenario:1:6: expected proposed, logged, durable, acked, committed, applied, sent, received, looking, "
            "established, serving, died, snapshot, promised, accepted, chosen or learned, found \"eaten\"");
        row("bad zxid", "on 1 logged zxid=five\n", "f.scenario:1:13: expected zxid=EPOCH:COUNTER, found \"zxid=five\"");
        row("unknown expectation", "expect rain\n",
            "f.scenario:1:8: expected leader, no leader, committed, response, responses, role, present, absent, sync, "
            "fired, converged, epoch, voters, log, injected, exit, ready, check, final, chosen, nothing chosen, "
            "learned, "
            "ballots, stale read, holders, tolerates site failure or violation, found \"rain\"");
        row("relative path", "expect committed path=x\n", "f.scenario:1:18: expected path=/..., found \"path=x\"");
        row("unknown result", "expect response c NoNod\n",
            "f.scenario:1:19: expected ok, ConnectionLoss, refused or an error name such as NoNode, found \"NoNod\"");
        row("unknown result for all responses", "expect responses c \"two words\"\n",
            "f.scenario:1:20: expected ok, ConnectionLoss, refused or an error name such as NoNode, found \"two "
            "words\"");
        row("invalid client name", "expect response \"a b\" ok\n",
            "f.scenario:1:17: expected a client name containing only letters, digits, periods, _ and -, found \"a b\"");
        row("quote inside a word", "expect response c ok data=\"a\"\n",
            "f.scenario:1:22: quote the whole setting, as in \"data=a b\"");
        row("action after an event", "on 1 applied kill 1\n",
            "f.scenario:1:14: expected the end of the line (actions go on the next line), found \"kill\"");
        row("trailing token", "wait 1s now\n", "f.scenario:1:9: expected the end of the line, found \"now\"");
        row("no such check", "verify Z-99\n",
            "f.scenario:1:8: expected a check ID such as Z-01 (see `quorumscope list checks`), found \"Z-99\"");
        row("ZAB invariant in Paxos", "ensemble paxos\nverify linearizable\n",
            "f.scenario:2:8: expected a check ID such as P-01 (see `quorumscope list checks`), found "
            "\"linearizable\"");
        row("timeout on nothing chosen", "ensemble paxos\nexpect nothing chosen within 5s\n",
            "f.scenario:2:23: expected the end of the line, found \"within\"");
        row("half of three", "ensemble paxos acceptors=3 without=majority\n",
            "f.scenario:1:44: without=majority needs an even number of acceptors, found the end of the line");
        row("half of three replicas", "ensemble paxos replicas=3 without=majority\n",
            "f.scenario:1:43: without=majority needs an even number of acceptors, found the end of the line");
        row("message of another protocol", "at 1s  repeat 2 hold PROMISE 1->2\n",
            "f.scenario:1:22: PROMISE applies only to Paxos and Multi-Paxos, but this ensemble runs ZAB");
        row("node of another protocol", "cut 1->A2\n",
            "f.scenario:1:5: A2 applies only to Paxos, but this ensemble runs ZAB");
        row("command of other protocols", "ensemble paxos\nclient c at 1\n",
            "f.scenario:2:1: client applies only to ZAB, Multi-Paxos, Raft and the AP store, but this ensemble runs "
            "Paxos");
        row("task of another protocol", "ensemble paxos\ntask \"t\"\n  kill leader\n",
            "f.scenario:3:8: leader applies only to ZAB, Multi-Paxos, Raft and the AP store, but this ensemble runs "
            "Paxos");
        row("event of another protocol", "on any chosen\n",
            "f.scenario:1:8: chosen applies only to Paxos, but this ensemble runs ZAB");
        row("node of an event", "ensemble eventual\non any observers died\n",
            "f.scenario:2:8: observers applies only to ZAB, Multi-Paxos and Raft, but this ensemble runs the AP store");
        row("message of an event", "on 1 received WRITE\n",
            "f.scenario:1:15: WRITE applies only to the AP store, but this ensemble runs ZAB");
        row("content of an event", "ensemble paxos\non P1 sent ACCEPT path=/a\n",
            "f.scenario:2:19: path applies only to ZAB, Multi-Paxos, Raft and the AP store, but this ensemble runs "
            "Paxos");
        row("expectation of another protocol", "ensemble eventual\nexpect no leader\n",
            "f.scenario:2:11: leader applies only to ZAB, Multi-Paxos and Raft, but this ensemble runs the AP store");
        row("role of another protocol", "ensemble eventual\nexpect role 1 leading\n",
            "f.scenario:2:15: leading applies only to ZAB, Multi-Paxos and Raft, but this ensemble runs the AP store");
        row("no such node", "expect role 7 following\n", "f.scenario:1:13: node 7 does not exist");
        row("no such peer", "on any sent PING to 8\n", "f.scenario:1:21: node 8 does not exist");
        row("no observers", "on observers died\n", "f.scenario:1:4: there are currently no observers");
        row("no such acceptor", "ensemble paxos\non A4 accepted\n", "f.scenario:2:4: node A4 does not exist");
        row("message without a path", "on 1 sent PING path=/a\n",
            "f.scenario:1:16: PING messages cannot be matched by path");
        row("no such message", "on 1 sent to 2 PROPOSE\n",
            "f.scenario:1:16: expected the end of the line (actions go on the next line), found \"PROPOSE\"");
        row("duplicate branch", "branch a\n  wait 1s\nbranch a\n", "f.scenario:3:8: branch \"a\" is already defined");
        row("branch in a block", "on 1 died\n  branch a\n", "f.scenario:2:3: `branch` must not be indented");
        row("duplicate parameter", "param a=1\nparam a=2\n", "f.scenario:2:7: parameter \"a\" is already defined");
        row("parameter without a value", "param a\n",
            "f.scenario:1:7: expected NAME=VALUE with an alphanumeric name, found \"a\"");
        row("open quote", "say \"hello\n", "f.scenario:1:5: missing closing quote");
        row("no translation", "say \"hello\" zh_CN\n",
            "f.scenario:1:18: expected quoted text, found the end of the line");
        row("another language", "say \"hello\" fr \"salut\"\n",
            "f.scenario:1:13: expected the end of the line, found \"fr\"");
        row("three texts", "scenario a zh_CN b c\n", "f.scenario:1:20: expected the end of the line, found \"c\"");
        row("second question", "question a\nquestion b\n", "f.scenario:2:1: a scenario can have only one question");
        row("duplicate branch, translated", "branch a zh_CN b\nbranch a zh_CN c\n",
            "f.scenario:2:8: branch \"a\" is already defined");
        row("not UTF-8", "say \"\xff\"\n", "f.scenario:1:6: invalid UTF-8");
        row("reserved name", "expect leader as leader\n",
            "f.scenario:1:18: expected a name such as A, found \"leader\"");
        row("too many repeats", "repeat 10001 kill 1\n",
            "f.scenario:1:8: expected a repeat count from 1 to 10000, found \"10001\"");
        row("nothing to say", "say \"\"\n", "f.scenario:1:5: expected quoted text, found an empty string");
        row("nothing to repeat", "repeat 3\n", "f.scenario:1:9: expected a command, found the end of the line");
    }
    void errorsReportLineAndColumn() {
        QFETCH(QByteArray, text);
        QFETCH(QString, error);
        QCOMPARE(message(text.toStdString()), error);
    }

    void rejectsOversizedText() {
        QCOMPARE(message(std::string(MaxScenarioBytes + 1, '#')),
                 QString("f.scenario: a scenario must not exceed 256 MiB"));
    }

    void rejectsByteOrderMarkInsideText() {
        QCOMPARE(message("wait 1s\n\xef\xbb\xbfwait 1s\n").section(':', 0, 2), QString("f.scenario:2:1"));
    }

    void parameterEndsAtNonNameCharacter() {
        const auto s = parse("param A=1\nparam N=7\ncut $A->2\nclient a: create /job-$N-part\n", "f");
        QVERIFY2(s.ok(), s ? "" : s.error().message().c_str());
        QCOMPARE(std::get<RunCommand>(s->steps[0].action).text, std::string("cut 1->2"));
        QCOMPARE(std::get<RunCommand>(s->steps[1].action).text, std::string("client a: create /job-7-part"));
    }

    void parameterExpandsToOneToken() {
        const auto s = parse("param \"D=v 0\"\nparam E=\nclient a: set /x $D\nclient a: set /x $E\n", "f");
        QVERIFY2(s.ok(), s ? "" : s.error().message().c_str());
        QCOMPARE(std::get<RunCommand>(s->steps[0].action).text, std::string("client a: set /x \"v 0\""));
        QCOMPARE(std::get<RunCommand>(s->steps[1].action).text, std::string("client a: set /x \"\""));
    }

    void parsesManyTimePrefixesOnOneLine() {
        std::string line;
        for (int i = 0; i < 200'000; ++i)
            line += "at 0s ";
        const auto s = parse(line + "kill 1\n", "f");
        QVERIFY(s.ok());
        QCOMPARE(s->steps.size(), 200'001UZ);
    }

    void limitsExpandedSize() {
        const auto params = [](int count) {  // The last value has 10^count bytes.
            std::string out = "param p1=0123456789\n";
            for (int i = 2; i <= count; ++i) {
                out += "param p" + std::to_string(i) + "=";
                for (int k = 0; k < 10; ++k)
                    out += "$p" + std::to_string(i - 1);
                out += "\n";
            }
            return out;
        };
        const auto numbered = [](const std::string& before, int count, const std::string& after) {
            std::string out;
            for (int i = 0; i < count; ++i)
                out += before + std::to_string(i) + after;
            return out;
        };
        const QString limit = ": param, repeat and branch expand the file by more than the limit of 16 MiB";
        QCOMPARE(message(params(8) + "verify\n"), "f.scenario:8:7" + limit);
        QCOMPARE(message(params(6) + numbered("say ", 20, "$p6\n")), "f.scenario:22:5" + limit);
        QCOMPARE(message(params(4) + "repeat 10000 client a: set /a $p4\n"), "f.scenario:5:1" + limit);
        QCOMPARE(message(params(6) + numbered("branch b", 20, "\n  verify\n")), "f.scenario:35:1" + limit);
        QCOMPARE(message(params(6) + "repeat 10 client a: set /a $p6\n"), "no error");
        QCOMPARE(message(numbered("param p", 101, "=x\n")),
                 "f.scenario:101:7: a scenario can have at most 100 parameters");
        QCOMPARE(message(numbered("branch b", 101, "\n")),
                 "f.scenario:101:1: a scenario can have at most 100 branches");
        QVERIFY(message("ensemble paxos retry=1us\nverify\n").contains("retry must be a duration from 1ms"));
        QVERIFY(
            message("ensemble eventual antiEntropy=1us\nverify\n").contains("antiEntropy must be a duration from 1ms"));
    }

    void detectsInvalidUtf8() {
        QVERIFY(!findInvalidUtf8("plain, \xc3\xa9, \xe4\xbd\xa0, \xf0\x9f\x98\x80"));
        QCOMPARE(findInvalidUtf8("ab\x80").value(), 2U);
        QCOMPARE(findInvalidUtf8("\xc0\xaf").value(), 0U);          // overlong
        QCOMPARE(findInvalidUtf8("a\xed\xa0\x80").value(), 1U);     // surrogate
        QCOMPARE(findInvalidUtf8("\xf4\x90\x80\x80").value(), 0U);  // beyond U+10FFFF
        QCOMPARE(findInvalidUtf8("a\xe4\xbd").value(), 1U);         // truncated
    }
};

QTEST_APPLESS_MAIN(TestScenarioText)

}  // namespace tst_scenario_text

#include "tst_scenario_text.moc"
