// Tests the playback controls with real clicks: requesting a speed, a step or a goal, and starting or stopping a
// recording. The row shows the time and speed without changing width.
#include <QAction>
#include <QActionGroup>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QSignalSpy>
#include <QTest>
#include <QTimer>
#include <QToolButton>

#include "app/gui/views/playback/history_player.h"
#include "app/gui/views/playback/run_until_dialog.h"
#include "app/gui/views/playback/time_controls.h"
#include "engine/base/phrases.h"
#include "tests/support/simulator_fixture.h"
#include "tests/support/timers.h"

namespace tst_playback_controller {

using namespace qs;
using namespace qs::model;
using namespace qs::views;
using namespace Qt::StringLiterals;

namespace {

struct Fixture {
    TraceIndex index{{Membership::ofSize(3, 0)}};
    LiveStatus live;
    QWidget window;
    ViewState state;
    PlaybackController& playback = *new PlaybackController(index, state, live, window);
    TimeControls& row = *new TimeControls(index, state, live, playback, &window);
    QSignalSpy speeds{&playback, &PlaybackController::speedRequested};
    QSignalSpy goals{&playback, &PlaybackController::runUntilRequested};
    QPushButton* pause = row.findChild<QPushButton*>(u"timePause"_s);
    QPushButton* step = row.findChild<QPushButton*>(u"timeStep"_s);
    QLabel* shown = row.findChild<QLabel*>(u"timeShown"_s);
    QToolButton* speed = row.findChild<QToolButton*>(u"timePace"_s);

    Fixture() { window.show(); }
    static void click(QWidget* button) { QTest::mouseClick(button, Qt::LeftButton); }
    void selectSpeed(const QString& text) {
        for (QAction* action : playback.speedMenu()->actions())
            if (action->text() == text) return action->trigger();
        qFatal("no speed %s", qPrintable(text));
    }
};

}  // namespace

class TstPlaybackController : public QObject {
    Q_OBJECT

private slots:
    /// A local cluster runs in real time, so Pause and Step are disabled but stay in place.
    void localClusterCannotBePaused() {
        Fixture b;
        const QRect place = b.pause->geometry();
        b.live.setCapabilities({});
        b.live.setSpeed({1.0, {}, 120});
        QVERIFY(!b.speed->isVisible() && b.row.findChild<QPushButton*>(u"replayActions"_s)->isVisible());
        QVERIFY(!b.pause->isEnabled() && !b.step->isEnabled());
        QCOMPARE(b.pause->geometry(), place);
        b.playback.setPaused(true);
        b.playback.stepSpeed(1);
        b.playback.step();
        b.playback.runUntil(StopCondition{StopCondition::Kind::RoleChange});
        QVERIFY(!b.playback.speedSetting().paused);
        QVERIFY(b.speeds.isEmpty() && b.goals.isEmpty());
    }

    void pauseAndResumeHaveSameWidth() {
        Fixture b;
        const int width = b.pause->width();
        QCOMPARE(b.pause->text(), u"Pause"_s);
        b.click(b.pause);
        QVERIFY(b.playback.speedSetting().paused);
        QCOMPARE(b.pause->text(), u"Resume"_s);
        QCOMPARE(b.pause->width(), width);
        QVERIFY(b.pause->sizeHint().width() <= width);
        b.click(b.pause);
        QVERIFY(!b.playback.speedSetting().paused);
        QCOMPARE(b.speeds.size(), 2);
        QCOMPARE(b.speeds.first().first().value<SpeedSettings>(), (SpeedSettings{true, true, 1.0}));
    }

    void stepPausesFirst() {
        Fixture b;
        const QSignalSpy messages(&b.playback, &PlaybackController::stepMessageRequested);
        b.click(b.step);
        QVERIFY(b.playback.speedSetting().paused);
        QCOMPARE(messages.size(), 0);
        b.click(b.step);
        QCOMPARE(messages.size(), 1);
    }

