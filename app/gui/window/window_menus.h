// The main menu of the window and the presenter mode shortcuts. Entries that do not apply to the current tab are
// disabled.
#pragma once

#include <QActionGroup>
#include <QMainWindow>

#include "app/gui/window/window_info.h"

namespace qs::ui {
class WindowFrame;
struct Tab;
}  // namespace qs::ui

namespace qs::views {
class BranchActions;
class CaptionController;
class TopologyCanvas;
}  // namespace qs::views

namespace qs::window {

class EnsembleActions;
class PresenterMode;
class RunFiles;
class WindowPanels;

class WindowMenus : public QObject {
    Q_OBJECT
public:
    /// The objects that the menus act on.
    struct Targets {
        ui::WindowFrame& frame;
        WindowPanels& panels;
        EnsembleActions& ensembleActions;
        views::BranchActions& branchActions;
        RunFiles& files;
        views::CaptionController& captions;
        model::ViewState& viewState;
        PresenterMode& presenter;
        model::LiveStatus& live;
    };

    /// Populates the main menu of `window`, which takes ownership of this object. Requires: a tab is open.
    WindowMenus(QMainWindow& window, const Targets& targets, const WindowInfo& info, const ProtocolTraits& traits);

signals:
    void settingsRequested();
    void exportRequested();

private:
    void addFileMenu(const LessonState* lesson);
    void addEditMenu(LessonState* lesson);
    void addViewMenu(bool hasRecipes);
    void addRecipesTo(QMenu& menu);
    void addPanelsTo(QMenu& menu);
    void addHelpMenu();
    void addComparisonKeys();
    void addPresenterKeys();
    void updateFor(const ui::Tab& tab);

    void exportWorksheet(const Lesson& lesson);
    void find();
    void zoom(int steps);
    void togglePresenterMode();
    void showShortcuts();
    void showAbout();
    void toggleSequenceDiagram();
    /// Returns the topology view of the current tab, or null if it has none.
    views::TopologyCanvas* canvas() const;

    QMainWindow& m_window;
    const Targets m_targets;
    ui::WindowFrame& m_frame;
    PresenterMode& m_presenter;
    QActionGroup m_runActions{this};    ///< Actions that are enabled only in tabs that display the current run.
    QActionGroup m_panelActions{this};  ///< Actions that are enabled only in tabs that have panels.
    QAction* m_find = nullptr;
    QAction* m_createZnode = nullptr;  ///< Null if the protocol has no znodes.
};

}  // namespace qs::window
