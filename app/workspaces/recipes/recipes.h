// The Recipes view. Demonstrates common uses of ZooKeeper with running clients.
#pragma once

#include "app/ui/frame/workspace.h"
#include "app/workspaces/recipes/recipe_page.h"

namespace qs::app {

ViewFactory recipesView(const ViewContext& context, const RecipeHooks& hooks);

}  // namespace qs::app
