// Tests the playback controls with real clicks: requesting a speed, a step or a goal, and starting or stopping a
// recording. The row shows the time and speed without changing width.
#include <QAction>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QSignalSpy>
#include <QTest>
#include <QTimer>
#include <QToolButton>

#include "app/common/slow_motion.h"
#include "app/gui/views/playback/caption_controller.h"
#include "app/gui/views/playback/player.h"
#include "app/gui/views/playback/run_until_dialog.h"
#include "app/gui/views/playback/speed_menu.h"
#include "app/gui/views/playback/time_controls.h"
#include "engine/base/phrases.h"
#include "tests/support/run_with_playback.h"
#include "tests/support/runs.h"
#include "tests/support/timers.h"
#include "tests/support/widgets.h"

namespace tst_playback_controller {

using namespace qs;
using namespace qs::model;
using namespace qs::views;
using namespace Qt::StringLiterals;
using test::Time;

namespace {

struct ShownControls : test::HandwrittenRun {
    QWidget window;
    PlaybackController& playback = *new PlaybackController(index, viewState, live, window);
    CaptionController& captions = *new CaptionController(context, &window);
    TimeControls& row = *new TimeControls(context, playback, captions, new QWidget, &window);
    QSignalSpy speeds{&playback, &PlaybackController::speedRequested};
    QSignalSpy goals{&playback, &PlaybackController::runUntilRequested};
    QToolButton& pause = test::child<QToolButton>(row, "timePause");
    QAction& step = test::child<QAction>(playback, "transportStepMessage");
    QLabel& shown = test::child<QLabel>(row, "timeShown");
    QToolButton& speed = test::child<QToolButton>(row, "timePace");
    SpeedMenu& speedMenu = test::child<SpeedMenu>(window);

    ShownControls() { test::showWindow(window); }

    void selectSpeed(const QString& name) {
        for (QAction* action : playback.speedMenu()->actions())
            if (action->text() == name) return action->trigger();
        qFatal("no speed %s", qPrintable(name));
    }
};

}  // namespace

class TestPlaybackController : public QObject {
    Q_OBJECT

private slots:
    /// A local cluster runs in real time, so Pause stops only the view.
    void localClusterCannotBePaused() {
        ShownControls controls;
        const QRect place = controls.pause.geometry();
        controls.live.setCapabilities({});
        controls.live.setSpeed({1.0, {}, 120});
        QVERIFY(!controls.step.isEnabled());
        QCOMPARE(controls.pause.geometry(), place);

        controls.playback.setPaused(true);
        controls.speedMenu.stepSpeed(1);
        controls.playback.step();
        controls.playback.runUntil(StopCondition{UntilRoleChange{}});
        QVERIFY(!controls.playback.speedSetting().paused);
        QVERIFY(controls.speeds.isEmpty());
        QVERIFY(controls.goals.isEmpty());

        controls.pass(1s);
        controls.flush();
        test::click(controls.pause);
        QVERIFY(controls.viewState.cursor());
        QVERIFY(controls.speeds.isEmpty());
    }

    void localClusterHasSameSpeedControl() {
        ShownControls controls;
        const QMenu* menu = controls.speed.menu();
        controls.live.setCapabilities({});
        QCOMPARE(controls.speed.text(), u"Auto"_s);
        QCOMPARE(controls.speed.menu(), menu);

        controls.selectSpeed(u"&Real time"_s);
        QCOMPARE(controls.speed.text(), u"Real time"_s);
    }

    void pauseAndResumeHaveSameWidth() {
        ShownControls controls;
        const int width = controls.pause.width();
        QCOMPARE(controls.pause.text(), u"Pause"_s);

        test::click(controls.pause);
        QVERIFY(controls.playback.speedSetting().paused);
        QCOMPARE(controls.pause.text(), u"Resume"_s);
        QCOMPARE(controls.pause.width(), width);
        QVERIFY(controls.pause.sizeHint().width() <= width);

        test::click(controls.pause);
        QVERIFY(!controls.playback.speedSetting().paused);
        QCOMPARE(controls.speeds.size(), 2);
        QCOMPARE(controls.speeds.first().first().value<SpeedSettings>(), (SpeedSettings{true, Pace::Auto, 1.0}));
    }

