#include "app/shell/live_session.h"

#include <QApplication>
#include <algorithm>
#include <utility>

#include "engine/base/phrases.h"

#include "app/backend/net/listen_address.h"
#include "app/backend/simulator/scenario_file.h"
#include "app/model/store/text.h"
#include "app/shell/main_window.h"
#include "app/shell/presenter_mode.h"
#include "app/shell/program_window.h"
#include "app/shell/run_files.h"
#include "app/ui/frame/panel_column.h"
#include "app/ui/frame/window_frame.h"
#include "app/views/playback/transport.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

constexpr int FrameMs = 16;

BegunWith begunWith(const World& world) {
    if (const auto* local = std::get_if<LocalEnsembleOptions>(&world)) return *local;
    const auto& simulator = std::get<SimulatorBackendOptions>(world);
    return NewEnsemble{configOf(simulator), simulator.clientPort, false};
}

}  // namespace

QString EnsembleSink::whyNot(const command::Command& command) const {
    const Text why = m_handle.backend().unsupportedReason(command);
    if (why.empty()) return {};
    QString sentence = inWindowLanguage(why);
    sentence[0] = sentence[0].toUpper();  // the reason stands alone, as a sentence
    return sentence;
}

LiveSession::LiveSession(const World& world, ProgramWindow& screen, ThemeChoice& theme, LanguageChoice& language,
                         Reopen reopen, Begin begins, std::optional<quint16> port)
    : m_handle(makeBackend(world)),
      m_sink(m_handle),
      m_run(settingOf(world)),
      m_info(windowInfoFor(world)),
      m_begunWith(begunWith(world)),
      m_port(port),
      m_screen(screen),
      m_reopen(std::move(reopen)),
      m_theme(theme),
      m_language(language) {
    m_info.comparison = screen.comparison();
    m_wall.start();
    connectUp();
    if (begins == Begin::AtOnce) start();  // the ensemble runs while the window is built; its signals wait
    openWindow();
    m_window->restoreLayout();
    if (m_info.challenge.kind != Challenge::Kind::None) m_window->frame().panels().openOnly({u"inbox"_s});
    if (begins == Begin::WhenNeeded) m_window->frame().open(u"start"_s);
    if (m_info.lesson) m_window->frame().open(u"learn"_s);
    presentAgain();
    m_nextBatch.setSingleShot(true);
    connect(&m_nextBatch, &QTimer::timeout, this, &LiveSession::takeBatch);
    m_frame.setTimerType(Qt::PreciseTimer);
    m_frame.setInterval(FrameMs);
    connect(&m_frame, &QTimer::timeout, this, &LiveSession::updateDisplayTime);
    // Queued, because rebuild() deletes the old window, and with it the menu or dialog in which the user chose the
    // language.
    connect(&language, &LanguageChoice::languageChanged, this, &LiveSession::rebuild, Qt::QueuedConnection);
    std::visit([this](const auto& options) { begin(options); }, world);
    if (const QString warning = warningAbout(m_info.listen); !warning.isEmpty()) emit m_live.noticed(warning);
}

/// Goes on in presenter mode if the main window before did. The new one must be shown first: widgets that have not been
/// polished yet would miss the larger type.
void LiveSession::presentAgain() {
    if (!m_screen.wasPresenting()) return;
    QTimer::singleShot(0, m_window.get(), [this] { m_window->presenter().setOn(true); });
}

void LiveSession::start() {
    if (std::exchange(m_started, true)) return;
    m_handle.start();
}

void LiveSession::saveLayout() {
    m_screen.setWasPresenting(m_window->presenter().isOn());
    m_window->saveLayout();
    m_screen.storeGeometry();
}

void LiveSession::end() {
    m_handle.stop();
    m_frame.stop();
    m_window->setEnabled(false);
}

void LiveSession::begin(const SimulatorBackendOptions& simulator) {
    m_live.setSpeedSetting(simulator.speed);
    if (simulator.scenario) {
        if (!simulator.scenario->file.empty())
            m_window->files().remember(QString::fromStdString(simulator.scenario->file), simulator.repeat);
        m_run.playFile(lastExternalConnection(*simulator.scenario));
    }
    m_repeating = simulator.repeat && simulator.challenge.kind == Challenge::Kind::None;
    if (m_repeating) emit m_live.noticed(MainWindow::tr("Replaying the run..."));
    if (simulator.futures > 1)
        emit m_live.noticed(MainWindow::tr("Playing the first of %n branches. Use File > Open to select another.",
                                           nullptr, static_cast<int>(simulator.futures)));
}

void LiveSession::begin(const LocalEnsembleOptions& local) {
    const QString folder = folderOf(local);
    emit m_live.noticed(local.keepRunning
                            ? MainWindow::tr("The cluster in %1 will keep running after this window closes").arg(folder)
                            : MainWindow::tr("Starting a local cluster in %1").arg(folder));
}

LiveSession::~LiveSession() = default;

/// Between two batches, the timer for frames runs only while the moment changes.
void LiveSession::updateDisplayTime() {
    m_live.setDisplayTime(m_clock.shownAt(wallUs()));
    if (m_clock.glides() == m_frame.isActive()) return;
    if (m_clock.glides()) {
        m_frame.start();
    } else {
        m_frame.stop();
    }
}

