// Owns the main window and its LiveSession, and replaces the session when the user opens something else.
#pragma once

#include "app/gui/window/live_session.h"
#include "app/gui/window/main_window.h"

namespace qs::window {

/// The theme and language. A change of the theme is saved.
struct UiSettings {
    /// The names apply only to this launch. An empty name selects the saved setting.
    explicit UiSettings(const QString& languageName = {}, const QString& themeName = {});

    const LanguageManager language;
    ThemeManager theme;
};

class SessionSwitcher : public QObject {
    Q_OBJECT
public:
    /// Later simulators inherit the speed and the listen address of `simulator`. `port` is the client port from the
    /// command line. `ui` must outlive this object.
    explicit SessionSwitcher(UiSettings& ui, backend::SimulatorBackendOptions simulator = {},
                             std::optional<quint16> port = {});

    /// Ends the current session, if any, and shows a new one. The first call shows the window. Must not be called from
    /// within the current session.
    void start(const cluster::AnyBackendOptions& options, LiveSession::StartMode mode);
    /// Requires: start() has been called.
    LiveSession& session() { return *m_session; }
    MainWindow& window() { return m_window; }

signals:
    /// Emitted after the user has opened another ensemble or file.
    void sessionReplaced(const qs::cluster::AnyBackendOptions& options);

private:
    void open(const OpenRequest& request);

    backend::SimulatorBackendOptions m_simulator;
    MainWindow m_window;
    std::unique_ptr<LiveSession> m_session;
};

}  // namespace qs::window