    void stepPausesFirst() {
        ShownControls controls;
        const QSignalSpy messages(&controls.playback, &PlaybackController::stepMessageRequested);
        controls.step.trigger();
        QVERIFY(controls.playback.speedSetting().paused);
        QCOMPARE(messages.size(), 0);
        controls.step.trigger();
        QCOMPARE(messages.size(), 1);
    }

    /// With manual delivery, no time passes. Step delivers the message highlighted in the topology view, which need not
    /// be the earliest.
    void manualStepDeliversHighlightedMessage() {
        test::RunWithPlayback ensemble({.protocol = Protocol::Paxos});
        QObject::connect(&ensemble.playback, &PlaybackController::manualStepRequested, [&](const command::Command& it) {
            ensemble.submit(it);
            ensemble.flush();
        });
        ensemble.playback.setManualDelivery(true);
        const QSignalSpy notices(&ensemble.live, &LiveStatus::noticePosted);
        ensemble.playback.step();
        QCOMPARE(notices.size(), 1);

        ensemble.execute("propose P1 tea");
        ensemble.simulator.settle();  // the round is on disk
        ensemble.flush();
        QVERIFY(ensemble.index.inFlightMessages().size() >= 2);
        const std::uint64_t first = ensemble.index.inFlightMessages().begin()->first;
        const std::uint64_t last = ensemble.index.inFlightMessages().rbegin()->first;
        ensemble.playback.step();
        QCOMPARE(ensemble.submitted.size(), 1);
        QVERIFY2(ensemble.submitted.first().endsWith(u"sent=%1"_s.arg(first)), qPrintable(ensemble.submitted.first()));

        ensemble.viewState.selectRecord(last);
        ensemble.playback.step();
        QVERIFY2(ensemble.submitted.last().endsWith(u"sent=%1"_s.arg(last)), qPrintable(ensemble.submitted.last()));
    }

    void speedChangesOnlyWhenSelected() {
        ShownControls controls;
        controls.live.setSpeed({0.05, makeText<Phrase::SlowForMessages>(), 0});
        controls.live.setExternalClients({{ConnectionId{1}, NodeId{1}, u"127.0.0.1:51034"_s}});
        controls.playback.runToNextCaption();
        controls.playback.runToNextCaption();
        QCOMPARE(controls.speed.text(), u"Auto"_s);

        controls.selectSpeed(u"Sl&ow"_s);
        QCOMPARE(controls.speed.text(), u"Slow"_s);
        QCOMPARE(controls.speeds.last().first().value<SpeedSettings>().pace, Pace::Slow);

        controls.selectSpeed(u"&Real time"_s);
        QCOMPARE(controls.speed.text(), u"Real time"_s);
    }

    /// The speed actions are mutually exclusive.
    void exactlyOneSpeedIsChecked() {
        ShownControls controls;
        for (const QString& text :
             {u"&Real time"_s, u"Manual delivery: &hold every message"_s, u"Sl&ow"_s, u"Sl&ow"_s}) {
            controls.selectSpeed(text);
            QStringList checked;
            for (const QAction* action : controls.playback.speedMenu()->actions())
                if (action->isChecked()) checked << action->text();
            QCOMPARE(checked, QStringList{text});
        }
    }

