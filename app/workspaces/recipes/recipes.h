// The workspace Recipes: what programs use ZooKeeper for, as pictures of running clients.
#pragma once

#include "app/ui/frame/workspace.h"
#include "app/workspaces/recipes/recipe_page.h"

namespace qs::app {

Workspace recipesWorkspace(const Context& context, const RecipeHooks& hooks);
/// The same place for an ensemble that cannot run recipes: it says why, and offers another ensemble. `begin`: begins
/// one that can.
Workspace recipesPlaceholderWorkspace(const std::function<void()>& startZab);

}  // namespace qs::app
