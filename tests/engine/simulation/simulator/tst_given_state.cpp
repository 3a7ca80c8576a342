// Tests starting from a given state: every state that a run reaches is accepted and safe, and impossible ones are
// refused.
#include <QTest>

#include "engine/base/rng.h"
#include "engine/invariants/checker.h"
#include "engine/invariants/durable_logs.h"
#include "engine/simulation/scenario/ensemble_line.h"
#include "engine/simulation/scenario/scenario.h"
#include "engine/simulation/simulator/given_state.h"
#include "engine/trace/record/raft_disk.h"
#include "tests/support/simulated_ensemble.h"

namespace tst_given_state {

using namespace qs;
using namespace qs::simulator;

namespace {

constexpr std::uint64_t SeedCount = 100;

/// An ensemble whose trace is checked, and tells what is on the disks.
class CheckedEnsemble : public test::SimulatedEnsemble {
public:
    explicit CheckedEnsemble(const SimulatorConfig& config)
        : SimulatedEnsemble(config, 0s), m_config(config), m_suite(simulator.ensembleSettings()) {}

    void injectRandomFaults(Rng& rng, std::int64_t count) {
        std::vector<std::string> patterns{"kill N",      "kill leader", "poweroff N",       "restart N", "restart all",
                                          "restart all", "cut N<->all", "cut leader<->all", "heal all",  "heal all"};
        if (m_config.protocol == Protocol::Raft) patterns.insert(patterns.end(), 2, "fire election N");
        if (m_config.protocol == Protocol::Paxos) {
            patterns.insert(patterns.end(), {"propose P1 vN", "propose P2 wN", "drop N->all", "cut P1<->N"});
        } else {
            patterns.insert(patterns.end(), {"client a: set /x N", "client b: create -s /n", "client c: set /x N",
                                             "client a: get /x", "client b: create /x", "client c: create -s /m"});
            executeEach({"client a at all", "client b at 2", "client c at 1,3"});
        }

        const auto nodeCount = static_cast<std::uint64_t>(simulator.membership().allMembers().size());
        for (std::int64_t i = 0; i < count; ++i) {
            std::string line = patterns[rng.uniformBelow(patterns.size())];
            std::ranges::replace(line, 'N', static_cast<char>('1' + rng.uniformBelow(nodeCount)));
            if (const auto command = command::parse(line)) (void)tryExecute(*command);
            const bool isLong = i % 4 == 0 && m_config.protocol != Protocol::Paxos;
            pass(rng.uniformBetween(0, isLong ? 2000 : 15) * 1ms);
        }
    }

    /// Returns the configuration that starts from the disks as they are now, with every field given.
    SimulatorConfig givenConfig() const {
        SimulatorConfig out = m_config;
        for (const NodeId node : out.membership().allMembers().nodes())
            for (const std::string& field : givenFieldsOf(out, node))
                if (const std::string text = formatGivenField(diskOf(node), field, out.protocol); !text.empty())
                    out.given[node][field] = text;
        return out;
    }

    std::string violations;

private:
    void flush() override {
        trace::Batch batch = simulator.takeBatch();
        m_suite.observe(batch, simulator.tables());
        for (const trace::Violation& each : batch.violations)
            violations += each.text.english + '\n';

        for (const trace::Record& record : batch.records) {
            m_raft[record.node].apply(record);
            m_zab.observe(record, simulator.tables());
            GivenDisk& acceptor = m_paxos[record.node];
            if (const auto* promise = trace::as<trace::BallotPromised>(record)) acceptor.promised = promise->ballot;
            if (const auto* vote = trace::as<trace::ValueAccepted>(record)) {
                acceptor.promised = std::max(acceptor.promised, vote->ballot);
                acceptor.accepted = vote->ballot;
                acceptor.value = simulator.tables().text(vote->value);
            }
        }
    }

    GivenDisk diskOf(NodeId node) const {
        if (m_config.protocol == Protocol::Paxos) return m_paxos.contains(node) ? m_paxos.at(node) : GivenDisk();

        GivenDisk out;
        if (m_config.protocol == Protocol::Zab) {
            const invariants::DurableLogs::Log& log = m_zab.logOf(node);
            for (std::size_t i = 0; i < log.txns.size(); ++i)
                out.log.push_back(simulator.tables().txn(log.txns[i])->zxid);
            out.term = log.acceptedEpoch.value;
            out.currentEpoch = log.currentEpoch.value;
            return out;
        }

        const trace::RaftDisk& disk = m_raft.at(node);
        for (std::uint32_t index = 1; index <= disk.log.lastIndex(); ++index)
            out.log.push_back(Zxid::of(Epoch{disk.log.termAt(index)}, index));
        out.term = disk.vote.term;
        out.vote = disk.vote.voteFor;
        return out;
    }

