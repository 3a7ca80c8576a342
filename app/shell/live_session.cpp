#include "app/shell/live_session.h"

#include <QApplication>
#include <QFileInfo>
#include <QMessageBox>
#include <QProgressDialog>
#include <QStandardPaths>
#include <algorithm>
#include <future>
#include <utility>

#include "engine/base/phrases.h"

#include "app/backend/net/listen_address.h"
#include "app/backend/recording/recording_files.h"
#include "app/backend/simulator/scenario_file.h"
#include "app/common/plain_text.h"
#include "app/model/run/branch_comparison.h"
#include "app/model/store/text.h"
#include "app/shell/host_window.h"
#include "app/shell/main_window.h"
#include "app/shell/presenter_mode.h"
#include "app/shell/run_files.h"
#include "app/ui/frame/panel_column.h"
#include "app/ui/frame/window_frame.h"
#include "app/ui/widgets/background_task.h"
#include "app/views/playback/playback_controller.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

constexpr int FrameMs = 16;

/// Tells the student what to do instead of an action that the lesson refused.
QString offTaskHint(const LessonState& lesson) {
    const LessonPosition::Stage stage = lesson.position().stage;
    if (stage == LessonPosition::Stage::Task)
        return MainWindow::tr("That is not part of this step. Your task is to %1").arg(translated(lesson.page()->task));
    return stage == LessonPosition::Stage::Question ? MainWindow::tr("Answer the lesson's question first")
                                                    : MainWindow::tr("Wait until the lesson has shown the answer");
}

HistoryPagerOptions pagerOptionsOf(const AnyBackendOptions& backendOptions) {
    const Capabilities capabilities = capabilitiesOf(backendOptions);
    return {{settingsOf(backendOptions), 0, capabilities.tracesAllReads},
            capabilities.hasTimeControl,
            QStandardPaths::writableLocation(QStandardPaths::CacheLocation),
            Preferences().historyLimits()};
}

std::optional<EnsembleOptions> initialOptionsOf(const AnyBackendOptions& backendOptions) {
    const auto* simulator = std::get_if<SimulatorBackendOptions>(&backendOptions);
    if (!simulator) return std::nullopt;
    return EnsembleOptions{configOf(*simulator), simulator->clientPort, false};
}

BranchTree branchesOf(const AnyBackendOptions& backendOptions) {
    const auto* simulator = std::get_if<SimulatorBackendOptions>(&backendOptions);
    return simulator ? simulator->branches : BranchTree();
}

}  // namespace

QString EnsembleSink::disabledReason(const command::Command& command) const {
    const Text reason = m_handle.backend().unsupportedReason(command);
    if (reason.empty()) return {};
    QString sentence = translated(reason);
    sentence[0] = sentence[0].toUpper();  // the reason is shown as a sentence
    return sentence;
}