    /// With manual delivery, no time passes. Step delivers the message highlighted in the topology view, which need not
    /// be the earliest.
    void manualStepDeliversHighlightedMessage() {
        simulator::SimulatorConfig paxos;
        paxos.protocol = Protocol::Paxos;
        SimulatorFixture bench(paxos);
        LiveStatus live;
        QWidget window;
        PlaybackController playback(bench.index, bench.view, live, window);
        QObject::connect(&playback, &PlaybackController::manualStepRequested,
                         [&](const command::Command& it) { bench.submit(it); });
        playback.setManualDelivery(true);
        const QSignalSpy notices(&live, &LiveStatus::noticePosted);
        playback.step();
        QCOMPARE(notices.size(), 1);
        bench.executeCommand("propose P1 tea");
        bench.simulator.settle();  // the round is on disk
        bench.observe();
        QVERIFY(bench.index.inFlightMessages().size() >= 2);
        const std::uint64_t first = bench.index.inFlightMessages().begin()->first;
        const std::uint64_t last = bench.index.inFlightMessages().rbegin()->first;
        playback.step();
        QCOMPARE(bench.lines.size(), 1);
        QVERIFY2(bench.lines.first().endsWith(u"sent=%1"_s.arg(first)), qPrintable(bench.lines.first()));
        bench.view.selectRecord(last);
        playback.step();
        QVERIFY2(bench.lines.last().endsWith(u"sent=%1"_s.arg(last)), qPrintable(bench.lines.last()));
    }

    void selectsSpeedFromMenu() {
        Fixture b;
        b.live.setSpeed({0.05, makeText<Phrase::SlowForMessages>(), 0});
        QCOMPARE(b.speed->text(), u"1/20x"_s);  // automatic slow motion shows the current factor
        b.selectSpeed(u"&Fast (10x)"_s);
        QCOMPARE(b.speed->text(), u"10x"_s);
        QCOMPARE(b.speeds.last().first().value<SpeedSettings>(), (SpeedSettings{false, false, 10.0}));
        b.selectSpeed(u"&Real time"_s);
        QCOMPARE(b.speed->text(), u"real time"_s);
        b.selectSpeed(u"Slow &motion while messages are in flight"_s);
        QVERIFY(b.playback.speedSetting().autoSlowMotion);
        QCOMPARE(b.speeds.size(), 3);
    }

    /// The speed actions are mutually exclusive.
    void exactlyOneSpeedIsChecked() {
        Fixture b;
        for (const QString& text :
             {u"&Real time"_s, u"Manual delivery: &hold every message"_s, u"&Fast (10x)"_s, u"&Fast (10x)"_s}) {
            b.selectSpeed(text);
            QStringList checked;
            for (const QAction* action : b.playback.speedMenu()->actions().first(4)) {
                QVERIFY(action->actionGroup() && action->actionGroup()->isExclusive());
                if (action->isChecked()) checked << action->text();
            }
            QCOMPARE(checked, QStringList{text});
        }
    }

    /// Manual delivery is a pause during which messages can be delivered. Selecting another speed or clicking Resume
    /// ends it.
    void manualDeliveryPausesUntilSpeedIsSelected() {
        Fixture b;
        for (const QString& other : {u"Slow &motion while messages are in flight"_s, u"&Real time"_s}) {
            b.selectSpeed(u"Manual delivery: &hold every message"_s);
            QVERIFY(b.playback.speedSetting().manualDelivery && b.playback.speedSetting().paused);
            QCOMPARE(b.speed->text(), u"manual"_s);
            QCOMPARE(b.pause->text(), u"Resume"_s);
            b.selectSpeed(other);
            QVERIFY(!b.playback.speedSetting().manualDelivery && !b.playback.speedSetting().paused);
        }
        b.playback.setManualDelivery(true);
        b.click(b.pause);
        QVERIFY(!b.playback.speedSetting().manualDelivery && !b.playback.speedSetting().paused);
        QCOMPARE(b.speed->text(), u"real time"_s);
    }

    void pausesAtEachNewCaption() {
        SimulatorFixture bench;
        LiveStatus live;
        QWidget window;
        PlaybackController playback(bench.index, bench.view, live, window);
        bench.executeCommand("kill 1");
        QVERIFY(!playback.speedSetting().paused);
        live.setSpeedSetting({false, true, 1, false, true});
        bench.pass(1000);
        live.setSpeedSetting({false, true, 1, false, true});
        bench.pass(1000);
        QVERIFY(!playback.speedSetting().paused);  // no new caption
        bench.executeCommand("freeze 2");
        QVERIFY(playback.speedSetting().paused);
        playback.setPaused(false);
        bench.pass(10);
        QVERIFY(!playback.speedSetting().paused);
        playback.runUntil(StopCondition{});
        bench.executeCommand("thaw 2");
        QVERIFY(!playback.speedSetting().paused);  // a caption does not interrupt a run to a goal
    }