    /// Manual delivery is a pause during which messages can be delivered. Selecting another speed or clicking Resume
    /// ends it.
    void manualDeliveryPausesUntilSpeedIsSelected() {
        ShownControls controls;
        for (const QString& other : {u"&Auto"_s, u"&Real time"_s}) {
            controls.selectSpeed(u"Manual delivery: &hold every message"_s);
            QVERIFY(controls.playback.speedSetting().manualDelivery);
            QVERIFY(controls.playback.speedSetting().paused);
            QCOMPARE(controls.speed.text(), u"Manual"_s);
            QCOMPARE(controls.pause.text(), u"Resume"_s);
            controls.selectSpeed(other);
            QVERIFY(!controls.playback.speedSetting().manualDelivery);
            QVERIFY(!controls.playback.speedSetting().paused);
        }
        controls.playback.setManualDelivery(true);
        test::click(controls.pause);
        QVERIFY(!controls.playback.speedSetting().manualDelivery);
        QVERIFY(!controls.playback.speedSetting().paused);
        QCOMPARE(controls.speed.text(), u"Real time"_s);
    }

    void pausesAtEachNewCaption() {
        test::RunWithPlayback ensemble;
        ensemble.execute("kill 1");
        QVERIFY(!ensemble.playback.speedSetting().paused);

        ensemble.live.setSpeedSetting({false, Pace::Auto, 1, false, true});
        ensemble.pass(1s);
        ensemble.live.setSpeedSetting({false, Pace::Auto, 1, false, true});
        ensemble.pass(1s);
        QVERIFY(!ensemble.playback.speedSetting().paused);  // no new caption

        ensemble.execute("freeze 2");
        QVERIFY(ensemble.playback.speedSetting().paused);

        ensemble.playback.setPaused(false);
        ensemble.pass(10ms);
        QVERIFY(!ensemble.playback.speedSetting().paused);

        ensemble.playback.runUntil(StopCondition{});
        ensemble.execute("thaw 2");
        QVERIFY(!ensemble.playback.speedSetting().paused);  // a caption does not interrupt a run to a goal
    }

    /// This lets the user read each caption of a crash before the next one appears.
    void runsToNextCaption() {
        test::RunWithPlayback ensemble;
        ensemble.playback.setPaused(true);
        emit ensemble.live.nextCaptionRequested();
        QVERIFY(!ensemble.playback.speedSetting().paused);
        QVERIFY(ensemble.playback.speedSetting().pausesAtCaptions);

        ensemble.execute("kill 1");
        QVERIFY(ensemble.playback.speedSetting().paused);
        QVERIFY(!ensemble.playback.speedSetting().pausesAtCaptions);

        ensemble.playback.setPaused(false);
        ensemble.execute("freeze 2");
        QVERIFY(!ensemble.playback.speedSetting().paused);  // the request applied to only one caption

        emit ensemble.live.nextCaptionRequested();
        ensemble.playback.setPaused(true);
        QVERIFY(!ensemble.playback.speedSetting().pausesAtCaptions);
    }

    /// The user must not miss events while viewing history.
    void pausesWhileViewingHistory() {
        ShownControls controls;
        controls.pass(5s);
        controls.flush();
        const Cursor past{Time(1s), 0};
        controls.viewState.setCursor(past);
        QVERIFY(controls.playback.speedSetting().paused);

        controls.viewState.setCursor({});
        QVERIFY(!controls.playback.speedSetting().paused);

        controls.viewState.setCursor(past);
        controls.playback.setPaused(false);
        QVERIFY(!controls.playback.speedSetting().paused);
        QVERIFY(controls.index.isLive());

        controls.playback.setPaused(true);
        controls.viewState.setCursor(past);
        controls.viewState.setCursor({});
        QVERIFY(controls.playback.speedSetting().paused);  // it was paused before

        controls.viewState.setCursor(past);
        controls.step.trigger();
        QVERIFY(controls.playback.speedSetting().paused);
        QVERIFY(controls.index.isLive());

        QSignalSpy steps(&controls.playback, &PlaybackController::stepEventRequested);
        controls.viewState.setCursor(past);
        test::child<QAction>(controls.window, "transportStepEvent").trigger();
        QVERIFY(controls.index.isLive());
        QVERIFY2(steps.isEmpty(), "a step while viewing history must only go live");
    }

