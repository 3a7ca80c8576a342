// Tests the replays of real processes. A simulator with the latencies of a loopback interface stands in for them.
// tests/interop/pointer_tour.cpp uses real ones.
#include <QTest>

#include "app/gui/views/playback/caption_controller.h"
#include "app/gui/views/playback/playback_controller.h"
#include "app/gui/views/playback/player.h"
#include "app/model/run/live_command_sink.h"
#include "tests/support/runs.h"
#include "tests/support/scenes.h"
#include "tests/support/widgets.h"

namespace tst_replay {

using namespace qs;
using namespace qs::model;
using namespace qs::views;
using namespace Qt::StringLiterals;
using test::Time;

constexpr Time FrameTime = 20ms;

struct FastCluster : test::SimulatedRun {
    LiveCommandSink sink{*this, index, viewState, live};
    QWidget window;
    PlaybackController playback{index, viewState, live, window};
    Player& player = playback.player();
    CaptionController captions{{run, sink, live}};

    explicit FastCluster(Protocol protocol = Protocol::Zab)
        : SimulatedRun({.protocol = protocol, .latency = Time(20us)}, 0s) {
        live.setCapabilities({.runsInBackground = true});
        pass(10s);
        act("client ada at " + toString(follower()));
        pass(2s);
        playback.autoReplay().setAnimationVisible(true);
    }

    NodeId follower() const { return index.liveState().leader() == NodeId{1} ? NodeId{2} : NodeId{1}; }
    /// Submits a command through the window, as the user does. execute() bypasses the window.
    void act(const std::string& text) { sink.submit(command::parse(text).value()); }

    void flush() override {
        HistoryUpdate update;
        update.batch = simulator.takeBatch();
        update.extent.endTime = simulator.now();
        update.extent.startUnixMs = 1;
        run.apply(update);
    }

    /// Lets the cluster run and the window play. Returns for how long each message was drawn.
    std::map<std::uint64_t, VirtualTime> watch(Time span) {
        std::map<std::uint64_t, VirtualTime> drawnTimes;
        for (const VirtualTime end = simulator.now() + span; simulator.now() < end;) {
            pass(FrameTime);
            player.advance(FrameTime.us);

            const MessageVisibilityFilter filter(index, false);
            for (const auto& [seq, flight] : index.inFlightMessages())
                if (viewState.replay() && filter.isMessageVisible(flight, viewState))
                    drawnTimes[seq] = drawnTimes[seq] + FrameTime;
        }
        return drawnTimes;
    }

    int countLegible(const std::map<std::uint64_t, VirtualTime>& drawnTimes, MessagePurpose purpose) const {
        return static_cast<int>(std::ranges::count_if(drawnTimes, [&](const auto& each) {
            const auto& message = std::get<trace::MessageSent>(index.records().at(each.first).event);
            return typeOf(message.kind).purpose == purpose && each.second >= Time(300ms);
        }));
    }

    std::uint64_t callFor(const std::string& path) const {
        for (std::uint64_t seq = 1; seq <= index.records().lastSeq(); ++seq) {
            const auto* call = trace::as<trace::ClientCall>(index.records().at(seq));
            if (call && index.tables().text(call->path) == path) return seq;
        }
        return 0;
    }
};

class TestReplay : public QObject {
    Q_OBJECT

    static void addProtocols() {
        QTest::addColumn<Protocol>("protocol");
        QTest::newRow("zab") << Protocol::Zab;
        QTest::newRow("multipaxos") << Protocol::MultiPaxos;
        QTest::newRow("raft") << Protocol::Raft;
    }

private slots:
    void resumingThePausedViewGoesLive() {
        FastCluster cluster;
        cluster.playback.pauseAction()->trigger();
        cluster.watch(4s);
        QVERIFY(!cluster.index.isLive());

        cluster.playback.pauseAction()->trigger();
        QVERIFY(cluster.index.isLive());
    }

    void closedSessionReplacesItsProposal() {
        FastCluster cluster;
        cluster.watch(5s);
        cluster.execute("client ada: close");
        cluster.watch(20s);
        QVERIFY(cluster.viewState.pinnedCaption()->is<caption::SessionClosed>());
    }

