// The page of the Recipes view. The recipe buttons are at the top, and the clients that run the selected recipe are in
// the middle. For locks and elections, the herd effect panel is on the right. The page shows both built-in and external
// clients.
#pragma once

#include <QDeadlineTimer>
#include <QWidget>
#include <functional>
#include <map>
#include <memory>

#include "app/gui/tabs/explore/recipes/recipe_canvas.h"
#include "app/gui/tabs/explore/recipes/recipe_selection.h"
#include "app/gui/ui/widgets/single_shot_timer.h"
#include "app/model/recipes/recipe_paths.h"
#include "app/model/run/view_context.h"

class QComboBox;
class QPushButton;
class QToolButton;

namespace qs::tabs {

class CodePanel;
class HerdPanel;

/// Services that the main window provides to the Recipes view.
struct RecipeHooks {
    std::function<void()> resume;  ///< Resumes the simulation.
    /// Fast-forwards the simulation until the newly started clients appear in the scene.
    std::function<void(command::Recipe)> fastForward;
};

class RecipePage : public QWidget {
    Q_OBJECT
public:
    RecipePage(const model::ViewContext& context, std::shared_ptr<RecipeSelection> shown, RecipeHooks hooks,
               QWidget* parent = nullptr);
    ~RecipePage() override;

    /// Shows `path` as the recipe, whether or not it has been detected there. For an empty path, the page picks one.
    void showPath(command::Recipe recipe, const std::string& path);
    /// Returns the arguments with which showPath() restores this page.
    RecipeSelection userSelection() const;

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    QWidget* createHeader();
    void fitHeader();
    void updateHeaderVisibility();
    void selectRecipe(command::Recipe recipe);
    void refreshLater();
    void refresh();
    /// Returns true if the selected recipe is not running and the built-in clients can start it.
    bool canStart() const;
    /// Returns the path at which the built-in clients run the recipe, or an empty string if they do not.
    std::string builtInPath(command::Recipe recipe) const;
    bool isRecipeAt(const std::string& path) const;
    std::vector<std::string> detectedPaths();
    void showEnteredPath();
    /// Returns the znode path to show. Prefers the path that the user selected, then the built-in clients' path, then
    /// the first of `paths`.
    std::string pickPath(const std::vector<std::string>& paths) const;
    RecipeCanvas::SceneFactory sceneFactoryFor(const std::string& path);
    /// Counts the built-in clients that cannot make progress because the simulation is paused. Both counts are 0 while
    /// the simulation is running.
    struct PendingClients {
        int totalCount = 0;
        int connectingCount = 0;  ///< Clients that have not joined the recipe yet.
    };
    PendingClients pendingClients() const;
    void updatePathList(const std::vector<std::string>& paths);
    bool isQueueRecipe() const;
    /// Shows the appropriate side panel if there is enough space.
    void updateSidePanel();

    const model::ViewContext m_context;
    const std::shared_ptr<RecipeSelection> m_shown;
    const RecipeHooks m_hooks;
    bool m_hasDroppedHeader = false;  ///< False if the header is shown, or if a lesson has hidden it.
    bool m_wasPaused = false;         ///< The last observed pause state.
    model::RecipePaths m_paths;
    std::map<command::Recipe, std::string> m_selectedPaths;
    /// A recipe button with its full and short labels.
    struct RecipeButton {
        QPushButton* button;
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
    ui::SingleShotTimer m_refreshTimer{this, &RecipePage::refresh};
    QDeadlineTimer m_nextRefresh;  ///< The earliest time for the next refresh.
};

}  // namespace qs::tabs
