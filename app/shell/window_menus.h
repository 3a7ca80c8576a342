// The main window's menu bar and the presenter mode shortcuts. Entries that do not apply to the current workspace are
// disabled.
#pragma once

#include <QActionGroup>
#include <QMainWindow>

#include "app/shell/window_info.h"

namespace qs::app {

class BranchActions;
class EnsembleActions;
class LiveStatus;
class CaptionController;
class PresenterMode;
class RunFiles;
class TopologyCanvas;
class ViewState;
class WindowFrame;
class WindowPanels;
struct Workspace;

class WindowMenus : public QObject {
    Q_OBJECT
public:
    /// The objects that the menus act on.
    struct Targets {
        WindowFrame& frame;
        WindowPanels& panels;
        EnsembleActions& ensembleActions;
        BranchActions& branchActions;
        RunFiles& files;
        CaptionController& narrator;
        ViewState& viewState;
        PresenterMode& presenter;
        LiveStatus& live;
    };

    /// Populates the menu bar of `window`, which takes ownership of this object. Requires: a workspace is open.
    WindowMenus(QMainWindow& window, const Targets& targets, const WindowInfo& info, const ProtocolTraits& traits);

signals:
    void settingsRequested();
    void exportRequested();

private:
    void addFileMenu(const LessonState* lesson);
    void addEditMenu(const Challenge& challenge);
    void addViewMenu(bool hasRecipes);
    void addRecipesTo(QMenu& menu);
    void addPanelsTo(QMenu& menu);
    void addHelpMenu();
    void addPresenterKeys();
    void updateFor(const Workspace& workspace);

    void exportWorksheet(const Lesson& lesson);
    void find();
    void zoom(int steps);
    void togglePresenterMode();
    void showShortcuts();
    void showAbout();
    void toggleSequenceDiagram();
    /// Returns the topology view of the current workspace, or null if it has none.
    TopologyCanvas* canvas() const;

    QMainWindow& m_window;
    const Targets m_targets;
    QActionGroup m_runActions{this};    ///< Actions that are enabled only in workspaces that display the current run.
    QActionGroup m_panelActions{this};  ///< Actions that are enabled only in workspaces that have panels.
    QAction* m_find = nullptr;
    QAction* m_createZnode = nullptr;  ///< Null if the protocol has no znodes.
};

}  // namespace qs::app
