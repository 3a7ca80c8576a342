// The Recipes tab. Demonstrates common uses of ZooKeeper with running clients.
#pragma once

#include "app/ui/frame/workspace.h"
#include "app/workspaces/recipes/recipe_page.h"

namespace qs::app {

Workspace recipesWorkspace(const ViewContext& context, const RecipeHooks& hooks);
/// A placeholder for ensembles that cannot run recipes. It explains why and offers a button that calls `startZab` to
/// start a ZAB ensemble.
Workspace recipesPlaceholderWorkspace(const std::function<void()>& startZab);

}  // namespace qs::app
