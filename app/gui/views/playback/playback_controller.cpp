#include "app/gui/views/playback/playback_controller.h"

#include <QAction>
#include <QActionGroup>
#include <QMenu>
#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

#include "app/gui/ui/style/icons.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/views/playback/auto_replay.h"
#include "app/gui/views/playback/history_player.h"
#include "app/gui/views/playback/run_until_dialog.h"
#include "app/model/run/manual_delivery.h"
#include "app/model/text/protocol_presenter.h"
#include "engine/base/phrases.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

/// The selectable speeds, in a 1-2-5 series.
constexpr std::array<double, 16> Speeds{0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10, 20, 50, 100, 200, 500, 1000};
constexpr double Fast = 10;

/// Makes the menu's items mutually exclusive, so that they appear as radio items.
void makeExclusive(QMenu& menu) {
    auto* group = new QActionGroup(&menu);
    for (QAction* action : menu.actions())
        group->addAction(action);
}

/// Whether a heartbeat of the leader is certain to arrive at another voter.
bool exchangesHeartbeats(const model::ClusterState& state) {
    const NodeId leader = state.leader();
    if (!leader || state.node(leader).isFrozen) return false;
    if (model::reachableVoters(leader, state).size() <= 1) return false;
    return state.faults().of(FaultKind::Hold).empty() && state.faults().of(FaultKind::Timers).empty();
}

}  // namespace

QString speedText(double speed) {
    if (speed <= 0) return u"0x"_s;
    if (speed >= 1) return u"%1x"_s.arg(speed, 0, 'g', speed >= 1000 ? 4 : 3);
    const double inverse = 1 / speed;
    if (inverse < 1.5) return u"%1x"_s.arg(speed, 0, 'g', 2);
    if (std::abs(inverse - std::round(inverse)) < 0.01) return u"1/%1x"_s.arg(std::round(inverse));
    return u"%1x"_s.arg(speed, 0, 'g', 2);
}

QString speedLabel(const SpeedSettings& setting) {
    if (setting.manualDelivery) return PlaybackController::tr("manual");
    if (setting.autoSlowMotion) return PlaybackController::tr("slow motion");
    return setting.factor == 1 ? PlaybackController::tr("real time") : speedText(setting.factor);
}

PlaybackController::PlaybackController(const model::TraceIndex& index, model::ViewState& state, model::LiveStatus& live,
                                       QWidget& window)
    : QObject(&window),
      m_index(index),
      m_state(state),
      m_live(live),
      m_window(window),
      m_historyPlayer(new HistoryPlayer(index, state, live, this)),
      m_autoReplay(new AutoReplay(index, state, live, *m_historyPlayer)),
      m_pause(ui::named(new ui::PauseAction(this), u"transportPause"_s)),
      m_stepEvent(
          ui::named(new QAction(ui::lineIcon(ui::Icon::StepEvent), tr("Step e&vent"), this), u"transportStepEvent"_s)),
      m_stepMessage(
          ui::named(new QAction(ui::lineIcon(ui::Icon::StepMessage), tr("&Step"), this), u"transportStepMessage"_s)),
      m_untilMenu(ui::named(new QMenu(tr("Run &until"), &window), u"transportUntilMenu"_s)),
      m_speedMenu(ui::named(new QMenu(tr("Sp&eed"), &window), u"transportPaceMenu"_s)) {
    m_stepEvent->setShortcut(Qt::Key_F10);
    m_stepEvent->setToolTip(tr("Pause, or process the next event if already paused (F10)"));
    m_stepMessage->setShortcut(Qt::Key_F9);
    m_stepMessage->setToolTip(
        tr("Pause, or run to the next request, message, fsync or response if already paused (F9)"));
    m_latestCaptionSeq = latestCaptionSeq();
    makeUntilMenu();
    makeSpeedMenu();
    connect(m_pause, &QAction::triggered, this, &PlaybackController::togglePause);
    connect(m_historyPlayer, &HistoryPlayer::playingChanged, this, &PlaybackController::refresh);
    connect(m_stepEvent, &QAction::triggered, this, [this] {
        if (!canControlTime() || leaveHistory()) return;
        if (!speedSetting().paused) return setPaused(true);
        emit stepEventRequested();
    });
    connect(m_stepMessage, &QAction::triggered, this, &PlaybackController::step);
    connect(&m_live, &model::LiveStatus::playbackChanged, this, &PlaybackController::refresh);
    connect(&m_live, &model::LiveStatus::ensembleFailed, this, &PlaybackController::refresh);
    connect(&m_live, &model::LiveStatus::manualDeliveryRequested, this, &PlaybackController::setManualDelivery);
    connect(&m_live, &model::LiveStatus::nextCaptionRequested, this, &PlaybackController::runToNextCaption);
    connect(&m_index, &model::TraceIndex::updated, this, &PlaybackController::pauseIfNewCaption);
    connect(&m_index, &model::TraceIndex::cursorChanged, this, &PlaybackController::onCursorChanged);
    connect(&m_index, &model::TraceIndex::cursorChanged, this, &PlaybackController::refreshPause);
    followBranches();
    refresh();
}