    /// This lets the user read each caption of a crash before the next one appears.
    void runsToNextCaption() {
        SimulatorFixture bench;
        LiveStatus live;
        QWidget window;
        PlaybackController playback(bench.index, bench.view, live, window);
        playback.setPaused(true);
        emit live.nextCaptionRequested();
        QVERIFY(!playback.speedSetting().paused && playback.speedSetting().pausesAtCaptions);
        bench.executeCommand("kill 1");
        QVERIFY(playback.speedSetting().paused && !playback.speedSetting().pausesAtCaptions);
        playback.setPaused(false);
        bench.executeCommand("freeze 2");
        QVERIFY(!playback.speedSetting().paused);  // the request applied to only one caption
        emit live.nextCaptionRequested();
        playback.setPaused(true);
        QVERIFY(!playback.speedSetting().pausesAtCaptions);
    }

    /// The user must not miss events while viewing history.
    void pausesWhileViewingHistory() {
        Fixture b;
        connect(&b.state, &ViewState::cursorChanged, &b.index, [&b] {
            if (b.state.cursor()) return b.index.seekToTime(b.state.cursor()->time);
            b.index.goLive();
        });
        trace::Batch batch;
        batch.endTime = VirtualTime::ofMs(5000);
        b.index.append(batch);
        const Cursor past{VirtualTime::ofMs(1000), 0};
        b.state.setCursor(past);
        QVERIFY(b.playback.speedSetting().paused);
        b.state.setCursor({});
        QVERIFY(!b.playback.speedSetting().paused);
        b.state.setCursor(past);
        b.playback.setPaused(false);
        QVERIFY(!b.playback.speedSetting().paused && b.index.isLive());
        b.playback.setPaused(true);
        b.state.setCursor(past);
        b.state.setCursor({});
        QVERIFY(b.playback.speedSetting().paused);  // it was paused before
        b.state.setCursor(past);
        b.click(b.step);
        QVERIFY(b.playback.speedSetting().paused && b.index.isLive());
        QSignalSpy steps(&b.playback, &PlaybackController::stepEventRequested);
        b.state.setCursor(past);
        b.window.findChild<QAction*>(u"transportStepEvent"_s)->trigger();
        QVERIFY2(b.index.isLive() && steps.isEmpty(), "a step while viewing history must only go live");
    }

