// Compares the tree that the model shows for a node with the tree that the simulated node has, with a rule turned off.
// The model must agree both while it plays the run, and after it has started from any checkpoint of the recording.
#include <QTest>

#include "app/model/index/trace_index.h"
#include "engine/base/format.h"
#include "engine/base/rng.h"
#include "engine/trace/recording/trace_window.h"
#include "tests/support/recordings.h"
#include "tests/support/simulated_ensemble.h"

namespace tst_node_trees {

using namespace qs;

namespace {

constexpr std::size_t SegmentRecords = 200;

/// The digest covers the znodes, but not the sessions.
using TreeSummary = std::pair<std::uint64_t, std::size_t>;
using TreeSummaries = std::map<NodeId, TreeSummary>;

TreeSummary summaryOf(const tree::Tree& tree) {
    return {tree.digest(), tree.sessions().size()};
}

/// Remembers the simulator's trees after each step, and records the run.
class ComparedRun : public test::SimulatedEnsemble {
public:
    explicit ComparedRun(const simulator::SimulatorConfig& config)
        : SimulatedEnsemble(config, 0s),
          index(simulator.ensembleSettings()),
          m_memory(simulator.ensembleSettings(), SegmentRecords) {}

    void flush() override {
        const trace::Batch batch = simulator.takeBatch();
        index.applyBatch(batch);
        m_memory.recorder.append(batch);
        if (batch.records.empty()) return;

        TreeSummaries& trees = m_trees[batch.records.back().seq];
        for (const auto& [id, node] : index.nodes()) {
            const tree::Tree* tree = simulator.treeOf(id);
            if (!tree) continue;

            trees[id] = summaryOf(*tree);
            hasDiverged = hasDiverged || trees[id] != summaryOf(index.treeAfter(node.lastAppliedTxn));
        }
        compare(index, batch.records.back().seq, "playing");
    }

    /// Executes the command unless the simulator rejects it, and then handles one event at a time for `span`.
    void play(const std::string& line, test::Time span) {
        std::ignore = tryExecute(line);
        std::ignore = passUntil([] { return false; }, span);
        pass(1ms);
    }

    /// Returns the first difference from the simulator, or an empty string.
    std::string firstDifference() {
        auto opened = trace::Recording::open({trace::makeMemoryFile(m_memory.bytes())}, {});
        if (!opened) return opened.error().message();

        trace::Recording recording = std::move(opened).value();
        model::TraceIndex paged(simulator.ensembleSettings());
        for (std::size_t segment = 1; segment <= recording.lastSegment(); ++segment) {
            trace::TraceWindow window(recording, segment);
            paged.goLive();
            paged.applyUpdate({window.read(SIZE_MAX, segment + 1), {}});
            if (window.error()) return window.error()->message();

            const auto end = m_trees.upper_bound(window.lastSeq());
            for (auto step = m_trees.lower_bound(recording.summary(segment).firstSeq); step != end; ++step) {
                paged.seekToRecord(step->first);
                compare(paged, step->first, "seeking");
            }
        }
        return m_firstDifference;
    }

    model::TraceIndex index;
    /// Whether some node has had a tree that does not follow from the history of its last transaction.
    bool hasDiverged = false;

private:
    void compare(const model::TraceIndex& shown, std::uint64_t seq, std::string_view method) {
        for (const auto& [id, expected] : m_trees.at(seq)) {
            if (m_firstDifference.empty() && summaryOf(shown.node(id).tree) != expected)
                m_firstDifference = fmt::format("{} to record {} shows a wrong tree for node {}", method, seq, id);
        }
    }

