// The whole main window, with private settings and the light theme. A LiveWindow has a backend on its own thread, as in
// the program. An OfflineWindow has none, and shows only the records that the test gives it.
#pragma once

#include <QAbstractButton>
#include <QAction>
#include <QMenu>
#include <QPointer>
#include <QToolButton>

#include "app/backend/simulator/scenario_file.h"
#include "app/common/built_in_scenarios.h"
#include "app/gui/ui/frame/window_frame.h"
#include "app/gui/window/main_window.h"
#include "app/gui/window/presenter_mode.h"
#include "app/gui/window/session_switcher.h"
#include "tests/support/runs.h"
#include "tests/support/sliced_work.h"
#include "tests/support/temporary_settings.h"
#include "tests/support/widgets.h"

namespace qs::test {

/// What a user does with the main window, whether it is live or offline.
class WindowDriver : TemporarySettings {
public:
    explicit WindowDriver(const QString& language = QStringLiteral("en"))
        : uiSettings(language, QStringLiteral("light")) {}
    virtual ~WindowDriver() = default;

    virtual window::MainWindow& window() = 0;
    ui::WindowFrame& frame() { return window().frame(); }
    ui::PanelColumn& panels() { return frame().panelColumn(); }

    /// Returns the first object of type T with this name in the window or its dialogs, or null.
    template <class T = QWidget>
    T* find(QAnyStringView name = {}) {
        return window().findChild<T*>(name.toString());
    }
    /// Like find(), but aborts the test if there is no such object.
    template <class T = QWidget>
    T& child(QAnyStringView name = {}) {
        return test::child<T>(window(), name.empty() ? nullptr : qPrintable(name.toString()));
    }

    void click(QAnyStringView button) { child<QAbstractButton>(button).click(); }
    void trigger(QAnyStringView action) { child<QAction>(action).trigger(); }
    /// Opens the menu of a button, and selects the item with this object name.
    void choose(QAnyStringView button, QAnyStringView item) {
        QMenu& menu = *child<QToolButton>(button).menu();
        emit menu.aboutToShow();
        for (QAction* action : menu.actions())
            if (action->objectName() == item) return action->trigger();
        qFatal("the menu has no item named \"%s\"", qPrintable(item.toString()));
    }
    void openTab(QAnyStringView name) { frame().open(name.toString()); }
    void openPanel(QAnyStringView name) {
        panels().open(name.toString());
        finishSlicedWork();
    }
    void seek(Time moment) { window().context().run.viewState.setCursor(Cursor{moment}); }
    void setPresenting(bool isPresenting) { window().presenterMode().setPresenting(isPresenting); }
    bool isPresenting() { return window().presenterMode().isPresenting(); }

    window::UiSettings uiSettings;
};

/// The program's window. It is empty until the test starts a session, and the user's requests replace that session.
class LiveWindow : public WindowDriver {
public:
    using StartMode = window::LiveSession::StartMode;

    explicit LiveWindow(const SpeedSettings& speed = {}, const QString& language = QStringLiteral("en"))
        : WindowDriver(language), options(withoutClientPort(speed)), sessions(uiSettings, options, quint16{0}) {}

    /// Replaces the session with a simulator that has `options`.
    void start(StartMode mode = StartMode::Immediately) { sessions.start(options, mode); }
    void open(const cluster::AnyBackendOptions& backend) { sessions.start(backend, StartMode::Immediately); }
    /// Opens the text of a scenario as a saved run, and waits until it has been replayed. The run is then paused.
    void openSavedRun(const std::string& text) {
        const scenario::Scenario file = scenario::parse(text, {}).value();
        open(window::withScenario(options, {file, true, 1, file.view ? file.view->branch : 0}));
        if (!eventually([this] { return isReady(); })) qFatal("the saved run was never replayed");
    }
    /// Calls `action`, and returns whether another run then replaces this one.
    [[nodiscard]] bool isReplacedBy(const std::function<void()>& action) {
        const QPointer before = &window().runViews();
        action();
        return eventually([&] { return before.isNull(); });
    }
    /// Submits a command as a view would.
    void submit(const std::string& line) { window().context().sink.submit(command::parse(line).value()); }

    window::MainWindow& window() override { return sessions.window(); }
    model::Run& run() { return window().context().run; }
    const model::TraceIndex& index() { return run().index; }
    model::LiveStatus& live() { return window().context().live; }
    model::BranchState& branches() { return live().branches(); }
    /// Returns false while a saved run or a branch is being replayed.
    bool isReady() { return branches().mode() == model::BranchState::Mode::Ready; }

    backend::SimulatorBackendOptions options;
    window::SessionSwitcher sessions;

private:
    static backend::SimulatorBackendOptions withoutClientPort(const SpeedSettings& speed) {
        backend::SimulatorBackendOptions out;
        out.clientPort = 0;
        out.speed = speed;
        return out;
    }
};

/// An active window that lists the commands of its views in `submitted`, without executing them.
class OfflineWindow : public WindowDriver, public ViewedRun {
public:
    explicit OfflineWindow(const trace::EnsembleSettings& settings, const window::WindowInfo& info = {},
                           const QString& language = QStringLiteral("en"))
        : WindowDriver(language), ViewedRun(settings) {
        viewState.disconnect(&index);  // The window has to make the index follow the cursor.
        m_window.showRun(info, context);
        showWindow(m_window);
    }
    explicit OfflineWindow(const backend::ScenarioPlaybackResult& played = playOverview(),
                           const QString& language = QStringLiteral("en"))
        : OfflineWindow(played.settings, {}, language) {
        m_window.runViews().appendBatch(played.batch);
    }

    /// Returns the first 1.5 s of a run in which three ZAB nodes elect a leader.
    static backend::ScenarioPlaybackResult playOverview() {
        return backend::playScenario(builtInScenarioFile(QStringLiteral("zab_overview")), Time(1500ms)).value();
    }

    window::MainWindow& window() override { return m_window; }

private:
    window::MainWindow m_window{uiSettings.theme, uiSettings.language};
};

/// An OfflineWindow that shows a simulator, starting at time 0.
struct SimulatedWindow : SimulatedEnsemble, OfflineWindow {
    explicit SimulatedWindow(const simulator::SimulatorConfig& config = {}, const window::WindowInfo& info = {})
        : SimulatedEnsemble(config, 0s), OfflineWindow(simulator.ensembleSettings(), info) {}

    void flush() override { window().runViews().appendBatch(simulator.takeBatch()); }
};

}  // namespace qs::test
