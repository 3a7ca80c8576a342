// The selected recipe and its path. The page sets it, and the button row reads it.
#pragma once

#include <string>

#include "engine/trace/command/command.h"

namespace qs::tabs {

struct RecipeSelection {
    command::Recipe recipe = command::Recipe::Lock;
    std::string path = {};  ///< Empty until a recipe has been shown.
};

/// Returns the command that starts the recipe with built-in clients and default settings.
command::RunRecipe defaultRecipeCommand(command::Recipe recipe);

}  // namespace qs::tabs
