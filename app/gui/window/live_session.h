// Ties a running ensemble to the main window. The ensemble runs on its own thread and communicates with the GUI thread
// through queued signals.
#pragma once

#include <QObject>
#include <optional>

#include "app/backend/api/backend_handle.h"
#include "app/cluster/backend_factory/any_backend_options.h"
#include "app/gui/window/lesson_controller.h"
#include "app/gui/window/open_request.h"
#include "app/gui/window/run_saver.h"
#include "app/gui/window/window_info.h"
#include "app/model/run/live_status.h"
#include "app/model/run/run.h"
#include "app/model/store/command_sink.h"

namespace qs::window {

class MainWindow;

/// Forwards GUI commands to the backend as user commands.
class EnsembleSink : public model::CommandSink {
public:
    explicit EnsembleSink(backend::BackendHandle& handle) : m_handle(handle) {}
    void submit(const command::Command& command) override { m_handle.execute(command, trace::CommandSource::User); }
    QString disabledReason(const command::Command& command) const override;

private:
    backend::BackendHandle& m_handle;
};

class LiveSession : public QObject {
    Q_OBJECT
public:
    /// When the ensemble starts. With OnDemand, the window shows the Start tab, and the ensemble starts when the user
    /// opens a tab that needs it.
    enum class StartMode { Immediately, OnDemand };

    /// Shows the run in `window`, which must outlive the session. `previousPage` is the page that was open for the
    /// previous run, or empty.
    LiveSession(const cluster::AnyBackendOptions& backendOptions, MainWindow& window,
                StartMode startMode = StartMode::Immediately, const QString& previousPage = {});
    ~LiveSession() override;

    MainWindow& window() { return m_window; }
    const model::Run& run() const { return m_run; }
    RunSaver& saver() { return m_saver; }
    bool hasStarted() const { return m_started; }
    const SpeedSettings& speedSetting() const { return m_live.speedSetting(); }
    /// Lets a new ensemble keep the speed that the user has selected for the previous one.
    void continueAt(const SpeedSettings& previous);

private:
    void start();
    void startSimulator(const backend::SimulatorBackendOptions& simulator);
    QString firstPage(StartMode startMode, const QString& previousPage) const;
    /// Rewinds a saved run that the user has not changed, the first time that it is presented.
    void startPresentation();
    void showFailure(const Text& reason);
    void connectBackendSignals();
    void connectWindowSignals();
    void handleGoalReached(quint64 record);
    /// Allows branches, unless a saved run is being replayed.
    void updateBranchMode();

    backend::BackendHandle m_handle;
    EnsembleSink m_sink;
    model::Run m_run;
    model::LiveStatus m_live;
    WindowInfo m_info;
    MainWindow& m_window;
    HistoryFeed m_feed;
    BranchController m_branches;
    RunSaver m_saver;
    std::optional<LessonController> m_lesson;
    std::optional<scenario::SavedView> m_savedView;  ///< The view to restore when the saved run has been replayed.
    bool m_started = false;
    bool m_awaitsPresentation = false;
    bool m_isReplaying = false;  ///< Whether a saved run is still being replayed.
};

}  // namespace qs::window
