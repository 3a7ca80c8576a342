// Helpers for tests that inspect every page of a window.
#pragma once

#include <QTabWidget>

#include "app/common/built_in_scenarios.h"
#include "app/gui/ui/frame/window_frame.h"
#include "app/gui/window/presenter_mode.h"
#include "app/gui/window/snapshot_window.h"
#include "tests/support/durations.h"

namespace qs::test {

/// The smallest screen on which the window must show everything.
inline constexpr QSize ProjectorSize{1280, 720};

/// Shows a built-in scenario at `moment`, or at `lessonPosition` if that has a page.
inline std::unique_ptr<window::SnapshotWindow> openSnapshot(const QString& name, Time moment,
                                                            const QString& language = QStringLiteral("en"),
                                                            QSize size = {},
                                                            const LessonPosition& lessonPosition = {}) {
    auto opened = window::SnapshotWindow::open({.scenarioPath = builtInScenarioFile(name),
                                                .time = moment,
                                                .theme = {},
                                                .language = language,
                                                .size = size,
                                                .lessonPosition = lessonPosition});
    if (!opened) qFatal("%s", opened.error().message().c_str());
    return std::move(opened).value();
}

/// Shows a page of a lesson on a projector. The page is in its longest state, which is the explanation.
inline std::unique_ptr<window::SnapshotWindow> openLessonPage(const QString& name, std::size_t page,
                                                              const QString& language) {
    return openSnapshot(name, {}, language, ProjectorSize, {page, LessonPosition::Stage::Explanation});
}

/// Enters or leaves presenter mode in a window of the given size, instead of the small screen of a test.
inline void setPresenting(window::MainWindow& window, bool presents, QSize size = ProjectorSize) {
    window.presenterMode().setPresenting(presents);
    window.setWindowState(Qt::WindowNoState);
    window.resize(size);
}

/// Shrinks the window and its panels to their minimum size.
inline void makeSmall(window::SnapshotWindow& scene) {
    scene.window().resize(1, 1);
    scene.window().frame().body().setPanelWidth(1);
    scene.waitForStableLayout();
}

/// Calls `visit` once for each panel while it is open, and once for each page of each tab widget in it.
template <class Look>
void eachPage(window::SnapshotWindow& scene, Look visit) {
    ui::PanelColumn& panels = scene.window().frame().panelColumn();
    for (const ui::Panel& panel : panels.panels()) {
        panels.open(panel.name);
        scene.waitForStableLayout();
        visit();
        for (QTabWidget* tabs : panels.findChildren<QTabWidget*>()) {
            if (!tabs->isVisible()) continue;
            for (int i = 0; i < tabs->count(); ++i) {
                tabs->setCurrentIndex(i);
                scene.waitForStableLayout();
                visit();
            }
        }
    }
}

}  // namespace qs::test