void LiveSession::openWindow() {
    m_live.setHintedStep({});
    auto window = std::make_unique<MainWindow>(m_info, Context{m_run, m_sink, m_live}, m_theme, m_language);
    if (m_window) window->takeTextsOf(*m_window);
    m_window = std::move(window);
    connectDown();
    m_window->files().setBegunWith(m_begunWith);
    m_window->files().setPort(m_port);
    connect(&m_window->frame(), &WindowFrame::opened, this, [this](const Workspace& workspace) {
        if (!workspace.showsEnsemble || m_started) return;
        start();
        m_handle.call(&TimeControl::setSpeed,
                      m_live.speedSetting());  // the user may have chosen another one on the start page
    });
    connect(m_window.get(), &MainWindow::stopClusterRequested, this, [this] { m_handle.call(&DaemonControl::end); });
    connect(m_window.get(), &MainWindow::closed, this, [this] {
        saveLayout();
        QApplication::quit();
    });
    m_screen.hold(*m_window);
}

void LiveSession::rebuild() {
    saveLayout();
    const bool settings = m_window->settingsShown();
    const QString znode = m_run.state.znodePath();
    const int workspace = m_window->frame().current();
    openWindow();
    m_run.state.selectZnode(znode);  // a new window selects the root
    m_window->restoreLayout();
    m_window->frame().open(workspace);
    presentAgain();
    if (settings) m_window->showSettings();
}

void LiveSession::showFailure(const Text& why) {
    m_live.setFailure(inWindowLanguage(why));
}

void LiveSession::connectUp() {
    Backend& backend = m_handle.backend();
    connect(&backend, &Backend::batchReady, this, [this](const trace::BatchPtr& batch) {
        m_batches.push_back(batch);
        m_nextBatch.start();
    });
    connect(&backend, &Backend::speedChanged, this, [this](double speed, const Text& why) {
        m_clock.setSpeed(speed, wallUs());
        Speed now = m_live.speed();
        now.inForce = speed;
        now.why = why;
        m_live.setSpeed(now);
        updateDisplayTime();
    });
    connect(&backend, &Backend::externalClientDelayed, this, [this](bool waits) {
        m_live.setExternalClientWaiting(waits);
        if (waits)
            emit m_live.noticed(
                MainWindow::tr("An external client is waiting because the simulation is slowed down. Click the speed "
                               "button for real time."));
    });
    connect(&backend, &Backend::commandFinished, this, [this](const QString& command, bool ok, const Text& text) {
        const QString message = inWindowLanguage(text);
        m_live.reportResult(command, ok, message);
        if (ok) m_run.noteCommand(command.toStdString());
        if (!ok) emit m_live.noticed(MainWindow::tr("Failed: %1").arg(message));
    });
    connect(&backend, &Backend::logged, this, [this](const Text& line) {
        const QString message = inWindowLanguage(line);
        m_live.tell(message);
        if (line.phrase != Phrase::ClientResponse)  // the trace tells of those answers, too
            emit m_live.noticed(message);
    });
    connect(&backend, &Backend::takenOver, this,
            [this] { emit m_live.noticed(MainWindow::tr("The scenario has ended. You are in control now.")); });
    connect(&backend, &Backend::rateMeasured, this, [this](double records, double realTime) {
        Speed now = m_live.speed();
        now.records = records;
        now.realTime = realTime;
        m_live.setSpeed(now);
    });
    connect(&backend, &Backend::leaderChanged, this, [this](NodeId leader) {
        if (leader) m_window->files().rememberServers();
    });
    connect(&backend, &Backend::usageMeasured, &m_live, &LiveStatus::setUsage);
    connect(&backend, &Backend::goalReached, this, &LiveSession::stopAt);
    connect(&backend, &Backend::runReported, this, [this](const QString& text) {
        if (m_nextTry) return beginNextTry(text);
        if (m_takesBack) return takeBack(text);
        m_window->files().save(text);
    });
    connect(&m_live, &LiveStatus::undoMoveRequested, this, [this] {
        if (!std::exchange(m_takesBack, true)) m_handle.call(&RunRecorder::reportRun, {});
    });
    connect(&backend, &Backend::failed, this, &LiveSession::showFailure);
    connect(&backend, &Backend::portsBusy, this, &LiveSession::showFailure);
    connect(&backend, &Backend::lessonMoved, this, [this](const LessonPosition& place) {
        if (m_info.lesson) m_info.lesson->setPosition(place);
    });
    connect(&backend, &Backend::endpointsChanged, &m_live, &LiveStatus::setEndpoints);
    connect(&backend, &Backend::clientsChanged, &m_live, &LiveStatus::setClients);
}

