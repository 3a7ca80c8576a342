// Counts how long actions take to watch, in a running simulator and in its history. The test supplies every frame.
// tests/interop/pointer_tour.cpp does the same on real processes.
#include <QSignalSpy>
#include <QTest>
#include <set>

#include "app/gui/views/common/message_style.h"
#include "app/gui/views/playback/playback_controller.h"
#include "app/model/run/live_command_sink.h"
#include "tests/support/playback_log.h"
#include "tests/support/runs.h"
#include "tests/support/scenes.h"
#include "tests/support/slow_motion_player.h"
#include "tests/support/widgets.h"
#include "tests/support/windows.h"

namespace tst_pacing {

using namespace qs;
using namespace qs::model;
using namespace qs::views;
using namespace Qt::StringLiterals;
using test::PlaybackLog;
using test::Time;

/// A simulator in slow motion, with the player of its window.
struct WatchedRun : test::SimulatedRun {
    LiveCommandSink sink{*this, index, viewState, live};
    QWidget window;
    PlaybackController playback{index, viewState, live, window};
    Player& player = playback.player();
    CaptionController captions{{run, sink, live}};
    test::SlowMotionPlayer slowMotion{simulator};
    double requestedTempo = 1;

    explicit WatchedRun(const simulator::SimulatorConfig& config) : SimulatedRun(config, 10s) {
        QObject::connect(&playback, &PlaybackController::tempoRequested, [this](double to) { requestedTempo = to; });
        if (!traitsOf(config.protocol).hasLeader) return;

        act("client ada at " + toString(index.leader() == NodeId{1} ? NodeId{2} : NodeId{1}));
        watch(5s);
    }

    void act(const std::string& text) { sink.submit(command::parse(text).value()); }

    /// Returns the command that leaves the leader with one follower.
    std::string partitionCommand() const {
        const NodeId leader = index.leader();
        const NodeSet minority = NodeSet::of(leader).unite(NodeSet::of(leader == NodeId{3} ? NodeId{4} : NodeId{3}));
        const auto list = [](NodeSet nodes) {
            std::string out;
            for (const NodeId id : nodes.nodes())
                out += (out.empty() ? "" : ",") + toString(id);
            return out;
        };
        return "cut " + list(minority) + "<->" + list(index.membership().voters.without(minority));
    }

    void playFrame() {
        // As between the threads, the simulator learns the tempo one frame late.
        const qint64 end = slowMotion.wallUs + PlaybackLog::FrameTime.us;
        trace::Batch frame = simulator.takeBatch();
        slowMotion.clock.observe(frame.records);
        if (!live.speedSetting().paused)
            slowMotion.secondsUntil([&] { return slowMotion.wallUs >= end; },
                                    [&](const trace::Batch& batch) { trace::append(frame, trace::Batch(batch)); });
        slowMotion.clock.setTempo(requestedTempo);

        live.setSpeed({.currentSpeed = slowMotion.clock.speedReport().speed, .reason = {}});
        run.append(frame);
        player.advance(PlaybackLog::FrameTime.us);
        captions.refreshNow();
    }

    PlaybackLog watch(
        Time span, const std::function<void()>& onFrame = [] {}) {
        PlaybackLog log(context, player, captions);
        for (VirtualTime passed; passed < span; passed = passed + PlaybackLog::FrameTime) {
            playFrame();
            log.addFrame();
            onFrame();
        }
        return log;
    }
};

class TestPacing : public QObject {
    Q_OBJECT

    static void addEnsembles() {
        constexpr std::uint64_t SeedCount = 10;
        QTest::addColumn<simulator::SimulatorConfig>("config");
        for (std::uint64_t seed = 1; seed <= SeedCount; ++seed) {
            const auto add = [seed](const char* name, Protocol protocol, ProtocolVariant variant = {}) {
                simulator::SimulatorConfig config{.protocol = protocol, .variant = variant, .voterCount = 5};
                config.seed = seed;
                QTest::addRow("%s %d", name, static_cast<int>(seed)) << config;
            };
            add("zab", Protocol::Zab);
            add("multipaxos", Protocol::MultiPaxos);
            add("raft", Protocol::Raft);
            add("basic raft", Protocol::Raft, ProtocolVariant::basic());
        }
    }

