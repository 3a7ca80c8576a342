// Tests starting from a given state: every state that a run reaches is accepted and safe, and impossible ones are
// refused.
#include <QTest>

#include "engine/simulation/scenario/ensemble_line.h"
#include "engine/simulation/scenario/scenario.h"
#include "tests/engine/simulation/simulator/checked_ensemble.h"

namespace tst_given_state {

using namespace qs;
using namespace qs::simulator;
using test::CheckedEnsemble;

namespace {

constexpr std::uint64_t SeedCount = 100;

GivenDisks disksOf(const std::string& text) {
    const auto parsed = scenario::parse(text, "state");
    if (!parsed) qFatal("%s", parsed.error().message().c_str());
    return std::get<GivenDisks>(resolveGivenState(parsed->config, GivenRules::Legacy));
}

/// Returns the field of each node, as in "2 2 1".
std::string columnOf(const GivenDisks& disks, const char* field, Protocol protocol) {
    std::string out;
    for (const auto& [node, disk] : disks)
        out += (out.empty() ? "" : " ") + formatGivenField(disk, field, protocol);
    return out;
}

/// Returns the start of a run as File > Save run writes it, without the line that later releases add.
std::string savedByRelease(const std::string& protocol, const std::string& options, const std::string& given) {
    return "ensemble " + protocol +
           " replicas=3 observers=0 seed=1 latency=10ms fsync=2ms tick=500ms initLimit=10 syncLimit=4 snapCount=1000" +
           options + "\n" + given;
}

}  // namespace

class TestGivenState : public QObject {
    Q_OBJECT
private slots:
    void reachedStatesAreAcceptedAndSafe_data() {
        QTest::addColumn<QString>("line");
        for (const char* line : {"raft basic=on replicas=3", "raft basic=on replicas=5", "zab replicas=3",
                                 "zab replicas=4", "zab replicas=5", "paxos acceptors=3", "paxos acceptors=5"})
            QTest::newRow(line) << QString::fromLatin1(line);
    }
    void reachedStatesAreAcceptedAndSafe() {
        QFETCH(QString, line);
        SimulatorConfig empty = scenario::parseEnsembleLine("ensemble " + line.toStdString()).value();
        std::uint64_t unequalCount = 0;
        for (empty.seed = 1; empty.seed <= SeedCount; ++empty.seed) {
            Rng rng(empty.seed);
            CheckedEnsemble source(empty);
            source.injectRandomFaults(rng, rng.uniformBetween(5, 80));

            SimulatorConfig reached = source.givenConfig();
            const auto resolved = resolveGivenState(reached);
            if (const auto* problem = std::get_if<GivenProblem>(&resolved))
                QFAIL((scenario::formatEnsemble(reached) + problem->text.english).c_str());

            // A completed state must be as safe as a real one.
            if (empty.seed % 2 == 0) test::hideOptionalFields(reached, rng, 70);
            const std::string text = scenario::formatEnsemble(reached);
            const auto parsed = scenario::parse(text, "state");
            QVERIFY2(parsed.ok(), (parsed ? "" : text + parsed.error().message()).c_str());
            const SimulatorConfig& config = parsed->config;

            CheckedEnsemble run(config);
            run.injectRandomFaults(rng, 80);
            run.execute("heal all");
            (void)run.tryExecute("restart all");
            run.pass(30s);
            // Basic Raft commits and truncates old entries only together with a new one.
            if (config.protocol != Protocol::Paxos) run.executeEach({"client z at all", "client z: create /z"}, 10s);
            QVERIFY2(run.violations.empty(), (text + run.violations).c_str());

            const auto disks = std::get<GivenDisks>(resolveGivenState(config));
            const std::vector<NodeId> voters = config.membership().voters.nodes();
            const GivenDisk& first = disks.at(voters.front());
            const GivenDisk& last = disks.at(voters.back());
            if (first.log != last.log || first.accepted != last.accepted) ++unequalCount;
            if (config.protocol == Protocol::Paxos) continue;

            QVERIFY2(run.simulator.hasConverged(), text.c_str());
        }
        QVERIFY2(unequalCount >= SeedCount / 10, "too few states have disks that differ");
    }

