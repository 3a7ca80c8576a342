// Tests the replays of real processes. A simulator with the latencies of a loopback interface stands in for them.
// tests/interop/pointer_tour.cpp uses real ones.
#include <QTest>

#include "app/gui/views/playback/caption_controller.h"
#include "app/gui/views/playback/history_player.h"
#include "app/gui/views/playback/playback_controller.h"
#include "app/gui/views/topology/topology_scene.h"
#include "app/model/run/live_command_sink.h"
#include "app/model/run/view_context.h"
#include "engine/simulation/simulator/simulator.h"

namespace tst_replay {

using namespace qs;
using namespace qs::model;
using namespace qs::views;
using namespace Qt::StringLiterals;

constexpr int FrameMs = 20;

struct FastCluster : CommandSink {
    simulator::Simulator simulator;
    Run run{simulator.ensembleSettings()};
    ViewState& state = run.viewState;
    LiveStatus live;
    LiveCommandSink sink{*this, run.index, state, live};
    QWidget window;
    PlaybackController& playback = *new PlaybackController(run.index, state, live, window);
    HistoryPlayer& player = *playback.findChild<HistoryPlayer*>();
    CaptionController captions{{run, sink, live}};

    explicit FastCluster(Protocol protocol = Protocol::Zab) : simulator(configOf(protocol)) {
        live.setCapabilities({.runsInBackground = true});
        QObject::connect(&state, &ViewState::cursorChanged, &window, [this] { run.seekToCursor(); });
        pass(10'000);
        act("client ada at " + toString(follower()));
        pass(2000);
        playback.setAnimationVisible(true);
    }

    static simulator::SimulatorConfig configOf(Protocol protocol) {
        simulator::SimulatorConfig out;
        out.protocol = protocol;
        out.latency = VirtualTime{20};
        return out;
    }

    NodeId follower() const { return run.index.liveState().leader() == NodeId{1} ? NodeId{2} : NodeId{1}; }
    void act(const std::string& text) { sink.submit(command::parse(text).value()); }
    void submit(const command::Command& command) override {
        QVERIFY(simulator.execute(command, trace::CommandSource::User).ok());
    }

    void pass(int millis) {
        simulator.runUntil(simulator.now() + VirtualTime::ofMs(millis));
        HistoryUpdate update;
        update.batch = simulator.takeBatch();
        update.extent.endTime = simulator.now();
        update.extent.startUnixMs = 1;
        run.apply(update);
    }

    /// Lets the cluster run and the window play. Returns for how many milliseconds each message was drawn.
    std::map<std::uint64_t, int> watch(int millis) {
        std::map<std::uint64_t, int> drawnMs;
        for (int elapsed = 0; elapsed < millis; elapsed += FrameMs) {
            pass(FrameMs);
            if (player.isPlaying()) player.advance(FrameMs * qint64{1000});

            const MessageVisibilityFilter filter(run.index, false);
            for (const auto& [seq, flight] : run.index.inFlightMessages())
                if (state.replay() && filter.isMessageVisible(flight, state)) drawnMs[seq] += FrameMs;
        }
        return drawnMs;
    }

    int countLegible(const std::map<std::uint64_t, int>& drawnMs, MessagePurpose purpose) const {
        return static_cast<int>(std::ranges::count_if(drawnMs, [&](const auto& each) {
            const auto& message = std::get<trace::MessageSent>(run.index.records().at(each.first).event);
            return typeOf(message.kind).purpose == purpose && each.second >= 500;
        }));
    }

    std::uint64_t callFor(const std::string& path) const {
        for (std::uint64_t seq = 1; seq <= run.index.records().lastSeq(); ++seq) {
            const auto* call = trace::as<trace::ClientCall>(run.index.records().at(seq));
            if (call && run.index.tables().text(call->path) == path) return seq;
        }
        return 0;
    }
};

class TstReplay : public QObject {
    Q_OBJECT

    static void addProtocols() {
        QTest::addColumn<Protocol>("protocol");
        QTest::newRow("zab") << Protocol::Zab;
        QTest::newRow("multipaxos") << Protocol::MultiPaxos;
        QTest::newRow("raft") << Protocol::Raft;
    }

private slots:
    void replaysWriteAndReturnsToPresent_data() { addProtocols(); }
    void replaysWriteAndReturnsToPresent() {
        QFETCH(Protocol, protocol);
        FastCluster cluster(protocol);
        cluster.act("client ada: create /a");
        cluster.pass(50);
        QVERIFY(!cluster.run.index.node(cluster.follower()).tree.find("/a"));
        QVERIFY(cluster.captions.captionText().explanation.contains(u"replay"));

        const auto drawnMs = cluster.watch(8000);
        QCOMPARE(cluster.countLegible(drawnMs, MessagePurpose::Request), 1);
        QCOMPARE(cluster.countLegible(drawnMs, MessagePurpose::Ack), 2);
        QCOMPARE(drawnMs.size(), 7U);  // Each follower also receives a proposal and a commit.
        QVERIFY(cluster.run.index.isLive());
    }

