#include "app/gui/views/playback/playback_controller.h"

#include <QAction>
#include <algorithm>
#include <utility>

#include "app/common/slow_motion.h"
#include "app/gui/ui/style/icons.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/views/playback/run_until_dialog.h"
#include "app/model/run/manual_delivery.h"
#include "app/model/text/protocol_presenter.h"
#include "engine/base/phrases.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

/// Whether a heartbeat of the leader is certain to arrive at another voter.
bool exchangesHeartbeats(const model::ClusterState& state) {
    const NodeId leader = state.leader();
    if (!leader || state.node(leader).isFrozen) return false;
    if (model::reachableVoters(leader, state).size() <= 1) return false;
    return state.faults().of(FaultKind::Hold).empty() && state.faults().of(FaultKind::Timers).empty();
}

}  // namespace

PlaybackController::PlaybackController(const model::TraceIndex& index, model::ViewState& state, model::LiveStatus& live,
                                       QWidget& window)
    : QObject(&window),
      m_index(index),
      m_state(state),
      m_live(live),
      m_window(window),
      m_player(new Player(index, state, live, this)),
      m_autoReplay(new AutoReplay(index, state, live, *m_player)),
      m_pause(ui::named(new ui::PauseAction(this), u"transportPause"_s)),
      m_skip(ui::named(ui::makeSkipAction(this), u"transportSkip"_s)),
      m_stepEvent(
          ui::named(new QAction(ui::lineIcon(ui::Icon::StepEvent), tr("Step e&vent"), this), u"transportStepEvent"_s)),
      m_stepMessage(
          ui::named(new QAction(ui::lineIcon(ui::Icon::StepMessage), tr("&Step"), this), u"transportStepMessage"_s)),
      m_runUntil(ui::named(new QAction(tr("Run &until..."), this), u"transportRunUntil"_s)),
      m_speedMenu(ui::named(new SpeedMenu(&window), u"transportPaceMenu"_s)) {
    m_stepEvent->setShortcut(Qt::Key_F10);
    m_stepEvent->setToolTip(tr("Pause, or process the next event if already paused (F10)"));
    m_stepMessage->setShortcut(Qt::Key_F9);
    m_stepMessage->setToolTip(
        tr("Pause, or run to the next request, message, fsync or response if already paused (F9)"));
    m_runUntil->setShortcut(Qt::Key_F7);
    m_latestCaptionSeq = latestCaptionSeq();
    makeSpeedMenu();
    connect(m_pause, &QAction::triggered, this, &PlaybackController::togglePause);
    connect(m_skip, &QAction::triggered, this, &PlaybackController::skip);
    connect(&m_state, &model::ViewState::playingChanged, this, &PlaybackController::refresh);
    connect(m_player, &Player::tempoChanged, this, &PlaybackController::requestTempo);
    connect(&m_live, &model::LiveStatus::connectionsChanged, this, &PlaybackController::requestTempo);
    connect(m_stepEvent, &QAction::triggered, this, [this] {
        if (!canControlTime() || leaveHistory()) return;
        if (!speedSetting().paused) return setPaused(true);
        emit stepEventRequested();
    });
    connect(m_runUntil, &QAction::triggered, this, &PlaybackController::showRunUntilDialog);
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
    QList<QAction*> out{m_pause, m_skip, m_stepMessage};
    if (!canControlTime()) return out;

    for (QAction* action : QList{m_stepEvent} + m_speedMenu->actions())
        if (!action->shortcut().isEmpty() && !out.contains(action)) out << action;
    return out;
}

void PlaybackController::replayRequest(quint64 callSeq) {
    const auto start = [this, callSeq] { m_player->replay({.kind = model::Replay::Kind::Request, .seq = callSeq}); };

    const Cursor call{m_index.extent().endTime, callSeq};
    if (isLoaded(call)) return start();
    replayWhenLoaded(call, start);
}

void PlaybackController::replayFrom(VirtualTime time) {
    replayWhenLoaded(Cursor{time}, [this] { m_player->play(); });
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

    m_player->stop();
    m_state.setCursor(cursor);
    if (isLoaded(cursor)) return start();

    const auto retry = [this, cursor, start] {
        const bool isStillWanted = m_state.cursor() == cursor;
        if (isStillWanted) replayWhenLoaded(cursor, start);
    };
    connect(&m_index, &model::TraceIndex::updated, this, retry, Qt::SingleShotConnection);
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
    connect(m_speedMenu, &SpeedMenu::speedSelected, this, &PlaybackController::requestSpeed);
    m_speedMenu->addSeparator();
    m_manualDelivery = addToggleAction(tr("Manual delivery: &hold every message"), &SpeedSettings::manualDelivery,
                                       &PlaybackController::setManualDelivery);
    addToggleAction(tr("&Pause at each caption"), &SpeedSettings::pausesAtCaptions,
                    &PlaybackController::setPauseAtCaptions);
    m_speedMenu->addSeparator();
    m_speedMenu->addActions({m_stepMessage, m_stepEvent, m_runUntil});
}