    void omittedFieldsAreCompleted_data() {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("field");
        QTest::addColumn<QString>("values");
        const auto row = [](const char* name, const char* text, const char* field, const char* values) {
            QTest::addRow("%s: %s", name, field) << QString(text) << QString(field) << QString(values);
        };
        const char* zab = "zab\ngiven 1 log=1:1-5\ngiven 2 log=1:1-5,2:1-3\ngiven 3 log=1:1-7";
        row("an epoch needs its quorum", zab, "currentEpoch", "2 2 1");
        zab = "zab\ngiven 1 log=2:3\ngiven 2 log=1:8\ngiven 3 log=1:7";
        row("a last zxid has a history", zab, "log", "1:1-8,2:1-3 1:1-8 1:1-7");
        zab = "zab\ngiven 1 log=2:3\ngiven 2 log=1:1-5,2:1\ngiven 3 log=1:7";
        row("another log has that history", zab, "log", "1:1-5,2:1-3 1:1-5,2:1 1:1-7");
        zab = "zab\ngiven 1 log=5\ngiven 2 log=5\ngiven 3 log=3 currentEpoch=2";
        row("the voters of epoch 2 have been synchronized since", zab, "acceptedEpoch", "3 3 3");

        const char* raft = "raft basic=on\ngiven 1 log=1,1,2\ngiven 2 log=1,1 term=4\ngiven 3 log=1 term=4";
        row("no node is left behind", raft, "term", "4 4 4");
        row("a term without entries has candidates", raft, "vote", "1 2 3");
        raft = "raft basic=on\ngiven 1 log=1,1,2,2,4\ngiven 2 log=1,1,2\ngiven 3 log=1,1,3";
        row("a newer log has denied its vote", raft, "vote", "1 1 none");
        raft = "raft basic=on\ngiven 1 log=1,1\ngiven 2 log=1,1\ngiven 3 log=1,2";
        row("a later leader has copied an old entry", raft, "term", "3 3 3");
        row("a later leader has copied an old entry", raft, "vote", "1 1 none");
    }
    void omittedFieldsAreCompleted() {
        QFETCH(QString, text);
        QFETCH(QString, field);
        QFETCH(QString, values);
        const SimulatorConfig config = scenario::parse("ensemble " + text.toStdString(), "state").value().config;
        const GivenDisks afterSaving = disksOf(scenario::formatEnsemble(config));
        QCOMPARE(columnOf(afterSaving, qPrintable(field), config.protocol), values.toStdString());
    }

    void runOfTheFirstReleaseKeepsItsDefaults() {
        const std::string zab = savedByRelease("zab", "", "given 1 log=1:1-5\ngiven 2 log=2:3\ngiven 3 log=1:1-7\n");
        const std::string resaved = scenario::formatEnsemble(scenario::parse(zab, "run").value().config);
        for (const std::string& text : {zab, resaved}) {
            QCOMPARE(columnOf(disksOf(text), "log", Protocol::Zab), "1:1-5 2:1-3 1:1-7");
            QCOMPARE(columnOf(disksOf(text), "currentEpoch", Protocol::Zab), "1 2 1");
            QCOMPARE(columnOf(disksOf(text), "acceptedEpoch", Protocol::Zab), "2 2 2");
        }
        CheckedEnsemble run(scenario::parse(zab, "run").value().config);
        run.pass(3s);
        QVERIFY(run.leader() == NodeId{2});

        const GivenDisks raft = disksOf(
            savedByRelease("raft", " basic=on", "given 1 log=1,1,2\ngiven 2 log=1,1 term=4\ngiven 3 log=1 term=4\n"));
        QCOMPARE(columnOf(raft, "term", Protocol::Raft), "2 4 4");
        QCOMPARE(columnOf(raft, "vote", Protocol::Raft), "1 none none");

        QVERIFY(!scenario::parse(savedByRelease("zab", "", "given 1 log=2:1 acceptedEpoch=1\n"), "run"));
    }