    SimulatorConfig m_config;
    invariants::CheckerSuite m_suite;
    std::map<NodeId, trace::RaftDisk> m_raft;
    invariants::DurableLogs m_zab;
    std::map<NodeId, GivenDisk> m_paxos;
};

/// Lets only this candidate and its supporters take part in an election.
bool wins(const SimulatorConfig& config, NodeId candidate, NodeSet supporters) {
    CheckedEnsemble ensemble(config);
    if (config.protocol == Protocol::Zab) {
        for (const NodeId node : config.membership().voters.nodes())
            if (!supporters.contains(node)) ensemble.execute("cut " + toString(node) + "<->all");
        ensemble.pass(10s);
        return ensemble.leader() == candidate;
    }

    // The first timeout may only teach the candidate the current term.
    ensemble.execute("hold timers all");
    for (int attempt = 0; attempt < 3 && !ensemble.leader(); ++attempt) {
        ensemble.execute("fire election " + toString(candidate));
        ensemble.pass(200ms);
    }
    return ensemble.leader() == candidate;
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

            const std::string text = scenario::formatEnsemble(source.givenConfig());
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
            const ElectionOutlook outlook = outlookOf(disks, config);
            for (const NodeId node : voters)
                QVERIFY2(wins(config, node, outlook.supporters.at(node)) == outlook.possibleLeaders.contains(node),
                         (text + "node " + toString(node)).c_str());
        }
        QVERIFY2(unequalCount >= SeedCount / 10, "too few states have disks that differ");
    }

    /// Node 1 has crashed between storing the history and storing the epoch.
    void outlookAllowsForARepairedEpoch() {
        const auto state = scenario::parse(
            "ensemble zab\ngiven 1 log=1:1,2:1 currentEpoch=1\ngiven 2 log=1:1 currentEpoch=2\ngiven 3 log=1:1,2:1\n",
            "state");
        const auto disks = std::get<GivenDisks>(resolveGivenState(state.value().config));
        const ElectionOutlook outlook = outlookOf(disks, state->config);
        QVERIFY(outlook.possibleLeaders.nodes() == (std::vector{NodeId{1}, NodeId{3}}));
        QVERIFY(wins(state->config, NodeId{1}, outlook.supporters.at(NodeId{1})));
    }

    void figure7HasFourPossibleLeaders() {
        const auto figure = scenario::parse(
            "ensemble raft replicas=7 basic=on\ngiven 1 log=1,1,1,4,4,5,5,6,6,6\ngiven 2 log=1,1,1,4,4,5,5,6,6\n"
            "given 3 log=1,1,1,4\ngiven 4 log=1,1,1,4,4,5,5,6,6,6,6\ngiven 5 log=1,1,1,4,4,5,5,6,6,6,7,7\n"
            "given 6 log=1,1,1,4,4,4,4\ngiven 7 log=1,1,1,2,2,2,3,3,3,3,3\n",
            "figure");
        const auto disks = std::get<GivenDisks>(resolveGivenState(figure.value().config));
        const ElectionOutlook outlook = outlookOf(disks, figure->config);
        QVERIFY(outlook.possibleLeaders.nodes() == (std::vector{NodeId{1}, NodeId{2}, NodeId{4}, NodeId{5}}));
        QCOMPARE(outlook.commonLog.size(), 9UZ);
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
        row(raft, "given 4 log=1", "a node of the ensemble");
        row(raft, "given 1 promised=1", "one of log=, term=, vote=");
        row("raft", "given 1 log=1", "raft with basic=on");
        row("zab", "given 1 log=1:1,1:3", "entry 2 is 1:3, but 1:2 is missing");
        row("zab", "given 1 down=yes", "down must be on or off");
        row("zab", "given 1 log=1:1-5000", "at most 1000 entries");
        row("zab", "given 1 log=1:1-2,2:1\ngiven 2 log=1:1,2:1",
            "node 2: 2:1 follows 1:1, but on node 1 it follows 1:2");
        row("zab", "given 1 log=2:1 acceptedEpoch=1", "but acceptedEpoch is 1");
        row("paxos", "given A1 promised=1\ngiven A2 accepted=1 value=x\ngiven P2 round=2 sent=y",
            "can still be chosen");
        row("paxos", "given P1 sent=x", "needs the round of its ballot");
        row("paxos", "given P1 round=1 sent=x\ngiven A1 promised=2", "also owns the later ballot 2.1");
        row("paxos", "given P1 sent=x\ngiven A1 accepted=2 value=y", "a ballot has only one value");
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
        QVERIFY(outlookOf(disks, state->config).possibleLeaders.nodes() == std::vector{NodeId{2}});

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