void LiveSession::connectDown() {
    const Transport& time = m_window->transport();
    connect(&time, &Transport::speedRequested, this,
            [this](const Speed& pace) { m_handle.call(&TimeControl::setSpeed, pace); });
    connect(&time, &Transport::stepEventRequested, this, [this] { m_handle.call(&TimeControl::stepEvent); });
    connect(&time, &Transport::stepMessageRequested, this, [this] { m_handle.call(&TimeControl::stepMessage); });
    connect(&time, &Transport::goalChosen, this,
            [this](const RunGoal& goal) { m_handle.call(&TimeControl::runUntil, goal); });
    connect(&time, &Transport::recordingRequested, this, &LiveSession::record);
    connect(&m_live, &LiveStatus::narrationRequested, m_window.get(),
            [this](const QString& what) { m_handle.call(&RunRecorder::say, what); });
    if (const LessonState* lesson = m_info.lesson.get()) {
        const auto goOn = [this](void (LessonControl::*act)()) {
            if (m_live.speedSetting().paused) m_window->transport().setPaused(false);
            m_handle.call(act);
        };
        connect(lesson, &LessonState::continueRequested, m_window.get(),
                [goOn] { goOn(&LessonControl::goOnInLesson); });
        connect(lesson, &LessonState::taskRequested, m_window.get(), [goOn] { goOn(&LessonControl::doTask); });
    }
    const RunFiles& files = m_window->files();
    connect(&files, &RunFiles::newWindowRequested, this, [this] { m_screen.openAnother(); });
    connect(&files, &RunFiles::scenarioTextRequested, this,
            [this] { m_handle.call(&RunRecorder::reportRun, m_info.title); });
    // Queued, because the receiver may delete the window, and with it `files`, which emits this signal.
    connect(&files, &RunFiles::openRequested, this, &LiveSession::leaveFor, Qt::QueuedConnection);
}

/// Asks for the run before recording is switched off, because setRecording(false) forgets where the recording began.
void LiveSession::record(bool on) {
    if (!on) m_handle.call(&RunRecorder::reportRun, m_info.title);
    m_handle.call(&RunRecorder::setRecording, on);
}

/// The next try of a challenge can be taken back, so it needs the moves of this one.
void LiveSession::leaveFor(const Opening& what) {
    const auto* next = std::get_if<Challenge>(&what);
    const bool isTry = m_info.challenge.kind != Challenge::Kind::None && m_live.failure().isEmpty();
    if (!next || !isTry) return m_reopen(what);
    const bool isRequested = m_nextTry.has_value();
    m_nextTry = *next;
    if (!isRequested) m_handle.call(&RunRecorder::reportRun, {});
}

void LiveSession::beginNextTry(const QString& run) {
    const scenario::Scenario moves = scenario::parse(run.toStdString(), {}).value();
    const bool isPlayed = !m_info.challenge.isShown && withoutLastMove(moves);
    m_nextTry->replaced = isPlayed ? std::make_shared<const ReplayedTry>(ReplayedTry{m_info.challenge, moves})
                                   : m_info.challenge.replaced;
    m_reopen(*m_nextTry);
}

void LiveSession::takeBack(const QString& run) {
    const Challenge& present = m_info.challenge;
    const auto moves = present.isShown ? std::nullopt : withoutLastMove(scenario::parse(run.toStdString(), {}).value());
    if (!moves && present.replaced) return m_reopen(*present.replaced);
    if (!moves) {
        m_takesBack = false;
        return emit m_live.noticed(MainWindow::tr("There is no move to undo."));
    }
    const auto isBy = [](const scenario::Step& step) { return std::holds_alternative<scenario::By>(step.action); };
    if (std::ranges::all_of(moves->steps, isBy)) return m_reopen(m_info.challenge);
    m_reopen(ReplayedTry{m_info.challenge, *moves});
}

/// Takes one batch. The timer m_nextBatch calls this function for the next one in a later turn of the event loop: at
/// full speed another batch is always waiting, and taking all at once would starve keyboard and mouse events.
void LiveSession::takeBatch() {
    const trace::BatchPtr batch = std::move(m_batches.front());
    m_batches.pop_front();
    if (m_batches.empty()) {
        m_nextBatch.stop();
    } else {
        m_nextBatch.start();
    }
    m_handle.backend().acknowledge();
    m_window->feed(*batch);
    if (m_live.speedSetting().stopsAtSentences && !batch->records.empty())
        m_handle.call(&TimeControl::goOnAfter, batch->records.back().seq);
    m_clock.batchArrived(batch->endTime, wallUs());
    updateDisplayTime();
}

void LiveSession::stopAt(quint64 record) {
    while (!m_batches.empty())
        takeBatch();
    m_window->transport().showStopped();
    if (m_live.speedSetting().paused && m_run.index.records().contains(record)) m_run.state.selectRecord(record);
    if (!std::exchange(m_repeating, false)) return;
    m_run.markSaved();
    const bool asksByItself =
        m_run.clients.requests.clients().empty() || !m_run.index.live().recipes().clients().empty();
    emit m_live.noticed(asksByItself ? MainWindow::tr("The run is paused where you left it. Press Space to continue.")
                                     : MainWindow::tr("The run is paused where you left it. Press Space to continue. "
                                                      "From now on, clients send only the requests that you issue."));
}

}  // namespace qs::app

#include "moc_live_session.cpp"