    /// A user who goes back in history wants to see what happened next.
    void resumeReplaysHistoryUntilLive() {
        SimulatorFixture bench;
        LiveStatus live;
        QWidget window;
        PlaybackController playback(bench.index, bench.view, live, window);
        connect(&bench.view, &ViewState::cursorChanged, &bench.index, [&bench] {
            const auto& cursor = bench.view.cursor();
            if (!cursor) return bench.index.goLive();
            if (cursor->recordSeq) return bench.index.seekToRecord(cursor->recordSeq);
            bench.index.seekToTime(cursor->time);
        });
        const VirtualTime written = bench.simulator.now();
        bench.executeCommand("client ada at 3");
        bench.executeCommand("client ada: create /a");
        bench.pass(60'000);
        const std::uint64_t end = bench.index.liveState().seq();
        HistoryPlayer past(bench.index, bench.view, live, &window);
        bench.view.setCursor(Cursor{written, 0});
        QVERIFY(live.speedSetting().paused);
        past.play();
        QVERIFY(past.isPlaying());
        int wallMs = 0;
        int inFlightMs = 0;  // how long a proposal is shown in flight
        std::uint64_t seq = 0;
        for (; !bench.index.isLive() && wallMs < 60'000; wallMs += 20) {
            QVERIFY(bench.index.shownState().seq() >= seq);
            seq = bench.index.shownState().seq();
            const auto isProposal = [](const auto& each) {
                return each.second.message.kind == MessageKind::Proposal && !each.second.message.opensSession;
            };
            if (std::ranges::any_of(bench.index.inFlightMessages(), isProposal)) inFlightMs += 20;
            past.advance(20'000);
        }
        QVERIFY2(wallMs > 3000 && wallMs < 10'000,
                 qPrintable(QString::number(wallMs)));  // the idle minute afterwards is compressed
        QVERIFY2(inFlightMs > 600 && inFlightMs < 1500, qPrintable(QString::number(inFlightMs)));
        QVERIFY(!past.isPlaying());
        QCOMPARE(bench.index.shownState().seq(), end);
        QVERIFY(!live.speedSetting().paused);  // the run itself resumes

        live.setSpeedSetting({false, true, 1, false, true});  // pause at each caption
        bench.view.setCursor(Cursor{written, 0});
        past.play();
        for (int i = 0; i < 1000 && past.isPlaying(); ++i)
            past.advance(20'000);
        QVERIFY(!past.isPlaying() && !bench.index.isLive());
        const Caption* caption = bench.index.captions().captionAt(bench.index.shownState().seq());
        QVERIFY(caption);
        QCOMPARE(bench.index.shownState().seq(), bench.index.captions().cursorFor(*caption).recordSeq);
    }

    /// The button and its shortcut control the replay, and the label and tooltip reflect this.
    void buttonPausesAndResumesReplay() {
        Fixture b;
        connect(&b.state, &ViewState::cursorChanged, &b.index, [&b] {
            if (b.state.cursor()) return b.index.seekToTime(b.state.cursor()->time);
            b.index.goLive();
        });
        trace::Batch batch;
        batch.endTime = VirtualTime::ofMs(5000);
        b.index.append(batch);
        b.playback.requestSpeed({false, false, 0.5});
        b.state.setCursor(Cursor{VirtualTime::ofMs(1000), 0});
        QVERIFY2(b.pause->toolTip().contains(u"Replay from here"_s), qPrintable(b.pause->toolTip()));
        b.click(b.pause);
        QCOMPARE(b.pause->text(), u"Pause"_s);
        QTRY_VERIFY(b.index.now() > VirtualTime::ofMs(1020));
        QVERIFY(!b.index.isLive() && b.playback.speedSetting().paused);
        b.click(b.pause);
        QCOMPARE(b.pause->text(), u"Resume"_s);
        b.state.setCursor({});
        QVERIFY(b.playback.speedSetting().paused);
        b.state.setCursor(Cursor{VirtualTime::ofMs(4990), 0});
        b.click(b.pause);
        QTRY_VERIFY(b.index.isLive());
        QVERIFY(!b.playback.speedSetting().paused);
    }

    /// An external client would lose its session while the user views history.
    void viewingHistoryDoesNotPauseWithExternalClient() {
        Fixture b;
        trace::Batch batch;
        batch.endTime = VirtualTime::ofMs(5000);
        b.index.append(batch);
        b.live.setExternalClients({{ConnectionId{1}, NodeId{1}, u"127.0.0.1:51034"_s}});
        b.state.setCursor(Cursor{VirtualTime::ofMs(1000), 0});
        QVERIFY(!b.playback.speedSetting().paused);
    }

    void runThatEndedWhileViewingHistoryStaysPaused() {
        Fixture b;
        trace::Batch batch;
        batch.endTime = VirtualTime::ofMs(5000);
        b.index.append(batch);
        b.state.setCursor(Cursor{VirtualTime::ofMs(1000), 0});
        b.playback.handleGoalReached();
        b.state.setCursor({});
        QVERIFY(b.playback.speedSetting().paused);
    }

    /// While running, the text updates immediately and then once per second.
    void updatesTimeOncePerSecondWhileRunning() {
        Fixture b;
        QSet<QString> texts;
        for (int ms = 0; ms < 900; ms += 30) {
            trace::Batch batch;
            batch.endTime = VirtualTime::ofMs(5000 + 10 * ms);
            b.index.append(batch);
            texts.insert(b.shown->text());
        }
        QCOMPARE(texts.values(), QStringList{u"5.000 s"_s});
        QCOMPARE(test::timerOf(b.row, "clockTimer").interval(), 1000);
        test::fireTimer(b.row, "clockTimer");
        QCOMPARE(b.shown->text(), u"13.700 s"_s);
    }

    void oneClickSwitchesToRealTimeForWaitingClient() {
        Fixture b;
        b.live.setExternalClientWaiting(true);
        QCOMPARE(b.speed->text(), u"use real time"_s);  // the label shows the action, not the current speed
        b.click(b.speed);
        QCOMPARE(b.playback.speedSetting(), (SpeedSettings{false, false, 1.0}));
        b.live.setExternalClientWaiting(false);
        QVERIFY(b.speed->menu());
    }

    void speedFollows125SeriesAndClamps() {
        Fixture b;
        b.playback.stepSpeed(1);
        QCOMPARE(b.playback.speedSetting().factor, 2.0);
        for (const auto& [direction, wanted] : {std::pair(1, 5.0), std::pair(-1, 2.0)}) {
            b.live.setSpeedSetting({false, false, 3.0});
            b.playback.stepSpeed(direction);
            QCOMPARE(b.playback.speedSetting().factor, wanted);
        }
        for (int i = 0; i < 50; ++i)
            b.playback.stepSpeed(-1);
        QCOMPARE(b.playback.speedSetting().factor, 0.01);
        QCOMPARE(b.speed->text(), u"1/100x"_s);
        for (int i = 0; i < 50; ++i)
            b.playback.stepSpeed(1);
        QCOMPARE(b.playback.speedSetting().factor, 1000.0);
    }

    void menuGoalResumesPausedRun() {
        Fixture b;
        b.playback.setPaused(true);
        auto* menu = b.window.findChild<QMenu*>(u"transportUntilMenu"_s);
        for (QAction* action : menu->actions())
            if (!action->isSeparator() && action != menu->actions().last()) action->trigger();
        QVERIFY(!b.playback.speedSetting().paused);
        QCOMPARE(b.goals.size(), 9);
        const auto goal = [&](int i) { return b.goals.at(i).first().value<StopCondition>(); };
        QVERIFY(goal(0).isMetBy({1, {}, 0, NodeId{1}, trace::EpochEstablished{}}));
        QVERIFY(!goal(0).isMetBy({1, {}, 0, NodeId{1}, trace::Committed{}}));
        QCOMPARE(goal(5).kind, StopCondition::Kind::Violation);
        QCOMPARE(goal(7).time.ms(), 10'000);
        b.playback.handleGoalReached();
        QVERIFY(b.playback.speedSetting().paused);
    }

    void dialogAcceptsCustomGoal() {
        Fixture b;
        b.window.findChild<QMenu*>(u"transportUntilMenu"_s)->actions().last()->trigger();
        auto* dialog = b.window.findChild<RunUntilDialog*>();
        QVERIFY(dialog);
        auto* what = dialog->findChild<QComboBox*>(u"untilWhat"_s);
        auto* zxid = dialog->findChild<QLineEdit*>(u"untilZxid"_s);
        auto* run = dialog->findChild<QPushButton*>(u"untilRun"_s);
        what->setCurrentIndex(2);
        QVERIFY(!run->isEnabled());
        QTest::keyClicks(zxid, u"2:7"_s);
        QVERIFY(run->isEnabled());
        what->setCurrentIndex(3);
        auto* moment = dialog->findChild<QLineEdit*>(u"untilMoment"_s);
        moment->clear();
        QTest::keyClicks(moment, u"0ms"_s);  // the goal must be later than the current time
        QVERIFY(!run->isEnabled());
        what->setCurrentIndex(2);
        QTest::keyClick(zxid, Qt::Key_Return);
        QCOMPARE(b.goals.size(), 1);
        const auto goal = b.goals.first().first().value<StopCondition>();
        QVERIFY(goal.kind == StopCondition::Kind::Committed);
        QVERIFY(goal.zxid == Zxid::of(Epoch{2}, 7));
        QVERIFY(goal.runAtFullSpeed);
    }

    /// The speed appears only on the speed button, with the details in its tooltip.
    void showsActualTimeAndSpeed() {
        Fixture b;
        trace::Batch batch;
        batch.endTime = VirtualTime::ofMs(12345);
        b.index.append(batch);
        QCOMPARE(b.shown->text(), u"12.345 s"_s);
        b.live.setSpeed({0.05, makeText<Phrase::SlowForMessages>(), 12345.4});
        QCOMPARE(b.speed->toolTip(), u"1/20x, slow motion: messages in flight\n12,345 events/s"_s);
        b.playback.setPaused(true);
        QCOMPARE(b.shown->text(), u"12.345 s"_s);
    }

    void buttonsDoNotTakeFocusOnClick() {
        Fixture b;
        for (const QWidget* button :
             {static_cast<QWidget*>(b.pause), static_cast<QWidget*>(b.step), static_cast<QWidget*>(b.speed)})
            QCOMPARE(button->focusPolicy(), Qt::TabFocus);
    }
};

QTEST_MAIN(TstPlaybackController)

}  // namespace tst_playback_controller

#include "tst_playback_controller.moc"
