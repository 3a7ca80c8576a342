// Shows the main window at a fixed time in a scenario, without a running ensemble. Used for screenshots and tests.
#pragma once

#include <QSize>
#include <QString>
#include <memory>

#include "app/backend/simulator/scenario_file.h"
#include "app/common/strings/language_manager.h"
#include "app/gui/window/main_window.h"
#include "app/gui/window/played_view.h"
#include "app/gui/window/theme_manager.h"
#include "engine/base/result.h"

namespace qs::window {

class SnapshotWindow {
public:
    struct Settings {
        QString scenarioPath;  ///< The path of the scenario file.
        VirtualTime time;
        QString theme;     ///< A theme name, or empty for the system theme.
        QString language;  ///< A language name, or empty for the system language.
        QSize size = {};   ///< The window size in pixels, or invalid for the default size.
        /// If this is not empty, the window presents the nodes as a local cluster with this name.
        QString clusterName = {};
        /// The lesson page and stage to show. It takes precedence over `time` unless the page is 0.
        LessonPosition lessonPosition = {};
        int studentAnswer = 0;  ///< The answer that the student selected on the displayed lesson page.
    };
    /// Returns an error if the scenario cannot be read. Syntax errors include the line and column.
    static Result<std::unique_ptr<SnapshotWindow>> open(const Settings& settings);
    /// Shows a saved view. A view that names a znode also opens the Znodes panel.
    static std::unique_ptr<SnapshotWindow> openView(const PlayedView& played, const QString& theme,
                                                    const QString& language, QSize size);

    MainWindow& window() const { return *m_window; }
    model::Run& run() { return m_run; }
    model::LiveStatus& liveStatus() { return m_live; }
    /// Refreshes all views and processes events until every widget has its final geometry.
    void waitForStableLayout();

private:
    SnapshotWindow(backend::ScenarioPlaybackResult played, const Settings& settings);
    void restoreView(const PlayedView& played);
    const trace::Recording& recordedTrace();

    model::ReadOnlySink m_sink;
    ThemeManager m_theme;
    LanguageManager m_language;
    model::Run m_run;
    model::LiveStatus m_live;
    trace::Batch m_trace;
    std::unique_ptr<model::BranchComparison> m_comparison;  ///< The run that is shown side by side, or null.
    std::optional<trace::Recording> m_recording;  ///< Has m_trace. It is created when a view asks for the history.
    std::unique_ptr<MainWindow> m_window;
};

}  // namespace qs::window
