#include "app/shell/snapshot_window.h"

#include <QApplication>
#include <QFileInfo>

#include "app/ui/frame/window_frame.h"

namespace qs::app {

Result<std::unique_ptr<SnapshotWindow>> SnapshotWindow::open(const Setting& setting) {
    const LessonPosition& lesson = setting.lesson;
    const auto played = lesson.page > 0 ? playLesson(setting.scenario, lesson.page, lesson.stage)
                                        : playScenario(setting.scenario, setting.at);
    if (!played) return played.error();
    return std::unique_ptr<SnapshotWindow>(new SnapshotWindow(*played, setting));
}

SnapshotWindow::SnapshotWindow(const PlayedScenario& played, const Setting& setting)
    : m_language(setting.language), m_run(played.setting) {
    m_theme.setTheme(setting.theme);
    const QString folder = setting.logs.empty() ? QString() : QFileInfo(setting.logs.begin()->second).path();
    const Capabilities capabilities = setting.logs.empty() ? SimulatorCapabilities : Capabilities{.serverLogs = true};
    WindowInfo info{played.name, played.seed, folder, setting.logs, capabilities, played.question};
    if (!played.pages.empty())
        info.lesson = std::make_shared<LessonState>(Lesson{setting.scenario, played.name, played.pages});
    m_window = std::make_unique<MainWindow>(info, Context{m_run, m_sink, m_live}, m_theme, m_language);
    if (setting.size.isValid()) m_window->resize(setting.size);
    m_window->show();
    QApplication::processEvents();
    if (QWidget* focused = QApplication::focusWidget()) focused->clearFocus();
    m_window->appendBatch(played.batch);
    m_live.setDisplayTime(info.lesson ? played.batch.endTime : setting.at);
    if (info.lesson) {
        info.lesson->setPosition({played.position.page, LessonPosition::Stage::Question});
        info.lesson->choose(setting.guess);
        info.lesson->setPosition(played.position);
        m_window->frame().open(QStringLiteral("learn"));
    }
    settle();
}

void SnapshotWindow::settle() {
    emit m_live.refreshRequested();
    // A word-wrapped label knows its height only after its width is set, and the enclosing layout updates one pass
    // later.
    constexpr int Passes = 5;
    for (int pass = 0; pass < Passes; ++pass)
        QApplication::processEvents();
}

}  // namespace qs::app