    static void verifyStory(const PlaybackLog& log, Time maxTime, int minHeadlines, int maxHeadlines) {
        qInfo("%s", log.describe().constData());
        QVERIFY(log.playbackTime() > Time(1s) && log.playbackTime() <= maxTime);
        QVERIFY(log.headlineCount() >= minHeadlines && log.headlineCount() <= maxHeadlines);
        QVERIFY(log.shortestHeadlineTime() >= Time(2s));
        QVERIFY(!log.result().explanation.isEmpty() && !log.result().explanation.contains(u"replay"));
    }

    /// An attempt that fails, such as a split vote, adds its own headline.
    static void verifyElection(const WatchedRun& run, const PlaybackLog& log) {
        const int attemptCount = static_cast<int>(run.index.node(run.index.leader()).term) - 1;
        verifyStory(log, 8s, 3, 2 + attemptCount);
        QVERIFY(trace::establishesLeader(run.viewState.pinnedCaption()->record));
    }

private slots:
    void headlineOfNewLeaderEndsWhenItStepsDown() {
        test::SimulatedRun ensemble;
        ensemble.executeEach({"hold PING all<->all", "kill leader"});
        Tempo tempo;
        const auto showLatest = [&] {
            tempo.add(ensemble.index.captions().captions().back(), ensemble.index.shownState());
            tempo.catchUp();
        };

        QVERIFY(ensemble.passUntil([&] {
            showLatest();
            return tempo.caption()->is<caption::EpochEstablished>();
        }));
        const NodeId leader = tempo.caption()->record.node;
        QVERIFY(ensemble.passUntil([&] {
            showLatest();
            return ensemble.index.node(leader).role != trace::Role::Leading;
        }));
        QVERIFY(!tempo.caption()->is<caption::EpochEstablished>());
    }

    void writeTakesFiveSeconds_data() { addEnsembles(); }
    void writeTakesFiveSeconds() {
        QFETCH(simulator::SimulatorConfig, config);
        WatchedRun run(config);
        run.act("client ada: create /a");
        verifyStory(run.watch(10s), 5s, 2, 2);
        QVERIFY(run.viewState.pinnedCaption()->is<caption::Committed>());
    }

    void paxosChoosesValueInFiveSeconds() {
        WatchedRun run({.protocol = Protocol::Paxos, .voterCount = 5});
        run.act("propose P1 tea");
        verifyStory(run.watch(10s), 5s, 2, 3);
        QVERIFY(trace::as<trace::ValueChosen>(run.viewState.pinnedCaption()->record));
    }

    void failoverTakesEightSeconds_data() { addEnsembles(); }
    void failoverTakesEightSeconds() {
        QFETCH(simulator::SimulatorConfig, config);
        WatchedRun run(config);
        run.act("kill leader");
        verifyElection(run, run.watch(20s));
    }

    void partitionTakesEightSeconds_data() { addEnsembles(); }
    void partitionTakesEightSeconds() {
        QFETCH(simulator::SimulatorConfig, config);
        WatchedRun run(config);
        run.act(run.partitionCommand());
        verifyElection(run, run.watch(30s));

        run.act("heal all");
        verifyStory(run.watch(20s), 8s, 2, 3);
    }

    void historyOfFailoverTakesEightSeconds_data() { addEnsembles(); }
    void historyOfFailoverTakesEightSeconds() {
        QFETCH(simulator::SimulatorConfig, config);
        WatchedRun run(config);
        const Cursor before{run.index.now() - VirtualTime{1}};
        run.execute("kill leader");
        run.pass(10s);

        run.viewState.setCursor(before);
        run.playback.pauseAction()->trigger();
        const PlaybackLog log = run.watch(20s);
        qInfo("%s", log.describe().constData());
        QVERIFY(log.headlineCount() >= 3);
        QVERIFY(log.shortestHeadlineTime() >= Time(2s));
        QVERIFY(run.index.isLive());
    }

