// The main window: assembles the workspaces, WindowPanels and WindowMenus. It does not know the ensemble:
// commands leave through a CommandSink, and what the trace does not tell comes through LiveStatus. So the same window
// serves a live run and a still picture.
#pragma once

#include <QMainWindow>
#include <QPointer>

#include "app/model/run/context.h"
#include "app/model/run/live_command_sink.h"
#include "app/shell/language_manager.h"
#include "app/shell/preferences.h"
#include "app/shell/theme_manager.h"
#include "app/shell/window_info.h"
#include "engine/trace/command/command.h"

namespace qs::app {

class EnsembleActions;
class FaultHistory;
class Narrator;
class PresenterMode;
class ProposeController;
class RunFiles;
class TimelinePanel;
class PlaybackController;
class WindowFrame;
class WindowPanels;
class Writer;

class MainWindow : public QMainWindow {
    Q_OBJECT
public:
    /// If the run of `context` has records already, the window shows them. Requires: everything in `context`, `theme`
    /// and `language` outlive the window.
    MainWindow(const WindowInfo& info, const Context& context, ThemeManager& theme, LanguageManager& language,
               QWidget* parent = nullptr);
    ~MainWindow() override;

    /// Takes over what was typed into a window that is about to be deleted, and was neither saved nor given.
    void takeUnsavedTextFrom(MainWindow& previous);
    /// Appends a batch to the run.
    void appendBatch(const trace::Batch& batch);

    void showSettings();
    bool settingsShown() const { return !m_settings.isNull(); }

    void restoreLayout();
    /// Leaves presenter mode first, so that its layout is not saved.
    void saveLayout();

    WindowFrame& frame() { return *m_frame; }
    PresenterMode& presenter() { return *m_presenter; }
    PlaybackController& playback() { return *m_playback; }
    RunFiles& files() { return *m_files; }

signals:
    /// The user closes the window, and RunFiles::end() has allowed the run to end.
    void closed();
    /// The user asks to end the servers that otherwise keep running without the window.
    void stopClusterRequested();

protected:
    void closeEvent(QCloseEvent* event) override;

private:
    WindowFrame* makeFrame();
    void addWorkspaces();
    void startRecipe(const command::RunRecipe& recipe);
    void updateAppearance();
    void seekToCursor();
    void refreshBadges();
    /// Writes the next value, or proposes it in a Paxos ensemble.
    void writeNext();

    const WindowInfo m_info;
    ThemeManager& m_theme;
    LanguageManager& m_language;
    Preferences m_preferences;
    Run& m_run;
    LiveStatus& m_live;
    FaultHistory* m_history;
    LiveCommandSink m_sink;
    const Context m_context;  ///< the context of all views: their commands pass m_sink
    PlaybackController* m_playback;
    EnsembleActions* m_actions;
    Writer* m_writer;
    ProposeController* m_proposing;
    Narrator* m_narrator;
    RunFiles* m_files;
    TimelinePanel* m_timeline;
    WindowFrame* m_frame;
    PresenterMode* m_presenter;
    WindowPanels* m_panels = nullptr;
    QPointer<QWidget> m_settings;
    bool m_isClosing = false;  ///< closed() is being emitted, so close events are accepted
};

}  // namespace qs::app
