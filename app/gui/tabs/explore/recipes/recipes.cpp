#include "app/gui/tabs/explore/recipes/recipes.h"

#include <memory>

#include "app/gui/tabs/explore/recipes/recipe_button_row.h"

namespace qs::tabs {

ui::ViewFactory recipesView(const model::ViewContext& context, const RecipeHooks& hooks) {
    ui::ViewFactory out;
    const auto shown = std::make_shared<RecipeSelection>();
    out.createView = [context, shown, hooks] { return new RecipePage(context, shown, hooks); };
    out.createButtonRow = [context, shown] { return new RecipeButtonRow(context, shown); };
    return out;
}

}  // namespace qs::tabs