    void slowOmitsNoCaptionAndNoMessage_data() { addEnsembles(); }
    void slowOmitsNoCaptionAndNoMessage() {
        QFETCH(simulator::SimulatorConfig, config);
        WatchedRun run(config);
        run.playback.requestSpeed({.pace = Pace::Slow});
        const Cursor start{run.index.now() - VirtualTime{1}};
        const std::uint64_t startSeq = run.index.records().lastSeq();

        for (const bool isHistory : {false, true}) {
            if (isHistory) {
                run.viewState.setCursor(start);
                run.playback.pauseAction()->trigger();
            } else {
                run.act("kill leader");
            }

            std::set<std::uint64_t> captions;
            std::set<std::uint64_t> messages;
            run.watch(90s, [&] {
                captions.insert(run.viewState.pinnedCaption()->firstSeq);
                const MessageVisibilityFilter filter(run.index, false);
                for (const auto& [seq, flight] : run.index.inFlightMessages())
                    if (filter.isMessageVisible(flight, run.viewState)) messages.insert(seq);
            });

            for (const Caption& caption : run.index.captions().captions())
                QVERIFY2(caption.firstSeq <= startSeq || captions.contains(caption.firstSeq),
                         qPrintable(u"caption of record %1, history %2"_s.arg(caption.firstSeq).arg(isHistory)));

            // Like a heartbeat, a vote that is sent again unchanged does not slow a running simulator down.
            std::set<std::tuple<NodeId, NodeId, QString>> votes;
            for (std::uint64_t seq = startSeq + 1; seq <= run.index.records().lastSeq(); ++seq) {
                const auto* received = trace::as<trace::MessageReceived>(run.index.records().at(seq));
                if (!received || trace::isHeartbeat(received->kind)) continue;

                const auto& sent = std::get<trace::MessageSent>(run.index.records().at(received->sent).event);
                const bool isRepeat = sent.vote() && !votes.emplace(received->from, sent.to, messageLabel(sent)).second;
                QVERIFY2(
                    sent.opensSession || isRepeat || messages.contains(received->sent),
                    qPrintable(
                        u"%1 of record %2, history %3"_s.arg(messageLabel(sent)).arg(received->sent).arg(isHistory)));
            }
        }
    }

    void newEnsembleShowsFirstElectionBriefly_data() { addEnsembles(); }
    void newEnsembleShowsFirstElectionBriefly() {
        QFETCH(simulator::SimulatorConfig, config);
        test::SimulatedEnsemble ensemble(config, 10s);
        test::ViewedRun viewed(ensemble.simulator.ensembleSettings());
        QWidget window;
        PlaybackController playback(viewed.index, viewed.viewState, viewed.live, window);
        CaptionController captions(viewed.context);
        playback.autoReplay().setAnimationVisible(true);
        playback.autoReplay().setShowsFirstElection(true);
        captions.setSuggestsFirstAction(true);

        viewed.run.append(ensemble.simulator.takeBatch());
        QVERIFY(!viewed.index.leader() && !viewed.live.speedSetting().paused);

        VirtualTime playbackTime;
        for (; !viewed.index.isLive(); playbackTime = playbackTime + PlaybackLog::FrameTime) {
            QVERIFY(playbackTime <= Time(5s));
            QCOMPARE(captions.captionText().title, u"The nodes elect a leader."_s);
            playback.player().advance(PlaybackLog::FrameTime.us);
        }
        QVERIFY(playbackTime >= Time(1s));
        QVERIFY(captions.captionText().title.contains(u"Write"));
    }

