#include "app/workspaces/recipes/recipes.h"

#include <QCoreApplication>
#include <memory>

#include "app/ui/widgets/reason_page.h"
#include "app/workspaces/recipes/recipe_row.h"

namespace qs::app {

namespace {

constexpr int NumberOfTab = 5;

struct Recipes {
    Q_DECLARE_TR_FUNCTIONS(Recipes)
};

}  // namespace

Workspace noRecipesWorkspace(const std::function<void()>& begin) {
    const Reason reason{Recipes::tr("This ensemble cannot run recipes"),
                        Recipes::tr("Locks, leader election and service discovery rely on sessions, ephemeral znodes "
                                    "and totally ordered writes. A ZAB ensemble provides all three."),
                        Recipes::tr("Start a 3-node ZAB ensemble"), QStringLiteral("recipesBegin")};
    const auto make = [reason, begin] { return makeReasonPage(reason, begin); };
    return {QStringLiteral("recipes"), Recipes::tr("Recipes"), NumberOfTab, make, {}, false, false};
}

Workspace recipesWorkspace(const Context& context, const RecipeHooks& hooks) {
    Workspace out{QStringLiteral("recipes"), Recipes::tr("Recipes"), NumberOfTab, {}, {}};
    const auto shown = std::make_shared<ShownRecipe>();
    out.make = [context, shown, hooks] { return new RecipePage(context, shown, hooks); };
    out.large = [context, shown] { return new RecipeRow(context, shown); };
    return out;
}

}  // namespace qs::app
