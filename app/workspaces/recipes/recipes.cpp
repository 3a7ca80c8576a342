#include "app/workspaces/recipes/recipes.h"

#include <QCoreApplication>
#include <memory>

#include "app/ui/widgets/unavailable_page.h"
#include "app/workspaces/recipes/recipe_button_row.h"

namespace qs::app {

namespace {

constexpr int RecipesTabNumber = 5;

struct Recipes {
    Q_DECLARE_TR_FUNCTIONS(Recipes)
};

}  // namespace

Workspace recipesPlaceholderWorkspace(const std::function<void()>& startZab) {
    const UnavailablePageContent reason{
        Recipes::tr("Recipes need their own ZAB ensemble"),
        Recipes::tr("Locks, leader election and service discovery rely on sessions, ephemeral znodes and totally "
                    "ordered writes. A ZAB ensemble provides all three."),
        Recipes::tr("Start a 3-node ZAB ensemble"), QStringLiteral("recipesBegin")};
    const auto createPage = [reason, startZab] { return makeUnavailablePage(reason, startZab); };
    return {QStringLiteral("recipes"), Recipes::tr("Recipes"), RecipesTabNumber, createPage, {}, false, false};
}

Workspace recipesWorkspace(const ViewContext& context, const RecipeHooks& hooks) {
    Workspace out{QStringLiteral("recipes"), Recipes::tr("Recipes"), RecipesTabNumber, {}, {}};
    const auto shown = std::make_shared<RecipeSelection>();
    out.createView = [context, shown, hooks] { return new RecipePage(context, shown, hooks); };
    out.createButtonRow = [context, shown] { return new RecipeButtonRow(context, shown); };
    return out;
}

}  // namespace qs::app