QList<QAction*> PlaybackController::actions() const {
    QList<QAction*> out{m_pause, m_stepMessage, m_stepEvent};
    for (QAction* action : m_speedMenu->actions() + m_untilMenu->actions())
        if (!action->shortcut().isEmpty() && !out.contains(action)) out << action;
    return canControlTime() ? out : QList<QAction*>{m_pause, m_stepMessage, m_replayActions};
}

void PlaybackController::setAnimationVisible(bool isVisible) {
    m_autoReplay->setAnimationVisible(isVisible);
}

void PlaybackController::replayRequest(quint64 callSeq) {
    const auto start = [this, callSeq] {
        m_historyPlayer->replay({.kind = model::Replay::Kind::Request, .seq = callSeq});
    };

    const Cursor call{m_index.extent().endTime, callSeq};
    if (isLoaded(call)) return start();
    replayWhenLoaded(call, start);
}

void PlaybackController::replayFrom(VirtualTime time) {
    replayWhenLoaded(Cursor{time}, [this] { m_historyPlayer->play(); });
}

bool PlaybackController::isLoaded(const Cursor& cursor) const {
    const model::RecordStore& records = m_index.records();
    if (cursor.recordSeq != 0) return records.firstSeq() <= cursor.recordSeq && cursor.recordSeq <= records.lastSeq();

    return records.checkpoint().time <= cursor.time && cursor.time <= m_index.liveState().now();
}

void PlaybackController::replayWhenLoaded(const Cursor& cursor, const std::function<void()>& start) {
    const HistoryExtent& extent = m_index.extent();
    const bool isDropped = cursor.recordSeq != 0 ? cursor.recordSeq < extent.firstSeq : cursor.time < extent.startTime;
    if (isDropped && !isLoaded(cursor))
        return emit m_live.noticePosted(tr("This part of the history is no longer stored."));

    m_historyPlayer->stop();
    m_state.setCursor(cursor);
    if (isLoaded(cursor)) return start();

    const auto retry = [this, cursor, start] {
        const bool isStillWanted = m_state.cursor() == cursor;
        if (isStillWanted) replayWhenLoaded(cursor, start);
    };
    connect(&m_index, &model::TraceIndex::updated, this, retry, Qt::SingleShotConnection);
}

void PlaybackController::makeUntilMenu() {
    const auto add = [this](const QString& label, const StopCondition& goal) {
        m_untilMenu->addAction(label, this, [this, goal] { runUntil(goal); });
    };
    add(tr("A new &leader takes over"), stopAtNextEvent<trace::EpochEstablished>());
    add(tr("The next &proposal"), stopAtNextEvent<trace::Proposed>());
    add(tr("The next &commit"), stopAtNextEvent<trace::Committed>());
    add(tr("A &role changes"), {UntilRoleChange{}});
    add(tr("A client gets &a response"), stopAtNextEvent<trace::ClientReturn>());
    add(tr("An invariant is &violated"), {UntilViolation{}});
    m_untilMenu->addSeparator();
    for (const int seconds : {1, 10, 60}) {
        m_untilMenu->addAction(tr("&%n virtual second(s) from now", nullptr, seconds), this, [this, seconds] {
            runUntil({UntilTime{m_index.liveState().now() + VirtualTime::ofMs(std::int64_t{1000} * seconds)}});
        });
    }
    m_untilMenu->addSeparator();
    m_untilMenu->addAction(tr("Run &until a condition..."), Qt::Key_F7, this, &PlaybackController::showRunUntilDialog);
}