LiveSession::LiveSession(const AnyBackendOptions& backendOptions, HostWindow& hostWindow, ThemeManager& theme,
                         LanguageManager& language, ReopenCallback reopen, StartMode startMode,
                         std::optional<quint16> port)
    : m_handle(makeBackend(backendOptions)),
      m_sink(m_handle),
      m_run(settingsOf(backendOptions)),
      m_info(windowInfoFor(backendOptions)),
      m_initialOptions(initialOptionsOf(backendOptions)),
      m_port(port),
      m_hostWindow(hostWindow),
      m_branches(m_handle, m_run, m_live, hostWindow, branchesOf(backendOptions), pagerOptionsOf(backendOptions)),
      m_reopen(std::move(reopen)),
      m_theme(theme),
      m_language(language) {
    m_info.comparison = hostWindow.sharedComparison();
    m_info.remotes = hostWindow.remoteEnsembles();
    m_wall.start();
    m_pager = std::make_unique<HistoryPager>(m_handle.backend(), pagerOptionsOf(backendOptions));
    connectPager();
    connectBackendSignals();
    if (startMode == StartMode::Immediately)
        // Start the ensemble while the window is being built. This is safe because the ensemble's signals are queued.
        start();
    openWindow();
    m_window->restoreLayout();
    if (m_info.challenge.kind != Challenge::Kind::None) m_window->frame().panelColumn().setOpenPanels({u"inbox"_s});
    if (startMode == StartMode::OnDemand) m_window->frame().open(u"start"_s);
    if (m_info.lesson) m_window->frame().open(u"learn"_s);
    // The Recipes and Debug tabs stay open when a new ensemble with a leader replaces the run.
    const QString& previous = hostWindow.previousWorkspace();
    const bool keepsWorkspace =
        traitsOf(m_run.index.settings().protocol).hasLeader && m_info.title.text.empty() && !m_info.lesson;
    if (keepsWorkspace && (previous == u"recipes" || previous == u"debug")) m_window->frame().open(previous);
    restorePresenterMode();
    m_nextUpdate.setSingleShot(true);
    connect(&m_nextUpdate, &QTimer::timeout, this, &LiveSession::applyNextUpdate);
    m_frame.setTimerType(Qt::PreciseTimer);
    m_frame.setInterval(FrameMs);
    connect(&m_frame, &QTimer::timeout, this, &LiveSession::updateDisplayTime);
    // Queued, because rebuild() deletes the old window, including the menu or dialog in which the user selected the
    // language.
    connect(&language, &LanguageManager::languageChanged, this, &LiveSession::rebuild, Qt::QueuedConnection);
    if (const auto* simulator = std::get_if<SimulatorBackendOptions>(&backendOptions)) startSimulator(*simulator);
    if (!m_info.recordingFile.isEmpty()) m_window->runFiles().addRecentFile(m_info.recordingFile, false);
    if (const QString warning = exposureWarning(m_info.listenAddress); !warning.isEmpty())
        emit m_live.noticePosted(warning);
}

/// Restores presenter mode if the previous main window was using it. The new window must be shown first, because
/// unpolished widgets would not pick up the larger font.
void LiveSession::restorePresenterMode() {
    if (!m_hostWindow.restoresPresenterMode()) return;
    QTimer::singleShot(0, m_window.get(), [this] { m_window->presenterMode().setPresenting(true); });
}

void LiveSession::start() {
    if (std::exchange(m_started, true)) return;
    m_handle.start();
}

void LiveSession::saveLayout() {
    m_hostWindow.setRestoresPresenterMode(m_window->presenterMode().isPresenting());
    m_hostWindow.setPreviousWorkspace(m_window->frame().currentWorkspace().name);
    m_window->saveLayout();
    m_hostWindow.saveGeometryToSettings();
}

void LiveSession::stopEnsemble() {
    m_handle.stop();
    m_frame.stop();
    m_window->setEnabled(false);
}

void LiveSession::startSimulator(const SimulatorBackendOptions& simulator) {
    m_live.setSpeedSetting(simulator.speed);
    if (simulator.scenario) {
        if (!simulator.scenario->file.empty())
            m_window->runFiles().addRecentFile(QString::fromStdString(simulator.scenario->file), simulator.isReplay);
        m_run.markAsReplay(lastExternalConnection(*simulator.scenario));
    }
    m_isReplaying = simulator.isReplay && simulator.challenge.kind == Challenge::Kind::None;
    if (m_isReplaying) emit m_live.noticePosted(MainWindow::tr("Replaying the run..."));
    m_savedView = simulator.view;
    updateBranchMode();
}

void LiveSession::updateBranchMode() {
    const bool isInLesson = m_info.lesson && m_info.lesson->position().stage != LessonPosition::Stage::Finished;
    const bool isAllowed = !m_isReplaying && !isInLesson && m_info.challenge.kind == Challenge::Kind::None;
    m_live.branches().setMode(isAllowed ? BranchState::Mode::Ready : BranchState::Mode::Unavailable);
}

/// A lesson with branches shows the first two side by side with its last explanation.
void LiveSession::followLesson(const LessonPosition& position) {
    if (!m_info.lesson) return;
    m_info.lesson->setPosition(position);
    updateBranchMode();
    if (m_branches.tree().headers().size() > 1 && position.stage == LessonPosition::Stage::Explanation &&
        position.pageNumber == m_info.lesson->lesson().pages.size())
        emit m_live.branches().comparisonRequested(1);
}

