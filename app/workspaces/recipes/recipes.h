// The Recipes tab. Demonstrates common uses of ZooKeeper with running clients.
#pragma once

#include "app/ui/frame/workspace.h"
#include "app/workspaces/recipes/recipe_page.h"

namespace qs::app {

Workspace recipesWorkspace(const ViewContext& context, const RecipeHooks& hooks);
/// A placeholder for runs that cannot run recipes. It is shown until a ZAB ensemble has replaced the run. If the user
/// cancels that, its button calls `startZab` to try again.
Workspace recipesPlaceholderWorkspace(const std::function<void()>& startZab);

}  // namespace qs::app