QAction* PlaybackController::addSpeedAction(QMenu& menu, const QString& title, const SpeedSettings& setting) {
    QAction* action = menu.addAction(title, this, [this, setting] {
        SpeedSettings wanted = m_live.speedSetting();
        wanted.paused = wanted.paused && !wanted.manualDelivery;
        wanted.manualDelivery = false;
        wanted.autoSlowMotion = setting.autoSlowMotion;
        wanted.factor = setting.factor;
        requestSpeed(wanted);
    });
    action->setCheckable(true);
    const auto show = [this, action, setting] {
        const SpeedSettings& now = m_live.speedSetting();
        const bool same =
            now.autoSlowMotion == setting.autoSlowMotion && (setting.autoSlowMotion || now.factor == setting.factor);
        action->setChecked(same && !now.manualDelivery);
    };
    connect(&m_live, &model::LiveStatus::playbackChanged, action, show);
    connect(action, &QAction::triggered, action, show);  // clicking the current speed must not uncheck it
    show();
    return action;
}

QAction* PlaybackController::addToggleAction(const QString& title, bool SpeedSettings::*field,
                                             void (PlaybackController::*set)(bool)) {
    QAction* action = m_speedMenu->addAction(title);
    action->setCheckable(true);
    connect(action, &QAction::triggered, this, set);
    connect(&m_live, &model::LiveStatus::playbackChanged, action,
            [this, action, field] { action->setChecked(m_live.speedSetting().*field); });
    action->setChecked(m_live.speedSetting().*field);
    return action;
}

void PlaybackController::makeSpeedMenu() {
    addSpeedAction(*m_speedMenu, tr("Slow &motion while messages are in flight"), {false, true, 1});
    m_realTime = addSpeedAction(*m_speedMenu, tr("&Real time"), {false, false, 1});
    addSpeedAction(*m_speedMenu, tr("&Fast (10x)"), {false, false, Fast});
    m_manualDelivery = addToggleAction(tr("Manual delivery: &hold every message"), &SpeedSettings::manualDelivery,
                                       &PlaybackController::setManualDelivery);
    makeExclusive(*m_speedMenu);
    m_speedMenu->addSeparator();
    addToggleAction(tr("&Pause at each caption"), &SpeedSettings::pausesAtCaptions,
                    &PlaybackController::setPauseAtCaptions);
    m_replayActions = addToggleAction(tr("Repla&y my actions"), &SpeedSettings::replaysActions,
                                      &PlaybackController::setReplaysActions);
    m_speedMenu->addSeparator();
    QMenu* others = m_speedMenu->addMenu(tr("&Other speeds"));
    for (const double speed : Speeds)
        addSpeedAction(*others, u'&' + speedText(speed), {false, false, speed});
    makeExclusive(*others);
    m_speedMenu->addAction(tr("S&lower"), QKeySequence(u"Ctrl+Down"_s), this, [this] { stepSpeed(-1); });
    m_speedMenu->addAction(tr("F&aster"), QKeySequence(u"Ctrl+Up"_s), this, [this] { stepSpeed(1); });
    m_speedMenu->addSeparator();
    m_speedMenu->addActions({m_stepMessage, m_stepEvent});
    m_speedMenu->addMenu(m_untilMenu);
}

void PlaybackController::requestSpeed(const SpeedSettings& setting) {
    m_speedAfterGoal.reset();
    if (setting == m_live.speedSetting() || (setting.paused && !canControlTime())) return;
    m_isRunningToGoal = false;
    m_live.setSpeedSetting(setting);
    if (canControlTime()) emit speedRequested(setting);
}

void PlaybackController::setPaused(bool paused) {
    if (!paused) leaveHistory();
    SpeedSettings wanted = speedSetting();
    wanted.paused = paused;
    wanted.manualDelivery = wanted.manualDelivery && paused;
    if (paused && std::exchange(m_pauseOnce, false)) wanted.pausesAtCaptions = false;
    if (paused && std::exchange(m_skipsSlowMotion, false)) wanted.autoSlowMotion = true;
    requestSpeed(wanted);
}

void PlaybackController::togglePause() {
    if (m_historyPlayer->isPlaying()) {
        m_isPausedForHistory = false;
        m_historyPlayer->stop();
    } else if (!canControlTime()) {
        if (m_index.isLive()) m_state.setCursor(Cursor{m_index.extent().startTime});  // A recording starts over.
        m_historyPlayer->play();
    } else if ((speedSetting().paused || m_state.replay()) && !m_index.isLive()) {
        m_isPausedForHistory = true;
        m_historyPlayer->play();
    } else {
        setPaused(!speedSetting().paused);
    }
}