void PlaybackController::requestSpeed(const SpeedSettings& setting) {
    m_speedAfterGoal.reset();
    if (setting == m_live.speedSetting() || (setting.paused && !canControlTime())) return;
    m_isRunningToGoal = false;
    m_live.setSpeedSetting(setting);
    if (canControlTime()) emit speedRequested(setting);
}

/// An external client measures its timeouts in real time, so the simulator is replayed instead of slowed down.
void PlaybackController::requestTempo() {
    // The simulator learns the tempo a frame late. At a higher one, it would rush past the start of the next headline.
    constexpr double MaxLiveTempo = 12;
    double tempo = m_isHurrying ? MaxLiveTempo : std::min(m_player->tempoFactor(), MaxLiveTempo);
    if (m_player->hasExternalClients()) tempo = slow_motion::RealTimeTempo;

    // A backend that has no records yet may not have started.
    const bool isRunning = canControlTime() && m_index.records().lastSeq() != 0;
    if (isRunning && std::exchange(m_requestedTempo, tempo) != tempo) emit tempoRequested(tempo);
}

void PlaybackController::setPaused(bool paused) {
    if (!paused) leaveHistory();
    SpeedSettings wanted = speedSetting();
    wanted.paused = paused;
    wanted.manualDelivery = wanted.manualDelivery && paused;
    if (paused && std::exchange(m_pauseOnce, false)) wanted.pausesAtCaptions = false;
    if (paused) m_isHurrying = false;
    requestSpeed(wanted);
}

void PlaybackController::setHeldByLesson(bool isHeld) {
    m_isHeldByLesson = isHeld;
    refreshPause();
}

void PlaybackController::togglePause() {
    if (m_player->isPlaying()) {
        m_isPausedForHistory = false;
        m_player->stop();
        if (m_state.isReplayingAutomatically() && !m_player->hasExternalClients()) setPaused(true);
    } else if (!canControlTime() && !m_live.capabilities().isReadOnly && m_index.isLive()) {
        m_state.setCursor(Cursor{m_index.now(), m_index.records().lastSeq()});
        m_pausedCursor = m_state.cursor();
    } else if (!canControlTime() && m_pausedCursor && m_state.cursor() == m_pausedCursor) {
        m_state.setCursor({});  // The servers have kept running, so a replay from here would never catch up.
    } else if (!canControlTime()) {
        if (m_index.isLive()) m_state.setCursor(Cursor{m_index.extent().startTime});  // A recording starts over.
        m_player->play();
    } else if ((speedSetting().paused || m_state.replay()) && !m_index.isLive()) {
        m_isPausedForHistory = speedSetting().paused;
        m_player->play();
    } else if (m_isHeldByLesson && m_index.isLive()) {
        emit lessonReleaseRequested();
        setPaused(false);
    } else {
        setPaused(!speedSetting().paused);
    }
}

/// Pauses the run while the user views history. It keeps running during an automatic replay, while a run-until
/// condition is pending, and while an external client is connected and would be left waiting for responses.
void PlaybackController::onCursorChanged() {
    if (m_index.isLive()) {
        if (std::exchange(m_isPausedForHistory, false)) setPaused(false);
        return;
    }

    const bool keepsRunning =
        m_state.isReplayingAutomatically() || m_isRunningToGoal || !m_live.externalClients().isEmpty();
    if (speedSetting().paused || keepsRunning || !canControlTime()) return;

    // A user who steps from caption to caption does not want the run to resume on its own.
    m_isPausedForHistory = !m_pauseOnce;
    setPaused(true);
}