scenario::SavedView LiveSession::currentView() const {
    scenario::SavedView out{m_branches.tree().current()};
    if (const BranchComparison* comparison = m_live.branches().comparison()) out.besideBranch = comparison->branch();
    if (const std::optional<Cursor>& cursor = m_run.viewState.cursor(); cursor && !m_run.index.isLive()) {
        out.time = cursor->time;
        out.recordSeq = cursor->recordSeq;
    }
    const Workspace& workspace = m_window->frame().currentWorkspace();
    if (workspace.showsEnsemble && workspace.name != u"learn") out.tab = workspace.name.toStdString();
    out.showsSequenceDiagram = m_run.viewState.isSequenceDiagramShown();
    out.znode = m_run.viewState.displayedZnode().toStdString();
    return out;
}

void LiveSession::restoreView(const scenario::SavedView& view) {
    if (view.time) m_run.viewState.setCursor(Cursor{*view.time, view.recordSeq});
    m_run.viewState.setSequenceDiagramShown(view.showsSequenceDiagram);
    m_run.viewState.displayZnode(toQString(view.znode));
    emit m_live.branches().comparisonRequested(view.besideBranch);
    for (const Workspace& workspace : m_window->frame().workspaces())
        if (workspace.showsEnsemble && workspace.name == toQString(view.tab))
            return m_window->frame().open(workspace.name);
}

LiveSession::~LiveSession() = default;

/// Updates the displayed virtual time. The animation timer runs only while that time advances between trace batches.
void LiveSession::updateDisplayTime() {
    m_live.setDisplayTime(m_clock.displayTimeAt(wallUs()));
    if (m_clock.isExtrapolating() == m_frame.isActive()) return;
    if (m_clock.isExtrapolating()) {
        m_frame.start();
    } else {
        m_frame.stop();
    }
}

void LiveSession::openWindow() {
    m_live.setHintedCommand({});
    auto window = std::make_unique<MainWindow>(m_info, ViewContext{m_run, m_sink, m_live}, m_theme, m_language);
    if (m_window) window->takeUnsavedTextFrom(*m_window);
    m_window = std::move(window);
    connectWindowSignals();
    if (m_initialOptions) m_window->runFiles().setInitialOptions(*m_initialOptions);
    m_window->runFiles().setClientPortOverride(m_port);
    connect(&m_window->frame(), &WindowFrame::workspaceOpened, this, [this](const Workspace& workspace) {
        if (!workspace.showsEnsemble || m_started) return;
        start();
        // The user may have changed the speed on the Start tab.
        m_handle.call(&TimeControl::setSpeed, m_live.speedSetting());
    });
    connect(m_window.get(), &MainWindow::closed, this, [this] {
        saveLayout();
        QApplication::quit();
    });
    m_hostWindow.setContent(*m_window);
}

void LiveSession::rebuild() {
    saveLayout();
    const bool settings = m_window->isSettingsDialogOpen();
    const QString znode = m_run.viewState.selectedZnode();
    const int workspace = m_window->frame().currentIndex();
    openWindow();
    m_run.viewState.selectZnode(znode);  // Restore the selected znode, because a new window selects the root.
    m_window->restoreLayout();
    m_window->frame().open(workspace);
    restorePresenterMode();
    if (settings) m_window->showSettings();
}

/// A simulator that has failed cannot save its run, so the other branches are kept in the recent files at once.
void LiveSession::showFailure(const Text& why) {
    if (const BranchTree& tree = m_branches.tree(); tree.headers().size() > 1 && m_run.hasUnsavedChanges())
        m_window->runFiles().keepRun(toQString(scenario::format(tree.toScenario(tree.runOf(tree.current())))));
    m_live.setFailureReason(translated(why));
}

void LiveSession::callPager(std::function<void(HistoryPager&)> call) {
    m_handle.backend().post([pager = m_pager.get(), call = std::move(call)] { call(*pager); });
}

void LiveSession::connectPager() {
    connect(m_pager.get(), &HistoryPager::updateReady, this, [this](const HistoryUpdatePtr& update) {
        m_updates.push_back(update);
        m_nextUpdate.start();
    });
    connect(m_pager.get(), &HistoryPager::problemFound, this, [this](const Text& problem) {
        m_live.appendConsoleLine(translated(problem));
        emit m_live.noticePosted(translated(problem));
    });
    connect(&m_run.viewState, &ViewState::cursorChanged, this, [this] {
        callPager([cursor = m_run.viewState.cursor()](HistoryPager& pager) { pager.setCursor(cursor); });
    });
}