/// Pauses the run while the user views history. There are two exceptions: a run-until condition is pending, or an
/// external client is connected and would be left waiting for responses.
void PlaybackController::onCursorChanged() {
    if (m_index.isLive()) {
        if (std::exchange(m_isPausedForHistory, false)) setPaused(false);
    } else if (!speedSetting().paused && !m_isRunningToGoal && canControlTime() && m_live.externalClients().isEmpty()) {
        // A user who steps from caption to caption does not want the run to resume on its own.
        m_isPausedForHistory = !m_pauseOnce;
        setPaused(true);
    }
}

/// Pauses the run while a branch is replayed. If an action started the branch, a run that was playing continues.
void PlaybackController::followBranches() {
    const model::BranchState& branches = m_live.branches();
    connect(&branches, &model::BranchState::replayStarted, this, [this] {
        m_wasRunningBeforeReplay = std::exchange(m_isPausedForHistory, false) || !speedSetting().paused;
        m_historyPlayer->stop();
        m_speedAfterGoal.reset();
        setPaused(true);
    });
    connect(&branches, &model::BranchState::runReplaced, this, [this] { m_latestCaptionSeq = 0; });
    // Queued, so that the action reaches the backend first.
    connect(
        &branches, &model::BranchState::replayFinished, this,
        [this](bool isActionPending) {
            if (isActionPending && m_wasRunningBeforeReplay) setPaused(false);
        },
        Qt::QueuedConnection);
}

bool PlaybackController::leaveHistory() {
    m_isPausedForHistory = false;
    m_historyPlayer->stop();
    if (m_index.isLive()) return false;
    m_state.setCursor({});
    return true;
}

void PlaybackController::setManualDelivery(bool on) {
    leaveHistory();
    SpeedSettings wanted = speedSetting();
    wanted.paused = wanted.manualDelivery = on;
    requestSpeed(wanted);
}

void PlaybackController::setPauseAtCaptions(bool on) {
    m_pauseOnce = false;
    SpeedSettings wanted = speedSetting();
    wanted.pausesAtCaptions = on;
    requestSpeed(wanted);
}

void PlaybackController::setReplaysActions(bool on) {
    if (!on && m_state.isReplayingAction()) leaveHistory();
    SpeedSettings wanted = speedSetting();
    wanted.replaysActions = on;
    requestSpeed(wanted);
}

void PlaybackController::runToNextCaption() {
    if (!canControlTime()) return;
    leaveHistory();
    SpeedSettings wanted = speedSetting();
    if (!wanted.paused && wanted.pausesAtCaptions && std::exchange(wanted.autoSlowMotion, false))
        m_skipsSlowMotion = true;
    m_pauseOnce = m_pauseOnce || !wanted.pausesAtCaptions;
    wanted.paused = wanted.manualDelivery = false;
    wanted.pausesAtCaptions = true;
    requestSpeed(wanted);
}

/// Returns the caption's first record, so that extending a caption (for example, when another follower joins) does not
/// count as a new caption.
quint64 PlaybackController::latestCaptionSeq() const {
    const model::CaptionLog& log = m_index.captions();
    const quint64 caption = log.captions().empty() ? 0 : log.captions().back().firstSeq;
    const trace::Narration* narration = log.narrationAt(m_index.liveState().seq());
    return std::max<quint64>(caption, narration ? narration->precedingSeq + 1 : 0);
}

void PlaybackController::pauseIfNewCaption() {
    const quint64 newest = latestCaptionSeq();
    if (newest <= m_latestCaptionSeq) return;
    m_latestCaptionSeq = newest;
    if (!speedSetting().pausesAtCaptions || m_isRunningToGoal) return;
    m_isPausedForHistory = false;
    setPaused(true);
}

void PlaybackController::step() {
    if (!m_index.isLive()) {
        m_isPausedForHistory = false;
        return m_historyPlayer->step();
    }
    if (!canControlTime()) return;
    if (!speedSetting().paused) return setPaused(true);
    if (speedSetting().manualDelivery && traitsOf(m_index.settings().protocol).hasRoles) return stepManually();
    // The backend's step skips heartbeats, so it would never reach those that the user has asked to see.
    if (m_state.arePingsShown() && exchangesHeartbeats(m_index.liveState()))
        return runUntil(stopAtNextEvent<trace::MessageReceived>());
    emit stepMessageRequested();
}

void PlaybackController::stepManually() {
    const auto next = model::nextManualStepCommand(m_index.liveState(), m_state.selectedRecord());
    if (next) return emit manualStepRequested(*next);
    emit m_live.noticePosted(tr("No messages are in flight. Propose a value."));
}

