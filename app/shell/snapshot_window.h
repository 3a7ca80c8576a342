// The main window at one moment of a scenario, without a running ensemble. Screenshots and tests use it.
#pragma once

#include <QSize>
#include <QString>
#include <memory>

#include "app/backend/simulator/scenario_file.h"
#include "app/model/run/context.h"
#include "app/shell/language_manager.h"
#include "app/shell/main_window.h"
#include "app/shell/theme_manager.h"
#include "engine/base/result.h"

namespace qs::app {

class SnapshotWindow {
public:
    struct Setting {
        QString scenario;  ///< path of the scenario file
        VirtualTime at;
        QString theme;     ///< a name that ThemeManager::choose() takes; empty: the theme of the system
        QString language;  ///< a name that LanguageManager takes; empty: the language of the system
        QSize size = {};   ///< size of the window in pixels; invalid: the default size
        std::map<NodeId, QString> logs = {};  ///< as in WindowInfo; not empty: the nodes are shown as server processes
        LessonPosition lesson =
            {};         ///< page and stage to which a lesson is followed, in place of `at`; page 0: it is not
        int guess = 0;  ///< choice of the pupil on this page
    };
    /// Errors: the scenario cannot be read; the text says why, for a syntax error with line and column.
    static Result<std::unique_ptr<SnapshotWindow>> open(const Setting& setting);

    MainWindow& window() const { return *m_window; }
    Run& run() { return m_run; }
    LiveStatus& live() { return m_live; }
    /// Refreshes all views and processes events several times, so that every widget gets its final size and place.
    void settle();

private:
    SnapshotWindow(const PlayedScenario& played, const Setting& setting);

    /// Ignores all commands: nothing runs.
    class Sink : public CommandSink {
    public:
        void submit(const command::Command&) override {}
    };
    Sink m_sink;
    ThemeManager m_theme;
    LanguageManager m_language;
    Run m_run;
    LiveStatus m_live;
    std::unique_ptr<MainWindow> m_window;
};

}  // namespace qs::app