    /// A user who goes back in history wants to see what happened next.
    void resumeReplaysHistoryUntilLive() {
        test::RunWithPlayback ensemble;
        const VirtualTime written = ensemble.simulator.now();
        ensemble.execute("client ada at 3");
        ensemble.execute("client ada: create /a");
        ensemble.pass(60s);
        const std::uint64_t end = ensemble.index.liveState().seq();
        auto& past = ensemble.playback.player();
        ensemble.viewState.setCursor(Cursor{written, 0});
        QVERIFY(ensemble.live.speedSetting().paused);
        past.play();
        QVERIFY(past.isPlaying());
        int wallMs = 0;
        int inFlightMs = 0;  // how long a proposal is shown in flight
        std::uint64_t seq = 0;
        for (; !ensemble.index.isLive() && wallMs < 60'000; wallMs += 20) {
            QVERIFY(ensemble.index.shownState().seq() >= seq);
            seq = ensemble.index.shownState().seq();
            const auto isProposal = [](const auto& each) {
                return each.second.message.kind == MessageKind::Proposal && !each.second.message.opensSession;
            };
            if (std::ranges::any_of(ensemble.index.inFlightMessages(), isProposal)) inFlightMs += 20;
            past.advance(20'000);
        }
        QVERIFY2(wallMs > 3000 && wallMs < 10'000,
                 qPrintable(QString::number(wallMs)));  // the idle minute afterwards is compressed
        QVERIFY2(inFlightMs > 600 && inFlightMs < 1500, qPrintable(QString::number(inFlightMs)));
        QVERIFY(!past.isPlaying());
        QCOMPARE(ensemble.index.shownState().seq(), end);
        QVERIFY(!ensemble.live.speedSetting().paused);  // the run itself resumes

        ensemble.live.setSpeedSetting({false, Pace::Auto, 1, false, true});  // pause at each caption
        ensemble.viewState.setCursor(Cursor{written, 0});
        past.play();
        for (int i = 0; i < 1000 && past.isPlaying(); ++i)
            past.advance(20'000);
        QVERIFY(!past.isPlaying());
        QVERIFY(!ensemble.index.isLive());
        const Caption* caption = ensemble.index.captions().captionAt(ensemble.index.shownState().seq());
        QVERIFY(caption);
        QCOMPARE(ensemble.index.shownState().seq(), ensemble.index.captions().cursorFor(*caption).recordSeq);
    }

    /// The button and its shortcut control the replay, and the label and tooltip reflect this.
    void buttonPausesAndResumesReplay() {
        ShownControls controls;
        controls.pass(5s);
        controls.flush();
        controls.playback.requestSpeed({false, Pace::Fixed, 0.5});
        controls.viewState.setCursor(Cursor{Time(1s), 0});
        QVERIFY2(controls.pause.toolTip().contains(u"Replay from here"_s), qPrintable(controls.pause.toolTip()));

        test::click(controls.pause);
        QCOMPARE(controls.pause.text(), u"Pause"_s);
        EVENTUALLY_VERIFY(controls.index.now() > Time(1020ms));
        QVERIFY(!controls.index.isLive());
        QVERIFY(controls.playback.speedSetting().paused);

        test::click(controls.pause);
        QCOMPARE(controls.pause.text(), u"Resume"_s);

        controls.viewState.setCursor({});
        QVERIFY(controls.playback.speedSetting().paused);

        controls.viewState.setCursor(Cursor{Time(4990ms), 0});
        test::click(controls.pause);
        EVENTUALLY_VERIFY(controls.index.isLive());
        QVERIFY(!controls.playback.speedSetting().paused);
    }

    /// An external client would lose its session while the user views history.
    void viewingHistoryDoesNotPauseWithExternalClient() {
        ShownControls controls;
        controls.pass(5s);
        controls.flush();
        controls.live.setExternalClients({{ConnectionId{1}, NodeId{1}, u"127.0.0.1:51034"_s}});
        controls.viewState.setCursor(Cursor{Time(1s), 0});
        QVERIFY(!controls.playback.speedSetting().paused);
    }

    void runThatEndedWhileViewingHistoryStaysPaused() {
        ShownControls controls;
        controls.pass(5s);
        controls.flush();
        controls.viewState.setCursor(Cursor{Time(1s), 0});
        controls.playback.handleGoalReached();
        controls.viewState.setCursor({});
        QVERIFY(controls.playback.speedSetting().paused);
    }

    /// While running, the text updates immediately and then once per second.
    void updatesTimeOncePerSecondWhileRunning() {
        ShownControls controls;
        QSet<QString> texts;
        for (int ms = 0; ms < 900; ms += 30) {
            controls.at(5s + ms * 10ms);
            controls.flush();
            texts.insert(controls.shown.text());
        }
        QCOMPARE(texts.values(), QStringList{u"5.000 s"_s});
        QCOMPARE(test::timerOf(controls.row, "clockTimer").interval(), 1000);

        test::fireTimer(controls.row, "clockTimer");
        QCOMPARE(controls.shown.text(), u"13.700 s"_s);
    }

    /// An external client measures its timeouts in real time.
    void slowMotionDoesNotDelayExternalClient() {
        test::RunWithPlayback ensemble;
        const QSignalSpy tempos(&ensemble.playback, &PlaybackController::tempoRequested);
        ensemble.live.setExternalClients({{ConnectionId{1}, NodeId{1}, u"127.0.0.1:51034"_s}});
        QCOMPARE(tempos.last().first().toDouble(), slow_motion::RealTimeTempo);

        // A failover disconnects the client for a moment.
        ensemble.pass(10ms);
        ensemble.live.setExternalClients({});
        ensemble.execute("kill leader");
        ensemble.pass(1s);
        QCOMPARE(tempos.last().first().toDouble(), slow_motion::RealTimeTempo);

        ensemble.pass(60s);
        QVERIFY(tempos.last().first().toDouble() < slow_motion::RealTimeTempo);
    }

    void skipLeavesGoalOfUserAlone() {
        ShownControls controls;
        controls.playback.runUntil(stopAtNextEvent<trace::Committed>());
        controls.playback.skip();
        QCOMPARE(controls.goals.size(), 1);
    }

    void skipInHistoryGoesToEachResult() {
        test::RunWithPlayback ensemble({.voterCount = 5});
        const Cursor start{ensemble.simulator.now() - VirtualTime{1}};
        for (int i = 0; i < 2; ++i) {
            ensemble.execute("kill leader");
            ensemble.pass(600ms);
        }

        ensemble.viewState.setCursor(start);
        for (const std::uint32_t epoch : {2U, 3U}) {
            do {
                ensemble.playback.skip();
                QVERIFY(!ensemble.index.isLive());
            } while (
                ensemble.index.captions().captionAt(ensemble.index.shownState().seq())->is<caption::LearnersJoined>());

            const Caption* result = ensemble.index.captions().captionAt(ensemble.index.shownState().seq());
            QVERIFY(result->is<caption::EpochEstablished>());
            QCOMPARE(result->event<trace::EpochEstablished>().epoch.value, epoch);
        }

        ensemble.viewState.setCursor({});
        QVERIFY(!ensemble.playback.speedSetting().paused);
    }

    void forwardSaysThatNothingIsHappening() {
        test::RunWithPlayback ensemble;
        CaptionController captions(ensemble.context);
        captions.forwardAction()->trigger();
        ensemble.pass(1s);
        captions.refreshNow();
        QCOMPARE(captions.captionText().title, u"Waiting for the next event."_s);
    }

    void speedFollows125SeriesAndClamps() {
        ShownControls controls;
        controls.speedMenu.stepSpeed(1);
        QCOMPARE(controls.playback.speedSetting().factor, 2.0);

        for (const auto& [direction, wanted] : {std::pair(1, 5.0), std::pair(-1, 2.0)}) {
            controls.live.setSpeedSetting({false, Pace::Fixed, 3.0});
            controls.speedMenu.stepSpeed(direction);
            QCOMPARE(controls.playback.speedSetting().factor, wanted);
        }
        for (int i = 0; i < 50; ++i)
            controls.speedMenu.stepSpeed(-1);
        QCOMPARE(controls.playback.speedSetting().factor, 0.01);
        QCOMPARE(controls.speed.text(), u"1/100x"_s);

        for (int i = 0; i < 50; ++i)
            controls.speedMenu.stepSpeed(1);
        QCOMPARE(controls.playback.speedSetting().factor, 1000.0);
    }

    void goalResumesPausedRun() {
        ShownControls controls;
        controls.playback.setPaused(true);
        controls.playback.runUntil({UntilViolation{}});
        QVERIFY(!controls.playback.speedSetting().paused);
        QCOMPARE(controls.goals.size(), 1);

        controls.playback.handleGoalReached();
        QVERIFY(controls.playback.speedSetting().paused);
    }

    void skipEndsThePauseThatForwardHasArmed() {
        ShownControls controls;
        controls.playback.runToNextCaption();
        controls.playback.skip();
        controls.playback.handleGoalReached();
        QVERIFY(!controls.playback.speedSetting().pausesAtCaptions);
    }

    void dialogAcceptsCustomGoal() {
        ShownControls controls;
        test::child<QAction>(controls.window, "transportRunUntil").trigger();
        auto& dialog = test::child<RunUntilDialog>(controls.window);
        auto& what = test::child<QComboBox>(dialog, "untilWhat");
        auto& zxid = test::child<QLineEdit>(dialog, "untilZxid");
        auto& run = test::child<QPushButton>(dialog, "untilRun");
        what.setCurrentIndex(2);
        QVERIFY(!run.isEnabled());

        QTest::keyClicks(&zxid, u"2:7"_s);
        QVERIFY(run.isEnabled());

        what.setCurrentIndex(3);
        auto& moment = test::child<QLineEdit>(dialog, "untilMoment");
        moment.clear();
        QTest::keyClicks(&moment, u"0ms"_s);  // the goal must be later than the current time
        QVERIFY(!run.isEnabled());

        what.setCurrentIndex(2);
        QTest::keyClick(&zxid, Qt::Key_Return);
        QCOMPARE(controls.goals.size(), 1);
        const auto goal = controls.goals.first().first().value<StopCondition>();
        QVERIFY(std::get<UntilCommit>(goal.until).zxid == Zxid::of(Epoch{2}, 7));
        QVERIFY(goal.runAtFullSpeed);
    }

    /// The speed appears only on the speed button, with the details in its tooltip.
    void showsActualTimeAndSpeed() {
        ShownControls controls;
        controls.pass(12345ms);
        controls.flush();
        QCOMPARE(controls.shown.text(), u"12.345 s"_s);
        controls.live.setSpeed({0.05, makeText<Phrase::SlowForMessages>(), 12345.4});
        QCOMPARE(controls.speed.toolTip(), u"1/20x, slow motion: messages in flight\n12,345 events/s"_s);
        controls.playback.setPaused(true);
        QCOMPARE(controls.shown.text(), u"12.345 s"_s);
    }

    void buttonsDoNotTakeFocusOnClick() {
        ShownControls controls;
        for (const QWidget* button : QWidgetList{&controls.pause, &controls.speed})
            QCOMPARE(button->focusPolicy(), Qt::TabFocus);
    }
};

QTEST_MAIN(TestPlaybackController)

}  // namespace tst_playback_controller

#include "tst_playback_controller.moc"