    void typedFormsAreUnderstood_data() {
        QTest::addColumn<QString>("ensemble");
        QTest::addColumn<QString>("field");
        QTest::addColumn<QString>("typed");
        QTest::addColumn<QString>("meaning");
        const auto rows = [](const char* ensemble, const char* field, const char* meaning,
                             std::initializer_list<const char*> forms) {
            for (const char* typed : forms)
                QTest::addRow("%s=%s", field, typed)
                    << QString(ensemble) << QString(field) << QString(typed) << QString(meaning);
        };
        const char* const raft = "raft basic=on";
        rows(raft, "log", "1,1,2", {"1，1，2", "１　１　２", "1、1、2", "[1, 1, 2]", "1;1;2;", "1 × 2 2", "1Ｘ2，2"});
        rows(raft, "term", "12", {"１２", "0xC"});
        rows(raft, "vote", "2", {"２", "S2", "node 2", "节点2"});
        rows(raft, "vote", "none", {"None", "null", "-", "无"});
        rows("zab", "log", "2:1-8", {"0x200000008", "0X200000008", "２：８", "2 : 8", "2:1–8", "2：1～8", "2:1-2:8"});
        rows("zab", "log", "1:1-10,2:1", {"0x100000001-0x10000000a 0x200000001", "1：1－10，2：1"});
        rows("zab", "log", "1:1-8", {"8", "0x8", "0x100000008"});
        rows("zab", "log", "", {"0", "0x0", "0:0", "[]"});
        rows("paxos replicas=3", "promised", "3.2", {"３．２", "3。2", "3.P2"});
        rows("paxos replicas=3", "value", "Ａ，b", {"Ａ，b"});
    }
    void typedFormsAreUnderstood() {
        QFETCH(QString, ensemble);
        QFETCH(QString, field);
        QFETCH(QString, typed);
        QFETCH(QString, meaning);
        SimulatorConfig config = scenario::parseEnsembleLine("ensemble " + ensemble.toStdString()).value();
        config.given[NodeId{1}][field.toStdString()] = typed.toStdString();

        const auto read = readGivenFields(config);
        if (const auto* problem = std::get_if<GivenProblem>(&read)) QFAIL(problem->text.english.c_str());
        const GivenDisk& disk = std::get<GivenFields>(read).disks.at(NodeId{1});
        QCOMPARE(formatGivenField(disk, field.toStdString(), config.protocol), meaning.toStdString());
    }

    void impossibleStateNamesThePlaceAndTheRule_data() {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("message");
        const auto row = [](const char* ensemble, const char* given, const char* message) {
            QTest::newRow(given) << QStringLiteral("ensemble %1\n%2\n").arg(ensemble, given) << QString(message);
        };
        const char* const raft = "raft basic=on";
        row(raft, "given 2 log=1,3,2", "state:2:9: node 2: entry 3 has a lower term than entry 2");
        row(raft, "given 2 log=3x10,2", "entry 11 has a lower term than entry 10");
        row(raft, "given 2 log=1x5000", "at most 1000 entries");
        row(raft, "given 2 log=1,x", "node 2: entry 2 must be a term");
        row(raft, "given 1 log=1,2\ngiven 2 log=1,1,2", "state:3:9: node 2: term 2 begins at entry 3");
        row(raft, "given 1 log=1,4 term=3", "state:2:17: node 1: entry 2 has term 4, but the node is in term 3");
        row(raft, "given 1 log=4\ngiven 2 term=1\ngiven 3 term=1", "no majority can have elected");
        row(raft, "given 1 vote=2 term=0", "a vote in term 0");
        row(raft, "given 2 log=1，3，２，一", "node 2: entry 4 must be a term from 1 on, found \"一\"");
        row(raft, "given 1 vote=2\ngiven 2 vote=1", "that node has not voted for itself");
        row(raft, "given 1 term=4 vote=none\ngiven 2 term=3\ngiven 3 term=3", "node 1: the node is in term 4, but no");
        row(raft, "given 1 log=1,1 term=2 vote=3\ngiven 2 log=1,1 term=2\ngiven 3 log=1,2",
            "node 3: entry 2 has term 2, but no node can have won that term");
        row(raft, "given 4 log=1", "a node of the ensemble");
        row(raft, "given 1 promised=1", "one of log=, term=, vote=");
        row("raft", "given 1 log=1", "raft with basic=on");
        row("zab", "given 1 log=1:1,1:3", "entry 2 is 1:3, but 1:2 is missing");
        row("zab", "given 1 log=0x200000000", "entry 1 is 2:0, which is the start of an epoch");
        row("zab", "given 1 log=1:1-2:3", "entry 1 must be a zxid");
        row("zab", "given 1 log=1:1-5,2:1\ngiven 2 log=7\ngiven 3 log=4", "node 1: the log has epoch 2, which began");
        row("zab", "given 1 log=1:1-5,2:1\ngiven 2 log=7 currentEpoch=2",
            "state:3:15: node 2: the log or currentEpoch has epoch 2, but epoch 2 began after 1:5");
        row("zab", "given 1 log=1:1-5,2:1\ngiven 2 log=1:1-3,3:1", "and this log has 1:3 in that place");
        row("zab", "given 1 down=yes", "down must be on or off");
        row("zab", "given 1 log=1:1-5000", "at most 1000 entries");
        row("zab", "given 1 log=1:1-2,2:1\ngiven 2 log=1:1,2:1",
            "node 2: 2:1 follows 1:1, but on node 1 it follows 1:2");
        row("zab", "given 1 log=2:1 acceptedEpoch=1", "but acceptedEpoch is 1");
        row("paxos", "given A1 promised=1\ngiven A2 accepted=1 value=x\ngiven P2 round=2 sent=y",
            "can still be chosen");
        row("paxos", "given P1 sent=x", "needs the round of its ballot");
        row("paxos", "given P1 round=1 sent=x\ngiven A1 promised=2", "also owns the later ballot 2.1");
        row("paxos", "given P1 sent=x\ngiven A1 accepted=2 value=y", "needs the round of its ballot");
        row("paxos", "given P1 round=2 sent=x\ngiven A1 accepted=2 value=y", "a ballot has only one value");
        row("paxos", "given A1 accepted=2", "needs both a ballot and a value");
        row("paxos", "given A1 promised=1 accepted=2 value=x", "accepting a ballot also promises it");
        row("paxos", "given A1 accepted=2 value=x\ngiven A2 accepted=2 value=y", "a ballot has only one value");
        row("paxos", "given A1 accepted=1 value=x\ngiven A2 accepted=1 value=x\ngiven A3 accepted=2 value=y",
            "node A3: ballot 2.1 has another value than \"x\"");
    }
    void impossibleStateNamesThePlaceAndTheRule() {
        QFETCH(QString, text);
        QFETCH(QString, message);
        const auto parsed = scenario::parse(text.toStdString(), "state");
        QVERIFY(!parsed);
        QVERIFY2(QString::fromStdString(parsed.error().message()).contains(message), parsed.error().message().c_str());
    }