    void replaysWriteAndReturnsToPresent_data() { addProtocols(); }
    void replaysWriteAndReturnsToPresent() {
        QFETCH(Protocol, protocol);
        FastCluster cluster(protocol);
        cluster.act("client ada: create /a");
        cluster.pass(50ms);
        QVERIFY(!cluster.index.node(cluster.follower()).tree.find("/a"));
        QVERIFY(cluster.captions.captionText().explanation.contains(u"replay"));

        const auto drawnTimes = cluster.watch(8s);
        QCOMPARE(cluster.countLegible(drawnTimes, MessagePurpose::Request), 1);
        QCOMPARE(cluster.countLegible(drawnTimes, MessagePurpose::Ack), 2);
        QCOMPARE(drawnTimes.size(), 7U);  // Each follower also receives a proposal and a commit.
        QVERIFY(cluster.index.isLive());
    }

    void returnsToPresentWhileNodeKeepsLooking() {
        FastCluster cluster;
        cluster.act("cut leader<->" + toString(cluster.follower()));
        cluster.watch(45s);
        QVERIFY(cluster.watch(20s).empty());
        QVERIFY(cluster.index.isLive());
    }

    void samplesNewestWriteAndNeverFallsBehind_data() { addProtocols(); }
    void samplesNewestWriteAndNeverFallsBehind() {
        QFETCH(Protocol, protocol);
        constexpr int WriteCount = 20;
        FastCluster cluster(protocol);
        cluster.act("client ada: create /a");
        cluster.watch(8s);
        cluster.viewState.setKeepsWriting(true);

        std::map<std::uint64_t, VirtualTime> drawnTimes;
        for (int i = 0; i < WriteCount; ++i) {
            cluster.execute("client ada: set /a " + std::to_string(i));
            for (const auto& [seq, time] : cluster.watch(3s))
                drawnTimes[seq] = drawnTimes[seq] + time;
            QVERIFY(cluster.simulator.now() - cluster.index.now() <= Time(8s));  // one interval and one replay
        }
        QVERIFY(cluster.countLegible(drawnTimes, MessagePurpose::Ack) >= WriteCount);  // two for half of the writes
    }

    void skipAlsoSkipsElectionThatFollowsTimeout() {
        FastCluster cluster;
        const NodeId leader = cluster.index.leader();
        cluster.act("cut leader<->followers");
        cluster.watch(500ms);
        cluster.playback.skip();
        QVERIFY(cluster.watch(10s).empty());
        QVERIFY(cluster.index.leader() && cluster.index.leader() != leader);
    }

    void ownActionInterruptsSample() {
        FastCluster cluster;
        cluster.act("client ada: create /a");
        cluster.watch(8s);
        cluster.viewState.setKeepsWriting(true);
        cluster.execute("client ada: set /a next");
        cluster.watch(1s);

        cluster.execute("client ada: create /own");
        cluster.watch(100ms);
        QCOMPARE(cluster.viewState.replay()->path, std::string("/own"));
    }

    void drawsOnlyReplayedRequestUnderLoad_data() { addProtocols(); }
    void drawsOnlyReplayedRequestUnderLoad() {
        QFETCH(Protocol, protocol);
        FastCluster cluster(protocol);
        cluster.playback.requestSpeed({.pace = Pace::Fixed});
        for (int i = 0; i < 60; ++i) {
            cluster.act("client ada: create /n" + std::to_string(i));
            cluster.pass(i % 2 * 1ms);
        }
        cluster.pass(2s);
        QVERIFY(cluster.index.isLive());

        const Zxid zxid = cluster.index.node(cluster.follower()).tree.find("/n30")->czxid;
        cluster.playback.replayRequest(cluster.callFor("/n30"));
        QCOMPARE(cluster.viewState.replay()->zxid.value, zxid.value);
        QVERIFY(cluster.captions.captionText().explanation.contains(u"leaves out"));
        QCOMPARE(cluster.watch(8s).size(), 7U);
    }

