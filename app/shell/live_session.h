// Ties a running ensemble to its window. The ensemble runs on its own thread and communicates with the GUI thread
// through queued signals. Changing the language rebuilds the window while the run continues.
#pragma once

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>
#include <deque>
#include <functional>
#include <memory>
#include <optional>

#include "app/backend/any_backend_options.h"
#include "app/backend/api/backend_handle.h"
#include "app/backend/recording/history_pager.h"
#include "app/model/run/live_status.h"
#include "app/model/run/run.h"
#include "app/model/store/command_sink.h"
#include "app/shell/branch_controller.h"
#include "app/shell/canvas_clock.h"
#include "app/shell/open_request.h"
#include "app/shell/window_info.h"

namespace qs::app {

class LanguageManager;
class MainWindow;
class HostWindow;
class ThemeManager;

/// Forwards GUI commands to the backend as user commands.
class EnsembleSink : public CommandSink {
public:
    explicit EnsembleSink(BackendHandle& handle) : m_handle(handle) {}
    void submit(const command::Command& command) override { m_handle.execute(command, trace::CommandSource::User); }
    QString disabledReason(const command::Command& command) const override;

private:
    BackendHandle& m_handle;
};

class LiveSession : public QObject {
    Q_OBJECT
public:
    /// Called when the user selects another ensemble or file. The callback must end this session and open a new one. It
    /// is invoked from a queued event, so it can safely delete the window.
    using ReopenCallback = std::function<void(const OpenRequest& request)>;

    /// When the ensemble starts. With OnDemand, the window shows the Start tab, and the ensemble starts when the user
    /// opens a workspace that needs it.
    enum class StartMode { Immediately, OnDemand };

    /// Shows the main window in `hostWindow`. `port` is the client port from the command line. Requires: `hostWindow`,
    /// `theme` and `language` outlive the session.
    LiveSession(const AnyBackendOptions& backendOptions, HostWindow& hostWindow, ThemeManager& theme,
                LanguageManager& language, ReopenCallback reopen, StartMode startMode = StartMode::Immediately,
                std::optional<quint16> port = {});
    ~LiveSession() override;

    MainWindow& window() { return *m_window; }
    const Run& run() const { return m_run; }
    void saveLayout();
    /// Stops the ensemble and releases its ports. The window stays open but inactive.
    void stopEnsemble();

private:
    qint64 wallUs() const { return m_wall.nsecsElapsed() / 1000; }
    void start();
    void startSimulator(const SimulatorBackendOptions& simulator);
    void connectPager();
    /// Queues a call of the pager on the backend's thread.
    void callPager(std::function<void(HistoryPager&)> call);
    void saveRecordingAs(const QString& file);
    void openWindow();
    void restorePresenterMode();
    void rebuild();
    void showFailure(const Text& why);
    void updateDisplayTime();
    void connectBackendSignals();
    void connectWindowSignals();
    /// Asks the backend for the scenario text of all branches, as soon as no branch is being replayed.
    void requestSavedRun();
    void applyNextUpdate();
    /// Lets the displayed time go back, to the end of another branch.
    void resetClock();
    void switchToRealTime();
    void stopAt(quint64 record);
    /// Allows branches, unless a saved run is being replayed, or a lesson or a challenge controls the run.
    void updateBranchMode();
    void followLesson(const LessonPosition& position);
    scenario::SavedView currentView() const;
    void restoreView(const scenario::SavedView& view);
    void switchTo(const OpenRequest& what);
    /// Starts the challenge attempt stored in m_nextAttempt. `run` is the scenario text of the attempt being replaced.
    void startNextAttempt(const QString& run);
    /// Restores the challenge to its state before the user's last move. `run` is the scenario text of the current
    /// attempt.
    void undoLastMove(const QString& run);

    std::unique_ptr<HistoryPager> m_pager;  ///< Declared before m_handle, whose destructor stops the pager's thread.
    BackendHandle m_handle;
    EnsembleSink m_sink;
    Run m_run;
    LiveStatus m_live;
    WindowInfo m_info;
    std::optional<EnsembleOptions> m_initialOptions;  ///< Set only for the simulator.
    const std::optional<quint16> m_port;              ///< The client port from the command line.
    HostWindow& m_hostWindow;
    BranchController m_branches;
    std::optional<scenario::SavedView> m_savedView;  ///< The view to restore when the saved run has been replayed.
    bool m_started = false;
    bool m_isReplaying = false;  ///< Whether a saved run is still being replayed.
    /// An external client has been connected since the speed was last chosen, so a reconnect must not change it.
    bool m_hasAdaptedSpeed = false;
    /// Whether an undo is waiting for the backend to return the scenario text of the current run.
    bool m_isUndoPending = false;
    /// The challenge attempt to start after the backend returns the scenario text of the current run.
    std::optional<Challenge> m_nextAttempt;
    ReopenCallback m_reopen;
    ThemeManager& m_theme;
    LanguageManager& m_language;
    std::unique_ptr<MainWindow> m_window;
    CanvasClock m_clock;
    QElapsedTimer m_wall;
    QTimer m_frame;                          ///< Advances the animation between batches.
    VirtualTime m_newestTime;                ///< The latest time that an update has reached.
    std::deque<HistoryUpdatePtr> m_updates;  ///< Updates that have been received but not applied.
    QTimer m_nextUpdate;
};

}  // namespace qs::app
