// The Recipes view. Demonstrates common uses of ZooKeeper with running clients.
#pragma once

#include "app/ui/frame/workspace.h"
#include "app/workspaces/recipes/recipe_page.h"

namespace qs::workspaces {

ui::ViewFactory recipesView(const model::ViewContext& context, const RecipeHooks& hooks);

}  // namespace qs::workspaces
