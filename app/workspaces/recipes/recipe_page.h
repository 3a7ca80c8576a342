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
#include "app/workspaces/recipes/shown_recipe.h"

class QComboBox;
class QHBoxLayout;
class QToolButton;

namespace qs::app {

class CodePanel;
class WakePanel;

/// Services of the window that the workspace needs.
struct RecipeHooks {
    /// Called once for each recipe, when it is first seen in a run in which nobody runs it and the user did nothing
    /// else.
    std::function<void(const command::RunRecipe&)> begin;
    std::function<void()> explore;  ///< opens the workspace Explore
    std::function<void()> goOn;     ///< ends a pause
    /// Lets the run hurry to the moment at which clients that have just begun the recipe have something to show.
    std::function<void(command::Recipe)> hurry;
};

class RecipePage : public QWidget {
    Q_OBJECT
public:
    RecipePage(const Context& context, std::shared_ptr<ShownRecipe> shown, RecipeHooks hooks,
               QWidget* parent = nullptr);

    /// Chooses the picture of the lock at `path`.
    void showLock(const std::string& path);

protected:
    void showEvent(QShowEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void changeEvent(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    QWidget* makeHead();
    void addChoice(QHBoxLayout& row, command::Recipe recipe, const QString& text, const QString& brief);
    void fitHead();
    void choose(command::Recipe recipe);
    void refreshLater();
    void refresh();
    void beginOnce();
    /// Whether the program's own clients can begin the chosen recipe, which none of them runs.
    bool canBegin() const;
    /// Whether the user works with the run, and has not asked for a recipe in it.
    bool isBusyRun() const;
    /// Path at which the program's own clients run the recipe; empty: none do.
    std::string ownPath(command::Recipe recipe) const;
    bool isRunAt(const std::string& path) const;
    /// The path that was chosen, else that of the own clients, else the newest one.
    std::string pathAmong(const std::vector<std::string>& paths) const;
    RecipeCanvas::Maker sceneAt(const std::string& path);
    /// The program's own clients of the recipe while time stands still. Both 0: it goes on.
    struct Waiting {
        int all = 0;
        int missing = 0;  ///< number of those that are still on their way to the recipe
    };
    Waiting waiting() const;
    void listPaths(const std::vector<std::string>& paths);
    bool isQueue() const;
    /// Shows the panel that belongs beside the picture, if there is room for one.
    void choosePanel();

    const Context m_context;
    const std::shared_ptr<ShownRecipe> m_shown;
    const RecipeHooks m_hooks;
    std::set<command::Recipe> m_begun;
    bool m_stands = false;  ///< time stood still when the pace was last looked at
    RecipePaths m_paths;
    std::map<command::Recipe, std::string> m_chosen;  ///< paths that the user has chosen
    /// A button of the head, with its text and the one for a narrow page.
    struct Choice {
        QToolButton* button;
        QString text;
        QString brief;
    };
    std::map<command::Recipe, Choice> m_choices;
    QWidget* m_head = nullptr;
    QComboBox* m_pathBox;
    RecipeCanvas* m_canvas;
    WakePanel* m_wake;
    CodePanel* m_code;
    QToolButton* m_showsCode;
    QTimer m_soon;
    QDeadlineTimer m_rest;  ///< time until which the next update waits
};

}  // namespace qs::app