    void returnsToPresentWhileNodeKeepsLooking() {
        FastCluster cluster;
        cluster.act("cut leader<->" + toString(cluster.follower()));
        cluster.watch(45'000);
        QVERIFY(cluster.watch(20'000).empty());
        QVERIFY(cluster.run.index.isLive());
    }

    void doesNotReplayKeepWriting() {
        FastCluster cluster;
        cluster.act("client ada: create /a");
        cluster.watch(8000);
        cluster.state.setKeepsWriting(true);
        cluster.act("client ada: set /a next");
        QVERIFY(cluster.watch(1000).empty());
    }

    void drawsOnlyReplayedRequestUnderLoad_data() { addProtocols(); }
    void drawsOnlyReplayedRequestUnderLoad() {
        QFETCH(Protocol, protocol);
        FastCluster cluster(protocol);
        cluster.playback.replayActionsAction()->trigger();
        for (int i = 0; i < 60; ++i) {
            cluster.act("client ada: create /n" + std::to_string(i));
            cluster.pass(i % 2);
        }
        cluster.pass(2000);
        QVERIFY(cluster.run.index.isLive());

        const Zxid zxid = cluster.run.index.node(cluster.follower()).tree.find("/n30")->czxid;
        cluster.playback.replayRequest(cluster.callFor("/n30"));
        QCOMPARE(cluster.state.replay()->zxid.value, zxid.value);
        QVERIFY(cluster.captions.captionText().explanation.contains(u"leaves out"));
        QCOMPARE(cluster.watch(8000).size(), 7U);
    }

    void requestArrivesBeforeItIsProposed() {
        FastCluster cluster;
        cluster.act("client ada: create /a");
        QList<ClientMessage::Kind> seen;
        do {
            cluster.watch(FrameMs);
            const TopologyScene scene = buildScene(cluster.run.index, cluster.state, {}, cluster.run.clients.requests);
            const std::optional<ClientMessage>& message = scene.cards.at(0).message;
            if (!message) continue;

            if (!seen.contains(message->kind)) seen << message->kind;
            const bool isProposed = cluster.run.index.shownState().lastWrittenPath() == "/a";
            QCOMPARE(isProposed, message->kind == ClientMessage::Kind::Response);
        } while (cluster.state.replay());
        QVERIFY(seen == QList({ClientMessage::Kind::Request, ClientMessage::Kind::Response}));
    }

    void tallyCountsLeaderWhoseDiskIsSlowest() {
        FastCluster cluster;
        cluster.act("disk leader slow 100ms");
        cluster.act("client ada: create /a");
        cluster.watch(10'000);
        QCOMPARE(cluster.run.index.liveState().zab().proposals().back().durablyAckedBy().size(), 3);
    }

    void actionEndsReplayAndAppliesToLiveCluster() {
        FastCluster cluster;
        cluster.act("client ada: create /a");
        cluster.watch(1000);
        QVERIFY(!cluster.run.index.isLive());

        cluster.act("client ada: create /a/b");
        QVERIFY(cluster.run.index.isLive());
        cluster.pass(50);
        QCOMPARE(cluster.state.replay()->path, std::string("/a/b"));
    }

    void replaysElectionThatHappensDuringAnotherReplay_data() { addProtocols(); }
    void replaysElectionThatHappensDuringAnotherReplay() {
        QFETCH(Protocol, protocol);
        FastCluster cluster(protocol);
        cluster.act("client ada: create /a");
        cluster.watch(1000);
        cluster.submit(command::parse("kill leader").value());  // It bypasses the window.

        QVERIFY(cluster.countLegible(cluster.watch(30'000), MessagePurpose::Vote) >= 2);
        QVERIFY(cluster.run.index.isLive() && cluster.run.index.leader());
    }

    void nodeWithoutLeaderDoesNotKeepViewInPast_data() { addProtocols(); }
    void nodeWithoutLeaderDoesNotKeepViewInPast() {
        QFETCH(Protocol, protocol);
        FastCluster cluster(protocol);
        cluster.act("cut leader<->" + toString(cluster.follower()));
        cluster.watch(40'000);
        QVERIFY(cluster.watch(20'000).empty());
    }

    void replayCanBePausedAndStepped() {
        FastCluster cluster;
        cluster.act("client ada: create /a");
        cluster.watch(1000);
        cluster.playback.pauseAction()->trigger();
        const Cursor paused = cluster.state.cursor().value();
        cluster.watch(10'000);
        QCOMPARE(cluster.state.cursor(), paused);

        cluster.playback.stepAction()->trigger();
        QVERIFY(cluster.state.replay() && cluster.state.cursor()->recordSeq > paused.recordSeq);
        cluster.playback.replayActionsAction()->trigger();
        QVERIFY(cluster.run.index.isLive());
    }

    void playsHistoryInSlowMotionAndAtFixedSpeed() {
        FastCluster cluster;
        cluster.playback.setAnimationVisible(false);
        const Cursor start{cluster.simulator.now() - VirtualTime{1}};
        for (const char* text : {"client ada: create /a", "client ada: create /b"}) {
            cluster.act(text);
            cluster.pass(20'000);
        }

        cluster.state.setCursor(start);
        cluster.playback.pauseAction()->trigger();
        QCOMPARE(cluster.countLegible(cluster.watch(20'000), MessagePurpose::Commit), 4);
        QVERIFY(cluster.run.index.isLive());

        cluster.state.setCursor(start);
        cluster.playback.requestSpeed({.autoSlowMotion = false, .factor = 10});
        cluster.playback.pauseAction()->trigger();
        cluster.watch(3000);
        QCOMPARE((cluster.run.index.now() - start.time).ms(), 30'000);
    }
};

QTEST_MAIN(TstReplay)

}  // namespace tst_replay

#include "tst_replay.moc"
