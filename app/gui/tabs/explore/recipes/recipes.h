// The Recipes view. Demonstrates common uses of ZooKeeper with running clients.
#pragma once

#include "app/gui/tabs/explore/recipes/recipe_page.h"
#include "app/gui/ui/frame/tab.h"

namespace qs::tabs {

ui::ViewFactory recipesView(const model::ViewContext& context, const RecipeHooks& hooks);

}  // namespace qs::tabs