void LiveSession::saveRecordingAs(const QString& file) {
    // The pager lists the contents on its thread, and the task copies them on another.
    const auto listed = std::make_shared<std::promise<Result<std::vector<trace::FileRange>>>>();
    callPager([listed](HistoryPager& pager) { listed->set_value(pager.contents()); });
    const auto save = [this, file, future = listed->get_future().share()](const BackgroundTask::Progress& progress) {
        constexpr std::chrono::milliseconds PollInterval{20};
        while (future.wait_for(PollInterval) != std::future_status::ready)
            if (!progress(0)) return std::function<void()>();
        const auto& contents = future.get();
        const auto error = contents ? saveRecording(*contents, file, progress) : contents.error();
        return std::function<void()>([this, file, error] {
            if (error) return void(QMessageBox::warning(m_window.get(), RunFiles::tr("Not saved"), translated(*error)));
            m_window->runFiles().addRecentFile(file, false);
            emit m_live.noticePosted(RunFiles::tr("Saved: %1").arg(file));
        });
    };
    const QString label = RunFiles::tr("Saving %1").arg(abbreviated(QFileInfo(file).fileName()));
    auto* task = new BackgroundTask(RunFiles::tr("Save recording"), label, *m_window, save);
    task->setParent(this);
    task->dialog().setWindowModality(Qt::WindowModal);  // Ending the run would cancel the task.
}

void LiveSession::connectBackendSignals() {
    Backend& backend = m_handle.backend();
    connect(&backend, &Backend::speedChanged, this, [this](double speed, const Text& why) {
        m_clock.setSpeed(speed, wallUs());
        SpeedStatus now = m_live.speed();
        now.currentSpeed = speed;
        now.reason = why;
        m_live.setSpeed(now);
        updateDisplayTime();
    });
    connect(&backend, &Backend::externalClientDelayed, this, [this](bool waits) {
        m_live.setExternalClientWaiting(waits);
        if (waits)
            emit m_live.noticePosted(
                MainWindow::tr("An external client is waiting because the simulation is slowed down. Click the speed "
                               "button to run in real time."));
    });
    connect(&backend, &Backend::commandFinished, this, [this](const QString& command, bool ok, const Text& text) {
        const QString message = translated(text);
        m_live.reportCommandResult(command, ok, message);
        if (ok) m_run.markModifiedBy(command.toStdString());
        if (ok) return;
        const bool isOffTask = m_info.lesson && text.english == scenario::OffTaskError;
        emit m_live.noticePosted(isOffTask ? offTaskHint(*m_info.lesson) : MainWindow::tr("Failed: %1").arg(message));
    });
    connect(&backend, &Backend::messageLogged, this, [this](const Text& line) {
        const QString message = translated(line);
        if (line.phrase == Phrase::ClientResponse && m_live.branches().mode() == BranchState::Mode::Replaying) return;
        m_live.appendConsoleLine(message);
        if (line.phrase != Phrase::ClientResponse)  // client responses already appear in the trace
            emit m_live.noticePosted(message);
    });
    connect(&backend, &Backend::scenarioInterrupted, this,
            [this] { emit m_live.noticePosted(MainWindow::tr("The scenario has ended. You are in control now.")); });
    connect(&backend, &Backend::rateMeasured, this, [this](double records, double realTime) {
        SpeedStatus now = m_live.speed();
        now.recordsPerSecond = records;
        now.measuredSpeed = realTime;
        m_live.setSpeed(now);
    });
    connect(&backend, &Backend::clusterRestarted, this, [this] {
        m_window->runFiles().openCluster(m_info.clusterName, m_window->frame().currentWorkspace().name, false);
    });
    connect(&backend, &Backend::usageMeasured, &m_live, &LiveStatus::setReplicaUsage);
    connect(&backend, &Backend::readTracingChanged, &m_live, &LiveStatus::setTracingReads);
    connect(&m_live, &LiveStatus::readTracingRequested, this,
            [this](bool on) { m_handle.call(&ReadTracingControl::setReadTracing, on); });
    connect(&backend, &Backend::goalReached, this, &LiveSession::stopAt);
    connect(&backend, &Backend::runScenarioReady, this, [this](const QString& text) {
        if (m_nextAttempt) return startNextAttempt(text);
        if (m_isUndoPending) return undoLastMove(text);
        m_window->runFiles().save(text);
    });
    connect(&m_live, &LiveStatus::undoMoveRequested, this, [this] {
        if (!std::exchange(m_isUndoPending, true)) m_handle.call(&RunRecorder::requestRunScenario, {});
    });
    connect(&backend, &Backend::failed, this, &LiveSession::showFailure);
    connect(&backend, &Backend::startFailed, this, &LiveSession::showFailure);
    connect(&backend, &Backend::lessonAdvanced, this, &LiveSession::followLesson);
    connect(&backend, &Backend::endpointsChanged, &m_live, &LiveStatus::setEndpoints);
    connect(&backend, &Backend::clientsChanged, this, [this](const QList<ExternalClient>& clients) {
        m_live.setExternalClients(clients);
        if (!clients.isEmpty() && !std::exchange(m_hasAdaptedSpeed, true)) switchToRealTime();
    });
}

