// The recipe that the workspace shows, and its path. The page sets it, and the row of buttons follows.
#pragma once

#include <string>

#include "engine/trace/command/command.h"

namespace qs::app {

struct RecipeSelection {
    command::Recipe recipe = command::Recipe::Lock;
    std::string path = {};  ///< empty: nothing was shown so far
};

/// The command with which clients of this program begin the recipe.
command::RunRecipe defaultRecipeCommand(command::Recipe recipe);

}  // namespace qs::app
