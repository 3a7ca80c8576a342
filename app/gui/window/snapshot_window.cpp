#include "app/gui/window/snapshot_window.h"

#include <QApplication>

#include "app/gui/ui/frame/window_frame.h"
#include "engine/base/phrases.h"
#include "engine/trace/recording/recorder.h"

namespace qs::window {

Result<std::unique_ptr<SnapshotWindow>> SnapshotWindow::open(const Settings& settings) {
    const LessonPosition& lesson = settings.lessonPosition;
    auto played = lesson.pageNumber > 0 ? backend::playLesson(settings.scenarioPath, lesson.pageNumber, lesson.stage)
                                        : backend::playScenario(settings.scenarioPath, settings.time);
    QS_TRY(played);

    return std::unique_ptr<SnapshotWindow>(new SnapshotWindow(std::move(played).value(), settings));
}

SnapshotWindow::SnapshotWindow(backend::ScenarioPlaybackResult played, const Settings& settings)
    : m_language(settings.language),
      m_run(played.settings),
      m_trace(std::move(played.batch)),
      m_failure(played.failure) {
    m_theme.setTheme(settings.theme);

    const Capabilities capabilities = settings.clusterName.isEmpty() ? SimulatorCapabilities : Capabilities();
    WindowInfo info{played.name, played.seed, settings.clusterName, capabilities, played.question};
    info.history = [this](VirtualTime from, const auto& receive) {
        receive(backend::copyHistory(recordedTrace(), from));
    };
    if (!played.pages.empty())
        info.lesson = std::make_shared<LessonState>(
            Lesson{settings.scenarioPath, played.name, played.pages, played.recap, played.question},
            AttemptStart{.usesSolution = true});
    if (info.lesson) {
        const auto file = backend::readScenario(settings.scenarioPath);
        info.showsZnodeTree = file && asksForZnodeTree(file->view);
    }

    if (capabilities.canSaveRuns && played.pages.empty()) m_live.branches().setMode(model::BranchState::Mode::Ready);

    m_window = std::make_unique<MainWindow>(m_theme, m_language);
    m_window->showRun(info, {m_run, m_sink, m_live});
    if (settings.size.isValid()) m_window->resize(settings.size);
    m_window->show();
    QApplication::processEvents();
    if (QWidget* focused = QApplication::focusWidget()) focused->clearFocus();

    m_window->runViews().appendBatch(m_trace);
    m_live.setDisplayTime(info.lesson ? m_trace.endTime : settings.time);
    if (info.lesson) {
        info.lesson->setPosition({played.position.pageNumber, LessonPosition::Stage::Question});
        info.lesson->selectChoice(settings.studentAnswer);
        info.lesson->setPosition(played.position);
        m_window->openPage(QStringLiteral("learn"));
        m_live.setSpeed({.currentSpeed = 0, .reason = {}});  // A lesson waits for the student.
    }

    waitForStableLayout();
}

const trace::Recording& SnapshotWindow::recordedTrace() {
    if (m_recording) return *m_recording;

    const auto createFile = [] { return Result<trace::RecordingFilePtr>(trace::makeMemoryFile()); };
    m_recording.emplace(trace::RecordingHeader{m_run.index.settings(), 0, true}, createFile, UINT64_MAX);
    trace::Recorder(*m_recording).append(m_trace);
    return *m_recording;
}

void SnapshotWindow::waitForStableLayout() {
    emit m_live.refreshRequested();
    // Several layout passes are needed. A word-wrapped label gets its height only after its width is set, and the
    // enclosing layout updates one pass later.
    constexpr int Passes = 5;
    for (int pass = 0; pass < Passes; ++pass)
        QApplication::processEvents();
}

}  // namespace qs::window