/// An external client measures its timeouts in real time. A paused run stays paused.
void LiveSession::switchToRealTime() {
    SpeedSettings speed = m_live.speedSetting();
    if (!m_info.capabilities.hasTimeControl || (!speed.autoSlowMotion && speed.factor == 1)) return;
    speed.autoSlowMotion = false;
    speed.factor = 1;
    m_window->playbackController().requestSpeed(speed);
    emit m_live.noticePosted(MainWindow::tr(
        "An external client has connected, so the speed is now real time. At other speeds, clients may time out."));
}

void LiveSession::connectWindowSignals() {
    const PlaybackController& time = m_window->playbackController();
    connect(&time, &PlaybackController::speedRequested, this, [this](const SpeedSettings& pace) {
        m_hasAdaptedSpeed = !m_live.externalClients().isEmpty();
        m_handle.call(&TimeControl::setSpeed, pace);
    });
    connect(&time, &PlaybackController::stepEventRequested, this, [this] { m_handle.call(&TimeControl::stepEvent); });
    connect(&time, &PlaybackController::stepMessageRequested, this,
            [this] { m_handle.call(&TimeControl::stepMessage); });
    connect(&time, &PlaybackController::runUntilRequested, this,
            [this](const StopCondition& goal) { m_handle.call(&TimeControl::runUntil, goal); });
    connect(&m_live, &LiveStatus::narrationRequested, m_window.get(),
            [this](const QString& what) { m_handle.call(&RunRecorder::showCaption, what); });
    if (const LessonState* lesson = m_info.lesson.get()) {
        const auto resumeAndCall = [this](void (LessonControl::*method)()) {
            if (m_live.speedSetting().paused) m_window->playbackController().setPaused(false);
            m_handle.call(method);
        };
        connect(lesson, &LessonState::continueRequested, m_window.get(),
                [resumeAndCall] { resumeAndCall(&LessonControl::continueLesson); });
        connect(lesson, &LessonState::taskRequested, m_window.get(),
                [resumeAndCall] { resumeAndCall(&LessonControl::performTask); });
    }
    const RunFiles& files = m_window->runFiles();
    connect(&files, &RunFiles::newWindowRequested, this, [this] { m_hostWindow.openNewWindow(); });
    connect(&files, &RunFiles::recordingSaveRequested, this, &LiveSession::saveRecordingAs);
    connect(&m_window->preferences(), &Preferences::changed, this, [this] {
        callPager([limits = m_window->preferences().historyLimits()](HistoryPager& pager) { pager.setLimits(limits); });
    });
    connect(&files, &RunFiles::scenarioTextRequested, this, &LiveSession::requestSavedRun);
    // Use a queued connection, because the slot may delete the window, which owns the sender `files`.
    connect(&files, &RunFiles::openRequested, this, &LiveSession::switchTo, Qt::QueuedConnection);
}

void LiveSession::requestSavedRun() {
    const BranchState& branches = m_live.branches();
    if (branches.mode() == BranchState::Mode::Replaying) {
        connect(&branches, &BranchState::replayFinished, this, &LiveSession::requestSavedRun, Qt::SingleShotConnection);
        return;
    }
    m_handle.call(&RunRecorder::requestRunScenario, {m_info.title, m_branches.tree(), currentView()});
}