    /// Without Skip, the tiny speed would keep the result away for hours.
    void skipGoesToResult_data() {
        QTest::addColumn<Protocol>("protocol");
        QTest::newRow("zab") << Protocol::Zab;
        QTest::newRow("multipaxos") << Protocol::MultiPaxos;
        QTest::newRow("raft") << Protocol::Raft;
    }
    void skipGoesToResult() {
        QFETCH(Protocol, protocol);
        const SpeedSettings crawling{.pace = Pace::Fixed, .factor = 1e-6};
        test::LiveWindow app(crawling);
        app.options.config = {.protocol = protocol, .voterCount = 5};
        app.options.hasExampleTree = true;
        app.start();
        EVENTUALLY_VERIFY(app.index().leader());
        const QSignalSpy goals(&app.window().playbackController(), &PlaybackController::goalReached);

        app.submit("client ada at all");
        app.submit("client ada: create /skipped");
        app.click("timeSkip");
        EVENTUALLY_COMPARE(goals.size(), 1);
        QVERIFY(app.index().node(app.index().leader()).tree.find("/skipped"));

        const NodeId oldLeader = app.index().leader();
        app.submit("cut leader<->followers");
        EVENTUALLY_VERIFY(!app.index().cutLinks().empty());
        app.click("timeSkip");
        EVENTUALLY_COMPARE(goals.size(), 2);
        QVERIFY(app.index().leader() && app.index().leader() != oldLeader);
        QCOMPARE(app.live().speedSetting(), crawling);
    }

    void clickerAloneWritesAndFailsOver() {
        test::LiveWindow app({.pace = Pace::Fixed, .factor = 20});
        app.options.hasExampleTree = true;
        app.start();
        EVENTUALLY_VERIFY(app.index().leader());
        app.openTab("explore");
        app.setPresenting(true);

        const NodeId firstLeader = app.index().leader();
        QAction& forward = *app.window().runViews().captionController().forwardAction();
        const auto pressUntil = [&](const std::function<bool()>& isDone) {
            return test::eventually([&] {
                if (!isDone()) forward.trigger();
                return isDone();
            });
        };
        QVERIFY(pressUntil([&] { return !app.index().node(firstLeader).isAlive; }));
        QVERIFY(!app.index().shownState().lastWrittenPath().empty());
        QVERIFY(pressUntil([&] { return app.index().node(firstLeader).isServing; }));
    }

    /// An exported window receives its whole run at once.
    void showsLatestHeadlineAfterJump() {
        WatchedRun run({.voterCount = 5});
        run.execute("kill leader");
        run.pass(2s);
        QVERIFY(run.viewState.pinnedCaption()->is<caption::EpochEstablished>());
    }

    void namesSplitVote() {
        WatchedRun run({.protocol = Protocol::Raft, .variant = ProtocolVariant::basic(), .voterCount = 5});
        run.act("client ada: create /a");
        run.watch(10s);
        run.act("fire election followers");

        QStringList titles;
        run.watch(20s, [&] { titles << run.captions.captionText().title; });
        titles.removeDuplicates();
        QVERIFY2(titles.contains(u"Split vote in term 2."_s), qPrintable(titles.join(u' ')));
    }

    void stalledBallotSaysWhatItLacks() {
        WatchedRun run({.protocol = Protocol::Paxos});
        run.act("cut P1<->A2,A3");
        run.watch(5s);
        run.act("propose P1 tea");

        bool hasShownPromise = false;
        run.watch(20s, [&] {
            hasShownPromise |= bool(trace::as<trace::BallotPromised>(run.viewState.pinnedCaption()->record));
        });
        QVERIFY(hasShownPromise);
    }

    void lessonKeepsItsOwnPace() {
        WatchedRun run({.voterCount = 5});
        run.playback.player().setFollowsLesson(true);
        run.act("kill leader");
        run.watch(8s, [&] { QVERIFY(!run.viewState.pinnedCaption() && run.requestedTempo == 1); });
        QVERIFY(!run.index.leader());

        run.playback.hurry();
        QVERIFY(run.requestedTempo > 1);
        const std::uint64_t caption = run.index.captions().captions().back().firstSeq;
        run.watch(1s);
        QVERIFY(run.index.captions().captions().back().firstSeq > caption);
        QCOMPARE(run.requestedTempo, 1.0);
    }

    void pauseShowsCaptionOfLatestStep() {
        WatchedRun run({.voterCount = 5});
        run.act("kill leader");
        run.watch(1800ms);
        QVERIFY(run.viewState.pinnedCaption()->is<caption::Killed>());

        run.playback.setPaused(true);
        QVERIFY(!run.viewState.pinnedCaption());
    }
};

QTEST_MAIN(TestPacing)

}  // namespace tst_pacing

#include "tst_pacing.moc"