    void requestArrivesBeforeItIsProposed() {
        FastCluster cluster;
        cluster.act("client ada: create /a");

        // The chip shows the request before the leader proposes it, and the result only after that.
        QStringList seen;
        do {
            cluster.watch(FrameTime);
            const ClientChip::State state = test::chipOf("ada", cluster).state;
            if (state == ClientChip::State::Idle) continue;

            const bool isProposed = cluster.index.shownState().lastWrittenPath() == "/a";
            seen << (state == ClientChip::State::Pending ? u"pending"_s : u"answered"_s) +
                        (isProposed ? u", proposed"_s : QString());
        } while (cluster.viewState.replay());

        seen.removeDuplicates();
        QCOMPARE(seen, (QStringList{u"pending"_s, u"pending, proposed"_s, u"answered, proposed"_s}));
    }

    void tallyCountsLeaderWhoseDiskIsSlowest() {
        FastCluster cluster;
        cluster.act("disk leader slow 100ms");
        cluster.act("client ada: create /a");
        cluster.watch(10s);
        QCOMPARE(cluster.index.liveState().zab().proposals().back().durablyAckedBy().size(), 3);
    }

    void actionEndsReplayAndAppliesToLiveCluster() {
        FastCluster cluster;
        cluster.act("client ada: create /a");
        cluster.watch(1s);
        QVERIFY(!cluster.index.isLive());

        cluster.act("client ada: create /a/b");
        QVERIFY(cluster.index.isLive());
        cluster.pass(50ms);
        QCOMPARE(cluster.viewState.replay()->path, std::string("/a/b"));
    }

    void replaysElectionThatHappensDuringAnotherReplay_data() { addProtocols(); }
    void replaysElectionThatHappensDuringAnotherReplay() {
        QFETCH(Protocol, protocol);
        FastCluster cluster(protocol);
        cluster.act("client ada: create /a");
        cluster.watch(1s);
        cluster.execute("kill leader");

        QVERIFY(cluster.countLegible(cluster.watch(30s), MessagePurpose::Vote) >= 2);
        QVERIFY(cluster.index.isLive());
        QVERIFY(cluster.index.leader());
    }

    void nodeWithoutLeaderDoesNotKeepViewInPast_data() { addProtocols(); }
    void nodeWithoutLeaderDoesNotKeepViewInPast() {
        QFETCH(Protocol, protocol);
        FastCluster cluster(protocol);
        cluster.act("cut leader<->" + toString(cluster.follower()));
        cluster.watch(40s);
        QVERIFY(cluster.watch(20s).empty());
    }

    void replayCanBePausedAndStepped() {
        FastCluster cluster;
        cluster.act("client ada: create /a");
        cluster.watch(1s);
        cluster.playback.pauseAction()->trigger();
        const Cursor paused = cluster.viewState.cursor().value();
        cluster.watch(10s);
        QCOMPARE(cluster.viewState.cursor(), paused);

        cluster.playback.findChild<QAction*>(QStringLiteral("transportStepMessage"))->trigger();
        QVERIFY(cluster.viewState.replay());
        QVERIFY(cluster.viewState.cursor()->recordSeq > paused.recordSeq);
        cluster.playback.skipAction()->trigger();
        QVERIFY(cluster.index.isLive());
    }

    void playsHistoryInSlowMotionAndAtFixedSpeed() {
        FastCluster cluster;
        cluster.playback.autoReplay().setAnimationVisible(false);
        const Cursor start{cluster.simulator.now() - VirtualTime{1}};
        for (const char* text : {"client ada: create /a", "client ada: create /b"}) {
            cluster.act(text);
            cluster.pass(20s);
        }

        cluster.viewState.setCursor(start);
        cluster.playback.pauseAction()->trigger();
        QCOMPARE(cluster.countLegible(cluster.watch(20s), MessagePurpose::Commit), 4);
        QVERIFY(cluster.index.isLive());

        cluster.viewState.setCursor(start);
        cluster.playback.requestSpeed({.pace = Pace::Fixed, .factor = 10});
        cluster.playback.pauseAction()->trigger();
        cluster.watch(3s);
        QCOMPARE((cluster.index.now() - start.time).ms(), 30'000);
    }
};

QTEST_MAIN(TestReplay)

}  // namespace tst_replay

#include "tst_replay.moc"