/// Switches to another ensemble, file or challenge attempt. Before starting a new attempt, it fetches the moves of the
/// current one so that the user can undo the switch.
void LiveSession::switchTo(const OpenRequest& what) {
    const auto* next = std::get_if<Challenge>(&what);
    const bool isAttempt = m_info.challenge.kind != Challenge::Kind::None && m_live.failureReason().isEmpty();
    if (!next || !isAttempt) return m_reopen(what);
    const bool isRequested = m_nextAttempt.has_value();
    m_nextAttempt = *next;
    if (!isRequested) m_handle.call(&RunRecorder::requestRunScenario, {});
}

void LiveSession::startNextAttempt(const QString& run) {
    const scenario::Scenario moves = scenario::parse(run.toStdString(), {}).value();
    const bool isPlayed = !m_info.challenge.showsSolution && withoutLastMove(moves);
    m_nextAttempt->previousAttempt =
        isPlayed ? std::make_shared<const ChallengeReplay>(ChallengeReplay{m_info.challenge, moves})
                 : m_info.challenge.previousAttempt;
    m_reopen(*m_nextAttempt);
}

void LiveSession::undoLastMove(const QString& run) {
    const Challenge& current = m_info.challenge;
    const auto moves =
        current.showsSolution ? std::nullopt : withoutLastMove(scenario::parse(run.toStdString(), {}).value());
    if (!moves && current.previousAttempt) return m_reopen(*current.previousAttempt);
    if (!moves) {
        m_isUndoPending = false;
        return emit m_live.noticePosted(MainWindow::tr("There is no move to undo."));
    }
    const auto isBy = [](const scenario::ScenarioStep& step) {
        return std::holds_alternative<scenario::SetCommandSource>(step.action);
    };
    if (std::ranges::all_of(moves->steps, isBy)) return m_reopen(m_info.challenge);
    m_reopen(ChallengeReplay{m_info.challenge, *moves});
}

/// Applies one update and schedules the next for a later event loop iteration. At full speed another update is always
/// waiting, so applying them all at once would starve keyboard and mouse events.
void LiveSession::applyNextUpdate() {
    const HistoryUpdatePtr update = std::move(m_updates.front());
    m_updates.pop_front();
    if (m_updates.empty()) {
        m_nextUpdate.stop();
    } else {
        m_nextUpdate.start();
    }
    callPager(&HistoryPager::acknowledge);
    m_window->applyUpdate(*update);
    if (m_live.speedSetting().pausesAtCaptions && !update->batch.records.empty())
        m_handle.call(&TimeControl::resumeAfter, m_run.newestSeq());
    m_newestTime = std::max(update->isNewRun ? VirtualTime() : m_newestTime, update->batch.endTime);
    if (update->isNewRun) return resetClock();
    m_clock.onBatchReceived(m_newestTime, wallUs());
    updateDisplayTime();
}

void LiveSession::resetClock() {
    m_clock = {};
    m_clock.setSpeed(m_live.speed().currentSpeed, wallUs());
    m_clock.onBatchReceived(m_newestTime, wallUs());
    updateDisplayTime();
}

void LiveSession::stopAt(quint64 record) {
    while (!m_updates.empty())
        applyNextUpdate();
    m_window->playbackController().handleGoalReached();
    if (m_live.speedSetting().paused && m_run.index.records().contains(record)) m_run.viewState.selectRecord(record);
    if (m_branches.finishReplay()) return resetClock();
    if (!std::exchange(m_isReplaying, false)) return;
    m_run.markSaved();
    updateBranchMode();
    if (m_savedView) restoreView(*m_savedView);
    const bool needsNoClientHint =
        m_run.clients.requests.clients().empty() || !m_run.index.liveState().recipes().clients().empty();
    emit m_live.noticePosted(needsNoClientHint
                                 ? MainWindow::tr("The run is paused where you left it. Press Space to continue.")
                                 : MainWindow::tr("The run is paused where you left it. Press Space to continue. From "
                                                  "now on, clients send only the requests that you issue."));
}

}  // namespace qs::app

#include "moc_live_session.cpp"
