// Everything that the main window shows of one run: the Learn and Explore tabs, the panels, the caption, the player,
// the menus, and their controllers. Commands go out through a CommandSink, and status that is not in the trace comes in
// through LiveStatus.
//
// The widget itself is never visible. It is the parent of the run's dialogs, so that they close when the run ends.
#pragma once

#include <QWidget>

#include "app/gui/window/window_info.h"
#include "app/model/run/live_command_sink.h"
#include "app/model/run/view_context.h"
#include "engine/trace/command/command.h"

namespace qs::ui {
class CaptionBar;
class WindowFrame;
struct Tab;
}  // namespace qs::ui

namespace qs::views {
class BranchActions;
class CaptionController;
class PlaybackController;
class ProposalController;
class QuickWriteController;
class TimeBand;
}  // namespace qs::views

namespace qs::window {

class EnsembleActions;
class MainWindow;
class RunFiles;
class WindowMenus;
class WindowPanels;

class RunViews : public QWidget {
    Q_OBJECT
public:
    /// Adds the bars, the panels and the tabs to the frame of `window`. Everything in `context` must outlive this
    /// object.
    RunViews(WindowInfo info, const model::ViewContext& context, MainWindow& window);

    /// Fills the main menu. Requires: the frame has all of its tabs, and one is open.
    void addMenus();
    /// Deletes all that this object has added to the window. Call it before deleting this object.
    void removeFromWindow();

    /// Appends a batch to the run.
    void appendBatch(const trace::Batch& batch);
    void applyUpdate(const HistoryUpdate& update);

    /// These two functions keep the open panel and the state of the log in the settings.
    void savePanels();
    void restorePanels();

    const WindowInfo& info() const { return m_info; }
    const model::ViewContext& context() const { return m_context; }
    views::PlaybackController& playbackController() { return *m_playback; }
    views::CaptionController& captionController() { return *m_captions; }
    WindowPanels& panels() { return *m_panels; }

private:
    void connectFiles();
    void connectRequests();
    ui::CaptionBar* makeCaptionBar();
    void addBars();
    void addTabs();
    void addLearnTab(ui::Tab explore);
    void showAsRecipe(command::Recipe recipe, const std::string& path);
    /// Adapts the frame and the timeline to the current page.
    void followPage();
    void updateRuleBanners();
    void showExportDialog();
    /// Writes the next value, or proposes it in a Paxos ensemble.
    void writeNext();

    const WindowInfo m_info;
    MainWindow& m_window;
    ui::WindowFrame& m_frame;
    RunFiles& m_files;
    model::Run& m_run;
    model::LiveStatus& m_live;
    model::LiveCommandSink m_sink;
    const model::ViewContext m_context;  ///< The context shared by all views. It routes their commands through m_sink.
    views::PlaybackController* m_playback;
    EnsembleActions* m_actions;
    views::QuickWriteController* m_writer;
    views::ProposalController* m_proposing;
    views::CaptionController* m_captions;
    views::BranchActions* m_branchActions;
    views::TimeBand* m_timeline = nullptr;
    WindowPanels* m_panels = nullptr;
    WindowMenus* m_menus = nullptr;
};

}  // namespace qs::window
