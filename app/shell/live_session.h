// A running ensemble and its window. The ensemble lives on its own thread, the window on the GUI thread; queued signals
// connect them. A change of language builds a new window; the run continues.
#pragma once

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>
#include <deque>
#include <functional>
#include <memory>
#include <optional>

#include "app/backend/api/backend_handle.h"
#include "app/backend/backend_kind.h"
#include "app/model/run/live_status.h"
#include "app/model/run/run.h"
#include "app/model/store/command_sink.h"
#include "app/shell/canvas_clock.h"
#include "app/shell/open_request.h"
#include "app/shell/window_info.h"
#include "app/workspaces/start/profiles.h"

namespace qs::app {

class LanguageManager;
class MainWindow;
class HostWindow;
class ThemeManager;

/// Forwards the commands of the window to the ensemble, as commands of the user.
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
    /// Called when the user chose another ensemble or file: the callee ends this session and opens a new one for
    /// `what`. The call comes from a queued event, never from inside a widget of the window.
    using Reopen = std::function<void(const OpenRequest& what)>;

    /// Immediately: the ensemble starts with the session. OnDemand: the window shows the start page, and the ensemble
    /// starts as soon as the user opens a workspace that shows it.
    enum class StartMode { Immediately, OnDemand };

    /// Shows its main window in `screen`. `port`: the client port from the command line. Requires: `screen`, `theme`
    /// and `language` outlive the session.
    LiveSession(const BackendKind& backendOptions, HostWindow& screen, ThemeManager& theme, LanguageManager& language,
                Reopen reopen, StartMode startMode = StartMode::Immediately, std::optional<quint16> port = {});
    ~LiveSession() override;

    MainWindow& window() { return *m_window; }
    const Run& run() const { return m_run; }
    void saveLayout();
    /// Ends the ensemble, which frees its ports. The window still stands, and does nothing more.
    void stopEnsemble();

private:
    qint64 wallUs() const { return m_wall.nsecsElapsed() / 1000; }
    void start();
    void startBackend(const SimulatorBackendOptions& simulator);
    void startBackend(const LocalBackendOptions& local);
    void openWindow();
    void restorePresenterMode();
    void rebuild();
    void showFailure(const Text& why);
    void updateDisplayTime();
    void connectBackendSignals();
    void connectWindowSignals();
    void setRecording(bool on);
    void applyNextBatch();
    void stopAt(quint64 record);
    void switchTo(const OpenRequest& what);
    /// Begins m_nextAttempt in place of the present one. `run`: the present run as a scenario.
    void startNextAttempt(const QString& run);
    /// Opens the challenge again, as it stood before the last move. `run`: the run as a scenario.
    void undoLastMove(const QString& run);

    BackendHandle m_handle;
    EnsembleSink m_sink;
    Run m_run;
    LiveStatus m_live;
    WindowInfo m_info;
    LaunchOptions m_initialOptions;
    const std::optional<quint16> m_port;  ///< client port from the command line
    HostWindow& m_screen;
    bool m_started = false;
    bool m_isReplaying = false;              ///< a saved run is being repeated and has not reached its end
    bool m_isUndoPending = false;            ///< the run was asked for in order to take back its last move
    std::optional<Challenge> m_nextAttempt;  ///< begins once the run is reported
    Reopen m_reopen;
    ThemeManager& m_theme;
    LanguageManager& m_language;
    std::unique_ptr<MainWindow> m_window;
    CanvasClock m_clock;
    QElapsedTimer m_wall;
    QTimer m_frame;                         ///< moves the canvas to the next frame while messages glide
    std::deque<trace::BatchPtr> m_batches;  ///< batches that were received and are not shown yet
    QTimer m_nextBatch;
};

}  // namespace qs::app