    test::MemoryRecorder m_memory;
    std::map<std::uint64_t, TreeSummaries> m_trees;  ///< The trees of the running nodes, by the last record of a step.
    std::string m_firstDifference;
};

/// Writes through random nodes, between faults that leave uncommitted writes behind and change the leader.
void playRandomly(ComparedRun& ensemble, Rng& rng) {
    constexpr int RoundCount = 10;
    const auto anyNode = [&rng] { return 1 + rng.uniformBelow(3); };
    const auto write = [&](const std::string& client, std::uint64_t count) {
        for (std::uint64_t i = 0; i < count; ++i)
            ensemble.play(fmt::format("client {}: create -s /{}-", client, client), 20ms);
    };

    ensemble.play("heal all", 1s);
    for (int round = 0; round < RoundCount; ++round) {
        const std::string client = fmt::format("c{}", round);
        const bool isolatesLeader = ensemble.leader() && rng.withProbability(1, 2);
        const std::uint64_t victim = isolatesLeader ? ensemble.leader().value : anyNode();
        ensemble.play(fmt::format("client {} at {}", client, isolatesLeader ? victim : anyNode()), 20ms);
        write(client, 1 + rng.uniformBelow(4));

        ensemble.play(fmt::format("cut {}<->all", victim), 1ms);
        write(client, rng.uniformBelow(3));
        ensemble.play(fmt::format("{} {}", rng.withProbability(1, 4) ? "poweroff" : "kill", victim), 1ms);
        if (rng.withProbability(1, 8)) ensemble.play(fmt::format("disk {} wipe", victim), 1ms);
        if (rng.withProbability(1, 3)) ensemble.play("kill all", 1ms);

        ensemble.play("restart all", VirtualTime::ofMs(static_cast<std::int64_t>(rng.uniformBelow(2000))));
        ensemble.play("heal all", VirtualTime::ofMs(static_cast<std::int64_t>(rng.uniformBelow(2000))));
    }
}

}  // namespace

class TestNodeTrees : public QObject {
    Q_OBJECT
private slots:
    void followerWithoutTruncationKeepsExtraWrite() {
        simulator::SimulatorConfig config = test::configWithout(Rule::ZabTruncate);
        config.snapCount = 2;
        ComparedRun ensemble(config);
        const auto showsExtraWrite = [&](NodeId id) { return ensemble.index.node(id).tree.find("/extra") != nullptr; };

        ensemble.play("heal all", 3s);
        for (const char* line : {"client ada at 3", "hold PROPOSAL 3->all", "client ada: create /extra"})
            ensemble.play(line, 100ms);
        for (const char* line : {"kill all", "release all", "restart 1,2", "restart 3", "client bob at 1"})
            ensemble.play(line, 2s);
        for (const char* line : {"client bob: create /later", "client bob: set /later a", "kill 3", "restart 3"})
            ensemble.play(line, 1s);
        QVERIFY(showsExtraWrite(NodeId{3}));
        QVERIFY(!showsExtraWrite(NodeId{1}));

        // The follower notices that its digests differ from the leader's, and asks for a snapshot.
        for (int i = 0; i < 30; ++i)
            ensemble.play("client bob: set /later b", 100ms);
        QVERIFY(!showsExtraWrite(NodeId{3}));
        QCOMPARE(ensemble.firstDifference(), "");
    }

    void treesMatchSimulatorWithEachRuleOff_data() {
        QTest::addColumn<Rule>("rule");
        for (const Protocol protocol : {Protocol::Zab, Protocol::MultiPaxos, Protocol::Raft}) {
            for (const Rule rule : optionalRules(protocol))
                QTest::newRow(fmt::format("{} {}", protocol, rule).c_str()) << rule;
        }
    }
    void treesMatchSimulatorWithEachRuleOff() {
        QFETCH(Rule, rule);
        const std::uint64_t seedCount = rule == Rule::ZabTruncate ? 24 : 4;
        bool hasDiverged = false;
        for (std::uint64_t seed = 1; seed <= seedCount; ++seed) {
            Rng rng(seed);
            simulator::SimulatorConfig config = test::configWithout(rule);
            config.seed = seed;
            config.snapCount = 1 + rng.uniformBelow(12);
            ComparedRun ensemble(config);
            playRandomly(ensemble, rng);

            const std::string difference = ensemble.firstDifference();
            QVERIFY2(difference.empty(), fmt::format("seed {}: {}", seed, difference).c_str());
            hasDiverged = hasDiverged || ensemble.hasDiverged;
        }
        QVERIFY(hasDiverged || rule != Rule::ZabTruncate);
    }
};

QTEST_MAIN(TestNodeTrees)

}  // namespace tst_node_trees

#include "tst_node_trees.moc"