void PlaybackController::handleGoalReached() {
    SpeedSettings now = speedSetting();
    now.paused = true;
    if (std::exchange(m_pauseOnce, false)) now.pausesAtCaptions = false;
    m_isRunningToGoal = m_isPausedForHistory = false;
    m_live.setSpeedSetting(now);
    emit goalReached();
    if (const auto after = std::exchange(m_speedAfterGoal, {})) requestSpeed(*after);
}

void PlaybackController::runUntil(const StopCondition& goal) {
    m_speedAfterGoal.reset();
    if (!canControlTime()) return;
    leaveHistory();
    SpeedSettings now = speedSetting();
    now.paused = now.manualDelivery = false;
    m_isRunningToGoal = true;
    m_live.setSpeedSetting(now);
    emit runUntilRequested(goal);
}

void PlaybackController::fastForwardTo(const StopCondition& goal) {
    if (!canControlTime()) return;
    const SpeedSettings before = speedSetting();
    runUntil(goal);
    m_speedAfterGoal = before;
}

/// Requests the current speed again, because any speed request cancels the run-until condition.
void PlaybackController::cancelGoal() {
    if (!speedSetting().paused && canControlTime()) emit speedRequested(speedSetting());
}

void PlaybackController::showRunUntilDialog() {
    auto* dialog = new RunUntilDialog(m_index.membership().allMembers(), m_index.liveState().now(),
                                      model::presenterOf(m_index).txnNotation(), &m_window);
    ui::openDialog(dialog, [this, dialog] {
        if (dialog->goal()) runUntil(*dialog->goal());
    });
}

void PlaybackController::stepSpeed(int direction) {
    const double from = speedSetting().autoSlowMotion ? 1 : speedSetting().factor;
    double wanted = from;
    if (direction > 0) {
        const auto faster = std::find_if(Speeds.begin(), Speeds.end(), [&](double each) { return each > from; });
        wanted = faster == Speeds.end() ? Speeds.back() : *faster;
    } else {
        const auto slower = std::find_if(Speeds.rbegin(), Speeds.rend(), [&](double each) { return each < from; });
        wanted = slower == Speeds.rend() ? Speeds.front() : *slower;
    }
    SpeedSettings chosen = speedSetting();
    chosen.paused = chosen.paused && !chosen.manualDelivery;
    chosen.manualDelivery = chosen.autoSlowMotion = false;
    chosen.factor = wanted;
    requestSpeed(chosen);
}

void PlaybackController::refreshPause() {
    using enum ui::PauseAction::State;
    const bool isRecording = m_live.capabilities().isReadOnly;
    const bool canPlay = canControlTime() ? m_live.failureReason().isEmpty() : !m_index.isLive();
    m_pause->setEnabled(canPlay || isRecording);
    m_stepMessage->setEnabled(canPlay);

    if (m_historyPlayer->isPlaying()) return m_pause->setState(Running, tr("Pause the replay (Space)"));
    if (!canControlTime()) {
        if (!m_index.isLive()) return m_pause->setState(Stopped, tr("Play from here (Space)"));
        if (isRecording) return m_pause->setState(Stopped, tr("Play the recording from its start (Space)"));
        return m_pause->setState(Running,
                                 tr("Real processes keep running. You can pause a replay, or click the timeline."));
    }

    if (speedSetting().paused)
        return m_pause->setState(Paused,
                                 m_index.isLive() ? QString() : tr("Replay from here to the live state (Space)"));
    const bool isWaiting = m_live.speed().reason.phrase == Phrase::PausedForCaption && m_index.isLive();
    m_pause->setState(isWaiting ? Waiting : Running);
}

void PlaybackController::refresh() {
    const bool runs = canControlTime() && m_live.failureReason().isEmpty();
    for (QAction* action : m_speedMenu->actions() + QList{m_speedMenu->menuAction()})
        action->setEnabled(runs || !canControlTime());
    for (QAction* action : m_untilMenu->actions() + QList{m_stepEvent})
        action->setEnabled(runs);
    refreshPause();

    m_stepEvent->setVisible(canControlTime());
    m_manualDelivery->setVisible(canControlTime());
    m_untilMenu->menuAction()->setVisible(canControlTime());
    m_replayActions->setVisible(!canControlTime() && !m_live.capabilities().isReadOnly);
}

}  // namespace qs::views

#include "moc_playback_controller.cpp"
