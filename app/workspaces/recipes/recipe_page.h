// The workspace's picture: above it a row with the recipes, in the middle the clients that run the chosen one, and for
// a queue the panel about wakes at its right. It shows the program's own clients, or those of any other program as soon
// as there are some.
#pragma once

#include <QDeadlineTimer>
#include <QTimer>
#include <QWidget>
#include <functional>
#include <map>
#include <memory>
#include <set>

#include "app/model/recipes/recipe_paths.h"
#include "app/model/run/context.h"
#include "app/workspaces/recipes/recipe_canvas.h"
#include "app/workspaces/recipes/recipe_selection.h"

class QComboBox;
class QHBoxLayout;
class QToolButton;

namespace qs::app {

class CodePanel;
class HerdPanel;

/// Services of the window that the workspace needs.
struct RecipeHooks {
    /// Called once for each recipe, when it is first seen in a run in which nobody runs it and the user did nothing
    /// else.
    std::function<void(const command::RunRecipe&)> startRecipe;
    std::function<void()> openExplore;  ///< opens the workspace Explore
    std::function<void()> resume;       ///< ends a pause
    /// Lets the run hurry to the moment at which clients that have just begun the recipe have something to show.
    std::function<void(command::Recipe)> fastForward;
};

class RecipePage : public QWidget {
    Q_OBJECT
public:
    RecipePage(const Context& context, std::shared_ptr<RecipeSelection> shown, RecipeHooks hooks,
               QWidget* parent = nullptr);

    /// Chooses the picture of the lock at `path`.
    void showLock(const std::string& path);

protected:
    void showEvent(QShowEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void changeEvent(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    QWidget* createHeader();
    void addRecipeButton(QHBoxLayout& row, command::Recipe recipe, const QString& text, const QString& shortText);
    void fitHeader();
    void selectRecipe(command::Recipe recipe);
    void refreshLater();
    void refresh();
    void autoStart();
    /// Whether the program's own clients can begin the chosen recipe, which none of them runs.
    bool canStart() const;
    /// Whether the user works with the run, and has not asked for a recipe in it.
    bool isRunInUse() const;
    /// Path at which the program's own clients run the recipe; empty: none do.
    std::string builtInPath(command::Recipe recipe) const;
    bool isRecipeAt(const std::string& path) const;
    /// The path that was chosen, else that of the own clients, else the newest one.
    std::string pickPath(const std::vector<std::string>& paths) const;
    RecipeCanvas::SceneFactory sceneAt(const std::string& path);
    /// The program's own clients of the recipe while time stands still. Both 0: it goes on.
    struct PendingClients {
        int all = 0;
        int missing = 0;  ///< number of those that are still on their way to the recipe
    };
    PendingClients pending() const;
    void updatePathList(const std::vector<std::string>& paths);
    bool isQueue() const;
    /// Shows the panel that belongs beside the picture, if there is room for one.
    void updateSidePanel();

    const Context m_context;
    const std::shared_ptr<RecipeSelection> m_shown;
    const RecipeHooks m_hooks;
    std::set<command::Recipe> m_autoStarted;
    bool m_wasPaused = false;  ///< time stood still when the pace was last looked at
    RecipePaths m_paths;
    std::map<command::Recipe, std::string> m_selectedPaths;  ///< paths that the user has chosen
    /// A button of the head, with its text and the one for a narrow page.
    struct RecipeButton {
        QToolButton* button;
        QString text;
        QString shortText;
    };
    std::map<command::Recipe, RecipeButton> m_recipeButtons;
    QWidget* m_header = nullptr;
    QComboBox* m_pathBox;
    RecipeCanvas* m_canvas;
    HerdPanel* m_herdPanel;
    CodePanel* m_code;
    QToolButton* m_codeButton;
    QTimer m_refreshTimer;
    QDeadlineTimer m_nextRefresh;  ///< time until which the next update waits
};

}  // namespace qs::app
