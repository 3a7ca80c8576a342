// Paints the scene of a recipe.
#pragma once

#include <QPainter>

#include "app/ui/style/theme.h"
#include "app/workspaces/recipes/recipe_scene.h"

namespace qs::app {

/// Requires: the scene was made for `room`.
void paintScene(QPainter& painter, const RecipeScene& scene, const Theme& theme, QRectF bounds);

}  // namespace qs::app