    void olderVotePromisesTheHighestBallotOnlyIfNeeded() {
        const auto promiseOfA3 = [](const std::string& others) {
            const auto state = scenario::parse("ensemble paxos\ngiven A3 accepted=3 value=y\n" + others, "state");
            const auto disks = std::get<GivenDisks>(resolveGivenState(state.value().config));
            return disks.at(state->config.membership().voters.nodes().back()).promised.round();
        };
        QCOMPARE(promiseOfA3("given A1 accepted=5 value=x\n"), 3U);
        QCOMPARE(promiseOfA3("given A1 accepted=5 value=y\ngiven A2 promised=3\n"), 5U);
    }

    void lateAcceptIsAcceptedButNotChosen() {
        const auto state = scenario::parse(
            "ensemble paxos acceptors=5\ngiven P2 round=3 sent=y\ngiven A1 accepted=5 value=x\n"
            "given A2 accepted=5 value=x\ngiven A3 accepted=5 value=x\n",
            "state");
        CheckedEnsemble run(state.value().config);
        run.pass(50ms);
        const auto valueOf = [&](int node) {
            return run.givenConfig().given.at(NodeId{static_cast<std::uint8_t>(node)}).at("value");
        };
        QCOMPARE(valueOf(5), "x");
        QCOMPARE(valueOf(6), "y");

        run.pass(60s);
        QCOMPARE(run.violations, "");
    }

    void acceptInFlightCanChooseItsValue() {
        CheckedEnsemble run(scenario::parse("ensemble paxos\ngiven P1 round=1 sent=y\n", "state").value().config);
        run.pass(60s);
        QCOMPARE(run.givenConfig().given.at(NodeId{3}).at("value"), "y");
        QCOMPARE(run.violations, "");
    }

    void nodesThatAreDownDoNotVote() {
        const auto state = scenario::parse(
            "ensemble zab replicas=5\ngiven 1 log=8\ngiven 2 log=1:8\ngiven 3 log=8 down=on\ngiven 4 log=7\n"
            "given 5 log=7 down=on\n",
            "state");
        const auto disks = std::get<GivenDisks>(resolveGivenState(state.value().config));
        QCOMPARE(disks.at(NodeId{1}).log.size(), 8UZ);

        CheckedEnsemble run(state->config);
        run.pass(1s);
        QVERIFY(run.simulator.leader() == NodeId{2});
        run.execute("restart 3,5");
        run.pass(5s);
        QVERIFY(run.simulator.hasConverged());
    }

    void violationMentionsTheGivenState() {
        const auto state = scenario::parse(
            "ensemble paxos without=adopt-value\ngiven A1 accepted=1 value=x\ngiven A2 accepted=1 value=x\n", "state");
        CheckedEnsemble run(state.value().config);
        run.execute("propose P2 y");
        run.pass(5s);
        QVERIFY2(run.violations.contains("may not be reachable"), run.violations.c_str());
    }
};

QTEST_APPLESS_MAIN(TestGivenState)

}  // namespace tst_given_state

#include "tst_given_state.moc"