/// Pauses the run while a branch is replayed. If an action started the branch, a run that was playing continues.
void PlaybackController::followBranches() {
    const model::BranchState& branches = m_live.branches();
    connect(&branches, &model::BranchState::replayStarted, this, [this] {
        m_wasRunningBeforeReplay = std::exchange(m_isPausedForHistory, false) || !speedSetting().paused;
        m_player->stop();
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
    m_player->stop();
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

void PlaybackController::skip() {
    // The nodes notice a silent fault within one timeout, and an election may then take another.
    const VirtualTime timeout = m_index.settings().timeLimits.withSlack().syncTimeout();
    const VirtualTime now = m_index.liveState().now();
    const std::optional<VirtualTime> fault = m_player->tempo().openFaultTime();
    const VirtualTime timeoutsEnd = fault ? std::max(now, *fault + timeout + timeout) : now;

    m_autoReplay->skipElectionsUntil(timeoutsEnd);
    if (!m_index.isLive()) return m_player->skip();

    if (m_speedAfterGoal) return;  // It is skipping already.

    // Another goal would replace that of a trigger, or the one that the user has chosen.
    if (m_isRunningToGoal || !m_live.armedTriggerText().isEmpty())
        return emit m_live.noticePosted(tr("Skip is unavailable while the run is waiting for an event."));
    if (!canControlTime() || m_player->hasExternalClients())
        return emit m_live.noticePosted(
            tr("This is the present. Real servers and connected programs cannot skip time."));

    fastForwardTo({UntilSettled{timeoutsEnd}});
}

void PlaybackController::hurry() {
    m_isHurrying = true;
    requestTempo();
}

void PlaybackController::runToNextCaption() {
    if (!canControlTime()) return;
    leaveHistory();
    if (m_isHeldByLesson) return;  // No caption would follow, so the pause would hit the user's next move.

    SpeedSettings wanted = speedSetting();
    if (!wanted.paused && wanted.pausesAtCaptions) hurry();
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
    m_isHurrying = false;
    requestTempo();

    if (!speedSetting().pausesAtCaptions || m_isRunningToGoal) return;
    m_isPausedForHistory = false;
    setPaused(true);
}

void PlaybackController::step() {
    if (!m_index.isLive()) {
        m_isPausedForHistory = false;
        return m_player->step();
    }
    if (!canControlTime()) return;
    if (!speedSetting().paused) return setPaused(true);
    if (speedSetting().manualDelivery && m_index.traits().hasRoles) return stepManually();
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
    m_isRunningToGoal = m_isPausedForHistory = m_isHurrying = false;
    m_live.setSpeedSetting(now);
    emit goalReached();
    const std::optional<SpeedSettings> after = std::exchange(m_speedAfterGoal, {});
    if (!after) return;

    m_player->keepResult();
    requestSpeed(*after);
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
    SpeedSettings before = speedSetting();
    if (m_pauseOnce) before.pausesAtCaptions = false;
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

void PlaybackController::refreshPause() {
    using enum ui::PauseAction::State;
    const bool isRecording = m_live.capabilities().isReadOnly;
    const bool canPlay = canControlTime() ? m_live.failureReason().isEmpty() : !m_index.isLive();
    m_pause->setEnabled(canPlay || !canControlTime());
    m_stepMessage->setEnabled(canPlay);
    m_skip->setEnabled(canPlay || (!canControlTime() && !isRecording));

    if (m_player->isPlaying()) return m_pause->setState(Running, tr("Pause the replay (Space)"));
    if (!canControlTime()) {
        if (!m_index.isLive()) return m_pause->setState(Stopped, tr("Play (Space)"));
        if (isRecording) return m_pause->setState(Stopped, tr("Play the recording from its start (Space)"));
        return m_pause->setState(Running, tr("Pause the view. The servers keep running (Space)."));
    }

    if (m_isHeldByLesson && m_index.isLive())
        return m_pause->setState(Paused, tr("The lesson is waiting for you. Let the time run in a branch (Space)."));
    if (speedSetting().paused)
        return m_pause->setState(Paused,
                                 m_index.isLive() ? QString() : tr("Replay from here to the live state (Space)"));
    if (m_state.replay()) return m_pause->setState(Stopped, tr("Play (Space)"));

    const bool isWaiting = m_live.speed().reason.phrase == Phrase::PausedForCaption && m_index.isLive();
    m_pause->setState(isWaiting ? Waiting : Running);
}

void PlaybackController::refresh() {
    const bool runs = canControlTime() && m_live.failureReason().isEmpty();
    for (QAction* action : m_speedMenu->actions() + QList{m_speedMenu->menuAction()})
        action->setEnabled(runs || !canControlTime());
    for (QAction* action : {m_stepEvent, m_runUntil, m_manualDelivery})
        action->setVisible(canControlTime());
    refreshPause();
    m_speedMenu->showSpeed(speedSetting());
}

}  // namespace qs::views

#include "moc_playback_controller.cpp"
